package engine

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// class is a teacher and a student whose run follows.
type class struct {
	t                *testing.T
	teacher, student *tester
	late             []*wire.Moment // on their way
	told             sim.Time       // up to where the student knew the run before the last frame
}

// newClass begins with a whole moment.
func newClass(t *testing.T) *class {
	c := &class{t: t, teacher: newPlayer(t), student: newPlayer(t)}
	c.teacher.look, c.student.look = 10*time.Microsecond, 10*time.Microsecond
	c.passes(1, wire.Action{Kind: wire.Lead, N: 1})
	return c
}

// passes lets so many animation frames pass. What the teacher says arrives one frame later.
func (c *class) passes(frames int, acts ...wire.Action) {
	c.t.Helper()
	for range frames {
		var told []wire.Action
		for _, m := range c.late {
			told = append(told, wire.Action{Kind: wire.Follow, Moment: m})
		}
		c.late = nil
		if r := c.teacher.tick(16*time.Millisecond, acts...); r.Moment != nil {
			c.late = append(c.late, r.Moment)
		}
		acts = nil
		f := &c.student.engine.follows
		c.told = sim.Time(f.last.Now)
		for _, l := range c.student.tick(16*time.Millisecond, told...).Lines {
			if l.Kind == wire.LineErr {
				c.t.Fatal(l.Text)
			}
		}
		if got := c.student.engine.run.Head().Now(); f.on && got > max(c.told, sim.Time(f.last.Now)) {
			c.t.Fatalf("the student sees %v, and was told of what happened up to %v", got, sim.Time(f.last.Now))
		}
	}
}

// agrees waits until both stand still, and compares what they see.
func (c *class) agrees(what string) {
	c.t.Helper()
	c.passes(1, wire.Action{Kind: wire.Pause})
	for i := 0; c.teacher.engine.play.Job != nil || c.student.engine.play.Playing || len(c.late) > 0; i++ {
		if c.passes(1); i > 5000 {
			c.t.Fatalf("after %s the student never arrives: %v, the teacher is at %v", what, c.student.now(), c.teacher.now())
		}
	}
	seen := func(p *tester) string {
		w := p.engine.run.World().Clone()
		w.Advance(w.Now(), 1<<30) // the teacher may stand in the middle of an instant
		return fmt.Sprintf("%v journal %x state %x", w.Now(), w.Journal().Hash(), w.Hash())
	}
	if got, want := seen(c.student), seen(c.teacher); got != want {
		c.t.Errorf("after %s the student sees %s, the teacher %s", what, got, want)
	}
}

// TestTheStudentsSeeTheTeachersRun does what a teacher does; the student's run is the same each time.
func TestTheStudentsSeeTheTeachersRun(t *testing.T) {
	c := newClass(t)
	c.agrees("the beginning")
	do := func(text string) wire.Action { return wire.Action{Kind: wire.Do, Text: text} }
	play := wire.Action{Kind: wire.Play}
	for _, step := range []struct {
		what   string
		frames int
		acts   []wire.Action
	}{
		{"an election at the adaptive pace", 600, []wire.Action{play}},
		{"commands while it plays", 100, []wire.Action{play, do("put a 1"), do("crash n2")}},
		{"commands while it stands", 1, []wire.Action{do("put b 2"), do("restart n2"), do("put c 3")}},
		{"playing on, fast", 60, []wire.Action{{Kind: wire.Speed, N: 5 * player.RealTime}, play}},
		{"rewinding", 1, []wire.Action{{Kind: wire.Seek, N: int64(500 * sim.Millisecond)}}},
		{"playing the past", 30, []wire.Action{{Kind: wire.Speed, N: player.RealTime}, play}},
		{"a command in the past", 1, []wire.Action{do("put d 4")}},
		{"playing the other branch", 60, []wire.Action{play}},
		{"undo", 1, []wire.Action{{Kind: wire.Undo}}},
		{"the first branch", 1, []wire.Action{{Kind: wire.Goto, N: 0}}},
		{"the end", 1, []wire.Action{{Kind: wire.Live}}},
		{"steps back", 1, []wire.Action{{Kind: wire.Step, N: -1}, {Kind: wire.Step, N: -1}}},
		{"another run", 100, []wire.Action{{Kind: wire.Fresh, Text: "members=5 clients=1 preset=etcd seed=9"}}},
		{"a far instant", 1, []wire.Action{{Kind: wire.Seek, N: int64(30 * sim.Second)}}},
	} {
		c.passes(1, step.acts...)
		c.passes(step.frames)
		c.agrees(step.what)
	}
	if n := len(c.student.engine.follows.tape); n != 0 {
		t.Errorf("the student's tape has %d commands, another run has none", n)
	}
}

