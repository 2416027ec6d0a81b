package poster

import (
	"maps"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/ui/forms"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/page"
	"github.com/etcdscope/etcdscope/web/wire"
)

// How long the cluster gets to react before its picture is saved. A fault needs time for an election.
const (
	afterWrite = 20 * sim.Millisecond
	afterFault = 2500 * sim.Millisecond
)

// addHome adds the home page, and what its first three buttons lead to.
func (p *previewer) addHome() {
	f := p.newSession().frame
	parts := p.parts(f, pictures)
	start := p.add(state{}, f, parts)
	addForm := func(form action.Form, nodes []h.Node) int {
		sheet := page.Part{ID: "sheet", HTML: h.HTML(nodes)}
		n := p.add(state{Form: action.FormNames[form]}, f, append(slices.Clip(parts), sheet))
		p.connect(n, string(action.Escape), start)
		return n
	}

	crash := "crash " + inspect.Leader(f).Name
	p.connect(start, "do "+crash, p.addOutcome(crash, afterFault))

	write := forms.Example
	write.Verb = "put"
	write.Client = f.Clients[0].Name
	writing := addForm(action.Put, forms.Request(f, write))
	p.connect(start, action.FormNames[action.Put], writing)
	p.connect(writing, strings.Join([]string{"submit", write.Key, write.Value, write.Client, ""}, "\n"),
		p.addOutcome(write.Command(), afterWrite))

	choices := map[string]int{"change": addForm(action.Partition, forms.Partition(f, nil, false))}
	p.connect(start, action.FormNames[action.Partition], choices["change"])
	for _, m := range f.Members {
		sides := [][]string{machine.Others(f, m.Name), {m.Name}}
		chosen := addForm(action.Partition, forms.Partition(f, sides, false))
		p.connect(chosen, "submit\n"+m.Name, p.addOutcome(machine.SplitCommand(sides), afterFault))
		choices["change\n"+m.Name] = chosen
	}

	for _, s := range p.states {
		if s.Form != "" { // The buttons still work while a form is open.
			maps.Copy(s.Next, p.states[start].Next)
			maps.Copy(s.Next, choices)
		}
	}
}

// addOutcome adds the state that the home page is in some time after a command.
func (p *previewer) addOutcome(command string, after sim.Time) int {
	s := p.newSession()
	s.tick(wire.Action{Kind: wire.Do, Text: command}, wire.Action{Kind: wire.Seek, N: s.frame.Playback.Now + int64(after)})
	s.finish()
	return p.add(state{Run: s.link}, s.frame, p.parts(s.frame, pictures))
}
