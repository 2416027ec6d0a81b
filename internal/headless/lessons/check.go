package lessons

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Result is what came of taking a lesson.
type Result struct {
	Solved bool   // by its solution
	Idle   bool   // the goal is reached by doing nothing, too
	Right  string // the letters of the options that came true
}

// Check takes a lesson: with its solution, doing nothing, and as people do. What is wrong with it is added to its
// faults.
func (l *Lesson) Check() (r Result) {
	if len(l.Faults) > 0 {
		return r
	}
	if l.checkProse(); l.Drill != nil {
		return l.checkDrill()
	} else if l.Directed() && len(l.Faults) > 0 {
		return r
	}
	all := slices.Concat(l.Start, l.Solution)
	for _, claim := range slices.Concat(l.Options, l.Stops) {
		all = append(all, claim)
	}
	p := l.begin(append(all, l.Goal))
	if p == nil {
		return r
	}
	p.play(l.Start)
	if r.Idle = p.idle(); r.Idle {
		l.fault(l.Path, l.Goal.Pos, "the goal is reached even without doing anything")
	}
	start := p.run.World().Clone()
	var t *lesson.Taking
	if l.Directed() {
		t = p.direct()
	} else {
		t = p.take(l.Solution)
	}
	if r.Solved = t.Done(); !r.Solved {
		_, seen := l.Goal.Expr.Eval(p.run.Fact)
		l.fault(l.Path, l.Goal.Pos, "the solution does not reach the goal: %s", seen)
	} else if n := t.Stops(); n < len(l.Stops) {
		l.fault(l.Path, l.Stops[n].Pos, "the solution does not reach this stop")
	}
	if r.Right = proved(t); len(r.Right) != 1 && l.Golf == nil {
		l.fault(l.Path, l.Options[0].Pos, "exactly one option must be true, but the true ones are %q", r.Right)
	}
	if len(l.Faults) == 0 {
		l.checkLearners(start, t)
		l.checkChange(p.run.World())
		l.checkControls()
		l.checkChallenge(p.run.World())
	}
	l.vary(p)
	return r
}

// proved returns the letters of the options that have come true.
func proved(t *lesson.Taking) (letters string) {
	for i := range t.File().Options {
		if t.Held(i) {
			letters += string(rune('A' + i))
		}
	}
	return letters
}

// vary carries out the variations: on the run of the solution, or on runs of their own.
func (l *Lesson) vary(p *player) {
	for _, list := range l.Vary {
		if _, own := list[0].(script.Config); !own {
			p.play(list)
		} else if other := l.begin(list); other != nil {
			other.play(list)
			other.end()
		}
	}
	p.end()
}

// player carries out a lesson's scripts on a run.
type player struct {
	lesson   *Lesson
	run      executor.Run
	executor *executor.Executor
	atWork   map[rule.ID]bool
	read     uint64   // the records before it have been looked at for their rules
	late     sim.Time // how long it takes to give a command while the run plays
}

// begin makes a run as the first line of a script says, and for which the script makes sense.
func (l *Lesson) begin(list []script.Statement) *player {
	cfg, errs := executor.Config(list)
	if errs != nil {
		l.mistakes(l.Path, errs)
		return nil
	}
	w, err := world.New(cfg, nil)
	if err != nil {
		l.fault(l.Path, list[0].Where(), "%v", err)
		return nil
	}
	return l.playOn(w, l.AtWork)
}

func (l *Lesson) playOn(w *world.World, atWork map[rule.ID]bool) *player {
	run := executor.OnWorld(w)
	return &player{lesson: l, run: run, executor: executor.New(run), atWork: atWork}
}

// portion is how many turns are taken at a time while nobody watches.
const portion = 1024

// play carries out a script that nobody watches.
func (p *player) play(list []script.Statement) {
	for _, s := range list {
		if _, looks := s.(script.Expect); p.run.World().Broken() != nil && !looks {
			continue // nothing happens any more
		}
		p.executor.Begin(s)
		for ended := false; !ended; p.noteRules() {
			ended = p.executor.Continue(portion)
		}
	}
}

// take takes the lesson by a script, and then waits for the goal for as long as that allows.
func (p *player) take(list []script.Statement) *lesson.Taking {
	t, playing := lesson.Take(p.lesson.File), false
	watched := func(s script.Statement, toStop bool) {
		if t.Done() {
			return
		}
		p.executor.Begin(s)
		for ended := false; !ended && !t.Done() && (playing || !toStop); p.noteRules() {
			turn := p.run.World().Turn()
			ended = p.executor.Continue(1)
			_, typed := s.(script.Do)
			playing = !t.Watch(p.run) && (playing || !typed && p.run.World().Turn() > turn)
		}
	}
	for _, s := range list {
		if _, typed := s.(script.Do); typed && playing && p.late > 0 {
			watched(script.Run{For: p.late}, true)
		}
		watched(s, false)
	}
	watched(script.Run{For: p.lesson.Goal.Within}, false)
	return t
}

// noteRules notes the rules that the new records follow from.
func (p *player) noteRules() {
	j := p.run.World().Journal()
	for p.read = max(p.read, j.First(), 1); p.read < j.Next(); p.read++ {
		p.atWork[j.At(p.read).Rule] = true
	}
}

// idleMost is how long somebody does nothing, even if the goal allows more.
const idleMost = sim.Hour

// idle reports whether the goal is reached though nobody does anything.
func (p *player) idle() bool {
	x := executor.New(executor.OnWorld(p.run.World().Clone()))
	goal := p.lesson.Goal
	goal.Within = min(goal.Within, idleMost)
	x.Begin(goal)
	for !x.Continue(portion) {
	}
	return x.Checks()[0].Holds
}

// end judges the run as a whole.
func (p *player) end() {
	p.executor.Finish()
	for _, c := range p.executor.Checks() {
		if !c.Holds {
			p.lesson.fault(p.lesson.Path, c.Pos, "%s: %s", c.Text, c.Seen)
		}
	}
}
