// Package tier shortens the long sweeps in tests. `make test` and a plain `go test` run a fixed sample of each, and
// TIER=full, which `make test-full` sets, runs all of it.
package tier

import (
	"flag"
	"os"
	"strings"
)

// Full reports whether sweeps run in full. Call it inside a test, so that Go's test cache knows about the variable.
func Full() bool { return os.Getenv("TIER") == "full" }

// Choose returns the size of a sweep, or its cases, for the current tier.
func Choose[T any](sample, full T) T {
	if Full() {
		return full
	}
	return sample
}

// WantsAll reports whether no case may be left out: in the full tier, and when -run names a subtest, which would
// otherwise pass without running if it were not in the sample.
func WantsAll() bool {
	run := flag.Lookup("test.run")
	return Full() || run != nil && strings.Contains(run.Value.String(), "/")
}

// Every returns every nth case, starting with the first, or else all of them; see WantsAll.
func Every[T any](n int, cases []T) []T {
	if WantsAll() {
		return cases
	}
	var chosen []T
	for i := 0; i < len(cases); i += n {
		chosen = append(chosen, cases[i])
	}
	return chosen
}
