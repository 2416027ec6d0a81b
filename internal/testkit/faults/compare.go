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

func (r Results) describe(want Results, differ func(got, want Outcomes) bool) (list []string) {
	for _, request := range slices.Sorted(maps.Keys(r)) {
		if differ(r[request], want[request]) {
			list = append(list, fmt.Sprintf("%s\n\tgot  %v\n\twant %v", request, r[request], want[request]))
		}
	}
	return list
}
