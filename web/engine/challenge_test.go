package engine

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/stepview"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// tries makes a move of a challenge, and waits for its verdict.
func (l *learner) tries(a wire.Action) *wire.Challenge {
	for l.arrives(a); l.engine.busy(); {
		l.engine.pass(100 * time.Millisecond)
	}
	return l.card().Directed.Challenge
}

func typedMove(line string) wire.Action { return wire.Action{Kind: wire.Do, Text: line, Typed: true} }

// solvesTheChallenge makes each mistake, resets, and then solves it with nothing but what the page offers.
func (l *learner) solvesTheChallenge() {
	l.t.Helper()
	c := l.engine.learns.Taken.File().Challenge
	if c == nil {
		l.t.Fatal("a lesson on the main path needs a challenge")
	}
	l.turns()
	start := l.engine.run.World().Hash()
	for i, moves := range append(c.Mistakes, c.Solution) {
		state := l.tries(wire.Action{Kind: wire.InLesson, Verb: wire.LessonReset})
		if *state != (wire.Challenge{}) || l.engine.run.World().Hash() != start {
			l.t.Errorf("Reset leaves %+v, or another run", state)
		}
		for _, move := range moves {
			l.seesWhatIsPointedAt()
			move, _ = fact.FillIn(move, l.engine.run.Fact)
			a := typedMove(move)
			if n := c.Position(move); n >= 0 {
				a = wire.Action{Kind: wire.Choose, Text: c.Slider.Name, N: int64(n)}
			} else if !slices.ContainsFunc(l.card().Directed.Offers, func(o wire.Offer) bool {
				return o.Command == move || o.Shape == stepview.Handle && strings.Contains(move, "compaction")
			}) {
				l.t.Errorf("the picture does not offer %q", move)
			}
			state = l.tries(a)
		}
		l.seesWhatIsPointedAt()
		if state.Solved != (i == len(c.Mistakes)) || state.Note == "" {
			l.t.Errorf("%q ends with %+v", moves, state)
		}
	}
	if state := l.tries(wire.Action{Kind: wire.InLesson, Verb: wire.LessonSolution}); !state.Solved || !state.Shown {
		l.t.Errorf("Show me ends with %+v", state)
	}
}

const challengePage = 99 // Pages beyond the last open the last.

func TestAnyCommandsThatReachTheGoalCount(t *testing.T) {
	for id, lines := range map[string][]string{
		"D4":  {"split n1,n2,c1 | n3,c2", "etcdctl get image --consistency=s | tail -1"},
		"T2":  {"disk n2 slow 4", "etcdctl put owner web --endpoints n2:2379"},
		"D8":  {"compaction 6", "watch image --rev 7", "watch image --rev 6"},
		"C1":  {"get image --rev 7", `etcdctl get "" --prefix --rev 7 -w json`},
		"F2":  {"stop n2"},
		"T12": {"apiserver add"},
		"F12": {"restart n3", `kubectl patch deployment web -p '{"spec":{"replicas":2}}'`},
	} {
		l := at(t, id, challengePage)
		for i, line := range lines {
			if state := l.tries(typedMove(line)); state.Solved != (i == len(lines)-1) {
				t.Errorf("%s, after %s: %+v, %+v", id, line, state, l.card().Directed.Recent)
			}
		}
	}
}

func TestAChallengeSurvivesBadInputAndUndo(t *testing.T) {
	l := at(t, "S1", challengePage)
	start := l.engine.run.World().Hash()
	for _, line := range []string{"crash", "config members=5", "etcdctl put 'open", "crsh n1"} {
		said, _ := l.arrives(typedMove(line))
		if l.engine.run.World().Hash() != start || len(said) <= len(line) {
			t.Errorf("%q changed the run, or got no error: %q", line, said)
		}
	}
	l.tries(typedMove("restart n2"))
	if line := l.card().Directed.Recent[0]; !line.Failed || !strings.Contains(line.Output[0], "already running") {
		t.Errorf("a refused command shows as %+v", line)
	}
	if !l.tries(typedMove("put image v2")).Failed || l.tries(typedMove("undo")).Failed {
		t.Error("undo does not take back a fatal move")
	}
	l.says("back", 0)
	if l.card().Step != wire.Explain || l.engine.run.World().Hash() != at(t, "S1", 9).engine.run.World().Hash() {
		t.Error("Back does not return to the lesson's own run")
	}
}

func TestDeletingEverythingIsNoRepair(t *testing.T) {
	if state := at(t, "C7", challengePage).tries(typedMove(`del "" --prefix`)); !state.Failed {
		t.Errorf("it ends with %+v", state)
	}
}

func TestAStepAcceptsOtherSpellings(t *testing.T) {
	for _, c := range []struct {
		id   string
		page int
		line string
	}{{"D4", 7, "restart n1"}, {"C2", 3, "etcdctl get size"}, {"D3", 1, "etcdctl --endpoints=n1:2379 put image v1"}} {
		l := at(t, c.id, c.page)
		l.tries(typedMove(c.line))
		if l.card().Directed.Ahead {
			t.Errorf("%s does not accept %s", c.id, c.line)
		}
	}
}

func TestOnlyTheKeysThatWereReadAreMarked(t *testing.T) {
	l := at(t, "C1", challengePage)
	l.tries(typedMove("get image --rev 7"))
	all := labels(l.picture(desktopStage), func(s *scene.Shape) bool {
		return slices.Contains(s.Body[0].Attrs, scene.Attr{Name: "fill", Value: string(picture.Good)})
	})
	if !strings.Contains(all, "v3") || strings.Contains(all, "5") {
		t.Error(all)
	}
}
