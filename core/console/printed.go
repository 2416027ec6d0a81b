package console

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/ctl"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Printed is something that a process or a shell has printed. It is kept as it came and becomes text when somebody
// looks (Text), so that a replay need not write it again.
type Printed struct {
	At      sim.Time
	Seq     uint64 // of the first record behind it
	Client  sim.Host
	ID      uint64 // the number of its command
	Command script.Command
	Done    bool     // it has exited
	Server  sim.Host // of a line of kubectl: the API server that it asks; 0: there is none

	// One of these has come.
	Operation *client.Operation
	event     *client.Event
	report    *client.Report
	status    *FileStatus
	hash      *api.HashKVReply
	text      *script.Refusal
	shell     *shellText
	options   ctl.Options
}

// FileStatus is what etcdutl snapshot status prints about a file.
type FileStatus = ctl.Status

// printedMost is how much is kept: more than is ever shown.
const printedMost = 1 << 12

// exitKilled is the exit code of a process that Ctrl-C has ended.
const exitKilled = 130

// print takes what a process prints, for the shell that waits for it or for the person. Without the process it is
// nobody's.
func (t turn) print(id uint64, p Printed) {
	from := t.process(id)
	if from == nil {
		return
	}
	p.At, p.Seq, p.Client, p.ID = t.Now, t.Record, t.host(), id
	p.Command, p.options = from.command, from.options
	if p.failsToPrint() {
		p.Done = true
		t.unwatch(id)
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.Kill(now, id, out) }))
	}
	t.explainValues(&p)
	if p.Done {
		t.remove(id)
	}
	if !t.toShell(&p) {
		t.keep(p)
	}
}

// failsToPrint reports whether a process that would keep running exits instead, because its output format does not
// support what it has to print: a watch event, a keep-alive, or the key of a lock or an election. A watch
// also exits at a response that is too large to print.
func (p *Printed) failsToPrint() bool {
	large := p.event != nil && p.event.Message != nil && ctl.TooLargeToPrint(p.event.Message.Size(watch.Header{}))
	if p.Done || !large && (p.options.Format != script.Table || p.event == nil && p.report == nil) {
		return false
	}
	_, _, exit := p.Text()
	return exit != ctl.ExitSuccess
}

func (c *Console) keep(p Printed) {
	c.printed.Append(p)
	if c.printed.Len()-c.printed.First() > printedMost {
		c.printed.DropFront(c.printed.Len() - printedMost)
	}
}

// printed returns what etcdutl prints.
func (r *Result) printed() Printed {
	p := Printed{status: r.Status, hash: r.Hash, Done: true}
	switch {
	case r.Instead != "":
		p.text = &script.Refusal{Stderr: unsupported.Text(r.Failure, r.Instead), Exit: unsupported.Exit}
	case r.Failure != "" && r.BadArgs:
		p.text = &script.Refusal{Stderr: "Error: " + r.Failure + "\n", Exit: ctl.ExitBadArgs}
	case r.Failure != "":
		p.text = &script.Refusal{Stderr: "Error: " + r.Failure + "\n", Exit: ctl.ExitError}
	case r.Log != "":
		p.text = &script.Refusal{Stderr: r.Log}
	}
	return p
}

// Notes returns a shell's remarks: what it understood differently, or ignored.
func (p *Printed) Notes() []string { return msg.Strings(p.Remarks()) }

// Remarks is Notes for translation.
func (p *Printed) Remarks() []msg.Text {
	if p.shell == nil {
		return nil
	}
	return p.shell.notes
}

// Edit returns the file that a shell would open in an editor, or nil.
func (p *Printed) Edit() *shell.Edit {
	if p.shell == nil {
		return nil
	}
	return p.shell.edit
}

// Failures returns the calls of etcdctl and etcdutl that have failed in a shell's lines, once those are Done.
func (p *Printed) Failures() []shell.Failure {
	if p.shell == nil {
		return nil
	}
	return p.shell.failures
}

// Cautions reports whether the output would mislead a reader who overlooks the Remarks.
func (p *Printed) Cautions() bool { return p.shell != nil && p.shell.caution }

