// Package report words the closing report of `etcdscope cluster`: what each fault did to real programs, and what they
// seem to have got wrong. internal/live/evidence has found it.
package report

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Of returns the report on some findings.
func Of(f *evidence.Findings) evidence.Report {
	r := evidence.Report{
		Seconds:   seconds(f.At),
		Requests:  f.Requests,
		IsTouched: f.IsTouched(),
		Summary:   summary(f).String(),

		// In JSON, these are lists even when they are empty.
		Faults:     []evidence.FaultReport{},
		Suspicions: []evidence.SuspicionReport{},
		Undecided:  []evidence.SuspicionReport{},
		Untested:   []string{},
	}
	for i := range f.Faults {
		r.Faults = append(r.Faults, onFault(&f.Faults[i]))
	}
	for i := range f.Suspicions {
		r.Suspicions = append(r.Suspicions, onSuspicion(&f.Suspicions[i], f.At))
	}
	for i := range f.Undecided {
		r.Undecided = append(r.Undecided, onSuspicion(&f.Undecided[i], f.At))
	}
	for _, w := range f.Idle {
		idle := claim.Idle{Client: w.Client, Key: w.Key, End: w.End, Since: f.Faults[0].Begin}
		s := say.That(idle, "%v watches %s, but nothing changed there after the first fault.", w.Client, keysOf(w.Key, w.End))
		r.Untested = append(r.Untested, s.String())
	}
	return r
}

func seconds(t sim.Time) float64 { return float64(t/sim.Millisecond) / 1000 }

func summary(f *evidence.Findings) say.Sentence {
	made := claim.Requests{Count: f.Requests}
	if f.Requests == 0 {
		return say.That(made, "The program sent no requests.")
	}
	total := say.Plural(made, f.Requests, "The cluster handled %v request.", "The cluster handled %v requests.",
		say.Count(f.Requests))
	if len(f.Faults) == 0 || f.IsTouched() {
		return total
	}

	var untouched claim.All
	for _, fault := range f.Faults {
		untouched = append(untouched, claim.Untouched{From: fault.Begin, To: fault.End})
	}
	return total.And(say.That(untouched, "No fault affected any request."))
}

func onSuspicion(s *evidence.Suspicion, now sim.Time) evidence.SuspicionReport {
	line := suspicion{s, now}.line()
	r := evidence.SuspicionReport{
		Kind:     s.Kind,
		Client:   s.Client.String(),
		Key:      readings.Key(s.Key),
		At:       seconds(s.At),
		Fault:    s.Fault + 1,
		Count:    s.Others + 1,
		Summary:  line.Text.String(),
		Evidence: line.Detail.String(),
	}
	r.Advice, r.Guide = s.Kind.Remedy()
	return r
}
