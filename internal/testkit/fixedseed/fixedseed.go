// Package fixedseed makes property tests repeatable. Importing it starts rapid from $SEED, or from 1, instead of from a
// random seed. RAPID_SEED and -rapid.seed still take precedence.
package fixedseed

import (
	"cmp"
	"flag"
	"os"

	_ "pgregory.net/rapid" // defines the flag
)

func init() {
	seed := cmp.Or(os.Getenv("RAPID_SEED"), os.Getenv("SEED"), "1")
	if err := flag.Set("rapid.seed", seed); err != nil {
		panic("SEED must be a positive integer, not " + seed)
	}
}
