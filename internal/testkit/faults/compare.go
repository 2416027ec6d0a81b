package faults

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// overlaps reports whether two tallies took roughly as long: their ranges are at most 0.3 s plus 10% apart.
func (t Tally) overlaps(other Tally) bool {
	later, earlier := max(t.Fastest, other.Fastest), min(t.Slowest, other.Slowest)
	return later-earlier <= 300*time.Millisecond+later/10
}

// has reports whether an outcome has occurred, and took roughly as long.
func (o Outcomes) has(outcome string, tally Tally) bool {
	own, found := o[outcome]
	return found && own.overlaps(tally)
}

// Disjoint describes the requests of r that have no outcome in common with want.
func (r Results) Disjoint(want Results) []string {
	return r.describe(want, func(got, want Outcomes) bool {
		for outcome, tally := range got {
			if want.has(outcome, tally) {
				return false
			}
		}
		return true
	})
}

// Differences describes the requests for which one side has an outcome so often that the other should have seen it too.
func (r Results) Differences(want Results) []string {
	return r.describe(want, func(got, want Outcomes) bool { return got.lacks(want) || want.lacks(got) })
}

// significance is how unlikely a difference must be to count. It is low because thousands of requests are compared.
const significance = 0.002

// lacks reports whether o is without some of other's outcomes, and chance does not explain it (Fisher's exact test).
// For example, 48 simulated runs must produce what 4 of 12 real runs did, but may miss what 3 did.
func (o Outcomes) lacks(other Outcomes) bool {
	missing := 0
	for outcome, tally := range other {
		if !o.has(outcome, tally) {
			missing += tally.Runs
		}
	}
	// If both sides behaved alike, this is the probability that all of those runs would be on the other side.
	chance := 1.0
	for i := range missing {
		chance *= float64(other.runs()-i) / float64(other.runs()+o.runs()-i)
	}
	return missing == other.runs() || chance < significance
}

func (o Outcomes) runs() (n int) {
	for _, tally := range o {
		n += tally.Runs
	}
	return n
}

func (r Results) describe(want Results, differ func(got, want Outcomes) bool) (list []string) {
	for _, request := range slices.Sorted(maps.Keys(r)) {
		if differ(r[request], want[request]) {
			list = append(list, fmt.Sprintf("%s\n\tgot  %v\n\twant %v", request, r[request], want[request]))
		}
	}
	return list
}
