package view

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// commandMost is how much of a command the list shows: one can bring a whole file.
const commandMost = 400

// Tape lists the commands of this line of history, and the branches.
func Tape(run *run.Run, _ Lens) *wire.Tape {
	commands, done := run.Tape()
	now := run.World().Now()
	v := &wire.Tape{}
	for i, c := range commands {
		if _, isRequest := c.Command.(script.RPC); isRequest { // The events list those, in words.
			continue
		}
		v.Rows = append(v.Rows, wire.TapeRow{At: int64(c.At), Text: tr.Clip(cmdtext.Line(c.Command), commandMost),
			Future: c.At > now || i >= done})
	}
	v.Branches, v.Current = branches(run)
	return v
}

// branches lists the lines of history and says which is shown.
func branches(run *run.Run) (list []wire.Branch, current int) {
	forks, current := run.Forks()
	for i, f := range forks {
		list = append(list, wire.Branch{Name: fmt.Sprint(i + 1), Forked: int64(f.At), Parent: f.Parent, Text: f.Text,
			End: int64(f.End)})
	}
	return list, current
}
