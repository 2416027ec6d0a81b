package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"syscall"
	"time"

	"github.com/etcdscope/etcdscope/cmd/internal/proctree"
)

// hangUp is SIGHUP, which package syscall does not name under js/wasm.
const hangUp = syscall.Signal(1)

// stopSignals returns the signals that end a cluster and its program.
func stopSignals() []os.Signal {
	if signal.Ignored(hangUp) { // Asking for it would defeat nohup.
		return []os.Signal{os.Interrupt, syscall.SIGTERM}
	}
	return []os.Signal{os.Interrupt, syscall.SIGTERM, hangUp}
}

// childGrace is how long a signaled program's children may outlive it.
const childGrace = 5 * time.Second

// exitGrace is how long a program may take to exit at the end of --for. It is Kubernetes' default grace period.
const exitGrace = 30 * time.Second

// signaled is what a shell adds to the number of the signal that has ended a program.
const signaled = 128

// runProgram runs the command that follows "--", and returns its exit code as a shell would. If the cluster stops by
// itself, the program is told to stop too.
func (c *liveCluster) runProgram(interrupted context.Context, stopped chan error) (int, error) {
	program := exec.Command(c.options.program[0], c.options.program[1:]...)
	program.Env = append(os.Environ(), c.instance.Environment()...)
	program.Stdin, program.Stdout, program.Stderr = c.streams.In, unescaped(c.streams.Out), c.notices.shared()

	// The cluster outlives an interrupted program and its children, which may want to release their locks.
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, stopSignals()...)
	defer signal.Stop(signals)
	if interrupted.Err() != nil {
		return bad, errors.New("interrupted before the program had started")
	}

	const cannotRun = 126
	if err := program.Start(); err != nil {
		return cannotRun, err
	}
	tree := proctree.Of(program.Process)
	exited := make(chan error, 1)
	go func() { exited <- program.Wait() }()

	timeUp := c.trial.timeUp
	var overdue <-chan time.Time
	for watched := stopped; ; {
		select {
		case err := <-exited:
			c.trial.conclude()
			if _, hasCode := errors.AsType[*exec.ExitError](err); hasCode {
				err = nil
			}
			if tree.Finish(childGrace) > 0 {
				c.notices.add(fmt.Sprintf("Killed the program's children that were still running %v after it.", childGrace))
			}
			code := exitCode(program.ProcessState)
			if overdue != nil && isTerminated(code, runtime.GOOS) { // It has only done as it was told.
				code = ok
			}
			return code, err
		case <-timeUp:
			c.trial.conclude()
			timeUp, overdue = nil, time.After(exitGrace)
			tree.Signal(syscall.SIGTERM)
		case <-overdue:
			c.notices.add(fmt.Sprintf("Killed the program, which was still running %v after SIGTERM.", exitGrace))
			tree.Signal(os.Kill)
		case s := <-signals:
			c.trial.conclude()
			if s != os.Interrupt || !isTerminal(c.streams.In) { // A terminal sends Ctrl+C to all of them itself.
				tree.Signal(s)
			}
		case failure := <-watched:
			stopped <- failure
			watched = nil
			tree.Signal(syscall.SIGTERM)
		}
	}
}

func exitCode(state *os.ProcessState) int {
	if status, is := state.Sys().(syscall.WaitStatus); is && status.Signaled() {
		return signaled + int(status.Signal())
	}
	return state.ExitCode()
}
