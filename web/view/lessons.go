package view

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Course is what a person learns: which lessons were done, and the one that is taken.
type Course struct {
	learned []string
	Taken   *Taken // nil: none is
}

// Taken is the lesson that is taken.
type Taken struct {
	*lesson.Taking
	Prose     *lesson.Prose
	Step      wire.LessonStep // that the person wants to see: see At
	Hints     int
	Committed bool          // the answer can no longer be changed
	Shown     bool          // the solution plays, not the person
	Given     []world.Timed // the commands of its start, and of its solution if that is shown
	commands  []string
	Direction
	Practice

	StartCommands int    // how many of Given are those of the start
	Passed        []bool // the checks of a drill, when they last ran
	Unanswered    bool   // a lecturer has gone past the question without choosing an answer
}

// Waits reports whether the lesson cannot go on until its question is answered.
func (t *Taken) Waits() bool { return t.Taking.Waits() && !t.Unanswered }

// Take begins a lesson.
func Take(f *lesson.File, p *lesson.Prose) *Taken {
	t := &Taken{Taking: lesson.Take(f), Prose: p}
	for i, code := range strings.Split(strings.Join(p.Hints, "")+p.Vary, "`") {
		if i%2 == 1 && f.Tried(code) {
			t.commands = append(t.commands, code)
		}
	}
	return t
}

// Learn takes in that the goals of lessons were reached.
func (c *Course) Learn(ids ...string) {
	for _, id := range ids {
		if !slices.Contains(c.learned, id) {
			c.learned = append(c.learned, id)
		}
	}
}

// gave reports whether the lesson gave a command at an instant, and not the person.
func (c *Course) gave(at sim.Time, command string) bool {
	return c != nil && c.Taken != nil &&
		slices.ContainsFunc(c.Taken.Given, func(t world.Timed) bool { return t.At == at && t.Command.String() == command })
}

// Furthest is the last step that the person may look at.
func (t *Taken) Furthest() wire.LessonStep {
	switch {
	case t.Waits():
		return wire.Predict
	case !t.Done():
		return wire.Act
	case t.Prose.Vary == "":
		return wire.Explain
	}
	return wire.Vary
}

// At is the step that is shown: the one that was asked for, or the furthest.
func (t *Taken) At() wire.LessonStep {
	if t.File().Directed() {
		return t.directedStep()
	}
	if t.File().Drill != nil {
		return max(t.Step, wire.Act)
	}
	if t.File().Golf != nil && t.Step == wire.Predict {
		return wire.Act
	}
	return min(t.Step, t.Furthest())
}

// state is what the page has to know of the lesson that is taken.
func (c *Course) state() (v wire.Taken) {
	if c == nil {
		return v
	}
	v.Learned = strings.Join(c.learned, " ")
	if t := c.Taken; t != nil {
		v.ID, v.Step, v.Chosen, v.Hints, v.Done = t.File().ID, t.At(), t.Chosen(), t.Hints, t.Done()
		if v.Locked = t.Waits(); t.Done() && !t.Shown {
			v.Faults = t.Score().Faults
		}
		v.Stops, v.Golf = t.Stops(), t.File().Golf != nil
		v.Restricted = v.Golf && t.File().Golf[0] != "any"
		if v.Shown = t.Shown && v.Golf; t.File().Directed() {
			t.direct(&v)
		} else if t.File().Drill != nil {
			v.OnCall, v.Checked, v.Done = t.OnCall(), len(t.Passed), t.Solved()
		}
	}
	return v
}

// task says what is to be done now.
func (t *Taken) task() string {
	switch {
	case t.File().Directed():
	case t.OnCall():
		return t.Prose.Act
	case t.Waits():
		return tr.T("Choose an answer in the lesson first. Then you can play the run and act on it.")
	case t.At() == wire.Act && t.Done():
		return tr.T("You reached the goal. Continue in the lesson.")
	case t.At() == wire.Act && t.Stops() > 0:
		return t.Prose.Stops[t.Stops()-1]
	case t.At() == wire.Act:
		return t.Prose.Act
	}
	return ""
}

func (t *Taken) card(run *run.Run) *wire.LessonCard {
	if t.File().Directed() {
		return t.directedCard(run)
	}
	if t.File().Drill != nil {
		return t.drillCard(run)
	}
	p := t.Prose
	v := &wire.LessonCard{ID: t.File().ID, Title: p.Title, Step: t.At(), Observe: p.Observe, Question: p.Question,
		Committed: t.Committed, Act: p.Act, Stops: p.Stops[:t.Stops()], StopsAll: len(p.Stops), Hints: p.Hints[:t.Hints],
		HintsAll: len(p.Hints), Commands: t.commands, Done: t.Done()}
	if v.Step == wire.Act && !v.Done {
		v.Goal = conditions(&t.File().Goal, run)
	}
	if s := t.Score(); t.File().Golf != nil {
		v.Golf = &wire.Golf{Faults: s.Faults, Best: t.File().Best(), Forbidden: s.Forbidden}
	}
	for i, text := range p.Options {
		o := wire.LessonOption{Text: text, Chosen: i == t.Chosen()}
		o.Held = t.Done() && t.Held(i)
		v.Options = append(v.Options, o)
	}
	if t.Done() {
		v.Explain, v.Real, v.Source, v.Vary, v.Change = p.Explain, p.Real, p.Source, p.Vary, t.File().Change
	}
	return v
}

// conditions are the parts of a goal, each as the run has it now.
func conditions(goal *script.RunUntil, run *run.Run) (list []wire.Condition) {
	for _, c := range goal.Expr {
		text := c.String()
		if c.Or {
			text, c.Or = "or "+text, false
		}
		list = append(list, wire.Condition{Text: text, Met: script.Expr{c}.Holds(run.Fact)})
	}
	if goal.For > 0 {
		list = append(list, wire.Condition{Text: "for " + goal.For.String()})
	}
	return list
}
