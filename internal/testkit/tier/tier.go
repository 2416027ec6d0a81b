// Package tier shortens the long sweeps in tests. `make test` and a plain `go test` run a fixed sample of each, and
// TIER=full, which `make test-full` sets, runs all of it.
package tier

import "os"

// Full reports whether sweeps run in full. Call it inside a test, so that Go's test cache knows about the variable.
func Full() bool { return os.Getenv("TIER") == "full" }

// Choose returns the size of a sweep, or its cases, for the current tier.
func Choose[T any](sample, full T) T {
	if Full() {
		return full
	}
	return sample
}

// Every returns every nth case, starting with the first. The full tier gets all of them.
func Every[T any](n int, cases []T) []T {
	var chosen []T
	for i := 0; i < len(cases); i += Choose(n, 1) {
		chosen = append(chosen, cases[i])
	}
	return chosen
}
