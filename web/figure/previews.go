package figure

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/web/internal/draw/markupstore"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Previews is what a figure shows after its first few presses. As JSON, it lets static/figure/previews.js answer them
// while the engine is loading.
type Previews struct {
	Version int      `json:"version"`
	Source  string   `json:"source"`  // the view, the controls and the script, with single spaces
	Loading string   `json:"loading"` // what to say when only the engine can answer
	Pieces  []string `json:"pieces"`  // of HTML, which the states share
	States  []State  `json:"states"`  // the first is before any press
}

// State is one state of a figure. An action is named "kind text n", and a request adds its key and value as lines.
type State struct {
	Pieces []int          `json:"pieces"` // that make up its HTML
	Next   map[string]int `json:"next"`   // the state that each action leads to
}

// No state is added once there are this many, or once this many turns have been computed for them.
const (
	statesMost       = 48
	previewTurnsMost = 2_000_000
)

// place identifies a state: the positions of the sliders and choices, and the presses since.
type place struct{ positions, presses string }

type previewer struct {
	Previews
	figure *Figure
	pieces markupstore.Table
	states map[place]int
	turns  uint64
}

// Previews plays the steps of a new figure in order, and presses each of its other buttons once. It repeats that for
// the settings of the sliders and choices, nearest first. The figure is left in any of those states.
func (f *Figure) Previews() Previews {
	defer tr.Hold(f.catalog)()
	p := previewer{figure: f, states: map[place]int{}, Previews: Previews{Version: 1,
		Loading: tr.T("This will run once the simulator has loaded."),
		Source:  strings.Join(strings.Fields(f.source), " ")}}
	f.script.Undoable = true
	queue := []controls.Set{slices.Clone(f.play.Controls)}
	seen := map[string]bool{figurescript.Positions(f.play.Controls): true}
	for i := 0; i < len(queue) && p.hasRoom(); i++ {
		copy(f.play.Controls, queue[i])
		before, heights := f.play.Run, maps.Clone(f.tallest)
		if f.script.Rerun() != nil || f.script.Finish() != nil { // The live figure will show the mistake.
			queue = queue[:i]
			break
		} else if f.play.Run != before && !f.script.Sweeps() {
			p.turns += f.World().Turn()
		}
		p.walk(place{positions: figurescript.Positions(queue[i])}, true)
		if i > 0 {
			f.tallest = heights
		}
		eachMove(queue[i], func(_ string, to controls.Set) {
			if !seen[figurescript.Positions(to)] && len(queue) < statesMost {
				queue, seen[figurescript.Positions(to)] = append(queue, to), true
			}
		})
	}
	for _, from := range queue {
		p.connect(from)
	}
	p.Pieces = p.pieces.All
	return p.Previews
}

func (p *previewer) hasRoom() bool { return len(p.States) < statesMost && p.turns < previewTurnsMost }

// eachMove visits the settings that differ from one in a single control.
func eachMove(from controls.Set, visit func(action string, to controls.Set)) {
	for _, c := range from {
		for n := range c.Values {
			if to := slices.Clone(from); to.Choose(c.Name, n) {
				visit("choose "+c.Name+" "+strconv.Itoa(n), to)
			}
		}
	}
}

// walk adds the figure's state and, if it is to go on, those that its buttons lead to. It returns the state's number.
func (p *previewer) walk(at place, goOn bool) int {
	f, state, n := p.figure, State{Next: map[string]int{}}, len(p.States)
	state.Pieces = p.pieces.Add(h.HTML(f.nodes("./", true, Narrow, Wide)))
	p.States, p.states[at] = append(p.States, state), n
	try := func(action string, isStep bool, begin func() error) {
		heights, task := maps.Clone(f.tallest), f.script.Task
		if !goOn || !isStep && at.presses != "" || !p.hasRoom() || begin() != nil || f.script.Task == task {
			return
		}
		from, err := f.script.Task.FromTurn, f.script.Finish()
		p.turns += f.World().Turn() - from
		if err == nil {
			state.Next[action] = p.walk(place{at.positions, at.presses + action + ";"}, isStep)
			p.States[state.Next[action]].Next["back"] = n
		}
		_ = f.play.Act(wire.Action{Kind: wire.Back}) // Only Choose can fail.
		f.tallest = heights
	}
	c := f.draw(Wide)
	for _, b := range f.buttons(c.Frame) {
		if !plays(b.id) {
			try("press "+b.id, b.step > 0, func() error { return f.press(b.id) })
		}
	}
	key, value := f.exampleKey(), when(f.script.Has("put"), exampleValue)
	for _, verb := range figurescript.Requests {
		if f.script.Has(verb) {
			try("request "+verb+"\n"+key+"\n"+value, false, func() error { return f.request(verb, key, value) })
		}
	}
	for _, s := range c.Spots {
		try("spot "+s.ID, false, func() error { return f.obey(s.Action) })
	}
	return n
}

// connect adds the moves of the sliders and choices to the states with one setting of them.
func (p *previewer) connect(from controls.Set) {
	setup := p.figure.script.Program.SetupWith
	eachMove(from, func(action string, to controls.Set) {
		target, known := p.states[place{positions: figurescript.Positions(to)}]
		for at, n := range p.states {
			if at.positions != figurescript.Positions(from) {
				continue
			}
			restarts := setup(to) != setup(from) && !p.figure.script.Has("rerun")
			if known && (at.presses == "" || restarts) {
				p.States[n].Next[action] = target
			}
		}
	})
}
