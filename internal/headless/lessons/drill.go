package lessons

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/lesson"
)

// drillSeeds is on how many seeds a drill is taken.
const drillSeeds = 20

// playedSeeds is how many of those are played to the end. The quick tier of tests lowers it.
var playedSeeds uint64 = drillSeeds

// checkDrill takes a drill on each seed: its solution must pass every check, and doing nothing must fail one.
func (l *Lesson) checkDrill() Result {
	r := Result{Right: string(rune('A' + l.Drill.Cause))}
	for seed := uint64(1); seed <= playedSeeds && len(l.Faults) == 0; seed++ {
		f, err := lesson.ParseSeeded(l.ID, l.text, seed)
		l.mistakes(l.Path, err)
		if err == nil {
			r.Idle = l.takeDrill(f) || r.Idle
		}
		for i := range l.Faults {
			l.Faults[i] += fmt.Sprintf(" (seed %d)", seed)
		}
	}
	r.Solved = len(l.Faults) == 0
	return r
}

// narrations returns a lesson's texts as learners see them, which for a drill depends on its cause.
func (l *Lesson) narrations(p *lesson.Prose) (list []*lesson.Prose) {
	if l.Drill == nil {
		return []*lesson.Prose{p}
	}
	seen := map[int]bool{}
	for seed := uint64(1); seed <= drillSeeds; seed++ {
		f, err := lesson.ParseSeeded(l.ID, l.text, seed)
		if err != nil || seen[f.Drill.Cause] { // checkDrill reports the error.
			continue
		}
		seen[f.Drill.Cause] = true
		if p.Fits(l.File) && !p.Fits(f) {
			l.fault(l.Path, f.Start[0].Where(), "cause %c lacks the text of its option or of a check", 'A'+f.Drill.Cause)
		}
		list = append(list, f.Drill.Narrate(p))
	}
	return list
}

// takeDrill reports whether doing nothing passes. Whatever else is wrong is a fault.
func (l *Lesson) takeDrill(f *lesson.File) (idle bool) {
	p := l.begin(slices.Concat(f.Start, f.Solution, f.Drill.Verify.Script))
	if p == nil {
		return false
	}
	p.play(f.Start)
	t, ledger := lesson.Take(f), f.Drill.Ledger(p.run.World())
	untouched := t.Verify(l.playOn(p.run.World().Clone(), nil).run)
	for !untouched.Continue(portion) {
	}
	t.Judge(untouched)
	if t.Done() {
		l.fault(l.Path, f.Drill.Checks()[0].Where(), "the checks pass even without doing anything")
	}
	p.play(f.Solution)
	p.perform(lesson.Take(f).Verify(p.run))
	if lost, _ := ledger.Lost(p.run.World()); lost != nil {
		l.fault(l.Path, f.Solution[0].Where(), "the solution loses an acknowledged write of %s", lost[0])
	}
	p.end()
	return t.Done()
}
