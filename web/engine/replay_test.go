package engine

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

var digestField = regexp.MustCompile(`&h=[0-9a-f]{8}`)

// settle sends actions and ticks until the engine is idle. It returns the last frame and the last link to be saved.
func settle(t *testing.T, e *Engine, actions ...wire.Action) (frame *wire.Frame, kept string) {
	t.Helper()
	for range 10_000 {
		r, _ := e.Tick(wire.Tick{Version: wire.Version, Full: true, Actions: actions})
		if r.Kept != nil {
			kept = r.Kept.Link
		}
		actions = nil
		if r.Frame.Playback.Working == "" {
			return r.Frame, kept
		}
	}
	t.Fatal("the engine does not come to rest")
	return nil, ""
}

func TestSavedRunsCarryADigestThatReplays(t *testing.T) {
	e := New(panels.Views())
	for _, a := range []wire.Action{
		{Kind: wire.Seek, N: int64(2 * sim.Second)}, {Kind: wire.Do, Text: "put color red"}, {Kind: wire.Step, N: 1},
		{Kind: wire.Step, N: 1}, {Kind: wire.Do, Text: "crash n1"}, {Kind: wire.Seek, N: int64(4 * sim.Second)},
		{Kind: wire.Do, Text: "load 50/s"}, {Kind: wire.Seek, N: int64(5 * sim.Second)}, {Kind: wire.Step, N: -1},
		{Kind: wire.Seek, N: int64(3 * sim.Second)}, {Kind: wire.Do, Text: "restart n1"}, {Kind: wire.Undo},
		{Kind: wire.Goto, N: 0}, {Kind: wire.Seek, N: int64(sim.Second)},
	} {
		settle(t, e, a)
		kept := e.kept.link
		f, _ := settle(t, New(panels.Views()), wire.Action{Kind: wire.Open, Text: kept})
		if f.Run.Replay != wire.ReplayExact {
			t.Errorf("after %+v the saved run %s replays %q", a, kept, f.Run.Replay)
		}
		f, _ = settle(t, New(panels.Views()), wire.Action{Kind: wire.Open, Text: kept, Saved: true})
		if f.Run.Replay != wire.NoReplay {
			t.Errorf("reopening a saved run announces %q", f.Run.Replay)
		}
	}
}

func TestSavingDoesNotHideADifference(t *testing.T) {
	for _, recorded := range []string{"#v=1&m=0.1&members=3&t=2000000&h=00000001", "#v=1&m=0.0&members=3&t=2000000"} {
		e := New(panels.Views())
		settle(t, e, wire.Action{Kind: wire.Open, Text: recorded, Saved: true})
		_, kept := settle(t, e, wire.Action{Kind: wire.Seek, N: int64(sim.Second)})
		f, _ := settle(t, e, wire.Action{Kind: wire.Open, Text: kept, Saved: true})
		if f.Run.Replay != wire.ReplayDiffers || !strings.Contains(f.Run.Warning, "from the original") {
			t.Errorf("%s was saved again as %s, which replays %q", recorded, kept, f.Run.Replay)
		}
		f, kept = settle(t, e, wire.Action{Kind: wire.Do, Text: "crash n1"})
		again, _ := settle(t, e, wire.Action{Kind: wire.Open, Text: kept})
		if f.Run.Warning != "" || again.Run.Replay != wire.ReplayExact {
			t.Errorf("a run that the user has changed warns %q and replays %q", f.Run.Warning, again.Run.Replay)
		}
	}
}

func TestAnInterruptedReplayIsNotComparedElsewhere(t *testing.T) {
	e := New(panels.Views())
	_, kept := settle(t, e, wire.Action{Kind: wire.Seek, N: int64(2 * sim.Second)})
	f, kept := settle(t, e, wire.Action{Kind: wire.Open, Text: kept}, wire.Action{Kind: wire.Seek, N: int64(sim.Second)})
	if f.Run.Replay != wire.NoReplay || digestField.MatchString(kept) {
		t.Errorf("the run replays %q and is saved as %s", f.Run.Replay, kept)
	}
}

func TestLessonProgressCarriesADigest(t *testing.T) {
	asked, e := lessonOf(t, "S4"), New(panels.Views())
	asked.Step, asked.Chosen = wire.Act, 0
	f, _ := settle(t, e, wire.Action{Kind: wire.Learn, Lesson: asked})
	settle(t, e, wire.Action{Kind: wire.Do, Text: "crash n3"}, wire.Action{Kind: wire.Seek, N: f.Playback.Now + 300_000})
	kept := e.kept.link
	if !digestField.MatchString(kept) {
		t.Fatalf("the progress has no digest: %s", kept)
	}
	for run, want := range map[string]wire.Replay{
		kept:                                   wire.NoReplay,
		digestField.ReplaceAllString(kept, ""): wire.NoReplay,
		digestField.ReplaceAllString(kept, "&h=00000001"): wire.ReplayDiffers,
	} {
		asked.Run = run
		f, _ := settle(t, New(panels.Views()), wire.Action{Kind: wire.Learn, Lesson: asked})
		left, _ := link.Decode(run, nil)
		if f.Run.Replay != want || f.Lesson.ID != "S4" || f.Playback.Now != int64(left.At) {
			t.Errorf("%s resumes %q at %d µs and replays %q, want %q", run, f.Lesson.ID, f.Playback.Now, f.Run.Replay, want)
		}
	}
}

func TestTheDocumentIsToldOnceThatARunDiffers(t *testing.T) {
	s, told := NewSessions(panels.Views()), 0
	actions := []wire.Action{{Kind: wire.Open, Text: "#v=1&members=3&t=1000&h=00000001"}}
	for range 5 {
		r, _ := s.Tick(0, wire.Tick{Version: wire.Version, Notices: true, Actions: actions})
		actions = nil
		if slices.ContainsFunc(r.Notices, func(n wire.Notice) bool { return n.Kind.String() == "differs" }) {
			told++
		}
	}
	if told != 1 {
		t.Errorf("the document was told %d times", told)
	}
}

func TestADeviceSetsTheDefaultMemoryBudget(t *testing.T) {
	e := New(panels.Views())
	r, _ := e.Tick(wire.Tick{Version: wire.Version, Full: true, Memory: 256 << 20})
	settle(t, e, wire.Action{Kind: wire.Fresh, Text: "members=5"}, wire.Action{Kind: wire.Pause})
	if e.budget() != 256<<20 || r.Catalog.Memory != "256MiB" {
		t.Errorf("the budget is %d MiB, shown as %q", e.budget()>>20, r.Catalog.Memory)
	}
	settle(t, e, wire.Action{Kind: wire.Fresh, Text: "memory=2GiB"})
	if e.budget() != 2<<30 {
		t.Errorf("a run that asks for 2 GiB gets %d MiB", e.budget()>>20)
	}
}
