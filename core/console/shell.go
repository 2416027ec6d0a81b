package console

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Lines for a shell (script.Shell) are carried out at a client, which keeps its variables. Each command of theirs
// begins when the one before has ended: what it comes from is the record of that.

// shellText is what a shell prints.
type shellText struct {
	out, err string
	notes    []msg.Text
	caution  bool // the output would mislead without the notes
	exit     int
	line     int      // of the lines, that the exit code is of
	kubectl  *Printed // as in job
	edit     *shell.Edit
	failures []shell.Failure
}

// lines lets the client's shell carry out a text.
func (t turn) lines(c script.Shell) error {
	if t.shells.any(func(j *job) bool { return j.begins }) {
		return msg.Errorf("shell commands cannot be nested. Type the inner commands directly")
	}
	p, err := t.shells.vars[t.host().Number()].Read(c.Text)
	if err != nil {
		return err
	}
	t.commands++
	s := shell.NewSession(p, t.shells.vars[t.host().Number()])
	s.Mode, s.Options = t.shells.mode[t.host().Number()], t.shells.options[t.host().Number()]
	s.Version = t.Version
	s.Context = probe.Context{Home: t.Home, HasJobs: true}
	j := job{id: t.commands, number: t.commands, host: t.host(), command: c, session: s, cause: t.Cause}
	if len(p.Notes) > 0 {
		t.printShell(&j, shellText{notes: p.Remarks}, false)
	}
	t.shells.put(j)
	t.run(j.number)
	return nil
}

// remark prints notes about the command that is about to begin, as part of the lines that begin it, if any.
func (t turn) remark(notes []msg.Text) {
	if len(notes) == 0 {
		return
	}
	by := job{id: t.commands + 1, host: t.host()}
	for _, j := range t.shells.jobs {
		if j.begins {
			by = j
		}
	}
	t.printShell(&by, shellText{notes: notes}, false)
}

// printShell takes what a shell prints.
func (t turn) printShell(j *job, text shellText, done bool) {
	if j.exec {
		t.print(j.id, Printed{shell: &text})
		return
	}
	t.keep(Printed{At: t.Now, Seq: t.Record, Client: j.host, ID: j.id, Command: j.command, Done: done, shell: &text})
}

// run goes on with a job as far as it goes.
func (t turn) run(number uint64) {
	for {
		j, ok := t.shells.find(number)
		if !ok {
			return
		}
		if j.session.Over() {
			t.end(&j)
			return
		}
		st := j.session.Next()
		t.printStep(&j, &st)
		switch {
		case st.Want != nil:
			j.session.Begun()
			t.shells.put(j)
			if t.fulfil(number, st.Want, st.Beside) {
				return
			}
			continue
		case !st.Ended:
			t.shells.put(j)
			return
		}
		j.failures = shell.AddFailures(j.failures, st.Failures...)
		t.advance(&j)
	}
}

// printStep prints what a step has printed beyond the last.
func (t turn) printStep(j *job, st *shell.Step) {
	text := shellText{out: beyond(st.Out, j.out), err: beyond(st.Err, j.err),
		notes: st.Remarks[min(j.notes, len(st.Notes)):], edit: st.Edit}
	j.out, j.err, j.notes = len(st.Out), len(st.Err), len(st.Notes)
	text.out, j.held = j.held+text.out, ""
	if text.err == "" {
		n := strings.LastIndexByte(text.out, '\n') + 1
		text.out, j.held = text.out[:n], text.out[n:]
	}
	if text.out+text.err != "" || len(text.notes) > 0 || text.edit != nil {
		t.printShell(j, text, false)
	}
}

// beyond returns what of a text has not been printed.
func beyond(text string, printed int) string { return text[min(printed, len(text)):] }

// advance goes on behind an item. What it has set, other lines of the client see, too.
func (t turn) advance(j *job) {
	line, _ := j.session.Line()
	j.line = line
	current := j.session.Vars.Login() == t.shells.vars[j.host.Number()].Login() // a later line may have logged in or out
	failed := j.session.Advance()
	if left := j.session.Left(); failed && left > 0 {
		t.printShell(j, shellText{notes: []msg.Text{msg.Plural(left,
			"Line %d failed with exit code %d, so %d later command was skipped. To continue after errors, start with set +e",
			"Line %d failed with exit code %d, so %d later commands were skipped. To continue after errors, start with set +e",
			line, j.session.Status, left)}}, false)
	}
	j.out, j.err, j.notes = 0, 0, 0
	if j.number == j.id && current {
		t.shells.vars[j.host.Number()], t.shells.mode[j.host.Number()] = j.session.Vars, j.session.Mode
		t.shells.options[j.host.Number()] = j.session.Options
	}
	t.shells.put(*j)
}

