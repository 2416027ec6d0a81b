package engine

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// TestMetricsCommand: the console prints a member's metrics, and the run does not notice.
func TestMetricsCommand(t *testing.T) {
	p := newPerson(t)
	before, tape := p.engine.run.World().Hash(), len(p.engine.run.World().Commanded())
	for _, c := range []struct{ line, kind, want string }{
		{"metrics n1 etcd_server_has_leader", "text", "etcd_server_has_leader "},
		{"metrics n1", "text", "process_start_time_seconds 1.7672256e+09"},
		{"metrics", "err", "Name a member"},
		{"metrics n7", "err", "there is no member"},
		{"metrics n1 nothing", "err", `No metric starts with "nothing".`},
	} {
		r := p.does(wire.Action{Kind: wire.Do, Text: c.line, N: 1}, wire.Action{Kind: wire.Pause})
		found := false
		for _, l := range r.Lines {
			found = found || (l.Kind.String() == c.kind && strings.Contains(l.Text, c.want))
		}
		if !found {
			t.Errorf("%s: %v", c.line, r.Lines)
		}
	}
	if w := p.engine.run.World(); w.Hash() != before || len(w.Commanded()) != tape {
		t.Error("asking for metrics has changed the run")
	}
}

// TestMetricsAreMadeNowAndThen: while the run plays, four frames a second have metrics; whatever a person does has them
// at once.
func TestMetricsAreMadeNowAndThen(t *testing.T) {
	e := New(panels.Views())
	now := time.Unix(0, 0)
	e.now = func() time.Time { return now }
	tick := func(actions ...wire.Action) *wire.Frame {
		now = now.Add(50 * time.Millisecond)
		r, _ := e.Tick(wire.Tick{Version: wire.Version, Elapsed: 50_000, Actions: actions})
		return r.Frame
	}
	if f := tick(wire.Action{Kind: wire.Panel, Text: "metrics"}, wire.Action{Kind: wire.Play}); f.Content == nil {
		t.Error("the panel was asked for and is not there")
	}
	frames, made := 0, 0
	for range 40 {
		if f := tick(); f != nil {
			frames++
			if f.Content != nil {
				made++
			}
		}
	}
	if frames != 40 || made != 8 {
		t.Errorf("in 2 s metrics are made %d times in %d frames, want 8 in 40", made, frames)
	}
	if f := tick(wire.Action{Kind: wire.Select, Text: "n2"}); memberOf(t, f) != "n2" {
		t.Error("n2 was asked for and is not there")
	}
	if tick(); tick(wire.Action{Kind: wire.Pause}).Content == nil {
		t.Error("the run stands still with old metrics")
	}
}

// TestWhatCannotBeReadIsMadeNowAndThen: at real time the log and the events come four times a second, at a speed at
// which they can be read with each frame.
func TestWhatCannotBeReadIsMadeNowAndThen(t *testing.T) {
	for _, c := range []struct{ speed, want int64 }{{player.RealTime, 8}, {player.RealTime / 20, 40}} {
		e := New(panels.Views())
		now := time.Unix(0, 0)
		e.now = func() time.Time { return now }
		e.Tick(wire.Tick{Version: wire.Version, Actions: []wire.Action{{Kind: wire.Panel, Text: "log"}, {Kind: wire.Play},
			{Kind: wire.Speed, N: c.speed}, {Kind: wire.Listed, Text: "all"}}})
		made := int64(0)
		for range 40 {
			now = now.Add(50 * time.Millisecond)
			r, _ := e.Tick(wire.Tick{Version: wire.Version, Elapsed: 50_000})
			if r.Frame.Content != nil {
				made++
			} else if r.Frame.Events != nil {
				t.Error("there are events in a frame without a log")
			}
		}
		if made != c.want {
			t.Errorf("at %d µs/s a log is made %d times in 40 frames, want %d", c.speed, made, c.want)
		}
	}
}

// memberOf is the member whose metrics a frame shows.
func memberOf(t *testing.T, f *wire.Frame) string {
	var m wire.Metrics
	if f.Content == nil {
		return ""
	}
	if err := wire.Decode(f.Content.Data, &m); err != nil {
		t.Fatal(err)
	}
	return m.Member
}
