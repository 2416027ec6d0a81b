package console

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/ctl"
	"github.com/etcdscope/etcdscope/core/shell"
)

// What a command prints when a signal ends it.

// cancellation returns what a process prints on SIGINT or SIGTERM. Only a lock or an election that is still waiting
// for its turn prints anything.
func (t turn) cancellation(process uint64) string {
	waits := func(task client.Task) bool { return task.ID == process && task.IsInLine() }
	if !slices.ContainsFunc(t.Client.Tasks(), waits) {
		return ""
	}
	_, stderr, _ := ctl.PrintFailure("", api.ErrCanceled)
	return stderr
}

// flushOutput takes a job's output through its pipes to its files or the terminal. The job's command must not have
// been reported as ended, or the shell would go on to the next one. It returns the job as it is afterward, and whether
// it still exists.
func (t turn) flushOutput(j job) (job, bool) {
	t.shells.put(j)
	t.run(j.number)
	return t.shells.find(j.number)
}

// printCancellation lets the command that a job waits for say why Ctrl-C ends it.
func (t turn) printCancellation(j job) (job, bool) {
	text := t.cancellation(j.waits)
	if text == "" {
		return j, true
	}
	j.session.Answered(shell.Answer{Err: text})
	return t.flushOutput(j)
}

// endAfterSignal ends a job whose command has caught a signal and exited.
func (t turn) endAfterSignal(j job) {
	j, exists := t.flushOutput(j)
	if exists {
		j.session.Status = j.lastExit
		t.end(&j)
	}
}
