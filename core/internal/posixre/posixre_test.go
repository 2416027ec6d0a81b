package posixre

import (
	"slices"
	"strings"
	"testing"
)

func TestAResumedSearchSeesWhatCameBefore(t *testing.T) {
	for pattern, want := range map[string][]int{"^a": nil, `\ba`: {3, 4}, "a|a a": {1, 4}} {
		p, err := Compile(pattern, Options{Dialect: Extended})
		if err != nil {
			t.Fatal(err)
		}
		if got := p.Find("aa a", 1); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", pattern, got, want)
		}
	}
}

// A text that the budget cuts short must not look as if it ended there.
func TestASpentBudgetGivesNoMatch(t *testing.T) {
	for _, length := range []int{shortLine, 4 * shortLine} {
		p, err := Compile("a$", Options{})
		if err != nil {
			t.Fatal(err)
		}
		p.left = 100
		if p.Matches(strings.Repeat("a", length)) || p.Err() == nil {
			t.Errorf("a line of %d bytes was searched with a budget of 100", length)
		}
	}
}
