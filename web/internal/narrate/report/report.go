// Package report words the closing report of `etcdscope cluster`: what each fault did to real programs, and what they
// seem to have got wrong. internal/live/evidence has found it.
package report

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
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
	return r
}

func seconds(t sim.Time) float64 { return float64(t/sim.Millisecond) / 1000 }

func summary(f *evidence.Findings) say.Sentence {
	made := claim.Requests{Count: f.Requests}
	if f.Requests == 0 {
		return say.That(made, "The program made no request.")
	}
	total := say.Plural(made, f.Requests, "The program made %v request.", "The program made %v requests.",
		say.Count(f.Requests))
	if len(f.Faults) == 0 || f.IsTouched() {
		return total
	}

	var untouched claim.All
	for _, fault := range f.Faults {
		untouched = append(untouched, claim.Untouched{From: fault.Begin, To: fault.End})
	}
	return total.And(say.That(untouched, "No fault touched any of them, so this run has shown nothing."))
}

func onFault(f *evidence.Fault) evidence.FaultReport {
	r := evidence.FaultReport{Start: seconds(f.Begin), End: seconds(f.End), IsTouched: len(f.Effects) > 0}
	var causes say.Sentence
	for _, t := range f.Causes {
		r.Commands = append(r.Commands, t.Command.String())
		described := cmdtext.Describe(cmdtext.OneLine(t.Command)).Shown
		isRepeated := slices.Index(r.Commands, t.Command.String()) < len(r.Commands)-1
		if !isRepeated {
			causes = causes.And(say.Quote(claim.Gave{At: t.At, Command: t.Command}, described))
		}
	}
	r.Summary = causes.Closed()

	for i := range f.Effects {
		r.Effects = append(r.Effects, onEffects(&f.Effects[i], f.Begin).String())
	}
	if !r.IsTouched {
		r.Effects = []string{say.That(claim.Untouched{From: f.Begin, To: f.End}, "It touched no request.").String()}
	}
	return r
}

func onEffects(e *evidence.Effects, since sim.Time) (s say.Sentence) {
	h := e.Client
	if e.Held != 0 {
		held := claim.HeldBack{Client: h, Members: e.Held, Since: since}
		s = say.That(held, "What %v sent to %v was held back.", h, say.Hosts(e.Held))
	}
	if n := len(e.Failed); n > 0 {
		failed := claim.Failures{Client: h, Records: e.Failed, Error: e.Error}
		s = s.And(say.Plural(failed, n, "%v request of %v failed with “%s”.",
			"%v requests of %v failed, the first with “%s”.", say.Count(n), h, errorText(e.Error)))
	}
	if n := len(e.Applied); n > 0 {
		s = s.And(say.Plural(claim.AppliedAnyway{Records: e.Applied}, n, "%v failed write was applied anyway.",
			"%v failed writes were applied anyway.", say.Count(n)))
	}
	if n := len(e.Delayed); n > 0 {
		delayed := claim.Delays{Client: h, Records: e.Delayed, AtLeast: evidence.Slow, Longest: e.Longest}
		s = s.And(say.Plural(delayed, n, "%v request of %v was slow, and took %v.",
			"%v requests of %v were slow, and took up to %v.", say.Count(n), h, say.Span(e.Longest)))
	}
	if n := len(e.Stalled); n > 0 {
		behind := claim.FellBehind{Client: h, Records: e.Stalled, AtLeast: evidence.Slow}
		s = s.And(say.Plural(behind, n, "%v watch of %v fell behind.", "%v watches of %v fell behind.", say.Count(n), h))
	}
	if n := len(e.Broken); n > 0 {
		broken := claim.Failures{Client: h, Records: e.Broken, Error: e.WatchError}
		s = s.And(say.Plural(broken, n, "%v watch of %v ended with “%s”.",
			"%v watches of %v ended, the first with “%s”.", say.Count(n), h, errorText(e.WatchError)))
	}
	if e.Renewal != 0 {
		s = s.And(say.That(claim.RenewalBroke{Client: h, Stream: e.Renewal}, "A keep-alive stream of %v broke.", h))
	}
	if n := len(e.Expired); n > 0 {
		s = s.And(say.Plural(claim.Expiries{Client: h, Leases: e.Expired}, n, "%v lease of %v expired.",
			"%v leases of %v expired.", say.Count(n), h))
	}
	return s
}

// errorText names a broken connection without quoting the Go client, because each library has its own words for it.
func errorText(err string) string {
	if err == api.ErrConnection {
		return tr.T("connection lost")
	}
	return err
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
