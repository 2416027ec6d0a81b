// Package audit evaluates claims on a run. It is used only by tests.
//
// It must share no logic with the narrator, or a mistake would confirm itself. So it imports nothing from web/ but the
// claims, and ignores the core's own conclusions, such as World.Obstacle and the observer's ledger. It looks at the
// members and the journal, and tests whatever is said about the present or the future on a clone: it sends a write,
// repairs the cluster or lets time pass.
//
// To add a claim, declare it in package claim and register its check in the file of the same name here.
package audit

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// Auditor evaluates claims about one run.
type Auditor struct {
	Inconclusive int // how many claims could be neither confirmed nor refuted

	// moments are those that have been visited, in order. Each has the whole journal up to then.
	moments []*moment
}

// moment is a world that is never advanced, with the results of the experiments on its clones.
type moment struct {
	*world.World
	auditor *Auditor
	tried   map[string]error

	revisions []revision // nil until they are needed
}

// New returns the auditor of a run.
func New(cfg config.Config, tape []world.Timed) (*Auditor, error) {
	w, err := world.New(cfg, tape)
	if err != nil {
		return nil, err
	}
	w.Journal().Keep(math.MaxInt32)
	a := &Auditor{}
	a.moments = []*moment{a.momentOf(w)}
	return a, nil
}

func (a *Auditor) momentOf(w *world.World) *moment {
	return &moment{World: w, auditor: a, tried: map[string]error{}}
}

// Check returns an error unless a claim holds after a turn, at an instant before the next one.
func (a *Auditor) Check(turn uint64, now sim.Time, c claim.Claim) error {
	err := a.at(turn, now).check(c)
	if errors.Is(err, errUndecidable) {
		a.Inconclusive++
		return nil
	}
	return err
}

// errUndecidable is the result of an experiment that refutes neither a claim nor its opposite. For example, the clone
// may break a guarantee and stop, once a rule has been switched off.
var errUndecidable = errors.New("the experiment was inconclusive")

// at replays the run to a turn, and then lets time pass if that takes no further turn.
func (a *Auditor) at(turn uint64, now sim.Time) *moment {
	next := slices.IndexFunc(a.moments, func(m *moment) bool {
		return m.Turn() > turn || m.Turn() == turn && m.Now() > now
	})
	if next < 0 {
		next = len(a.moments)
	}
	if next > 0 && a.moments[next-1].Turn() == turn && a.moments[next-1].Now() == now {
		return a.moments[next-1]
	}

	w := a.moments[max(next-1, 0)].Clone()
	w.AdvanceTurns(turn)
	if due, isDue := w.NextTurn(); now > w.Now() && (!isDue || now < due) {
		w.Advance(now, math.MaxInt32)
	}
	m := a.momentOf(w)
	a.moments = slices.Insert(a.moments, next, m)
	return m
}

// after returns the moment just after a turn.
func (a *Auditor) after(turn uint64) *moment {
	for _, m := range a.moments {
		if m.Turn() == turn {
			return m
		}
	}
	return a.at(turn, 0)
}

// endOf returns the moment after everything that happens at an instant.
func (a *Auditor) endOf(at sim.Time) *moment {
	start := a.moments[0]
	for _, m := range a.moments {
		if m.Now() <= at {
			start = m
		}
	}
	w := start.Clone()
	w.Advance(at, math.MaxInt32)
	return a.momentOf(w)
}

// checks has the function that evaluates each type of claim.
var checks = map[reflect.Type]func(*moment, claim.Claim) error{}

func register[C claim.Claim](check func(*moment, C) error) {
	checks[reflect.TypeFor[C]()] = func(m *moment, c claim.Claim) error { return check(m, c.(C)) }
}

func (m *moment) check(c claim.Claim) error {
	check := checks[reflect.TypeOf(c)]
	if check == nil {
		panic(fmt.Sprintf("audit: no check is registered for %T", c))
	}
	return check(m, c)
}

// once remembers the result of an experiment, because many sentences of a frame rest on the same one.
func (m *moment) once(key string, try func() error) error {
	result, known := m.tried[key]
	if !known {
		result = try()
		m.tried[key] = result
	}
	return result
}

// unless returns an error with the evidence if a condition is false.
func unless(holds bool, evidence string, args ...any) error {
	if holds {
		return nil
	}
	return fmt.Errorf(evidence, args...)
}

func init() {
	register(func(m *moment, all claim.All) error {
		result := unless(len(all) > 0, "it claims nothing")
		for _, c := range all {
			err := m.check(c)
			if err != nil && !errors.Is(err, errUndecidable) {
				return err
			}
			result = cmp.Or(result, err)
		}
		return result
	})
	register(func(m *moment, alternatives claim.Any) error {
		failures := []error{errors.New("no alternative holds")}
		for _, c := range alternatives {
			err := m.check(c)
			if err == nil {
				return nil
			}
			failures = append(failures, err)
		}
		return errors.Join(failures...)
	})
	register(func(m *moment, c claim.Not) error {
		err := m.check(c.Claim)
		if errors.Is(err, errUndecidable) {
			return err
		}
		return unless(err != nil, "%T%+v holds", c.Claim, c.Claim)
	})
	register(func(m *moment, c claim.Past) error { return m.auditor.after(c.Turn).check(c.Claim) })
	register(func(m *moment, c claim.PastAt) error { return m.auditor.endOf(c.At).check(c.Claim) })
}
