package figure

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/present/slideshow"
)

// trail is the buttons and steps that have led to a run. It tells whether a link to the script can reproduce that run.
type trail struct {
	buttons  []int
	commands string   // theirs, with the values that the sliders had at each press
	end      *runMark // after the last of them; nil if the script did not begin the run
	strayed  bool     // something else happened between two of them
}

// runMark changes whenever time passes or a command is given.
type runMark struct {
	at       sim.Time
	commands int
}

func (f *Figure) mark() *runMark { return &runMark{f.World().Now(), len(f.World().Commanded())} }

// isOnTrail reports whether only the script has changed the run.
func (f *Figure) isOnTrail() bool {
	t := &f.trail
	return !t.strayed && t.end != nil && *t.end == *f.mark()
}

// extendTrail records a button that is about to run.
func (f *Figure) extendTrail(button int) {
	t := &f.trail
	t.strayed = !f.isOnTrail()
	t.buttons = append(slices.Clip(t.buttons), button)
	t.commands += f.program.commandsOf(button)
}

// commandsOf returns the lines of some buttons, with the sliders' current values.
func (p *program) commandsOf(buttons ...int) (text string) {
	for _, button := range buttons {
		for _, l := range p.buttons[button].lines {
			text += p.variables.Expand(l.text) + "\n"
		}
	}
	return text
}

// isWalkthrough reports whether a script has steps or captions.
func (p *program) isWalkthrough() bool {
	tells := func(s section) bool { return s.kind == "step" || s.source.Value(walkthrough.Say) != "" }
	return tells(p.setup) || slices.ContainsFunc(p.buttons, tells)
}

// simulatorLink returns the fragment for "Open in simulator". It leads to the walkthrough if that ends in the run that
// the reader sees, and otherwise to the run alone.
func (f *Figure) simulatorLink() string {
	p, t := f.program, &f.trail
	reproducible := f.isOnTrail() && len(f.settings) == 0 && len(t.buttons) <= slideshow.PressesMost &&
		t.commands == p.commandsOf(t.buttons...)
	if !reproducible || !p.isWalkthrough() {
		return f.Link()
	}

	if p.packed == "" {
		text := walkthrough.FromFigure(f.spec.Title, f.spec.View, f.spec.Controls, f.spec.Script)
		p.packed = walkthrough.Link{Script: text}.Fragment()
	}
	return p.packed + slideshow.Place(t.buttons, p.variables)
}
