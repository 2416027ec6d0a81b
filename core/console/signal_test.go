package console_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
)

// The messages and exit codes are those of the real etcdctl.
func TestAWaiterSaysWhyASignalEndedIt(t *testing.T) {
	const canceled = "Error: context canceled\n"
	for holder, waiter := range map[string]string{"lock m": "lock m", "elect e ash": "elect e elm"} {
		term := terminalOn(t, "")
		term.prints("etcdctl "+holder+" > held &\nsleep 1", "")

		inBackground := "etcdctl " + waiter + " 2> why & sleep 1; "
		term.prints(inBackground+"kill $!; wait $!; echo $?; cat why", "1\n"+canceled)
		term.prints(inBackground+"kill -INT $!; wait $!; echo $?; cat why", "1\n"+canceled)
		term.prints("timeout 1 etcdctl "+waiter+" 2>&1; echo $?", canceled+"124\n")
		term.fails("etcdctl "+waiter+" & sleep 1; kill $!; wait $!", 1, canceled)
		term.prints("(etcdctl "+waiter+"; echo next) > why 2>&1 & sleep 1; kill $!; wait $!; cat why", canceled)

		term.prints(inBackground+"kill -9 $!; wait $!; echo $?; cat why", "137\n")
		term.prints("timeout -s KILL 1 etcdctl "+waiter+" 2>&1; echo $?", "137\n")
	}
}

func TestAHolderEndsSilentlyAtItsTimeout(t *testing.T) {
	terminalOn(t, "").prints("timeout 1 etcdctl lock m 2>&1 > held; echo $?", "124\n")
}

func TestAWaiterSaysWhyCtrlCEndedIt(t *testing.T) {
	term := terminalOn(t, "")
	for _, line := range []string{"lock m --client c2", "shell 'etcdctl lock m 2> why'", "interrupt"} {
		if err := order(term.w, line); err != nil {
			t.Fatal(err)
		}
		term.w.Advance(term.w.Now()+sim.Second, 1<<30)
	}
	term.prints("cat why", "Error: context canceled\n")
}
