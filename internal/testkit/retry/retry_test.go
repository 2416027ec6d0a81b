package retry

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// spy notes a failure instead of failing the test.
type spy struct {
	testing.TB
	failed bool
}

func (s *spy) Errorf(string, ...any) { s.failed = true }

func TestOnlyRacesAreRetried(t *testing.T) {
	plain := Difference{Text: "another error"}
	race := Difference{Text: "a timeout", Race: "elections are randomized"}
	for name, c := range map[string]struct {
		results  [][]Difference // of each attempt; later ones agree
		attempts int
		fails    bool
	}{
		"agreement":                   {nil, 1, false},
		"a difference":                {[][]Difference{{plain}}, 1, true},
		"a difference next to a race": {[][]Difference{{race, plain}}, 1, true},
		"a difference after a race":   {[][]Difference{{race}, {plain}}, 2, true},
		"a race":                      {[][]Difference{{race}, {race}}, 3, false},
		"a race that is always lost":  {[][]Difference{{race}, {race}, {race}, {race}}, 4, true},
	} {
		t.Run(name, func(t *testing.T) {
			var counts tally
			test := &spy{TB: t}
			attempts := 0
			counts.compare(test, func() []Difference {
				attempts++
				if attempts > len(c.results) {
					return nil
				}
				return c.results[attempts-1]
			})

			if attempts != c.attempts || test.failed != c.fails {
				t.Errorf("got %d attempts and failure %v, want %d and %v", attempts, test.failed, c.attempts, c.fails)
			}
			retries := c.attempts - 1
			want := fmt.Sprintf("suite: retries of real etcd: %d, comparisons: 1\n", retries) +
				strings.Repeat("\t"+t.Name()+": elections are randomized\n", retries)
			if got := counts.summary("suite"); got != want {
				t.Errorf("got the summary %q, want %q", got, want)
			}
		})
	}
}

func TestPackagesShareTheFileOfCounts(t *testing.T) {
	name := filepath.Join(t.TempDir(), "counts")
	t.Setenv(countsVariable, name)
	for _, summary := range []string{"client\n", "store\n"} {
		if err := report(summary); err != nil {
			t.Fatal(err)
		}
	}

	got, err := os.ReadFile(name)
	if string(got) != "client\nstore\n" {
		t.Errorf("got %q, %v", got, err)
	}
}
