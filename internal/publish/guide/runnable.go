package guide

import (
	"html"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// The blocks that etcd-run.js adds Run to: the steps of recipes, and the manual's examples.

// runOption marks a block of the manual as runnable. The page's settings may follow it, as in "sh run hosts=empty".
const runOption = "run"

// runnableBlock is what etcd-run.js is told about a block.
type runnableBlock struct{ config, on, before string }

// runnable returns how a block is run, or nil if it is not.
func (p *Page) runnable(f fence) *runnableBlock {
	if first, settings, _ := strings.Cut(f.options, " "); first == runOption && p.kind == manual {
		return &runnableBlock{config: settings}
	}
	if p.rehearsal == nil || f.block == nil {
		return nil
	}

	// A recipe may have the same block in two steps, so they are told apart by their order.
	blocks := slices.DeleteFunc(p.fences(), func(other fence) bool { return other.block == nil })
	position := slices.IndexFunc(blocks, func(other fence) bool { return other.line == f.line })
	step := p.rehearsal.steps[position]
	if step.Skip {
		return nil
	}
	return &runnableBlock{on: step.On, before: step.Before}
}

func (p *Page) isRunnable() bool {
	return slices.ContainsFunc(p.fences(), func(f fence) bool { return p.runnable(f) != nil })
}

// attributes returns the attributes for the block's element, each after a space.
func (b *runnableBlock) attributes() string {
	if b == nil {
		return ""
	}
	attributes := " data-etcd-run"
	for _, a := range [][2]string{{"config", b.config}, {"on", b.on}, {"before", b.before}} {
		if a[1] != "" {
			attributes += " data-etcd-" + a[0] + `="` + html.EscapeString(a[1]) + `"`
		}
	}
	return attributes
}

// rehearsal is a runbook.Rehearsal, without the steps that have no block.
type rehearsal struct {
	config, setup, view string
	steps               []runbook.RehearsedStep
}

func newRehearsal(r *runbook.Recipe) *rehearsal {
	whole := r.Rehearsal()
	if whole == nil {
		return nil
	}
	h := &rehearsal{config: whole.Config, setup: whole.Setup, view: whole.View}
	for i, step := range r.Steps {
		if step.Block != "" {
			h.steps = append(h.steps, whole.Steps[i])
		}
	}
	if r.Undo != nil && r.Undo.Block != "" { // As the page's last button, it would run all steps and take them back.
		h.steps = append(h.steps, runbook.RehearsedStep{Skip: true})
	}
	return h
}

// runner is what the script tag of a page says.
type runner struct{ Config, Setup, View, Labels string }

func (p *Page) runner() *runner {
	switch {
	case !p.isRunnable():
		return nil
	case p.rehearsal != nil:
		return &runner{Config: p.rehearsal.config, Setup: p.rehearsal.setup, View: p.rehearsal.view,
			Labels: p.edition.RehearseLabels}
	}
	return &runner{}
}
