// Package retry decides when a test may ask real etcd again after it has disagreed with the simulator.
//
// Asking until the two agree would hide a real difference. So a comparison gets one attempt, unless everything that
// differs is marked as a Race. Waiting for a condition is better than such a mark wherever it is possible.
//
// Failing to start a server, or to keep to a schedule, is not a disagreement. A test repeats that by itself.
package retry

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

const maxAttempts = 4

// countsVariable names a file that Main appends its summary to, because `go test ./...` hides the output of a package
// that passes. The Makefile prints that file.
const countsVariable = "RETRY_COUNTS"

// Race is the reason why a result of real etcd depends on timing. It is empty for a result that does not.
type Race string

// Difference is one way in which real etcd has disagreed with the simulator.
type Difference struct {
	Text string
	Race Race
}

var suite tally

// Compare calls attempt until it finds no differences. It fails the test at the first difference that is not a race, or
// when a race has gone the other way in every attempt.
func Compare(t testing.TB, attempt func() []Difference) {
	t.Helper()
	suite.compare(t, attempt)
}

// Count adds a retry to the summary, for a test that repeats a single step of an attempt because of a race.
func Count(t testing.TB, race Race) { suite.count(t, race) }

// Main runs a package's tests, reports their retries and returns the exit code. Call it from TestMain.
func Main(m *testing.M) int {
	code := m.Run()

	dir, _ := os.Getwd() // Tests have a working directory.
	err := report(suite.summary(filepath.Base(dir)))
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return code
}

func report(summary string) error {
	name := os.Getenv(countsVariable)
	if name == "" {
		fmt.Print(summary)
		return nil
	}

	file, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	_, err = file.WriteString(summary)
	return errors.Join(err, file.Close())
}

// tally counts the comparisons of one package's tests, which may run in parallel.
type tally struct {
	mu          sync.Mutex
	comparisons int
	retries     []string // each with its test's name and its reason
}

func (s *tally) compare(t testing.TB, attempt func() []Difference) {
	t.Helper()
	s.mu.Lock()
	s.comparisons++
	s.mu.Unlock()

	for n := 1; ; n++ {
		differences := attempt()
		if len(differences) == 0 {
			return
		}

		onlyRaces := !slices.ContainsFunc(differences, func(d Difference) bool { return d.Race == "" })
		if !onlyRaces || n == maxAttempts {
			t.Errorf("real etcd differs in attempt %d:\n%s", n, describe(differences))
			return
		}

		t.Logf("trying again after attempt %d:\n%s", n, describe(differences))
		s.count(t, differences[0].Race)
	}
}

func (s *tally) count(t testing.TB, race Race) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retries = append(s.retries, fmt.Sprintf("%s: %s", t.Name(), race))
}

func describe(differences []Difference) string {
	var text strings.Builder
	for _, d := range differences {
		fmt.Fprintln(&text, d.Text)
		if d.Race != "" {
			fmt.Fprintf(&text, "\t(a race: %s)\n", d.Race)
		}
	}
	return text.String()
}

// summary is empty if none of the tests that ran has compared anything.
func (s *tally) summary(name string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.comparisons == 0 {
		return ""
	}

	var text strings.Builder
	fmt.Fprintf(&text, "%s: retries of real etcd: %d, comparisons: %d\n", name, len(s.retries), s.comparisons)
	for _, line := range slices.Sorted(slices.Values(s.retries)) {
		fmt.Fprintf(&text, "\t%s\n", line)
	}
	return text.String()
}
