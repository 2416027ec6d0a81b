package runnable

import (
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// Action is something that the reader has done. Its Name is the data-action attribute of a button or a form.
type Action struct {
	Name    string
	Block   int      // or tutorial.Terminal
	Values  []string // of a form's fields in order, or the value of a button
	Earlier []int    // for run and save: the blocks with a Run button that the reader can see above this one
}

func (a Action) value() string {
	if len(a.Values) == 0 {
		return ""
	}
	return a.Values[0]
}

// Act carries out an action. Call Pass afterward.
func (host *Host) Act(a Action) error {
	if a.Block != tutorial.Terminal && (a.Block < 0 || a.Block >= len(host.session.Plan.Blocks)) {
		return errors.New(tr.T("This block is no longer on the page."))
	}
	if len(a.value()) > codeblock.MaxBytes {
		return errors.New(tr.T("This is longer than %s, which is the limit.", tr.Size(codeblock.MaxBytes)))
	}
	host.edits++
	host.play.Skip()

	b := host.block(a.Block)
	switch a.Name {
	case "run":
		host.offerOrRun(a)
	case "run-earlier":
		for _, earlier := range b.offered {
			host.session.RunUnattended(earlier, host.block(earlier).edited)
		}
		host.run(a.Block, b.edited)
	case "run-alone":
		for _, earlier := range b.offered {
			host.block(earlier).declined = true
		}
		host.run(a.Block, b.edited)
	case "edit":
		b.editing = true
		b.offered = nil
	case "close-editor":
		b.editing = false
	case "save":
		host.save(a)
	case "restore":
		b.edited = ""
		b.editing = false
	case "type":
		host.typeLine(a.value())
	case "answer":
		host.session.Answer(a.Values)
		host.awaited = a.Block
	case "cancel":
		host.session.Cancel()
	case "stop":
		host.stop(func(r *tutorial.Result) bool { return resultID(r) == a.value() })
	case "interrupt":
		host.interrupt()
	case "view":
		return host.show(a.value())
	case "reset":
		return host.start(host.session.Plan)
	}
	return nil
}

func (host *Host) offerOrRun(a Action) {
	s, b := host.session, host.block(a.Block)
	if s.Queued(a.Block) && s.Question == nil {
		return // It is an impatient second press.
	}
	isDone := func(earlier int) bool {
		known := earlier >= 0 && earlier < len(s.Plan.Blocks) && earlier != a.Block
		return !known || s.Attempts[earlier] != nil || s.Queued(earlier) || host.block(earlier).declined
	}
	for _, other := range host.blocks {
		other.offered = nil
	}
	b.offered = slices.DeleteFunc(slices.Clone(a.Earlier), isDone)
	if len(b.offered) == 0 {
		host.run(a.Block, b.edited)
	}
}

func (host *Host) run(number int, text string) {
	host.block(number).offered = nil
	host.session.Run(number, text)
	host.awaited = number
	if host.first == noBlock {
		host.first = number
	}
}

func (host *Host) save(a Action) {
	b := host.block(a.Block)
	b.editing = false
	b.edited = strings.TrimSpace(a.value())
	if b.edited == host.commandsOf(a.Block) {
		b.edited = ""
	}
	host.offerOrRun(a)
}

// commandsOf returns the text that editing a block begins with.
func (host *Host) commandsOf(number int) string {
	if number < 0 {
		return ""
	}
	b := &host.session.Plan.Blocks[number]
	if b.Commands == nil {
		return strings.TrimSpace(b.Text)
	}
	return codeblock.Join(b.Commands)
}

func (host *Host) typeLine(text string) {
	switch strings.TrimSpace(text) {
	case "":
	case "clear":
		host.session.History = nil
	default:
		host.run(tutorial.Terminal, text)
	}
}

// stop ends the newest background command that matches.
func (host *Host) stop(matches func(*tutorial.Result) bool) {
	for _, r := range slices.Backward(host.session.Background()) {
		if matches(r) {
			host.session.Stop(r.ID)
			host.actedAt = host.play.Run.Head().Now()
			return
		}
	}
}

// interrupt is Ctrl-C in the terminal. It leaves servers alone, because the rest of the page needs them.
func (host *Host) interrupt() {
	if host.session.Busy() || host.session.Question != nil {
		host.session.Cancel()
		return
	}
	host.stop(func(r *tutorial.Result) bool { return !r.IsServer() || r.Block() == tutorial.Terminal })
}