// wakeAt lets a job go on at an instant.
func (t turn) wakeAt(at sim.Time, j *job) {
	t.step(&Wake{At: at, Client: j.host, Kind: wakeJob, Ref: j.number})
}

// end ends a job.
func (t turn) end(j *job) {
	t.shells.remove(j.number)
	if j.held != "" {
		t.printShell(j, shellText{out: j.held}, false)
	}
	if j.exec {
		t.executed(j)
		return
	}
	if j.number == j.id {
		t.shells.reportJobs(j.terminal())
		t.printShell(j, shellText{exit: j.session.Status, line: j.line, kubectl: j.kubectl, failures: j.failures}, true)
		return
	}
	t.jobEnded(j)
}

// fulfil begins what a job wants. It reports whether that is a command, which is carried out first.
func (t turn) fulfil(number uint64, want *shell.Wanted, child *shell.Session) bool {
	j, _ := t.shells.find(number)
	switch {
	case want.RPC != nil:
		t.beginRPC(j, want)
		return false
	case want.Sleep > 0:
		j.until = t.Now + want.Sleep
		t.shells.put(j)
		t.wakeAt(j.until, &j)
		return false
	case want.Follows:
		t.awaitProcess(&j, *want.Question)
		return false
	case want.Wait:
		if want.Question != nil {
			j.awaits = want.Question.PID
		}
		t.join(&j)
		t.shells.put(j)
		return false
	case want.Question != nil && want.Question.IsAboutJobs():
		answer := t.answerJobs(&j, want.Question, child)
		j, _ = t.shells.find(number) // it may have signaled itself
		j.session.Answered(shell.Answer{Ended: true, Host: &shell.Host{Answer: answer}})
		t.shells.put(j)
		return false
	case want.Host || want.Metric != "":
		j.session.Answered(t.inspect(want))
		if !j.session.Waits() { // a command is ended if its output cannot be written
			t.stopWaiting(&j)
		}
		t.shells.put(j)
		return false
	case want.Sleep == 0 && want.Argv == nil && want.Line == "":
		j.session.Answered(shell.Answer{Out: shell.Date(want.Date, t.Now), Ended: true})
		t.shells.put(j)
		return false
	}
	if t.Cluster != nil {
		want = want.Resolved(t.Cluster.Aliases())
	}
	r, err := want.Command(j.command.Client)
	if err != nil {
		j.session.Answered(failed(err))
		t.shells.put(j)
		return false
	}
	r = r.For(t.Version)
	t.printPrompts(&j, want, &r)
	if j.prompt != nil {
		t.shells.put(j)
		return false
	}
	if len(r.Notes) > 0 {
		t.printShell(&j, shellText{notes: r.Remarks}, false)
	}
	j.begins, j.waits = true, t.commands+1
	if want.Within > 0 {
		j.until, j.kills = t.Now+want.Within, want.Killed
		t.wakeAt(j.until, &j)
	}
	t.shells.put(j)
	machine, _ := want.Member.Member()
	t.step(&Carry{Command: r.Command, Machine: sim.Member(machine), Caller: want.Caller(r), job: number,
		environ: t.inherited(want.Env, want.Dir)})
	return true
}

// stopWaiting ends the command or the sleep that a job is waiting for, if any.
func (t turn) stopWaiting(j *job) {
	if j.waits != 0 {
		t.stopExec(j.waits)
		t.endProcess(j.waits, true)
	}
	j.waits = 0
	j.until = 0
	j.joins = false
	j.follows = nil
	j.prompt = nil
}

// failed is the answer of a command that could not be given.
func failed(err error) shell.Answer {
	text := "etcdscope: " + strings.TrimPrefix(err.Error(), "cannot do that: ") + ".\n"
	if unsupported.Is(text, unsupported.Exit) {
		return shell.Answer{Err: text, Exit: unsupported.Exit, Ended: true}
	}
	return shell.Answer{Err: "etcdscope: " + err.Error() + "\n", Exit: 1, Ended: true}
}

