package lessons

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/lesson"
)

// drillSeeds is on how many seeds a drill is taken.
const drillSeeds = 20

// checkDrill takes a drill on each seed: its solution must pass every check, and doing nothing must fail one.
func (l *Lesson) checkDrill() Result {
	r := Result{Right: string(rune('A' + l.Drill.Cause))}
	for seed := uint64(1); seed <= drillSeeds && len(l.Faults) == 0; seed++ {
		f, err := lesson.ParseSeeded(l.ID, l.text, seed)
		if l.mistakes(l.Path, err); err == nil {
			r.Idle = l.takeDrill(f) || r.Idle
		}
		for i := range l.Faults {
			l.Faults[i] += fmt.Sprintf(" (seed %d)", seed)
		}
	}
	r.Solved = len(l.Faults) == 0
	return r
}

// takeDrill reports whether doing nothing passes. Whatever else is wrong is a fault.
func (l *Lesson) takeDrill(f *lesson.File) (idle bool) {
	p := l.begin(slices.Concat(f.Start, f.Solution, f.Drill.Verify.Script))
	if p == nil {
		return false
	}
	p.play(f.Start)
	t := lesson.Take(f)
	untouched := t.Verify(l.playOn(p.run.World().Clone(), nil).run)
	for !untouched.Continue(portion) {
	}
	if t.Judge(untouched); t.Done() {
		l.fault(l.Path, f.Drill.Checks()[0].Where(), "the checks pass even without doing anything")
	}
	p.play(f.Solution)
	p.perform(lesson.Take(f).Verify(p.run))
	p.end()
	return t.Done()
}
