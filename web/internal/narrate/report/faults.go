package report

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

func onFault(f *evidence.Fault) evidence.FaultReport {
	r := evidence.FaultReport{Start: seconds(f.Begin), End: seconds(f.End), IsTouched: len(f.Effects) > 0}
	var causes []say.Sentence
	for _, t := range f.Causes {
		if !slices.Contains(r.Commands, t.Command.String()) {
			causes = append(causes, nameOf(t, f.Causes))
		}
		r.Commands = append(r.Commands, t.Command.String())
	}
	r.Summary = say.Clauses(causes).String()

	for i := range f.Effects {
		r.Effects = append(r.Effects, onEffects(&f.Effects[i], f.Begin).String())
	}
	if !r.IsTouched {
		r.Effects = []string{say.That(claim.Untouched{From: f.Begin, To: f.End}, "No request was affected.").String()}
	}
	return r
}

func hostsOf(names ...script.Name) (hosts say.Hosts) {
	for _, name := range names {
		if h, isHost := sim.ParseHost(string(name)); isHost {
			hosts = hosts.With(h)
		}
	}
	return hosts
}

// nameOf returns a phrase for a fault. It quotes one that is rare, or that names a site.
func nameOf(t world.Timed, all []world.Timed) say.Sentence {
	targets := script.Targets(t.Command)
	hosts := hostsOf(targets...)
	gave := claim.Gave{At: t.At, Command: t.Command, Hosts: sim.Set(hosts)}
	quoted := say.Quote(gave, t.Command.String())
	if hosts.Len() != len(targets) {
		return quoted
	}
	if drop, is := t.Command.(script.DropNext); is {
		others := slices.DeleteFunc(slices.Clone(all), func(o world.Timed) bool { return o.Command != t.Command })
		gave.Hosts = sim.Set(hostsOf(drop.Client))
		return say.Plural(gave, len(others), "a dropped answer to %v", "dropped answers to %v", say.Hosts(gave.Hosts))
	}
	return onMember(t.Command, gave, hosts).Or(onNetwork(t.Command, gave)).Or(quoted)
}

func onMember(command script.Command, gave claim.Gave, member say.Hosts) say.Sentence {
	switch c := command.(type) {
	case script.Crash:
		if c.Clean {
			return say.That(gave, "a clean stop of %v", member)
		}
		return say.That(gave, "a crash of %v", member)
	case script.Pause:
		return say.That(gave, "a pause of %v", member)
	case script.Disk:
		return say.That(gave, "a disk fault on %v", member)
	case script.AutoCompact:
		return say.That(gave, "a compaction")
	case script.ExpireTokens:
		return say.That(gave, "expired auth tokens")
	}
	return say.Sentence{}
}

func onNetwork(command script.Command, gave claim.Gave) say.Sentence {
	switch c := command.(type) {
	case script.Split:
		if len(c.Groups) == 2 {
			return say.That(gave, "%v cut off from %v", hostsOf(c.Groups[0]...), hostsOf(c.Groups[1]...))
		}
		return say.That(gave, "a partition between %v", say.Hosts(gave.Hosts))
	case script.Cut:
		if c.Both {
			return say.That(gave, "%v cut off from %v", hostsOf(c.From), hostsOf(c.To))
		}
		return say.That(gave, "no packets from %v to %v", hostsOf(c.From), hostsOf(c.To))
	case script.Reset:
		gave.Hosts = sim.Set(hostsOf(c.Client))
		return say.That(gave, "a connection reset at %v", say.Hosts(gave.Hosts))
	}
	return say.Sentence{}
}

func onEffects(e *evidence.Effects, since sim.Time) (s say.Sentence) {
	h := e.Client
	if e.Held != 0 {
		held := claim.HeldBack{Client: h, Members: e.Held, Since: since}
		s = say.That(held, "%v's traffic with %v was held up.", h, say.Hosts(e.Held))
	}
	if n := len(e.Failed); n > 0 {
		failed := claim.Failures{Client: h, Records: e.Failed, Error: e.Error}
		s = s.And(say.Plural(failed, n, "%v of %v's requests failed (%s).", "%v of %v's requests failed (the first: %s).",
			say.Count(n), h, errorText(e.Error)))
	}
	if n := len(e.Applied); n > 0 {
		s = s.And(say.Plural(claim.AppliedAnyway{Records: e.Applied}, n, "%v failed write was applied anyway.",
			"%v failed writes were applied anyway.", say.Count(n)))
	}
	if n := len(e.Delayed); n > 0 {
		delayed := claim.Delays{Client: h, Records: e.Delayed, AtLeast: evidence.Slow, Longest: e.Longest}
		s = s.And(say.Plural(delayed, n, "%v of %v's requests was slow, and took %v.",
			"%v of %v's requests were slow, and took up to %v.", say.Count(n), h, say.Span(e.Longest)))
	}
	if n := len(e.Stalled); n > 0 {
		behind := claim.FellBehind{Client: h, Records: e.Stalled, AtLeast: evidence.Slow}
		s = s.And(say.That(behind, "%v of %v's watches fell behind.", say.Count(n), h))
	}
	if n := len(e.Broken); n > 0 {
		broken := claim.Failures{Client: h, Records: e.Broken, Error: e.WatchError}
		s = s.And(say.Plural(broken, n, "%v of %v's watches ended (%s).", "%v of %v's watches ended (the first: %s).",
			say.Count(n), h, errorText(e.WatchError)))
	}
	if e.Dropped != 0 {
		s = s.And(say.That(claim.ResetDuring{Client: h, Record: e.Dropped},
			"%v's connection was reset during a request to the Lock or Election service.", h))
	}
	if e.Renewal != 0 {
		s = s.And(say.That(claim.RenewalBroke{Client: h, Stream: e.Renewal}, "%v's keep-alive stream broke.", h))
	}
	if n := len(e.Expired); n > 0 {
		s = s.And(say.That(claim.Expiries{Client: h, Leases: e.Expired}, "%v of %v's leases expired.", say.Count(n), h))
	}
	return s
}

// errorText quotes etcd's errors, but not those that arise in the client, for which each library has its own words.
func errorText(err string) string {
	switch err {
	case api.ErrConnection:
		return tr.T("connection lost")
	case api.ErrCanceled, api.ErrDeadline:
		return tr.T("the client gave up waiting")
	}
	return err
}
