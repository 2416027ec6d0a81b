// Command random measures how many bugs `make test` catches that nobody has chosen. It draws a random sample of
// mutants from the Go code added since a commit, and runs the tests that reach each one.
//
// A mutant negates a condition, moves a comparison's boundary, swaps && and ||, swaps + and - or * and /, or removes an
// assignment or a call. One that no test reaches has survived. Files that compile only for the browser are left out,
// because `make test` cannot run them.
//
// Existing mutation tools compile the code again for each mutant, and most run only its own package's tests. Here most
// code is tested from other packages, so all mutants are compiled into one set of test binaries; see package toggle.
package main

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"sync/atomic"

	"github.com/etcdscope/etcdscope/test/mutants/random/toggle"
)

var (
	size  = flag.Int("n", 200, "the size of the sample")
	seed  = flag.Uint64("seed", 1, "the seed that chooses the sample")
	since = flag.String("since", "f3611e96", "mutate the lines that have been added since this commit")
	least = flag.Int("least", 0, "fail unless this percentage of the mutants is caught")
)

func main() {
	flag.Parse()
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "random mutants:", err)
		os.Exit(1)
	}
}

func run() error {
	if *size < 1 || *size > toggle.MaxMutants {
		return fmt.Errorf("a sample has 1 to %d mutants", toggle.MaxMutants)
	}
	root, err := os.Getwd()
	if err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "etcdscope-mutants")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(scratch) }()

	packages, err := listPackages()
	if err != nil {
		return err
	}
	all, err := findMutants(packages, root, *since)
	if err != nil {
		return err
	}
	sample := draw(all, *size, *seed)
	fmt.Printf("drew %d of %d possible mutants with seed %d\n", len(sample), len(all), *seed)

	overlay, err := writeOverlay(sample, root, scratch)
	if err != nil {
		return err
	}
	tests, err := buildTests(packages, overlay, scratch)
	if err != nil {
		return err
	}
	fmt.Printf("finding out which mutants each of %d tests reaches\n", len(tests))
	caught := huntAll(sample, survey(tests, scratch), root)

	fmt.Printf("random mutants: %d of %d caught\n", caught, len(sample))
	if 100*caught < *least*len(sample) {
		return fmt.Errorf("fewer than %d%% were caught", *least)
	}
	return nil
}

// huntAll prints the fate of each mutant, and returns how many were caught.
func huntAll(sample []mutant, tests []*test, root string) int {
	var caught atomic.Int64
	inParallel(len(sample), func(i int) {
		m := sample[i]
		catcher, tried := hunt(tests, i+1)
		if catcher == "" {
			fmt.Printf("SURVIVED %s:%d: %s (%d tests reach it)\n", m.file, m.line, m.change, tried)
			return
		}
		caught.Add(1)
		catcher = strings.Replace(catcher, root+string(os.PathSeparator), "", 1)
		fmt.Printf("caught   %s:%d: %s (by %s)\n", m.file, m.line, m.change, catcher)
	})
	return int(caught.Load())
}
