package engine

import (
	"os"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// TestOldLinks opens links that were made once, and stay in testdata/links.txt for ever: each still leads to the run,
// at its moment, and either to the very state that it names, or the page says that the simulator has changed since.
// Nobody takes a line out; whoever changes what a link can say adds one. The packed link is older than the digest by
// parts of a process, so both sentences are seen here.
func TestOldLinks(t *testing.T) {
	data, err := os.ReadFile("testdata/links.txt")
	if err != nil {
		t.Fatal(err)
	}
	seen := map[wire.Replay]int{}
	for _, text := range strings.Fields(string(data)) {
		made, err := link.Decode(text, nil)
		if err != nil {
			t.Errorf("%.80s… cannot be read any more: %v", text, err)
			continue
		}
		p := newPerson(t)
		r, output := p.opens(text)
		if made.Plays {
			p.does(wire.Action{Kind: wire.Pause}, wire.Action{Kind: wire.Seek, N: int64(made.At)})
			r = p.waits()
		}
		w := p.engine.run.World()
		if tape, _ := p.engine.run.Tape(); len(tape) != len(made.Tape) || w.Now() != made.At {
			t.Errorf("%.80s… leads to %v with %d commands, want %v and %d", text, w.Now(), len(tape), made.At, len(made.Tape))
		}
		want, sentence := wire.ReplayExact, "This link replays exactly"
		if link.Digest(w.Hash()) != made.Hash {
			want, sentence = wire.ReplayDiffers, "This run differs from the original"
		}
		if r.Frame.Run.Replay != want || !strings.Contains(output, sentence) {
			t.Errorf("%.80s… replays %q, and the page says %q, want %q", text, r.Frame.Run.Replay, output, sentence)
		}
		seen[want]++
	}
	if seen[wire.ReplayExact] == 0 || seen[wire.ReplayDiffers] == 0 {
		t.Errorf("the links show only one of both cases: %v", seen)
	}
}

// TestLinkOfAnotherModel opens a link that another version of the simulator has made: with a hash that is not reached
// the run differs, and without one it may.
func TestLinkOfAnotherModel(t *testing.T) {
	for text, want := range map[string]string{
		"#v=1&m=0.0.1&members=3&t=1000000&h=00000001": "This run differs",
		"#v=1&m=0.0.1&members=3&t=1000000":            "This run may differ",
		"#v=1&members=3&t=1000000&h=00000001":         "This run differs",
	} {
		p := newPerson(t)
		r, output := p.opens(text)
		if r.Frame.Run.Replay != wire.ReplayDiffers || !strings.Contains(output, want) ||
			p.engine.run.World().Now() != sim.Second {
			t.Errorf("%s replays %q, and the page says %q", text, r.Frame.Run.Replay, output)
		}
	}
}

// opens follows a link to its moment, and returns what the page says on the way.
func (p *person) opens(text string) (r wire.Reply, output string) {
	p.t.Helper()
	actions := []wire.Action{{Kind: wire.Open, Text: text}}
	for range 10_000 {
		r = p.does(actions...)
		if r.Frame.Playback.Opening && len(r.Frame.Messages) > 0 {
			p.t.Error("messages are shown on the way to the moment of a link")
		}
		for _, l := range r.Lines {
			output += l.Text + "\n"
		}
		if actions == nil && r.Frame.Playback.Working == "" {
			return r, output
		}
		actions = nil
	}
	p.t.Fatal("the work does not end")
	return r, output
}
