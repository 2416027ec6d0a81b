package faults

import (
	"os"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

// maxRounds is how many seeds the simulator gets to produce each of etcd's common outcomes.
const maxRounds = 48

// The full tier compares the sets of outcomes in both directions. The sample stops as soon as each request has had one
// outcome that etcd had.
func TestSimulatorMatchesRecordings(t *testing.T) {
	for _, etcd := range version.Etcds() {
		for i, fault := range All {
			t.Run(etcd.String()+"/"+fault.Name, func(t *testing.T) {
				t.Parallel()
				text, err := os.ReadFile(fault.Recording(etcd.String()))
				must(t, err)
				want, err := Parse(string(text))
				must(t, err)

				got := Results{}
				step := tier.Choose[Round](Variants, 1)
				for round := Round(i) % step; round < maxRounds; round += step {
					got.Merge(simulate(t, etcd.String(), fault, round))
					if !tier.Full() && len(got.Disjoint(want)) == 0 {
						return
					}
				}
				for _, difference := range tier.Choose(got.Disjoint, got.Differences)(want) {
					t.Error(difference)
				}
			})
		}
	}
}

func TestDifferences(t *testing.T) {
	quick := func(runs int) Tally { return Tally{runs, time.Second, 2 * time.Second} }
	want := Results{"put": {OK: quick(6), GaveUp: quick(5), "rare": quick(1)}}
	for name, c := range map[string]struct {
		got     Outcomes
		differs bool
	}{
		"a rare outcome is missing":   {Outcomes{OK: quick(40), GaveUp: quick(8)}, false},
		"a common outcome is missing": {Outcomes{OK: quick(48)}, true},
		"a common outcome is made up": {Outcomes{OK: quick(10), GaveUp: quick(8), "other": quick(30)}, true},
		"it takes too long":           {Outcomes{OK: {40, 3 * time.Second, 4 * time.Second}, GaveUp: quick(8)}, true},
	} {
		if list := (Results{"put": c.got}).Differences(want); (len(list) > 0) != c.differs {
			t.Errorf("%s: %q", name, list)
		}
	}
}
