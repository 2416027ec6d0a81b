package diagnose

import (
	"slices"
)

// What points mean.
const (
	enough   = 4  // to establish a cause, not counting hints
	strong   = 7  // to call it likely
	decisive = 20 // for a message that has only one meaning
)

// stops lists the causes that stop a member, or keep it from starting.
var stops = []CauseID{DataLost, MemberRemoved, DiskFull, Corrupt, BadFlags, Upgrade, PermissionDenied, OutOfMemory,
	AddressChanged, FileLimit}

// roots lists the causes of which a cause can be only the symptom. A specific cause beats its symptom.
var roots = [causeCount][]CauseID{
	MemberDown: slices.Concat(stops, []CauseID{ClusterIDMismatch, MemberNotStarted, DNS, TLS, KilledExternally,
		QuorumLost, LearnerStuck}),
	EtcdUnreachable: slices.Concat(stops, []CauseID{ClusterIDMismatch, MemberNotStarted, DNS, TLS, KilledExternally,
		QuorumLost, LearnerStuck, MemberDown, Partition, ProcessStalled, SlowDisk, SlowNetwork, NoSpace, Auth, V2API,
		ExpensiveReads, Overloaded}),
	QuorumLost:       {ClusterIDMismatch, MemberNotStarted, TLS, AddressChanged},
	Partition:        {ClusterIDMismatch, DNS, TLS, AddressChanged},
	MemberNotStarted: slices.Concat(stops, []CauseID{DNS, TLS, LearnerStuck}),
	KilledExternally: slices.Concat(stops, []CauseID{SlowDisk, QuorumLost, NoSpace}),
	BadFlags:         {DNS, PermissionDenied, DiskFull, FileLimit},
	DataLost:         {PermissionDenied, DiskFull, OutOfMemory, FileLimit},
	DNS:              {FileLimit},
	LearnerStuck:     {Upgrade},
}

// candidate is a cause with its points.
type candidate struct {
	cause CauseID
	total int
	solid int // leaves out hints
	firm  int // also discounts what is ambiguous or rests on missing lines
}

func weigh(id CauseID, evidence []Evidence) candidate {
	c, ambiguous := candidate{cause: id}, 0
	for _, e := range evidence {
		points := int(e.Rule.Points[id])
		c.total += points
		if e.hint && points > 0 {
			continue
		}
		c.solid += points
		switch {
		case points > 0 && (e.Rule.Absence || e.vague):
		case points > 0 && e.Rule.Ambiguous:
			ambiguous += points / 2
		default:
			c.firm += points
		}
	}
	c.firm += min(ambiguous, strong-1) // Ambiguous evidence alone never makes a cause likely.
	return c
}

// rank turns evidence into findings and notes. Every piece of evidence that suggests a cause ends up in one of them.
func (r *Report) rank(evidence []Evidence, ruledOut func(CauseID) bool) {
	counted := slices.DeleteFunc(slices.Clone(evidence), func(e Evidence) bool { return e.standing != counts })
	var all, chosen []candidate
	for id := range causeCount {
		if c := weigh(id, counted); c.total > 0 && !ruledOut(id) {
			all = append(all, c)
		}
	}
	remaining := withoutSymptoms(all, counted)
	if slices.ContainsFunc(remaining, func(c candidate) bool { return c.solid >= strong }) {
		for i, c := range remaining {
			if c.solid <= 0 { // Any real trouble sets off many hints, which can add up by chance.
				remaining[i].total = c.total / 2
			}
		}
	}
	slices.SortStableFunc(remaining, func(a, b candidate) int { return b.total - a.total })
	for _, c := range remaining {
		if len(chosen) == 0 || adds(c, chosen, counted) {
			chosen = append(chosen, c)
			r.Findings = append(r.Findings, finding(c, counted))
		}
	}
	r.decide(chosen, counted)
	r.putLostDataFirst()
	for _, e := range evidence {
		supports := func(c candidate) bool { return e.Rule.Points[c.cause] > 0 }
		if len(e.Rule.Suggests()) > 0 && !r.quotes(e) && (e.standing != counts || !slices.ContainsFunc(chosen, supports)) {
			r.Notes = append(r.Notes, e)
		}
	}
}

// putLostDataFirst moves a likely loss of data above a loss of quorum that is only possible.
// The usual fix for a lost quorum assumes that the data is intact.
func (r *Report) putLostDataFirst() {
	f := r.Findings
	if r.Verdict != Found || len(f) < 2 {
		return
	}
	if f[0].Cause.Index() == QuorumLost && !f[0].Likely && f[1].Cause.Index() == DataLost && f[1].Likely {
		f[0], f[1] = f[1], f[0]
	}
}

