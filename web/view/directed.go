package view

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Direction is how far a person is in a directed lesson. Page 0 is the question. Each step has two pages, one before it
// has played and one after. Then come the explanation and, if there is one, the challenge.
type Direction struct {
	Page        int
	Played      int                 // steps
	Performance *lesson.Performance // of the last of them
	Since       sim.Time            // when that began
	Playing     bool                // it is being computed or replayed
}

// Practice is what the steps of a directed lesson and the moves of its challenge have left behind.
type Practice struct {
	Earlier []lesson.Given // the commands of the steps before the last
	Printed int            // the position in the console's output when it began
	Before  []wire.Meter   // at that time

	// Of the challenge, whose setup counts as a step.
	Attempt  lesson.Attempt
	Tried    int  // moves
	Lessons  int  // how many of Earlier are not the learner's
	Position int  // of its slider
	Revealed bool // the moves are those of the solution
}

// Challenged reports whether the page is that of the challenge.
func (t *Taken) Challenged() bool { return t.Page > t.LastPage() }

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
	if t.Challenged() && f.Challenge.Setup.View != "" {
		return f.Challenge.Setup.View
	}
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
	case t.LastPage() + 1:
		return wire.Vary
	}
	return wire.Act
}

func (t *Taken) direct(v *wire.Taken) {
	v.Page, v.View, v.Since, v.Done = t.Page, t.ViewShown(), int64(t.Since), t.Page >= t.LastPage()
	if next := t.Next(); next != nil {
		v.Point = next.Target
	} else if v.Step == wire.Act && !t.Playing {
		v.Point = t.File().Steps[t.Played-1].Point
	}
}

// Control returns a slider or a choice as it is shown, with its labels translated.
func Control(c controls.Control, translate func(string) string) wire.Control {
	v := wire.Control{Name: c.Name, Label: translate(c.Label), Slider: c.Slider, Chosen: c.Chosen}
	for _, name := range c.Names {
		v.Options = append(v.Options, asQuantity(translate(name)))
	}
	return v
}

// asQuantity writes a duration from a script, such as 100ms, the way the pictures write it.
func asQuantity(name string) string {
	if unit := strings.TrimLeft(name, "0123456789"); unit != name && (unit == "ms" || unit == "s") {
		return strings.TrimSuffix(name, unit) + " " + unit
	}
	return name
}

// directedCard has the texts of the page only, with the facts in them read from the run.
func (t *Taken) directedCard(r *run.Run) *wire.LessonCard {
	p, get := t.Prose, func(f script.Fact) (string, bool) { return fact.Of(r.Head(), f) }
	filled := func(prose string) string {
		prose, _ = fact.FillInWith(prose, get, tr.Number) // `etcdscope lesson check` reports a fact that does not exist
		return prose
	}
	v := &wire.LessonCard{ID: t.File().ID, Title: p.Title, Step: t.directedStep(), Committed: t.Page > 0,
		Directed: &wire.Directed{Steps: len(p.Steps), Step: (t.Page + 1) / 2, Playing: t.Playing,
			Varied: t.File().Controls.Moved(), Recent: t.recent(r.World()), Meters: t.shownMeters(r)}}
	if t.File().Challenge != nil {
		v.Directed.Challenge = &wire.Challenge{}
	}
	for _, c := range t.File().Controls {
		if t.Page > 0 && !t.Challenged() { // The question is about their initial values.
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
		if !strings.Contains(p.Question, "{") { // A fact in it may have changed since it was asked.
			v.Question = p.Question
		}
		v.Explain, v.Real, v.Change = filled(p.Explain), p.Real, t.File().Change
	case t.Challenged():
		t.challengeCard(v, get, filled)
	case t.Next() != nil || t.Playing:
		v.Act, d.Ahead = p.Steps[d.Step-1], true
		for _, command := range t.File().Steps[d.Step-1].Commands {
			d.Commands = append(d.Commands, readings.Transcript(r.World(), r.World().Now(), command))
		}
		if !t.Playing {
			d.Offers = []wire.Offer{{Shape: cmp.Or(t.Next().Target, wire.Terminal)}}
			if len(d.Commands) > 0 {
				d.Offers[0].Transcript = d.Commands[0]
			}
		}
	default:
		v.Act = filled(p.Results[d.Step-1])
		for _, g := range t.Performance.Given {
			d.Commands = append(d.Commands, t.transcript(r.Head(), g))
		}
	}
	return v
}

// shownMeters is Meters in the reader's notation. Before is kept in English, because the language may change meanwhile.
func (t *Taken) shownMeters(r *run.Run) []wire.Meter {
	meters := t.Meters(r)
	for i, m := range t.File().Meters {
		if onlyQuantities(m.Value) {
			meters[i].Value, meters[i].Before = tr.Number(meters[i].Value), tr.Number(meters[i].Before)
		}
	}
	return meters
}

// onlyQuantities reports whether all points and commas in a meter come from a {FACT|n} or {FACT|size}.
func onlyQuantities(meter string) bool {
	rest, _ := fact.FillIn(meter, func(script.Fact) (string, bool) { return "0", true }) // An error leaves it as it is.
	return !strings.ContainsAny(rest, ".,") &&
		strings.Count(meter, "{") == strings.Count(meter, "|n}")+strings.Count(meter, "|size}")
}

// Meters reads the lesson's meters at the moment that is shown, in English notation.
func (t *Taken) Meters(r *run.Run) (meters []wire.Meter) {
	for i, m := range t.File().Meters {
		meter := wire.Meter{Label: t.Prose.Label(m.Label)}
		known := true
		meter.Value, _ = fact.FillIn(m.Value, func(f script.Fact) (string, bool) {
			value, ok := r.Fact(f)
			known = known && ok
			return value, ok
		})
		if !known {
			meter.Value = ""
		}
		if t.Before != nil && (!t.Challenged() || t.Tried > 0) {
			meter.Before = t.Before[i].Value
		}
		meters = append(meters, meter)
	}
	return meters
}
