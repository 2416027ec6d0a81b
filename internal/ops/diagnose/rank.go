package diagnose

import (
	"slices"
)

// What points mean.
const (
	enough   = 4  // to report a cause, not counting hints
	strong   = 7  // to call it likely
	decisive = 20 // for a message that has only one meaning
)

// candidate is a cause with its points.
type candidate struct {
	cause        CauseID
	total, solid int // solid leaves out hints
}

// rank turns evidence into findings and notes. In an excerpt, any point is enough.
func (r *Report) rank(evidence []Evidence, excerpt bool) {
	// A rule that has not repeated often enough says nothing yet, unless it is all there is.
	counted := slices.DeleteFunc(slices.Clone(evidence), func(e Evidence) bool {
		return e.hint && e.Rule.Repeats > 0 && !excerpt
	})
	var remaining, chosen []candidate
	for id := range causeCount {
		c := candidate{cause: id}
		for _, e := range counted {
			points := int(e.Rule.Points[id])
			if c.total += points; !e.hint || points < 0 {
				c.solid += points
			}
		}
		if c.solid >= enough || excerpt && c.total > 0 {
			remaining = append(remaining, c)
		}
	}
	all := slices.Clone(remaining)
	remaining = slices.DeleteFunc(remaining, func(c candidate) bool {
		return slices.ContainsFunc(all, func(root candidate) bool { return explains(root, c, counted) })
	})
	for len(remaining) > 0 {
		best := 0
		for i, c := range remaining {
			if c.total > remaining[best].total {
				best = i
			}
		}
		if c := remaining[best]; len(chosen) == 0 || adds(c, chosen, counted) {
			chosen = append(chosen, c)
			r.Findings = append(r.Findings, finding(c, counted))
		}
		remaining = slices.Delete(remaining, best, best+1)
	}
	r.decide(chosen, counted)
	for _, e := range evidence {
		supports := func(c candidate) bool { return e.Rule.Points[c.cause] > 0 }
		if len(e.Rule.Suggests()) > 0 && !slices.ContainsFunc(chosen, supports) {
			r.Notes = append(r.Notes, e)
		}
	}
}

// explains reports whether one cause is established and has another as a consequence, on enough members to
// account for it.
func explains(root, c candidate, evidence []Evidence) bool {
	if root.solid < 2*strong || !slices.Contains(Causes[root.cause].Explains, c.cause) {
		return false
	}
	affected, others := finding(root, evidence).Members, finding(c, evidence).Members
	return affected == nil || len(others) <= len(affected)
}

// adds reports whether a cause is worth listing after better ones: it is a close alternative to the best, or it has
// good evidence that none of them explains.
func adds(c candidate, better []candidate, evidence []Evidence) bool {
	near := 2*c.total >= better[0].total && 5*c.solid >= 3*better[0].solid
	return near || slices.ContainsFunc(evidence, func(e Evidence) bool {
		return !e.hint && e.Rule.Points[c.cause] > enough+1 &&
			!slices.ContainsFunc(better, func(b candidate) bool { return e.Rule.Points[b.cause] > 0 })
	})
}

// decide marks the findings that rest on the same evidence as the best and have nearly as many points.
func (r *Report) decide(chosen []candidate, evidence []Evidence) {
	r.Verdict = Found
	for i, c := range chosen {
		shares := slices.ContainsFunc(evidence, func(e Evidence) bool {
			return e.Rule.Points[c.cause] > 0 && e.Rule.Points[chosen[0].cause] > 0
		})
		if best := chosen[0].total; i > 0 && shares && (best-c.total <= 2 || 4*c.total >= 3*best) {
			r.Verdict, r.Findings[0].Tied, r.Findings[0].Likely, r.Findings[i].Tied = Undecided, true, false, true
		} else {
			r.Findings[i].Likely = c.solid >= strong && (i == 0 || !shares)
		}
	}
}

// finding gathers the evidence for and against a cause, strongest first.
func finding(c candidate, evidence []Evidence) Finding {
	f := Finding{Cause: &Causes[c.cause], Score: c.total}
	for points := int8(decisive); points >= -decisive; points-- {
		for _, e := range evidence {
			switch {
			case e.Rule.Points[c.cause] != points:
			case points < 0:
				f.Against = append(f.Against, e)
			case points > 0:
				if f.Evidence = append(f.Evidence, e); f.Members == nil && (!e.hint || c.solid <= 0) {
					f.Members = e.Members
				}
			}
		}
	}
	return f
}