// Carried goes on with the job whose command has been carried out, or could not be.
func (c *Console) Carried(in In, s *Carry, err error) (out Output) {
	t := turn{c, in, &out}
	j, _ := t.shells.find(s.job)
	j.begins = false
	p := t.process(j.waits)
	switch {
	case err != nil:
		j.session.Answered(failed(err))
		j.waits, j.until = 0, 0
	case j.waits > t.commands: // not etcdctl's: it is done at once
		j.session.Answered(shell.Answer{Ended: true})
		j.waits, j.until = 0, 0
	case p != nil && len(script.ExecOf(s.Command)) > 0:
		now := *p
		now.environ = s.environ
		t.replace(now)
	}
	t.shells.put(j)
	t.run(s.job)
	return out
}

// toShell gives what a process prints to the job that has begun it. It reports whether there is such a job.
func (t turn) toShell(p *Printed) bool {
	for _, j := range t.shells.jobs {
		if j.waits != p.ID {
			continue
		}
		out, err, exit := p.Text()
		signaled := j.signal.Number != 0 // then the job ends with this command; see endAfterSignal
		j.session.Answered(shell.Answer{Out: out, Err: err, Exit: exit, Ended: p.Done && !signaled})
		if p.Done && signaled {
			j.lastExit = exit
		}
		if p.Done {
			j.waits, j.until, j.kubectl = 0, 0, nil
			if _, is := p.Command.(script.Kubectl); is {
				last := *p
				j.kubectl = &last
			}
		}
		j.cause = t.Cause
		t.shells.put(j)
		if !j.begins {
			t.wakeAt(t.Now, &j)
		}
		return true
	}
	return false
}

// jobDue goes on with a job that something has come for.
func (t turn) jobDue(number uint64) {
	j, ok := t.shells.find(number)
	if !ok {
		return
	}
	t.Cause, t.out.Cause = j.cause, j.cause
	switch {
	case j.signaled:
		t.signalJob(&j)
		return
	case j.follows != nil && !t.follow(&j):
		return
	case j.signal.Number != 0 && j.waits == 0: // the command that caught the signal has exited
		t.endAfterSignal(j)
		return
	}
	if j.until != 0 && t.Now >= j.until {
		a := shell.Answer{Ended: true}
		if j.prompt != nil {
			a.Exit = shell.ExitLate
			j.prompt = nil
		}
		if j.waits != 0 {
			a.Exit = shell.ExitLate
			if j.kills {
				a.Exit = shell.ExitKilled
			} else {
				a.Err = t.cancellation(j.waits)
			}
			t.endProcess(j.waits, j.kills)
		}
		j.until, j.waits = 0, 0
		j.session.Answered(a)
		t.shells.put(j)
	}
	t.run(j.number)
}

// endProcess ends a process of which nothing more is printed, by SIGKILL or by a signal that it may answer.
func (t turn) endProcess(process uint64, kills bool) {
	t.remove(process)
	t.interruptKubectl(process)
	t.unwatch(process)
	t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) {
		if kills {
			c.Kill(now, process, out)
		} else {
			c.Interrupt(now, process, out)
		}
	}))
}

// callsAlone reports whether a process is waiting for its only call, as put does.
func (t turn) callsAlone(process uint64) bool {
	return slices.ContainsFunc(t.Client.Open(), func(op client.Operation) bool {
		return op.Purpose == client.Purpose{Task: process}
	})
}

// interruptShells ends what the client's shells carry out, as Ctrl-C does. It reports whether there was anything.
func (t turn) interruptShells() (any bool) {
	for _, j := range t.shells.jobs {
		if j.host != t.host() || t.ignoresInterrupt(&j) {
			continue
		}
		any = true
		j, exists := t.printCancellation(j)
		if !exists {
			continue
		}
		t.shells.remove(j.number)
		t.remove(j.waits)
		t.interruptKubectl(j.waits)
		t.unwatch(j.waits)
		if j.waits != 0 && t.callsAlone(j.waits) {
			t.endProcess(j.waits, true)
		}
		switch {
		case j.exec:
			t.unwatch(j.id)
		case j.number == j.id:
			t.printShell(&j, shellText{exit: exitKilled, line: j.line + 1}, true)
		default:
			t.shells.recordExit(j.pid(), exitKilled)
		}
	}
	return any
}
