package lesson

import (
	"os"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestParse reads a lesson and its texts as they are written.
func TestParse(t *testing.T) {
	f, err := Parse("S4", read(t, "S4.txt"))
	if err != nil {
		t.Fatal(err)
	}
	a, err := ParseAbout(read(t, "S4.txt"))
	if err != nil || a.Track != Start || a.Minutes != 2 || a.Rows[0] != "A21" || len(a.Misconceptions) != 2 || a.Deeper {
		t.Errorf("%+v, %v", a, err)
	}
	if len(f.Options) != 3 || f.Options[0].Expr.String() != "value x == right" || len(f.Stops) != 2 || len(f.Vary) != 1 {
		t.Errorf("options %v, stops %v, variations %v", f.Options, f.Stops, f.Vary)
	}
	if at := f.Start[0].Where(); at.Line != 6 {
		t.Errorf("the config line stands in line %d", at.Line)
	}
	p, err := ParseProse(read(t, "en/S4.txt"))
	if err != nil {
		t.Fatal(err)
	}
	if p.Title != "Split the network" || len(p.Options) != 3 || len(p.Stops) != 2 || len(p.Hints) != 3 || p.Vary == "" {
		t.Errorf("%+v", p)
	}
}

// TestMistakes: a mistake is named with its place in the file.
func TestMistakes(t *testing.T) {
	whole := read(t, "S4.txt")
	for _, c := range []struct{ old, with, want string }{
		{"track start", "track stop", "line 1, column 1: Unknown track"},
		{"minutes 2", "minutes soon", "line 2, column 1: Invalid number of minutes"},
		{"rows", "row", `line 3, column 1: Unknown field "row"`},
		{"timeout n1", "timeout x1", `line 7, column 9: "x1" is not a member`},
		{"B n1.commit > 9\n", "B n1.comit > 9\n", `line 14, column 3: Unknown fact "n1.comit"`},
		{"A value", "D value", "line 13, column 1: This option has the wrong letter"},
		{"leader != n1 and leader", "leader != n1 nor leader", `line 18, column 14: Unexpected "nor"`},
		{" within 8s", "", "line 20, column 1: The goal has no time limit"},
		{"-- goal --", "-- gaol --", `line 19, column 1: Unknown section "gaol"`},
		{"minutes 2", "", "line 1, column 1: The lesson has no track"},
		{"-- solution --", "-- vary --", "line 1, column 1: A section is missing"},
	} {
		text := strings.Replace(whole, c.old, c.with, 1)
		_, err := ParseAbout(text)
		if err == nil {
			_, err = Parse("S4", text)
		}
		if err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s: %v, want %s", c.with, err, c.want)
		}
	}
	for text, want := range map[string]string{
		"T\n-- A --\na\n-- C --\nc": `line 4, column 1: Unexpected section "C"`,
		"T\n-- act --\n-- act --":   `line 3, column 1: Unexpected section "act"`,
		"T\n-- stop 2 --":           `line 2, column 1: Unexpected section "stop 2"`,
	} {
		if _, err := ParseProse(text); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}

// TestTaking takes a lesson: what was chosen, where the run pauses, which options come true and when it is done.
func TestTaking(t *testing.T) {
	f, err := Parse("S4", read(t, "S4.txt"))
	if err != nil {
		t.Fatal(err)
	}
	cfg, errs := executor.Config(f.Start)
	if errs != nil {
		t.Fatal(errs)
	}
	r, err := run.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	taking := Take(f)
	paused := 0
	do := func(list []script.Statement, watched bool) {
		x := executor.New(r)
		for _, s := range list {
			x.Begin(s)
			for ended := false; !ended; {
				ended = x.Continue(1)
				if watched && taking.Watch(r) {
					paused++
				}
			}
		}
	}
	do(f.Start, false)
	taking.Choose(1)
	do(f.Solution, true)
	if taking.Done() || taking.Stops() != 2 || paused != 2 || taking.Held(0) {
		t.Errorf("before the write is answered: %+v, paused %d times", taking, paused)
	}
	do([]script.Statement{script.Run{For: sim.Second}}, true)
	if !taking.Done() || paused != 3 || taking.Chosen() != 1 || !taking.Held(0) || taking.Held(1) || taking.Held(2) {
		t.Errorf("at the end: %+v, paused %d times", taking, paused)
	}
}