// Text returns what was printed, and if it is Done the exit code.
func (p *Printed) Text() (stdout, stderr string, exit int) {
	refused, isRefused := p.Command.(script.Refused)
	switch call, _ := p.Command.(script.Call); {
	case p.text != nil:
		return p.text.Stdout, p.text.Stderr, p.text.Exit
	case p.shell != nil:
		return p.shell.out, p.shell.err, p.shell.exit
	case p.status != nil:
		return ctl.PrintStatus(*p.status, p.options)
	case p.hash != nil:
		return ctl.PrintFileHash(*p.hash, p.options)
	case p.event != nil && p.event.Watch.LoginFailed:
		return failedLogin(nil, p.event.Text)
	case p.event != nil:
		return watchText(p.event, p.options)
	case p.report != nil:
		return p.reportText()
	case p.Operation == nil: // etcdutl had nothing to say
		return "", "", ctl.ExitSuccess
	case isRefused:
		return refusalAfterLogin(refused, p.Operation.Err)
	case p.Operation.LoginFailed:
		return failedLogin(call.Call, p.Operation.Err)
	case p.Operation.Err != "":
		return ctl.PrintError(call.Call, p.Operation.Err, p.options)
	default:
		return ctl.Print(call.Call, p.Operation.Response.Reply, p.options)
	}
}

func watchText(e *client.Event, o ctl.Options) (stdout, stderr string, exit int) {
	a := ctl.WatchAnswer{Header: e.Header}
	if e.Kind == client.WatchEnded {
		if e.Text == "" {
			return "", "", exitKilled
		}
		a.Canceled, a.Reason = true, e.Text
	}
	if m := e.Message; m != nil {
		a.CompactRevision = m.CompactRevision
		for i, x := range m.Events {
			x := ctl.Event{Deleted: x.Deleted, KV: x.KV}
			if i < len(m.Prev) && m.Prev[i].Version != 0 {
				x.Prev = &m.Prev[i]
			}
			a.Events = append(a.Events, x)
		}
	}
	return ctl.PrintWatch(a, o)
}

func (p *Printed) reportText() (stdout, stderr string, exit int) {
	r, o := p.report, p.options
	o.Leader = r.Leader
	switch {
	case r.Killed:
		return "", "", exitKilled
	case r.Text != "":
		return r.Text, "", ctl.ExitSuccess
	case r.Err != "" && !r.Done: // only check perf goes on
		return ctl.PrintUncleaned(r.Err)
	case r.Why != "" || r.Err != "":
		stdout, stderr, exit = ctl.PrintFailure(r.Why, r.Err)
		return stdout, stderr, cmp.Or(r.Exit, exit)
	case r.Call != nil:
		return ctl.Print(r.Call, r.Reply, o)
	}
	switch c := p.Command.(type) {
	case script.Health:
		return ctl.PrintHealth(answers(r.Answers), o)
	case script.KeepAlive:
		return ctl.PrintLeaseGone(r.Lease, o)
	case script.Call:
		return ctl.PrintEndpoints(c.Call, answers(r.Answers), o)
	}
	return "", "", ctl.ExitSuccess // a lock, or an election, that was given back
}

func answers(list []client.Answer) []ctl.Answer {
	out := make([]ctl.Answer, len(list))
	for i, a := range list {
		out[i] = ctl.Answer{Endpoint: a.Endpoint, Reply: a.Reply, Err: a.Err, Took: a.Took}
		if b, ok := a.Reply.Body.(api.AlarmReply); ok {
			out[i].Err, out[i].Own = ctl.HealthOf(b), true
		}
		if a.Silent {
			out[i].Err, out[i].Own = ctl.UnknownAlarms, true
		}
	}
	return out
}

// newest returns the number of the newest command of a client; 0: none that is remembered. What a shell waits for is
// not a command of its own: the shell prints what it prints.
func (c *Console) newest(h sim.Host) (id uint64) {
	for _, p := range c.processes {
		if p.client == h && !c.shells.waitFor(p.id) {
			id = p.id // they are in the order in which they were given
		}
	}
	for i := c.printed.First(); i < c.printed.Len(); i++ {
		if p := c.printed.Ref(i); p.Client == h {
			id = max(id, p.ID)
		}
	}
	return id
}

// Output returns what a client's newest command printed last; false if it has printed nothing.
func (c *Console) Output(h sim.Host) (string, bool) {
	id := c.newest(h)
	for i := c.printed.Len() - 1; i >= c.printed.First(); i-- {
		if p := c.printed.Ref(i); p.Client == h && p.ID == id {
			if out, err, _ := p.Text(); out+err != "" {
				return strings.TrimSuffix(out+err, "\n"), true
			}
		}
	}
	return "", false
}

// Exit returns the exit code of a client's newest command; false if it has not exited.
func (c *Console) Exit(h sim.Host) (string, bool) {
	id := c.newest(h)
	for i := c.printed.Len() - 1; i >= c.printed.First(); i-- {
		if p := c.printed.Ref(i); p.Client == h && p.ID == id && p.Done {
			_, _, exit := p.Text()
			return strconv.Itoa(exit), true
		}
	}
	return "", false
}
