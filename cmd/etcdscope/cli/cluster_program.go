package cli

import (
	"errors"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
)

// runProgram runs the command that follows "--", and returns its exit code as a shell would. If the cluster stops by
// itself, the program is told to stop too.
func (c *liveCluster) runProgram(stopped chan error) (int, error) {
	program := exec.Command(c.options.program[0], c.options.program[1:]...)
	program.Env = append(os.Environ(), c.instance.Environment()...)
	program.Stdin, program.Stdout, program.Stderr = c.streams.In, c.streams.Out, c.notices.shared()

	// The cluster outlives an interrupted program, which may want to release its locks.
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	defer signal.Stop(signals)

	const cannotRun = 126
	if err := program.Start(); err != nil {
		return cannotRun, err
	}
	exited := make(chan error, 1)
	go func() { exited <- program.Wait() }()

	for watched := stopped; ; {
		select {
		case err := <-exited:
			if _, hasCode := errors.AsType[*exec.ExitError](err); hasCode {
				err = nil
			}
			return exitCode(program.ProcessState), err
		case s := <-signals:
			if s != os.Interrupt || !isTerminal(c.streams.In) { // A terminal sends Ctrl+C to the program itself.
				_ = program.Process.Signal(s)
			}
		case failure := <-watched:
			stopped <- failure
			watched = nil
			if program.Process.Signal(syscall.SIGTERM) != nil {
				_ = program.Process.Kill() // Windows has no other signal.
			}
		}
	}
}

func exitCode(state *os.ProcessState) int {
	const signaled = 128
	if status, is := state.Sys().(syscall.WaitStatus); is && status.Signaled() {
		return signaled + int(status.Signal())
	}
	return state.ExitCode()
}
