package engine

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The editor that vi and nano open. core/shell/editor.go explains how it becomes part of a run.

// editsKept is how many opened files can still be saved. An embedding page may open more while the user edits one.
const editsKept = 16

// editing holds the files that were opened last. It outlives the run, because the page's editor does.
type editing struct {
	count int64 // the ID of the newest
	files [editsKept]*shell.Edit
}

// rehearse gives a command to a clone of the run, and returns what it prints at once.
func (e *Engine) rehearse(c script.Shell) (printed []*console.Printed, err error) {
	w := e.run.World().Clone()
	first := w.Console().Printed().Len()
	id := w.Console().Commands() + 1
	if err := w.Do(c); err != nil {
		return nil, err
	}
	all := w.Console().Printed()
	for i := max(first, all.First()); i < all.Len(); i++ {
		if p := all.Ref(i); p.ID == id {
			printed = append(printed, p)
		}
	}
	return printed, nil
}

// withEditor opens the editor if a typed command asks for one, and returns the command to give in its place.
func (e *Engine) withEditor(c script.Command) script.Command {
	lines, isShell := c.(script.Shell)
	if !isShell || lines.Client != "" {
		return c
	}
	e.finishTyped(c)
	printed, _ := e.rehearse(lines) // The run itself will report the error.
	for _, p := range printed {
		if file := p.Edit(); file != nil {
			e.editing.count++
			e.editing.files[e.editing.count%editsKept] = file
			return file.Open()
		}
	}
	return c
}

func (x *editing) newest() *wire.Edit {
	file := x.files[x.count%editsKept]
	return &wire.Edit{ID: x.count, Machine: file.Machine, Path: file.Path, Text: file.Text, Vi: file.Program != "nano"}
}

// hasOpened reports whether the current run has the command that opened a file. Back and Forward can change that.
func (e *Engine) hasOpened(file *shell.Edit) bool {
	tape, _ := e.run.Tape()
	for _, given := range tape {
		if line, isShell := given.Command.(script.Shell); isShell && line.Text == file.Open().Text {
			return true
		}
	}
	return false
}

// saveFile writes an edited file at the instant shown. If it cannot, it says why and leaves the run as it is.
func (e *Engine) saveFile(id int64, text string) (problem string) {
	if id < 1 || id > e.editing.count || id <= e.editing.count-editsKept {
		return tr.T("Copy your text, and open the file again.")
	}
	file := e.editing.files[id%editsKept]
	if !e.hasOpened(file) {
		return tr.T("This file belongs to another run. Return to that run with Back or Forward, or copy your text.")
	}
	save, err := file.Save(text, e.run.World().Console().Vars(sim.Client(1)))
	if err != nil {
		return sentence(err)
	}
	save = cmdtext.AsSave(save, file.Path)

	printed, err := e.rehearse(save)
	if err != nil {
		return sentence(err)
	}
	for _, p := range printed {
		if _, stderr, _ := p.Text(); stderr != "" {
			return strings.TrimSpace(stderr)
		}
	}

	if err := e.give(save); err != nil {
		return sentence(err)
	}
	e.reportStoppedScript()
	e.play.Job = nil
	e.say(wire.LineNote, "Saved %s on %s.", file.Path, file.Machine)
	e.playOut()
	return ""
}
