package lesson

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// learner is a person with a run of their own.
type learner struct {
	t *testing.T
	*run.Run
	*Progress
}

func newLearner(t *testing.T) learner {
	r, err := run.New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	return learner{t, r, Begin(FirstMinute)}
}

func (l learner) do(command string) {
	l.t.Helper()
	c, err := script.Parse(command)
	if err == nil {
		err = l.Do(c)
	}
	if err != nil {
		l.t.Fatal(err)
	}
}

// passes lets time pass in pieces, as the page does, and returns what the learner was asked to do.
func (l learner) passes(span sim.Time) (said []string) {
	for end := l.World().Now() + span; l.World().Now() < end; {
		l.Advance(min(l.World().Now()+500*sim.Microsecond, end), 1<<20)
		for l.Watch(l.Run) {
		}
		if g := l.Guided(); g != nil && !slices.Contains(said, g.Task) {
			said = append(said, Text(g.Task, l.Run))
		}
	}
	return said
}

func (l learner) wants(step int, said []string, tools ...Tool) {
	l.t.Helper()
	if at := l.Current(); at != step {
		l.t.Fatalf("at step %d, want %d; was asked for %q", at, step, said)
	}
	if g := l.Guided(); len(tools) > 0 && (g == nil || g.Use != tools[0]) {
		l.t.Fatalf("is asked for %+v, want the tool %s", g, tools[0])
	}
}

// TestFirstMinute does what the lesson asks for.
func TestFirstMinute(t *testing.T) {
	l := newLearner(t)
	l.Guide(0)
	l.wants(0, nil, Play)
	l.wants(1, l.passes(3*sim.Second), Write)
	l.do("put a 1")
	said := l.passes(3 * sim.Second)
	l.wants(2, said, Crash)
	if !slices.ContainsFunc(said, func(s string) bool { return strings.HasPrefix(s, "Follow the write") }) {
		t.Errorf("was not asked to follow the value: %q", said)
	}
	leader, _ := l.Fact(script.Fact{Name: "leader"})
	if say := Text(l.Guided().Task, l.Run); !strings.Contains(say, leader) {
		t.Errorf("%q does not name %s, which leads", say, leader)
	}
	crashed := l.World().Now()
	l.do("crash " + leader)
	l.passes(10 * sim.Millisecond)
	l.wants(2, nil, Play)
	l.wants(3, l.passes(3*sim.Second), Back)
	l.Seek(crashed-sim.Millisecond, 1<<30)
	l.Watch(l.Run)
	l.wants(3, nil, Crash)
	l.do("put a 2")
	l.passes(3 * sim.Second)
	l.wants(len(FirstMinute), nil)
	if l.Guided() != nil {
		t.Error("is still guided")
	}
	for i := range FirstMinute {
		if done, result := l.Done(i); !done || result == "" || strings.Contains(result, "$") {
			t.Errorf("step %d: %v, %q", i, done, result)
		}
	}
}

// TestDoneWithoutGuide: what somebody does who never asked for the lesson counts as well.
func TestDoneWithoutGuide(t *testing.T) {
	l := newLearner(t)
	l.passes(3 * sim.Second)
	l.do("put a 1")
	l.passes(3 * sim.Second)
	leader, _ := l.Fact(script.Fact{Name: "leader"})
	l.do("pause " + leader)
	l.wants(3, l.passes(3*sim.Second))
	if l.Guided() != nil {
		t.Error("is guided unasked")
	}
}

// TestOwnWrite: what an API server writes by itself is not the person's write.
func TestOwnWrite(t *testing.T) {
	l := newLearner(t)
	l.passes(3 * sim.Second)
	l.do("apiserver add")
	l.wants(1, l.passes(5*sim.Second))
	if value, _ := l.Fact(script.Fact{Name: "revision"}); value == "1" {
		t.Fatal("the API server has written nothing")
	}
	l.do("put a 1 --client c2")
	l.wants(2, l.passes(3*sim.Second))
}

// TestGuideIntoTheMiddle: a step that needs a leader asks for one first, and other runs and sessions are no obstacle.
func TestGuideIntoTheMiddle(t *testing.T) {
	l := newLearner(t)
	l.Know([]int{0, 1, 7, -1})
	l.wants(2, nil)
	l.Guide(2)
	l.Watch(l.Run)
	l.wants(2, nil, Play)
	l.passes(3 * sim.Second)
	l.wants(2, nil, Crash)
	other := newLearner(t)
	l.Run = other.Run
	l.Restart()
	l.Watch(l.Run)
	l.wants(2, nil, Play)
	l.Know([]int{2, 3})
	l.wants(len(FirstMinute), nil)
	if done, result := l.Done(0); !done || result != "" {
		t.Errorf("%v, %q: it has a result though it was not done here", done, result)
	}
	l.Guide(len(FirstMinute))
	if l.Guided() != nil {
		t.Error("a step that there is not guides")
	}
}

// TestTexts holds the texts to what the page has room for, and goals to what can be read.
func TestTexts(t *testing.T) {
	l := newLearner(t)
	for i := range FirstMinute {
		s := &FirstMinute[i]
		l.begin(l.Run, s) // panics at a goal that is wrong
		texts := []string{s.Title, s.About, s.Result}
		for _, p := range s.Parts {
			texts = append(texts, p.Task)
		}
		for _, text := range texts {
			if n := len(text); n == 0 || n > 120 {
				t.Errorf("%q has %d characters", text, n)
			}
		}
	}
}
