package shell

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

// withStepsLeft compiles a pattern that has nearly used up its step limit.
func withStepsLeft(t *testing.T, text string, left int) *pattern {
	t.Helper()
	p, msg := compile(text, extended, false)
	if msg != "" {
		t.Fatal(msg)
	}
	p.steps = stepsMost - left
	return p
}

// The pattern matches the empty string, so without the limit's last check the search would start over forever.
func TestASearchStopsAtTheStepLimit(t *testing.T) {
	for left, want := range map[int]bool{0: false, 1000: true} {
		if _, _, found := withStepsLeft(t, "a*", left).find("aaab", 0); found != want {
			t.Errorf("with %d steps left: found is %v", left, found)
		}
	}
}

func TestCapturingGroupsStopsAtTheStepLimit(t *testing.T) {
	line := strings.Repeat("a", 100)
	for left, want := range map[int][2]int{10: {}, 10_000: {0, len(line)}} {
		p := withStepsLeft(t, "(a*)", left)
		if got := p.groupsOf(line, 0, len(line))[1]; got != want || p.steps > stepsMost {
			t.Errorf("with %d steps left: group %v, want %v; %d steps over", left, got, want, p.steps-stepsMost)
		}
	}
}

func TestAScriptWithTooManyLinesIsNotRead(t *testing.T) {
	list, err := Script("echo red\n" + strings.Repeat("\n", script.LinesMax+1))
	if err == nil || len(list) > 0 {
		t.Errorf("got %d statements and the error %v", len(list), err)
	}
}
