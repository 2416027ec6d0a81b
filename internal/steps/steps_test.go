package steps

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// perform runs a script a few turns at a time, with the same wait on every line.
func perform(t *testing.T, text string, wait sim.Time) (w *world.World, given []Given) {
	t.Helper()
	statements, err := script.ParseScript(text)
	if err != nil {
		t.Fatal(err)
	}
	w, err = world.New(config.Default(), nil)
	if err != nil {
		t.Fatal(err)
	}
	lines := Of(statements)
	for i := range lines {
		if wait > 0 {
			lines[i].Wait = func(*world.World, script.Command) []script.Statement {
				return []script.Statement{script.Run{For: wait}}
			}
		}
	}

	for r := New(executor.OnWorld(w), lines); ; {
		if !r.Continue(3) {
			continue
		}
		if r.Left() == 0 {
			return w, given
		}
		if g := r.Next(); g != nil {
			given = append(given, *g)
		}
	}
}

func TestOnlyCommandsWaitAndOnlyIfTheirLinesSaySo(t *testing.T) {
	for _, wait := range []sim.Time{0, 2 * sim.Second} {
		w, given := perform(t, "run 1s\ncrash n1\nrestart n1", wait)
		if len(given) != 2 || given[0].At != sim.Second || given[1].At != sim.Second+wait || w.Now() != sim.Second+2*wait {
			t.Errorf("with waits of %v, the commands are %+v and the step ends at %v", wait, given, w.Now())
		}
	}
}

func TestEachCommandHasItsOwnOutput(t *testing.T) {
	w, given := perform(t, "run 1s\nput image v2\ncrash n9\nget image", sim.Second)
	for i, want := range []string{"OK\n", "", "image\nv2\n"} {
		got := ""
		for p := range given[i].Output(w) {
			stdout, _, _ := p.Text()
			got += stdout
		}
		if refused := given[i].Refused != ""; got != want || refused != (want == "") {
			t.Errorf("command %d has printed %q, want %q; refused: %q", i, got, want, given[i].Refused)
		}
	}
}
