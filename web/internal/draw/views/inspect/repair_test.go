package inspect

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/internal/live/repair"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
)

// The repair command of `etcdscope cluster` cannot use the page's code, so this keeps the two in agreement.
func TestTheRepairCommandDoesWhatRepairAllDoes(t *testing.T) {
	pageHasWork := func(w *world.World) bool {
		return len(Repairs(w, status.Of(w))) > 0 || len(w.Network().Rules()) > 0
	}
	const replaced = "member remove n2\nrun 6s\nmember add n2"
	for _, faults := range []string{
		"run 1s", "crash n1\ncrash n2\ncrash n3", "stop n2", "pause n1", "drift n1 +9%",
		"disk n1 stall", "disk n2 slow 50", "disk all full\nput image v1",
		"split n1 | n2,n3", "cut c1 > n2", "latency all 1s", "latency n1 > n2 1s", "latency c1 - n1 1s",
		"member add n4", "member add n4 --learner", "member remove n3", "crash n3\nmember remove n3",
		"crash n2\nwipe n2", "crash n2\nwipe n2\n" + replaced, "crash n2\n" + replaced,
		"crash n1\nrun 6s\nmember remove n1\nrun 6s\nmember add n4\nrun 1s\ncrash n2",
		"apiserver add\nrun 2s\ncrash a1", "apiserver add\nrun 2s\npause a1",
		"apiserver add\nrun 2s\ncontroller add scheduler\ncontroller cut",
	} {
		list, err := shell.Script("config preset=etcd\nrun 8s\n" + faults + "\nrun 10s")
		if err != nil {
			t.Fatal(err)
		}
		r, err := runner.Begin(list, runner.Options{})
		if err != nil {
			t.Fatal(err)
		}
		result := r.Run()
		if failed := result.Failed(); failed != nil {
			t.Fatalf("%q: %v", faults, failed)
		}
		w := result.World

		commands := repair.Commands(w)
		if pageHasWork(w) != (commands != nil) {
			t.Errorf("after %q, the page has %q and the command has %v", faults, Repairs(w, status.Of(w)), commands)
		}
		for _, c := range commands {
			if err := w.Do(c); err != nil {
				t.Errorf("after %q, %v is refused: %v", faults, c, err)
			}
		}
		w.Advance(w.Now()+10*sim.Second, 1<<30)
		if pageHasWork(w) {
			t.Errorf("after %q and %v, the page still has %q", faults, commands, Repairs(w, status.Of(w)))
		}
	}
}
