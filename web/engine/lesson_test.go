package engine

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/wire"
)

// learner is a person who takes a lesson, and what their browser keeps.
type learner struct {
	*tester
	kept    string // the link of their run
	records bool   // what they see is compared with a golden file
}

func (l *learner) tick(elapsed time.Duration, acts ...wire.Action) wire.Reply {
	return l.keep(l.tester.tick(elapsed, acts...))
}

func (l *learner) keep(r wire.Reply) wire.Reply {
	if r.Kept != nil {
		l.kept = r.Kept.Link
	}
	return r
}

func (l *learner) do(text string) { l.tick(0, wire.Action{Kind: wire.Do, Text: text, N: 1}) }

func (l *learner) says(verb string, n int64) wire.Taken {
	return l.tick(0, wire.Action{Kind: wire.InLesson, Text: verb, N: n}).Frame.Lesson
}

// plays lets the run play until it pauses itself.
func (l *learner) plays() {
	l.t.Helper()
	r := l.tick(0, wire.Action{Kind: wire.Play})
	for i := 0; r.Frame.Playback.Playing; i++ {
		if r = l.tick(16 * time.Millisecond); i > 10_000 {
			l.t.Fatalf("the run does not pause: %+v", r.Frame.Lesson)
		}
	}
}

func (l *learner) card() *wire.LessonCard { return l.tick(0).Frame.Card }

const builtIn = "../../lessons/"

// lessonOf returns a lesson that leaves it to the person to reach its goal, as those that users write do.
func lessonOf(t *testing.T, id string) *wire.Lesson {
	return lessonIn(t, "../../core/lesson/testdata/", id)
}