// quotes reports whether a finding that an observation points to already has its only line as evidence.
func (r *Report) quotes(e Evidence) bool {
	return len(e.Lines) == 1 && slices.ContainsFunc(r.Findings, func(f Finding) bool {
		return e.Rule.Points[f.Cause.Index()] > 0 &&
			slices.ContainsFunc(f.Evidence, func(other Evidence) bool { return slices.Contains(other.Lines, e.Lines[0]) })
	})
}

// withoutSymptoms drops the candidates that another one accounts for. A symptom on more members than its cause has
// affected, or a lost quorum, is a problem of its own, and only moves down.
func withoutSymptoms(all []candidate, evidence []Evidence) (kept []candidate) {
	for _, c := range all {
		for _, root := range all {
			if !slices.Contains(roots[c.cause], root.cause) || !establishes(root, c, evidence) {
				continue
			}
			affected, others := finding(root, evidence).Members, finding(c, evidence).Members
			c.total = min(c.total, root.total*2/3) // A symptom ranks well below its cause.
			if c.cause != QuorumLost &&
				(affected == nil || len(others) <= len(affected) || root.cause == QuorumLost) {
				c.total = 0
			}
		}
		if c.total > 0 {
			kept = append(kept, c)
		}
	}
	return kept
}

// establishes reports whether a root cause has evidence that its symptom alone would not produce. The weaker the
// symptom's own case, the less that takes.
func establishes(root, symptom candidate, evidence []Evidence) bool {
	const minWeakPoints = 2
	return slices.ContainsFunc(evidence, func(e Evidence) bool {
		points := int(e.Rule.Points[root.cause])
		switch {
		case 2*int(e.Rule.Points[symptom.cause]) >= points: // The symptom could have produced it too.
			return false
		case symptom.cause == EtcdUnreachable:
			return points >= enough || points >= minWeakPoints && root.total >= enough &&
				e.Rule.Points[EtcdUnreachable] == 0 && slices.Contains(e.Rule.Suggests(), &Causes[root.cause])
		case e.Rule.Ambiguous && symptom.cause != MemberDown:
			return points > strong+1 && root.total >= symptom.total/2
		}
		return !e.hint && points > strong
	})
}

// adds reports whether a cause is worth listing after better ones: it is a close alternative to the best, it may be
// behind the best, or it has good evidence that none of them explains.
func adds(c candidate, better []candidate, evidence []Evidence) bool {
	// It is near with half of the best's points and three fifths of its solid ones, or with three quarters of its points.
	near := 2*c.total >= better[0].total && 5*c.solid >= 3*better[0].solid || 4*c.total >= 3*better[0].total
	behind := c.solid >= strong && slices.Contains(roots[better[0].cause], c.cause)
	return near || behind || slices.ContainsFunc(evidence, func(e Evidence) bool {
		return !e.hint && e.Rule.Points[c.cause] > enough+1 &&
			!slices.ContainsFunc(better, func(b candidate) bool { return e.Rule.Points[b.cause] > 0 })
	})
}

// decide marks the findings that rest on the same evidence as the best and have nearly as many points.
func (r *Report) decide(chosen []candidate, evidence []Evidence) {
	const tieTenths, thinTieTenths = 7, 6 // of the best's points; it takes fewer to tie with a best that is thin
	tenths := tieTenths
	r.Verdict = Found
	if len(chosen) > 0 && chosen[0].solid < enough && chosen[0].cause != EtcdUnreachable {
		tenths = thinTieTenths
	}
	for i, c := range chosen {
		shares := slices.ContainsFunc(evidence, func(e Evidence) bool {
			return e.Rule.Points[c.cause] > 0 && e.Rule.Points[chosen[0].cause] > 0
		})
		if i > 0 && shares && 10*c.total >= tenths*chosen[0].total {
			r.Verdict, r.Findings[0].Tied, r.Findings[0].Likely, r.Findings[i].Tied = Undecided, true, false, true
		} else {
			r.Findings[i].Likely = c.firm >= strong && (i == 0 || !shares)
		}
	}
}

// NamesTheDown reports whether the members of a lost quorum are the missing ones, rather than one that has no leader.
func (f *Finding) NamesTheDown() bool {
	i := slices.IndexFunc(f.Evidence, func(e Evidence) bool { return slices.Equal(e.Members, f.Members) })
	return i >= 0 && !slices.Contains([]string{"no-election", "campaigning", "read-index"}, f.Evidence[i].Rule.ID)
}

// finding gathers the evidence for and against a cause, strongest first.
func finding(c candidate, evidence []Evidence) Finding {
	f := Finding{Cause: &Causes[c.cause], Score: c.total, Thin: c.solid < enough}
	for points := int8(decisive); points >= -decisive; points-- {
		for _, e := range evidence {
			switch {
			case e.Rule.Points[c.cause] != points:
			case points < 0:
				f.Against = append(f.Against, e)
			case points > 0:
				f.Evidence = append(f.Evidence, e)
				if f.Members == nil && (!e.hint || c.solid <= 0) {
					f.Members = e.Members
				}
			}
		}
	}
	return f
}
