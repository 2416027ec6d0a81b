package lesson

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/world"
)

// Taking is how far a person is who takes a lesson.
type Taking struct {
	file   *File
	chosen int
	stops  int
	held   uint // a bit for each option whose claim has held
	done   bool
	score  Score
	since  []executor.Held // of each option, of each stop, of the goal

	turn, next uint64 // the turn that was watched last, and the number of the record behind it
}

// Take begins a lesson, on a run on which its start has been carried out.
func Take(f *File) *Taking {
	return &Taking{file: f, chosen: -1, since: make([]executor.Held, len(f.Options)+len(f.Stops)+1)}
}

// Clone returns a copy that goes on independently.
func (t *Taking) Clone() *Taking {
	clone := *t
	clone.since = slices.Clone(t.since)
	return &clone
}

// Score returns how a level of golf has been played: up to its goal, or so far.
func (t *Taking) Score() Score { return t.score }

// Waits reports whether a question is still to be answered. Golf and drills begin without one.
func (t *Taking) Waits() bool { return t.chosen < 0 && t.file.Golf == nil && t.file.Drill == nil }

// File returns the lesson that is taken.
func (t *Taking) File() *File { return t.file }

// Choose takes in which option the person believes to be right.
func (t *Taking) Choose(option int) { t.chosen = option }

// Chosen returns that option; -1: none yet.
func (t *Taking) Chosen() int { return t.chosen }

// Stops returns how many stops have been reached.
func (t *Taking) Stops() int { return t.stops }

// Held reports whether what an option claims has come true. If not, it is refuted when the goal is reached.
func (t *Taking) Held(option int) bool { return t.held>>option&1 != 0 }

// Done reports whether the goal has been reached.
func (t *Taking) Done() bool { return t.done }

// Watch looks at the moment that a run shows, and reports whether the run should pause there: the next stop or the goal
// has been reached. It wants to be asked after each turn, or after few.
func (t *Taking) Watch(r executor.Run) (paused bool) {
	if t.done || t.file.Drill != nil || t.routine(r.World()) {
		return false
	}
	f := t.file
	for i, claim := range f.Options {
		if !t.Held(i) && t.since[i].For(claim.For, claim.Expr, r) {
			t.held |= 1 << i
		}
	}
	if n := t.stops; n < len(f.Stops) && t.since[len(f.Options)+n].For(f.Stops[n].For, f.Stops[n].Expr, r) {
		t.stops++
		paused = true
	}
	if t.score = (Score{}); f.Golf != nil {
		start := commands(f.Start)
		for i, c := range r.World().Commanded() {
			if i >= len(start) || c.Command.String() != start[i].String() { // one of the start may have been taken back
				t.score.add(c.Command, f.Golf)
			}
		}
	}
	t.done = t.since[len(t.since)-1].For(f.Goal.For, f.Goal.Expr, r) && t.score.Forbidden == ""
	return paused || t.done
}

// routineEvery is after how many turns of routine the facts are looked up all the same: time changes some.
const routineEvery = 32

// routine reports whether the one turn since the last was nothing but ticks and heartbeats. Hours consist of such
// turns, and to look up facts takes many times as long as one.
func (t *Taking) routine(w *world.World) bool {
	j, is := w.Journal(), w.Turn() == t.turn+1 && w.Turn()%routineEvery != 0
	for seq := t.next; is && seq < j.Next(); seq++ {
		r := j.At(seq)
		is = r != nil && r.Routine()
	}
	t.turn, t.next = w.Turn(), j.Next()
	return is
}
