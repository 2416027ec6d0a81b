package view

import (
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Direction is how far a person is in a directed lesson. Page 0 is the question. Each step has two pages, one before it
// has played and one after. The last page is the explanation.
type Direction struct {
	Page        int
	Played      int                 // steps
	Performance *lesson.Performance // of the last of them
	Since       sim.Time            // when that began
	Playing     bool                // it is being computed or replayed
}

// LastPage returns the page of the explanation.
func (t *Taken) LastPage() int { return 2*len(t.File().Steps) + 1 }

// Next returns the step that the page asks the person to take, or nil.
func (t *Taken) Next() *lesson.Scene {
	if t.Page%2 == 0 || t.Page == t.LastPage() {
		return nil
	}
	return &t.File().Steps[t.Page/2]
}

// ViewShown returns the view of the page, with its options.
func (t *Taken) ViewShown() string {
	f := t.File()
	for i := min((t.Page+1)/2, len(f.Steps)) - 1; i >= 0; i-- {
		if f.Steps[i].View != "" {
			return f.Steps[i].View
		}
	}
	if f.Panel == "" {
		return "cluster"
	}
	return f.Panel
}

func (t *Taken) directedStep() wire.LessonStep {
	switch t.Page {
	case 0:
		return wire.Predict
	case t.LastPage():
		return wire.Explain
	}
	return wire.Act
}

func (t *Taken) direct(v *wire.Taken) {
	v.Page, v.View, v.Since, v.Done = t.Page, t.ViewShown(), int64(t.Since), t.Page == t.LastPage()
	if next := t.Next(); next != nil {
		v.Point = next.Target
	} else if t.Page > 0 && !t.Playing {
		v.Point = t.File().Steps[t.Played-1].Point
	}
}

// Control returns a slider or a choice as it is shown, with its labels translated.
func Control(c controls.Control, translate func(string) string) wire.Control {
	v := wire.Control{Name: c.Name, Label: translate(c.Label), Slider: c.Slider, Chosen: c.Chosen}
	for _, name := range c.Names {
		v.Options = append(v.Options, translate(name))
	}
	return v
}

// directedCard has the texts of the page only, with the facts in them read from the run.
func (t *Taken) directedCard(get fact.Lookup) *wire.LessonCard {
	p := t.Prose
	filled := func(prose string) string {
		prose, _ = fact.FillIn(prose, get) // `etcdscope lesson check` reports a fact that does not exist
		return prose
	}
	v := &wire.LessonCard{ID: t.File().ID, Title: p.Title, Step: t.directedStep(), Committed: t.Page > 0,
		Directed: &wire.Directed{Steps: len(p.Steps), Step: (t.Page + 1) / 2, Playing: t.Playing,
			Varied: t.File().Controls.Moved()}}
	for _, c := range t.File().Controls {
		if t.Page > 0 { // The question is about their initial values.
			v.Controls = append(v.Controls, Control(c, p.Label))
		}
	}
	for i, text := range p.Options {
		v.Options = append(v.Options, wire.LessonOption{Text: text, Chosen: i == t.Chosen(),
			Held: v.Step == wire.Explain && t.Held(i)})
	}
	switch d := v.Directed; {
	case v.Step == wire.Predict:
		v.Observe, v.Question = filled(p.Observe), filled(p.Question)
	case v.Step == wire.Explain:
		v.Explain, v.Real, v.Change = filled(p.Explain), p.Real, t.File().Change
	case t.Next() != nil || t.Playing:
		v.Act, d.Ahead = p.Steps[d.Step-1], true
		for _, command := range t.File().Steps[d.Step-1].Commands {
			d.Commands = append(d.Commands, wire.Transcript{Command: command})
		}
	default:
		v.Act = filled(p.Results[d.Step-1])
		for _, g := range t.Performance.Given {
			d.Commands = append(d.Commands, wire.Transcript{Command: g.Text, Output: t.Performance.Output(g)})
		}
	}
	return v
}
