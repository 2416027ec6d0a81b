package console

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Jobs that were started with &: their table, signals and wait.

const (
	firstJobPID = 20001
	jobsMost    = 500 // that run at once; as many are remembered after they have ended
)

// jobEntry is a row of the table. It outlives its job, so that jobs and wait can say how that ended.
type jobEntry struct {
	probe.Job
	owner   terminal
	command uint64 // the number of the lines that started it
}

// BackgroundJob is something that was started with &.
type BackgroundJob struct {
	PID  int
	Done bool
	Exit int // if it is done
}

// BackgroundJobs returns the jobs that the lines of a command, by its number, have started.
func (c *Console) BackgroundJobs(id uint64) (list []BackgroundJob) {
	for _, e := range c.shells.table {
		if e.command == id {
			list = append(list, BackgroundJob{PID: e.PID, Done: e.Done, Exit: e.Exit})
		}
	}
	return list
}

// terminal identifies an interactive shell.
type terminal struct {
	client sim.Host
	login  int
}

func (j *job) terminal() terminal { return terminal{j.host, j.session.Vars.Login()} }

// startJob begins what runs in the background. Its number is one of its own, but what it prints belongs to the line.
func (t turn) startJob(parent *job, s *shell.Session, listed bool) probe.Job {
	entry := jobEntry{Job: probe.Job{PID: firstJobPID}, owner: parent.terminal(), command: parent.id}
	_, entry.Text = s.Line()
	table := slices.Clone(t.shells.table)
	if len(table) > 0 {
		entry.PID = table[len(table)-1].PID + 1
	}
	if listed {
		entry.Number = t.shells.lastJobNumber(entry.owner) + 1
	}
	if i := slices.IndexFunc(table, func(e jobEntry) bool { return e.Done }); i >= 0 && len(table) >= jobsMost {
		table = slices.Delete(table, i, i+1)
	}
	table = append(table, entry)
	t.shells.table = table

	t.commands++
	child := job{id: parent.id, number: t.commands, host: parent.host, command: parent.command, session: *s,
		cause: t.Cause}
	child.session.Context.Job = entry.PID
	t.shells.put(child)
	t.wakeAt(t.Now, &child)
	return entry.Job
}

// pid returns the PID of a background job, and 0 for any other.
func (j *job) pid() int { return j.session.Context.Job }

func (s *shells) lastJobNumber(owner terminal) (last int) {
	for _, e := range s.table {
		if e.owner == owner && !e.Reported {
			last = max(last, e.Number)
		}
	}
	return last
}

// updateJobs changes the rows of the table, which clones of the console share.
func (s *shells) updateJobs(update func(*jobEntry)) {
	s.table = slices.Clone(s.table)
	for i := range s.table {
		update(&s.table[i])
	}
}

// reportJobs frees the numbers of a terminal's jobs that have ended, as bash does before each prompt.
func (s *shells) reportJobs(owner terminal) {
	s.updateJobs(func(e *jobEntry) { e.Reported = e.Reported || e.Done && e.owner == owner })
}

// answerJobs answers a job's question about jobs. Child is the one that it wants to start, if any.
func (t turn) answerJobs(j *job, q *probe.Question, child *shell.Session) *probe.Answer {
	a := &probe.Answer{}
	switch {
	case q.Topic == probe.StartJob && len(t.shells.jobs) > jobsMost:
		a.Refusal = &unsupported.Error{What: "running more than " + strconv.Itoa(jobsMost) + " jobs at once",
			Instead: "Use wait, or end some with kill."}
	case q.Topic == probe.StartJob:
		a.Jobs = []probe.Job{t.startJob(j, child, !q.Unlisted)}
	case q.Topic == probe.SignalJob:
		a.Refusal = t.sendSignal(q.PID, q.Name)
	default:
		for _, e := range t.shells.table {
			if e.owner != j.terminal() {
				e.Number = 0
			}
			a.Jobs = append(a.Jobs, e.Job)
		}
	}
	if q.Topic == probe.ReportJobs {
		t.shells.reportJobs(j.terminal())
	}
	return a
}

// sendSignal leaves a signal for a job. The job takes it in a turn of its own, because it may be another client's.
func (t turn) sendSignal(pid int, name string) *unsupported.Error {
	signal, _ := probe.FindSignal(name)
	for _, j := range t.shells.jobs {
		if j.pid() != pid {
			continue
		}
		if signal.Death == "" {
			return &unsupported.Error{What: "sending SIG" + name + " to this job",
				Instead: "To freeze everything on its client, run: pause " + j.host.String()}
		}
		j.signal = signal
		j.signaled = true
		j.cause = t.Cause
		t.shells.put(j)
		t.wakeAt(t.Now, &j)
	}
	return nil
}

// signalJob delivers a job's signal. Lock, elect and register catch SIGINT and SIGTERM to give up their key, and then
// the job ends when they do. Anything else ends at once.
func (t turn) signalJob(j *job) {
	j.signaled = false
	process := j.waits
	catchable := j.signal.Name == "INT" || j.signal.Name == "TERM"
	if catchable && t.catchesSignals(process) {
		t.shells.put(*j)
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.Interrupt(now, process, out) }))
		return
	}

	t.stopWaiting(j)
	j.session.Status = probe.ExitSignaled + j.signal.Number
	t.end(j)
}

func (t turn) catchesSignals(process uint64) bool {
	p := t.process(process)
	if p == nil {
		return false
	}
	switch p.command.(type) {
	case script.Lock, script.Elect, script.Register:
		return true
	}
	return false
}

func (s *shells) recordExit(pid, exit int) {
	s.updateJobs(func(e *jobEntry) {
		if e.PID == pid {
			e.Done = true
			e.Exit = exit
		}
	})
}

// jobEnded records a background job's exit code, and resumes the shells that were waiting for it.
func (t turn) jobEnded(j *job) {
	t.shells.recordExit(j.pid(), j.session.Status)
	for _, waiter := range t.shells.jobs {
		if waiter.joins && t.join(&waiter) {
			waiter.cause = t.Cause
			t.shells.put(waiter)
			t.wakeAt(t.Now, &waiter)
		}
	}
}

// join ends a job's wait command if the jobs that it awaits have ended, and reports whether they have.
func (t turn) join(j *job) bool {
	awaited := func(e jobEntry) bool {
		return e.PID == j.awaits || j.awaits == 0 && e.Number != 0 && e.owner == j.terminal()
	}
	j.joins = slices.ContainsFunc(t.shells.table, func(e jobEntry) bool { return awaited(e) && !e.Done })
	if j.joins {
		return false
	}

	answer := shell.Answer{Ended: true}
	t.shells.updateJobs(func(e *jobEntry) {
		e.Reported = e.Reported || awaited(*e)
		if e.PID == j.awaits {
			answer.Exit = e.Exit
		}
	})
	j.awaits = 0
	j.session.Answered(answer)
	return true
}

// ignoresInterrupt reports whether Ctrl-C leaves a job alone. As in a terminal, it spares those in the background.
func (t turn) ignoresInterrupt(j *job) bool {
	return j.pid() != 0 || j.exec && t.inBackground(j.id)
}

// inBackground is ignoresInterrupt for a process.
func (t turn) inBackground(process uint64) bool {
	return t.shells.any(func(j *job) bool { return j.waits == process && t.ignoresInterrupt(j) })
}
