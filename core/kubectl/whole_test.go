package kubectl

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
	"github.com/etcdscope/etcdscope/internal/testkit/recording"
)

// TestWhole carries out all lines at our API server. They print what the real ones have printed, but for what chance
// and the time decide.
func TestWhole(t *testing.T) {
	recordings(t, func(t *testing.T, lines []recording.Line) {
		c := kubetest.New(1)
		c.Start()
		c.Advance(5 * sim.Second)
		var open []*running
		var of []*recording.Line
		check := func(r *running, l *recording.Line) {
			for _, x := range [][2]string{{r.stdout, l.Stdout}, {r.stderr, l.Stderr},
				{strconv.Itoa(r.exit), strconv.Itoa(l.Exit)}} {
				if a, b := masked(x[0]), masked(x[1]); a != b {
					t.Errorf("%s\nprints\n%s\nnot\n%s", l.Command, a, b)
				}
			}
		}
		for i := range lines {
			l := &lines[i]
			r := run(c, l)
			for _, o := range open {
				o.settle()
			}
			if l.Interrupt {
				open, of = append(open, r), append(of, l)
				continue
			}
			if !r.Done() {
				t.Errorf("%s: it goes on", l.Command)
			} else if !differs(l) {
				check(r, l)
			}
		}
		for i, r := range open {
			r.take(r.Interrupt(c.Now))
			if !differs(of[i]) {
				check(r, of[i])
			}
		}
	})
}

// elsewhere are lines to which our API server says something else than the real one, by what is in them or in their
// input, and why.
var elsewhere = [...]struct{ in, why string }{
	{"get cm -w -A", "there is no kube-system"},
	{"timeoutSeconds=1&resourceVersion=5'", "its history is younger"},
	{"continue=eyJ", "the recording has lost the token"},
}

func differs(l *recording.Line) bool {
	for _, e := range elsewhere {
		if strings.Contains(l.Command+l.Stdin, e.in) {
			return true
		}
	}
	return apart[l.Command] != ""
}

var masks = []struct {
	what *regexp.Regexp
	by   string
}{
	{regexp.MustCompile(`(resourceVersion"?: ?"|was |current: )\d+`), "${1}N"},
	{regexp.MustCompile(`(Resource Version: +)\d+`), "${1}N"},
	{regexp.MustCompile(`\w{3}, \d\d \w{3} 2026 [\d:]+`), "DATE"},
	{regexp.MustCompile(`(127\.0\.0\.1:)\d+`), "${1}PORT"},
	{regexp.MustCompile(`(MESSAGE|Healthy +ok) {20,}`), "$1 "}, // the width of that column depends on the port
	{dumped, "OBJECT"},
	{regexp.MustCompile(`eyJ[\w-]+`), "TOKEN"},
	{regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`), "UID"},
	{regexp.MustCompile(`20\d\d-\d\d-\d\dT\d\d:\d\d:\d\dZ`), "TIME"},
	{regexp.MustCompile(`(?m) {3}\d+s( |$)`), "   AGE$1"},
	{regexp.MustCompile(`configmap/x-\w{5}`), "configmap/x-CHANCE"},
	{regexp.MustCompile(`(?s)@@ .*`), ""}, // what differs in a pod's fields, as Go prints them
}

// masked replaces what differs from one run to the next.
func masked(s string) string {
	for _, m := range masks {
		s = m.what.ReplaceAllString(s, m.by)
	}
	return s
}