func lessonIn(t *testing.T, dir, id string) *wire.Lesson {
	t.Helper()
	read := func(name string) string {
		text, err := os.ReadFile(dir + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	return &wire.Lesson{ID: id, Logic: read(id + ".txt"), Prose: read("en/" + id + ".txt"), Chosen: -1}
}

func takes(t *testing.T, asked *wire.Lesson) *learner {
	t.Helper()
	l := &learner{tester: newPlayer(t)}
	l.look = time.Microsecond
	if said, called := l.arrives(wire.Action{Kind: wire.Learn, Lesson: asked}); said != "" || called == "" {
		t.Fatalf("%q, called %q", said, called)
	}
	return l
}

// TestLesson takes a lesson with a wrong prediction, to its goal; leaves it in its middle, and comes back.
func TestLesson(t *testing.T) {
	asked := lessonOf(t, "S4")
	l := takes(t, asked)
	began := l.now()
	l.do("crash n1")
	if r := l.tick(time.Second, wire.Action{Kind: wire.Play}); l.now() != began || !r.Frame.Lesson.Locked ||
		!l.engine.run.World().Members()[0].Up() {
		t.Fatalf("before an answer is chosen something happens: %+v", r.Frame.Lesson)
	}
	if l.says("on", 0); l.says("choose", 3).Locked || l.card().Step != wire.Predict {
		t.Errorf("after the answer: %+v", l.card())
	}
	l.do("split n1,c1 | n2,n3,c2")
	if l.says("choose", 2); l.card().Step != wire.Act || !l.card().Options[2].Chosen {
		t.Errorf("the answer can be changed once something was done: %+v", l.card())
	}
	l.do("put x left --client c1 --endpoint n1")
	l.plays()
	l.pausedExactly(0)
	l.says("hint", 0)

	left := *asked
	state := l.tick(0).Frame.Lesson
	left.Run, left.Step, left.Chosen, left.Hints = l.kept, state.Step, state.Chosen, state.Hints
	back := takes(t, &left)
	if a, b := l.engine.run.World().Hash(), back.engine.run.World().Hash(); a != b || back.now() != l.now() {
		t.Errorf("who comes back sees state %x at %v, and left %x at %v", b, back.now(), a, l.now())
	}
	if c := back.card(); len(c.Stops) != 1 || len(c.Hints) != 1 || !c.Options[2].Chosen || c.Step != wire.Act {
		t.Errorf("who comes back has %+v", c)
	}

	back.plays()
	back.pausedExactly(1)
	back.do("put x right --client c2")
	back.plays()
	if back.says("on", 0).Learned != "S4" {
		t.Errorf("at the end: %+v", back.card())
	}
	for _, o := range back.card().Options {
		if o.Held != strings.Contains(o.Text, "two of the three") {
			t.Errorf("the run says of %q: %v", o.Text, o.Held)
		}
	}
}

// pausedExactly holds if the run stands where a stop has held first, to the turn.
func (l *learner) pausedExactly(stop int) {
	l.t.Helper()
	run := l.engine.run
	tape, _ := run.Tape()
	w, err := world.New(run.Config(), tape)
	if err != nil {
		l.t.Fatal(err)
	}
	w.Advance(l.engine.learns.began, 1<<30)
	for holds := false; !holds; {
		if !w.Step() {
			l.t.Fatal("the stop does not come")
		}
		holds, _ = l.engine.learns.Taken.File().Stops[stop].Expr.Eval(executor.OnWorld(w).Fact)
	}
	if w.Turn() != run.World().Turn() {
		l.t.Errorf("stop %d holds from turn %d on, the run stands at turn %d", stop+1, w.Turn(), run.World().Turn())
	}
}

// TestLessonShown: who asks for the solution sees it happen, with its pauses.
func TestLessonShown(t *testing.T) {
	l := takes(t, lessonOf(t, "S4"))
	began := l.now()
	l.says("choose", 3)
	l.arrives(wire.Action{Kind: wire.InLesson, Text: "show"})
	if l.now() > began+sim.Second || l.engine.run.Head().Now() <= began {
		t.Errorf("the solution is shown from %v on", l.now())
	}
	for range 2 {
		l.plays()
	}
	if l.plays(); !l.card().Done || !l.card().Options[2].Chosen {
		t.Errorf("at the end of the solution: %+v", l.card())
	}
}

// TestASolutionIsNotLeaptOver: who goes to its end at once comes to each stop, and sees what its commands print.
func TestASolutionIsNotLeaptOver(t *testing.T) {
	l := takes(t, lessonOf(t, "S3"))
	l.says("choose", 1)
	l.arrives(wire.Action{Kind: wire.InLesson, Text: "show"})
	printed := ""
	for stops := 1; stops <= 3; stops++ {
		leap := wire.Action{Kind: wire.Live}
		if stops == 2 { // to a mark of which there is none
			leap = wire.Action{Kind: wire.Jump, N: 1, Marks: mark.Violations}
		}
		said, _ := l.arrives(leap)
		if printed += said; len(l.card().Stops) != stops {
			t.Fatalf("at stop %d: %+v", stops, l.card())
		}
	}
	if !strings.Contains(printed, "put b 2") {
		t.Errorf("the console has %q", printed)
	}
}

// TestTimeGoesOnWhereALessonWaits: after the write, whose answer the next step needs, and not after the crash.
func TestTimeGoesOnWhereALessonWaits(t *testing.T) {
	l := takes(t, lessonOf(t, "S3"))
	l.says("choose", 2)
	for _, line := range []string{"crash n3", "get a", "put b 2 --endpoint n2"} {
		if l.do(line); l.engine.play.Playing != strings.HasPrefix(line, "put") {
			t.Errorf("after %s it plays: %v", line, l.engine.play.Playing)
		}
	}
	l = takes(t, lessonOf(t, "C2"))
	l.says("choose", 2)
	for _, line := range []string{"get a --rev 5", "get a --rev 4 --client c2"} {
		if l.do(line); l.engine.play.Playing != strings.HasSuffix(line, "c2") {
			t.Errorf("after %s it plays: %v", line, l.engine.play.Playing)
		}
	}
}

// TestLessonBroken: what cannot be read says why, and leaves the run alone.
func TestLessonBroken(t *testing.T) {
	for old, with := range map[string]string{"leader == n1": "leeder == n1", "members=3": "members=0",
		"C n1.commit > 9 and value x == right\n": "", "-- goal --": "-- panel --\nthe keys\n-- goal --"} {
		asked := lessonOf(t, "S4")
		asked.Logic = strings.Replace(asked.Logic, old, with, 1)
		p := newPlayer(t)
		before := p.engine.run
		said, _ := p.arrives(wire.Action{Kind: wire.Learn, Lesson: asked})
		if !strings.HasPrefix(said, "Lesson S4 cannot") || !strings.Contains(said, "reloading") || p.engine.run != before {
			t.Errorf("%s: %s", with, said)
		}
	}
}

// TestGolf counts faults and no writes; neither a command that is not allowed nor the level's own solution scores.
func TestGolf(t *testing.T) {
	l := takes(t, lessonIn(t, builtIn, "G2"))
	after := func(span sim.Time) wire.Taken {
		l.arrives(wire.Action{Kind: wire.Seek, N: int64(l.now() + span)})
		return l.says("hint", 0)
	}
	l.do("split n1 | n2 | n3")
	if got := after(30 * sim.Second); got.Done || l.card().Golf.Forbidden != "split" {
		t.Errorf("with a split: %+v, %+v", got, l.card().Golf)
	}
	l.arrives(wire.Action{Kind: wire.Undo})
	for _, line := range []string{"put a 1", "cut n1 > n2", "cut n2 > n1", "cut n2 > n3", "cut n3 > n1"} {
		l.do(line)
	}
	if early, got := after(15*sim.Second), after(15*sim.Second); early.Done || got.Faults != 4 || l.card().Golf.Best != 3 {
		t.Errorf("%+v, then %+v, %+v", early, got, l.card().Golf)
	}
	l.arrives(wire.Action{Kind: wire.InLesson, Text: "show"})
	if l.plays(); !l.card().Done || after(0).Faults != 0 {
		t.Errorf("the solution has scored: %+v", after(0))
	}
}

// TestALessonGoesOnFromItsStart: who has gone back before it is there again with the answer, and sees what a watch
// prints that the start has left running.
func TestALessonGoesOnFromItsStart(t *testing.T) {
	l := takes(t, lessonOf(t, "D17"))
	began := l.now()
	l.tick(0, wire.Action{Kind: wire.Seek, N: 1000})
	if l.says("choose", 1); l.now() != began {
		t.Fatalf("the lesson goes on at %v, and began at %v", l.now(), began)
	}
	l.do("put a other")
	printed := ""
	for i := 0; !strings.Contains(printed, `"PrevValue" : "two"`); i++ {
		for _, line := range l.tick(50*time.Millisecond, wire.Action{Kind: wire.Play}).Lines {
			printed += line.Text
		}
		if i == 1000 {
			t.Fatalf("the console has %s", printed)
		}
	}
}

// TestALessonsCommandsAreNotThePersons: timeline, list of events and caption say who gave each.
func TestALessonsCommandsAreNotThePersons(t *testing.T) {
	l := takes(t, lessonOf(t, "F6"))
	l.says("choose", 1)
	l.do("timeout n2")
	f := l.tick(0, wire.Action{Kind: wire.Listed, Text: "yours"}).Frame
	for _, m := range f.Timeline.Marks {
		if strings.HasPrefix(m.Text, "timeout") && m.Yours != (m.At > 0) {
			t.Errorf("the timeline has %+v", m)
		}
	}
	var who []string
	for _, e := range f.Events.Rows {
		who = append(who, e.Where+": "+e.Text)
	}
	if got := strings.Join(who, "; "); got != "lesson: timeout n1; lesson: split n3 | n1,n2,c1,c2; you: timeout n2" {
		t.Errorf("the commands are %s", got)
	}
	split := l.engine.learns.Taken.Given[1]
	c := l.tick(0, wire.Action{Kind: wire.Seek, N: int64(split.At)}).Frame.Caption
	if c.Text != "The network splits." {
		t.Errorf("at %v the caption says %q", split.Command, c.Text)
	}
}

// TestWhatALessonOffers: its panel, the commands that its solution has, and what its goal still lacks.
func TestWhatALessonOffers(t *testing.T) {
	l := takes(t, lessonOf(t, "D8"))
	l.says("choose", 1)
	l.do("compaction 5")
	l.arrives(wire.Action{Kind: wire.Seek, N: int64(l.now() + sim.Second)})
	c := l.card()
	if l.engine.lens.Panel != "watches" || !slices.Contains(c.Commands, "compaction 5 --client c1") ||
		slices.Contains(c.Commands, "compaction") {
		t.Errorf("panel %s, commands %q", l.engine.lens.Panel, c.Commands)
	}
	if len(c.Goal) < 2 || !c.Goal[0].Met || c.Goal[len(c.Goal)-1].Met {
		t.Errorf("the goal: %+v", c.Goal)
	}
}
