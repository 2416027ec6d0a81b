package stepper

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// waiting is a script whose steps each let a second pass. One with the label "fails" then reports an error.
type waiting struct {
	player  *player.Player
	steps   []Step
	taken   []int
	failure error
	told    Place
}

func (w *waiting) Steps() []Step  { return w.steps }
func (w *waiting) Taken() []int   { return w.taken }
func (w *waiting) TakeBack()      { _ = w.player.Act(wire.Action{Kind: wire.Back}) }
func (w *waiting) Moved(to Place) { w.told = to }

func (w *waiting) Failure() (err error) {
	err, w.failure = w.failure, nil
	return err
}

func (w *waiting) Take(step int) error {
	before, end := w.taken, w.player.Run.Head().Now()+sim.Second
	w.player.Perform(player.Step{
		Work: func() bool { return w.player.Run.Advance(end, player.Portion) },
		Undo: func() { w.taken = before },
	})
	w.taken = append(slices.Clip(w.taken), step)
	if w.steps[step].Label == "fails" {
		w.failure = errors.New("no such member")
	}
	return nil
}

func open(t *testing.T, place Place, steps ...Step) *Stepper {
	p := player.New()
	p.View = &viewdef.View{}
	p.TellStory()
	if err := p.Begin(config.Default(), nil); err != nil {
		t.Fatal(err)
	}
	s := New(p, &waiting{player: p, steps: steps})
	s.Open(place, nil)
	p.FinishStep()
	return s
}

// where returns the steps that have been taken, with "?" at a prompt and "…" during a replay.
func where(t *testing.T, s *Stepper) string {
	t.Helper()
	s.player.FinishStep()
	place := s.Place()
	if told := s.script.(*waiting).told; fmt.Sprint(told) != fmt.Sprint(place) {
		t.Errorf("at %v, the script was last told of %v", place, told)
	}
	if end := s.player.Run.Head().Now(); end != sim.Time(len(place.Taken))*sim.Second {
		t.Errorf("at %v, the run ends at %v", place, end)
	}

	text := fmt.Sprint(place.Taken)
	if place.Prompting {
		text += "?"
	}
	if s.player.Midway() {
		text += "…"
	}
	return text
}

var (
	next = wire.Action{Kind: wire.InLesson, Verb: wire.LessonNext}
	back = wire.Action{Kind: wire.InLesson, Verb: wire.LessonBack}
)

func press(step int64) wire.Action { return wire.Action{Kind: wire.Press, N: step} }

type move struct {
	action wire.Action
	want   string
}

func follow(t *testing.T, s *Stepper, moves []move) {
	t.Helper()
	for i, m := range moves {
		s.Act(m.action)
		if got := where(t, s); got != m.want {
			t.Fatalf("move %d leads to %s, want %s", i, got, m.want)
		}
	}
}

func TestBackVisitsThePagesThatNextDid(t *testing.T) {
	s := open(t, Place{}, Step{}, Step{Prompted: true}, Step{Silent: true}, Step{Prompted: true, Empty: true})
	follow(t, s, []move{
		{next, "[0]…"}, {next, "[0]"}, {next, "[0]?"}, {next, "[0 1]…"}, {next, "[0 1]"}, {next, "[0 1 2]"},
		{next, "[0 1 2]?"}, {next, "[0 1 2]?"},
		{back, "[0 1 2]"}, {back, "[0 1]"}, {back, "[0]?"}, {back, "[0]"}, {back, "[]"}, {back, "[]"},
	})
}

func TestOnlyButtonsCanBeTakenOutOfTurn(t *testing.T) {
	still := next
	still.Still = true
	s := open(t, Place{}, Step{}, Step{Optional: true}, Step{})
	follow(t, s, []move{
		{press(2), "[]"}, {press(7), "[]"}, {press(1), "[1]…"}, {press(1), "[1 1]…"}, {next, "[1 1]"},
		{still, "[1 1 0]"}, {still, "[1 1 0 1]"}, {still, "[1 1 0 1 2]"}, {press(0), "[1 1 0 1 2]"},
	})
}

func TestOpenStopsAtAStepThatIsOutOfTurnOrFails(t *testing.T) {
	steps := []Step{{}, {Prompted: true}, {Label: "fails"}, {}}
	for _, c := range []struct {
		place         Place
		want, problem string
	}{
		{Place{Taken: []int{0}, Prompting: true}, "[0]?", ""},
		{Place{Taken: []int{0, 2, 1}}, "[0]", ""},
		{Place{Taken: []int{0, 1, 2, 3}}, "[0 1 2]", "no such member"},
	} {
		s := open(t, c.place, steps...)
		if got := where(t, s); got != c.want || s.Problem != c.problem {
			t.Errorf("%v opens at %s with %q, want %s with %q", c.place, got, s.Problem, c.want, c.problem)
		}
	}
}

func TestAClickerReportsBothEnds(t *testing.T) {
	s := open(t, Place{}, Step{Prompted: true})
	var moved []bool
	for _, forward := range []bool{false, true, true, true, true, false, false, false} {
		moved = append(moved, s.Click(forward, false))
	}
	if want := []bool{false, true, true, true, false, true, true, false}; !slices.Equal(moved, want) {
		t.Errorf("got %v, want %v", moved, want)
	}
}