// TestWhoComesLateSeesTheSame joins in the middle: the first moment is whole.
func TestWhoComesLateSeesTheSame(t *testing.T) {
	c := newClass(t)
	c.passes(100, wire.Action{Kind: wire.Speed, N: player.RealTime}, wire.Action{Kind: wire.Play},
		wire.Action{Kind: wire.Do, Text: "put a 1"})
	c.student = newPlayer(t)
	c.student.look, c.late = 10*time.Microsecond, nil
	c.passes(100, wire.Action{Kind: wire.Lead, N: 1})
	c.agrees("joining late")
}

// TestAStudentLeavesAndComesBack acts alone: the run is that person's own then, and is kept.
func TestAStudentLeavesAndComesBack(t *testing.T) {
	c := newClass(t)
	c.passes(100, wire.Action{Kind: wire.Play})
	if r := c.student.tick(0); r.Kept != nil || r.Frame.Run.Title != "The teacher's cluster" {
		t.Errorf("a run that follows is kept as %+v, and called %s", r.Kept, r.Frame.Run.Title)
	}
	r := c.student.tick(0, wire.Action{Kind: wire.Follow}, wire.Action{Kind: wire.Do, Text: "put mine 1"})
	if r.Kept == nil || !r.Kept.New || !strings.Contains(r.Kept.Link, "mine") || r.Frame.Playback.Playing {
		t.Errorf("after the student has left, kept is %+v", r.Kept)
	}
	c.late = nil
	c.passes(1, wire.Action{Kind: wire.Lead, N: 1})
	c.agrees("coming back")
}

// TestBadMomentsAreRefused: what cannot be followed is said, and the run stays as it was.
func TestBadMomentsAreRefused(t *testing.T) {
	for _, m := range []wire.Moment{
		{Keep: 3}, {Keep: -1}, {Run: "#v=1&members=0"}, {Run: "#v=99"},
		{New: []wire.Command{{At: 5, Text: "crash"}}},
		{New: []wire.Command{{At: 5, Text: "crash n1"}, {At: 4, Text: "crash n2"}}},
		{New: []wire.Command{{At: -5, Text: "crash n1"}}},
	} {
		p := newPlayer(t)
		was := p.engine.run.World().Hash()
		r := p.tick(0, wire.Action{Kind: wire.Follow, Moment: &m})
		if len(r.Lines) != 1 || r.Lines[0].Kind != wire.LineErr || p.engine.run.World().Hash() != was {
			t.Errorf("%+v: %+v", m, r.Lines)
		}
	}
}

// TestLinksOfTheLesson opens the lessons that docs/teaching.md links to.
func TestLinksOfTheLesson(t *testing.T) {
	text, err := os.ReadFile("../../docs/teaching.md")
	if err != nil {
		t.Fatal(err)
	}
	links := regexp.MustCompile(`#lesson/(\w+)`).FindAllStringSubmatch(string(text), -1)
	if len(links) < 3 {
		t.Errorf("there are %d links", len(links))
	}
	for _, link := range links {
		if got := takes(t, lessonIn(t, builtIn, link[1])).card().ID; got != link[1] {
			t.Errorf("%s opens %q", link[0], got)
		}
	}
}

// The warning of a class that was recorded with another model lasts until the teacher sends a current run.
func TestAClassOfAnotherModelIsFollowedWithAWarning(t *testing.T) {
	c := newClass(t)
	c.late[0].Run = regexp.MustCompile(`&m=[^&]*`).ReplaceAllString(c.late[0].Run, "&m=0.3")
	c.passes(10, wire.Action{Kind: wire.Do, Text: "put color red"})
	c.agrees("a command")
	if got := c.student.tick(0).Frame.Run.Warning; !strings.Contains(got, "may differ") {
		t.Errorf("the warning is %q", got)
	}

	c.passes(1, wire.Action{Kind: wire.Lead, On: true})
	c.agrees("the teacher's reload")
	if got := c.student.tick(0).Frame.Run.Warning; got != "" {
		t.Errorf("the warning %q stays", got)
	}
}

func TestStudentsDoNotSeeTheTeachersDrill(t *testing.T) {
	l := takes(t, lessonIn(t, builtIn, "O4"))
	if r := l.tick(0, wire.Action{Kind: wire.Lead, On: true}); r.Moment != nil {
		t.Errorf("the class gets the drill's run: %+v", r.Moment)
	}
	if r := l.tick(0, wire.Action{Kind: wire.InLesson, Verb: wire.LessonLeave}); r.Moment == nil || r.Moment.Run == "" {
		t.Errorf("after the drill, the class gets %+v", r.Moment)
	}
}
