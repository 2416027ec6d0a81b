package build

import (
	"slices"
	"strings"
	"testing"
)

func TestProgressIsSeparatedFromCompilerMessages(t *testing.T) {
	const complaint = "# example.com/a\na.go:1:2: undefined: y"
	output := strings.NewReader("runtime\nexample.com/a\n" + complaint)
	var reports [][2]int
	messages, err := countPackages(output, []string{"example.com/a", "fmt", "runtime"}, func(started, total int) {
		reports = append(reports, [2]int{started, total})
	})
	if err != nil || string(messages) != complaint {
		t.Errorf("got the messages %q, %v; want %q", messages, err, complaint)
	}
	if want := [][2]int{{1, 3}, {2, 3}}; !slices.Equal(reports, want) {
		t.Errorf("got the reports %v, want %v", reports, want)
	}
}
