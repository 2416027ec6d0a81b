package runnable

import (
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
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
func (p *Page) Act(a Action) error {
	if a.Block != tutorial.Terminal && (a.Block < 0 || a.Block >= len(p.session.Plan.Blocks)) {
		return errors.New(tr.T("This block is no longer on the page."))
	}
	if len(a.value()) > codeblock.MaxBytes {
		return errors.New(tr.T("This is longer than %s, which is the limit.", tr.Size(codeblock.MaxBytes)))
	}
	p.edits++
	p.play.Skip()

	b := p.block(a.Block)
	switch a.Name {
	case "run":
		p.offerOrRun(a)
	case "run-earlier":
		for _, earlier := range b.offered {
			p.session.RunUnattended(earlier, p.block(earlier).edited)
		}
		p.run(a.Block, b.edited)
	case "run-alone":
		for _, earlier := range b.offered {
			p.block(earlier).declined = true
		}
		p.run(a.Block, b.edited)
	case "edit":
		b.editing = true
		b.offered = nil
	case "close-editor":
		b.editing = false
	case "save":
		p.save(a)
	case "restore":
		b.edited = ""
		b.editing = false
	case "type":
		p.typeLine(a.value())
	case "answer":
		p.session.Answer(a.Values)
		p.awaited = a.Block
	case "cancel":
		p.session.Cancel()
	case "stop":
		p.stop(func(r *tutorial.Result) bool { return resultID(r) == a.value() })
	case "interrupt":
		p.interrupt()
	case "view":
		return p.show(a.value())
	case "reset":
		return p.start(p.session.Plan)
	}
	return nil
}

func (p *Page) offerOrRun(a Action) {
	s, b := p.session, p.block(a.Block)
	if s.Queued(a.Block) && s.Question == nil {
		return // It is an impatient second press.
	}
	isDone := func(earlier int) bool {
		known := earlier >= 0 && earlier < len(s.Plan.Blocks) && earlier != a.Block
		return !known || s.Attempts[earlier] != nil || s.Queued(earlier) || p.block(earlier).declined
	}
	for _, other := range p.blocks {
		other.offered = nil
	}
	b.offered = slices.DeleteFunc(slices.Clone(a.Earlier), isDone)
	if len(b.offered) == 0 {
		p.run(a.Block, b.edited)
	}
}

func (p *Page) run(number int, text string) {
	p.block(number).offered = nil
	p.session.Run(number, text)
	p.awaited = number
	if p.first == noBlock {
		p.first = number
	}
}

func (p *Page) save(a Action) {
	b := p.block(a.Block)
	b.editing = false
	b.edited = strings.TrimSpace(a.value())
	if b.edited == p.commandsOf(a.Block) {
		b.edited = ""
	}
	p.offerOrRun(a)
}

// commandsOf returns the text that editing a block begins with.
func (p *Page) commandsOf(number int) string {
	if number < 0 {
		return ""
	}
	b := &p.session.Plan.Blocks[number]
	if b.Commands == nil {
		return strings.TrimSpace(b.Text)
	}
	return codeblock.Join(b.Commands)
}

func (p *Page) typeLine(text string) {
	switch strings.TrimSpace(text) {
	case "":
	case "clear":
		p.session.History = nil
	default:
		p.run(tutorial.Terminal, text)
	}
}

// stop ends the newest background command that matches.
func (p *Page) stop(matches func(*tutorial.Result) bool) {
	for _, r := range slices.Backward(p.session.Background()) {
		if matches(r) {
			p.session.Stop(r.ID)
			p.actedAt = p.play.Run.Head().Now()
			return
		}
	}
}

// interrupt is Ctrl-C in the terminal. It leaves servers alone, because the rest of the page needs them.
func (p *Page) interrupt() {
	if p.session.Busy() || p.session.Question != nil {
		p.session.Cancel()
		return
	}
	p.stop(func(r *tutorial.Result) bool { return !r.IsServer() || r.Block() == tutorial.Terminal })
}
