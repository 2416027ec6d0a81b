package engine

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/wire"
)

// solves asks for the right option as the page does, and checks that the user's run is left alone.
func (l *learner) solves() int {
	l.t.Helper()
	before := l.engine.run.World().Hash()
	for {
		if s := l.tick(0, wire.Action{Kind: wire.Solve}).Solved; s.Done {
			if l.engine.run.World().Hash() != before {
				l.t.Error("solving the lesson has changed the user's run")
			}
			return s.Right
		}
	}
}

func TestEveryLessonKnowsItsAnswer(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob(builtIn + "*.txt")
	if err != nil || len(paths) == 0 {
		t.Fatal("no lessons", err)
	}
	for _, path := range tier.Every(5, paths) {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if id := strings.TrimSuffix(filepath.Base(path), ".txt"); strings.Contains(string(text), "-- options --") &&
			takes(t, lessonIn(t, builtIn, id)).solves() < 0 {
			t.Errorf("%s has no right option", id)
		}
	}
}

func TestTheRunDecidesAPollsAnswer(t *testing.T) {
	t.Parallel()
	const first, second = "A value x == right\nB n1.commit > 9", "A n1.commit > 9\nB value x == right"
	for _, c := range []struct {
		name, old, with string
		want            int
	}{
		{"as written", "", "", 0},
		{"options swapped", first, second, 1},
		{"two are true", "B n1.commit > 9", "B leader != n1", -1},
		{"none is true", "A value x == right", "A n1.commit > 9", -1},
		{"true only during the start", "B n1.commit > 9", "B term == 1", 0},
		{"goal missed", "-- goal --\n", "-- goal --\nnot n3.up and ", -1},
		{"stop missed", "n1.last == 10 and", "n1.last == 99 and", -1},
	} {
		asked := lessonOf(t, "S4")
		asked.Logic = strings.Replace(asked.Logic, c.old, c.with, 1)
		if got := takes(t, asked).solves(); got != c.want {
			t.Errorf("%s: the right option is %d, want %d", c.name, got, c.want)
		}
	}
}

func TestAPollIsAboutTheInitialControls(t *testing.T) {
	t.Parallel()
	l := takes(t, lessonIn(t, builtIn, "F2"))
	l.says("choose", 1)
	l.says("on", 0)
	l.arrives(wire.Action{Kind: wire.Choose, Text: "timeout", N: 3}) // 5 s, which makes the last option true
	if !l.engine.play.Controls.Moved() {
		t.Fatal("the slider has not moved")
	}
	if got := l.solves(); got != 1 {
		t.Errorf("the right option is %d, want 1", got)
	}
}

func TestSolvingAnEndlessLessonEnds(t *testing.T) {
	t.Parallel()
	asked := lessonOf(t, "S4")
	asked.Logic = strings.Replace(asked.Logic, "-- solution --\n", "-- solution --\nload 1000/s --client c2\nrun 24h\n", 1)
	s := newSolver(asked, nil)
	s.turns = solverTurns - 1000
	for portions := 0; !s.work(); portions++ {
		if portions > 10 {
			t.Fatal("the solver goes on past its limit")
		}
	}
	if got := s.right(); got != -1 {
		t.Errorf("the right option is %d, want none", got)
	}
}
