package engine

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/playback/timeslice"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// person is somebody at the page: she acts, and lets time pass.
type person struct {
	t      *testing.T
	engine *Engine
	seq    uint64
}

func newPerson(t *testing.T) *person { return &person{t: t, engine: New(panels.Views())} }

func (p *person) does(actions ...wire.Action) wire.Reply {
	p.t.Helper()
	p.seq++
	r, _ := p.engine.Tick(wire.Tick{Version: wire.Version, Seq: p.seq, Actions: actions, Full: true})
	if r.Fatal != "" || r.Seq != p.seq {
		p.t.Fatalf("tick %d was answered %d: %s", p.seq, r.Seq, r.Fatal)
	}
	return r
}

// waits until long work is done.
func (p *person) waits() wire.Reply {
	p.t.Helper()
	for range 10_000 {
		if r := p.does(); r.Frame.Playback.Working == "" {
			return r
		}
	}
	p.t.Fatal("the work does not end")
	return wire.Reply{}
}

// lives through a run with faults and acts in its past, too.
func (p *person) lives() {
	p.does(wire.Action{Kind: wire.Pause}, wire.Action{Kind: wire.Fresh, Text: "members=5 clients=2 preset=etcd seed=11"})
	p.does(wire.Action{Kind: wire.Seek, N: int64(4 * sim.Second)})
	p.waits()
	for _, text := range []string{"put /pods/pod1 data1", "crash n1", "put /pods/pod2 \"two words\" --client c2",
		"split n2,c1 | n1,n3,n4,n5,c2"} {
		p.does(wire.Action{Kind: wire.Do, Text: text})
		p.does(wire.Action{Kind: wire.Step, N: 1}, wire.Action{Kind: wire.Step, N: 1})
	}
	p.does(wire.Action{Kind: wire.Seek, N: int64(8 * sim.Second)})
	p.waits()
	p.does(wire.Action{Kind: wire.Seek, N: int64(4500 * sim.Millisecond)})
	p.does(wire.Action{Kind: wire.Do, Text: "restart n1"}, wire.Action{Kind: wire.Select, Text: "n1"},
		wire.Action{Kind: wire.Panel, Text: "keys"})
	p.does(wire.Action{Kind: wire.Seek, N: int64(6 * sim.Second)})
	p.waits()
}

// TestLinkHash shares a run and opens the link elsewhere: the same instant, the same hashes, and the page says so.
func TestLinkHash(t *testing.T) {
	a, b := newPerson(t), newPerson(t)
	a.lives()
	link := a.does(wire.Action{Kind: wire.Share}).Link
	if !strings.HasPrefix(link, "#v=1&") {
		t.Fatalf("the link is %q", link)
	}
	if r := b.does(wire.Action{Kind: wire.Open, Text: link}); !r.Frame.Playback.Opening {
		t.Error("what is shown passes for the link's moment before the run is there")
	}
	f := b.waits().Frame
	if f.Playback.Opening {
		t.Error("the run is there and still opens")
	}
	if f.Run.Replay != wire.ReplayExact {
		t.Errorf("the link replays %q", f.Run.Replay)
	}
	aw, bw := a.engine.run.World(), b.engine.run.World()
	if aw.Hash() != bw.Hash() || aw.Journal().Hash() != bw.Journal().Hash() || aw.Now() != bw.Now() {
		t.Errorf("the link of %v, state %x, leads to %v, state %x", aw.Now(), aw.Hash(), bw.Now(), bw.Hash())
	}
	if b.engine.lens.Select.String() != "n1" || b.engine.lens.Panel != "keys" {
		t.Errorf("the link shows %+v", b.engine.lens)
	}
	if again := b.does(wire.Action{Kind: wire.Share}).Link; again != link {
		t.Errorf("shared again, the link is\n%s, it was\n%s", again, link)
	}
	b.does(wire.Action{Kind: wire.Do, Text: "crash n4"})
	if f := b.does().Frame; f.Run.Replay != wire.NoReplay {
		t.Errorf("after a command of one's own the page still says that the link replays %q", f.Run.Replay)
	}
}

// TestTamperedLink changes the hash, the seed, the tape of a link: each leads to another state than the one it names.
func TestTamperedLink(t *testing.T) {
	a := newPerson(t)
	a.lives()
	link := a.does(wire.Action{Kind: wire.Share}).Link
	hash := link[strings.Index(link, "&h=")+3:][:8]
	for what, other := range map[string]string{
		"hash":  strings.Replace(link, hash, "00000001", 1),
		"seed":  strings.Replace(link, "seed=11", "seed=12", 1),
		"tape":  strings.Replace(link, "data1", "data2", 1),
		"fault": strings.Replace(link, "crash+n1", "crash+n2", 1),
	} {
		if other == link {
			t.Fatalf("the link has no %s to change: %s", what, link)
		}
		b := newPerson(t)
		b.does(wire.Action{Kind: wire.Open, Text: other})
		if f := b.waits().Frame; f.Run.Replay != wire.ReplayDiffers {
			t.Errorf("with another %s the link replays %q", what, f.Run.Replay)
		}
	}
}

// TestHostileLinks opens links that no engine made. The run must stay as it was, and the console must show why.
func TestHostileLinks(t *testing.T) {
	p := newPerson(t)
	p.does(wire.Action{Kind: wire.Pause})
	run, hash := p.engine.run, p.engine.run.World().Hash()
	for _, link := range []string{
		"#nonsense", "#v=1&members=99", "#v=1&members=-1", "#v=1&clients=0&members=3", "#v=1&preset=fast", "#v=2",
		"#v=1&z=AAAA", "#v=1&z=" + strings.Repeat("A", 1<<21),
		"#v=1&a=5+put+a+b;4+put+a+b", "#v=1&a=1+rm+-rf", "#v=1&t=-5", "#v=1&t=99999999999999999999", "#v=1&off=gravity",
		"#v=1&s=nowhere",
		"#v=1&seed=%zz", "#v=1&h=xyz", "#v=1&panel=<script>", "#v=1&a=1000+put+a+" + strings.Repeat("x", 5000),
	} {
		r := p.does(wire.Action{Kind: wire.Open, Text: link})
		if p.engine.run != run || p.engine.run.World().Hash() != hash {
			t.Fatalf("%.60s: the run has changed", link)
		}
		if len(r.Lines) != 1 || r.Lines[0].Kind != wire.LineErr || r.Frame.Run.Replay != wire.NoReplay ||
			r.Frame.Playback.Working != "" {
			t.Errorf("%.60s was answered %+v", link, r.Lines)
		}
	}
}

// TestFreshHash holds that a fresh run is the same for everybody.
func TestFreshHash(t *testing.T) {
	a, b := New(panels.Views()), New(panels.Views())
	if a.run.World().Hash() != b.run.World().Hash() || a.run.Config() != config.Default() {
		t.Errorf("two fresh runs of %+v differ", a.run.Config())
	}
}

// TestALinkPlays opens links that play, from the beginning and from later on: the run has been computed and compared up
// to the moment that was shared, and then passes from there at the adaptive pace, unless the person wants it to stand.
func TestALinkPlays(t *testing.T) {
	a := newPerson(t)
	a.lives()
	shared := a.does(wire.Action{Kind: wire.Share}).Link
	for _, from := range []sim.Time{0, 4 * sim.Second} {
		for _, still := range []int64{0, 1} {
			b := newPerson(t)
			b.does(wire.Action{Kind: wire.Speed, N: player.RealTime})
			b.does(wire.Action{Kind: wire.Open, Text: link.Playing(shared, from), N: still})
			f := b.waits().Frame
			if p := f.Playback; p.Now != int64(from) || p.End != int64(6*sim.Second) || p.Playing != (still == 0) ||
				p.Speed != wire.Adaptive || f.Run.Replay != wire.ReplayExact {
				t.Errorf("from %v, N=%d: %+v, replays %q", from, still, p, f.Run.Replay)
			}
			for range 20 {
				b.engine.Tick(wire.Tick{Version: wire.Version, Elapsed: 100_000})
			}
			if now := b.engine.run.World().Now(); now > from != (still == 0) {
				t.Errorf("from %v, N=%d: two seconds later it is %v", from, still, now)
			}
		}
	}
}

// TestALinkPlaysSlowlyEnough plays a write: two seconds later it is still on its way, for a person to see.
func TestALinkPlaysSlowlyEnough(t *testing.T) {
	p := newPerson(t)
	var clock time.Time
	p.engine.now = func() time.Time { clock = clock.Add(player.JobBudget); return clock } // it is opened in many slices
	p.does(wire.Action{Kind: wire.Open, Text: "#v=1&members=3&a=2000000+put+a+1&t=4000000&play=1999000"})
	p.waits()
	p.engine.now = timeslice.NewClock()
	for range 20 {
		p.engine.Tick(wire.Tick{Version: wire.Version, Elapsed: 100_000})
	}
	if now := p.engine.run.World().Now(); now < 2*sim.Second || now > 2100*sim.Millisecond {
		t.Errorf("two seconds after the write of 2 s it is %v", now)
	}
}

// TestWhatAPersonDoesMeanwhileHolds plays a link and goes elsewhere before it has been computed: it stays there.
func TestWhatAPersonDoesMeanwhileHolds(t *testing.T) {
	p := newPerson(t)
	p.does(wire.Action{Kind: wire.Open, Text: "#v=1&members=3&t=3000000&play=0"},
		wire.Action{Kind: wire.Seek, N: int64(2 * sim.Second)})
	if b := p.waits().Frame.Playback; b.Playing || b.Now != int64(2*sim.Second) {
		t.Errorf("it was taken to 2 s, and is %+v", b)
	}
}

// TestFiles: what is exported of a run, in its past as at its end, is that run; what is too long is refused in words.
func TestFiles(t *testing.T) {
	p := newPerson(t)
	p.lives()
	for range 2 {
		now := p.engine.run.World().Now()
		file := p.does(wire.Action{Kind: wire.Share, Text: "trace"}).File
		if w, err := export.Import(strings.NewReader(file.Text)); err != nil || w.Now() != now || file.Ending != ".jsonl" {
			t.Fatalf("a trace at %v: %v", now, err)
		}
		from := int64(now - sim.Second)
		if file = p.does(wire.Action{Kind: wire.Share, Text: "mermaid", N: from}).File; file.Ending != ".mmd" ||
			!strings.HasPrefix(file.Text, "sequenceDiagram\n") {
			t.Errorf("a diagram at %v: %.100q", now, file.Text)
		}
		p.does(wire.Action{Kind: wire.Seek, N: int64(4200 * sim.Millisecond)})
		p.waits()
	}
	p.does(wire.Action{Kind: wire.Seek, N: int64(15 * sim.Minute)})
	p.waits()
	r := p.does(wire.Action{Kind: wire.Share, Text: "trace"})
	if len(r.Lines) != 1 || r.Lines[0].Kind != wire.LineErr || !strings.Contains(r.Lines[0].Text, "The export failed") ||
		r.File.Text != "" {
		t.Errorf("a run that is too long: %+v", r.Lines)
	}
}
