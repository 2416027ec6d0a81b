package fromrun

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/playback/firstrun"
	"github.com/etcdscope/etcdscope/web/internal/present/editor"
	"github.com/etcdscope/etcdscope/web/link"
)

// original is what the user did in a run, and what came of it.
type original struct {
	config      config.Config
	view        string
	example     []world.Timed // the home page's own commands, if the run began there
	election    []world.Timed // the command that elected a figure's first leader, if the run began as one
	began       sim.Time      // the time of the user's first command
	firstLeader string        // at that time
	actions     []*action
	mistyped    []string
	hasLoad     bool
}

// action is the commands of one instant, and the time until the next.
type action struct {
	from, to sim.Time
	commands []command
	label    string
	result   state
	awaited  script.Described // the message that the next action is about, if any
}

type command struct {
	given        script.Command
	text         string // as a person would write it
	id           uint64 // in the console
	stopsExample bool   // it ends the home page's background writes, before a request of the user's
}

func (a *action) span() sim.Time { return a.to - a.from }

// isOpenEnded reports whether the run ended right at the action, so that it has no result to compare with.
func (a *action) isOpenEnded() bool { return a.span() == 0 }

func replay(l link.Run) (*original, error) {
	cfg, err := l.Settings()
	if err != nil {
		return nil, err
	}

	o := &original{config: cfg, view: l.UI.Panel}
	o.divide(l)
	w, err := world.New(cfg, o.prelude())
	if err != nil {
		return nil, err
	}
	if err := advance(w, o.began); err != nil {
		return nil, err
	}
	o.firstLeader = leaderOf(w)

	for i, a := range o.actions {
		printed := w.Console().Printed().Len()
		a.give(w)
		if i > 0 {
			first, _ := script.Parse(a.commands[0].text) // What it cannot read is not about a message.
			o.actions[i-1].awaited, _ = first.(script.Described)
		}
		if err := advance(w, a.to); err != nil {
			return nil, err
		}
		a.result = o.stateOf(w, printed)
	}
	o.nameLeases(w)
	return o, nil
}

// prelude returns the commands that came before the user's.
func (o *original) prelude() []world.Timed { return slices.Concat(o.election, o.example) }

func advance(w *world.World, to sim.Time) error {
	const portion = 4096
	for !w.Advance(to, portion) && w.Broken() == nil {
		if w.Turn() > runTurnsMost {
			return tooLong()
		}
	}
	return nil
}

// divide sorts the commands up to a link's moment into the example's, the user's, and those that were mistyped.
func (o *original) divide(l link.Run) {
	var tape []world.Timed
	for _, t := range l.Tape {
		if t.At <= l.At {
			tape = append(tape, world.Timed(t))
			o.hasLoad = o.hasLoad || is[script.Load](t.Command)
		}
	}
	if beginsAsFigure(tape, l.At) && !o.config.HasStart() {
		o.election = tape[:1]
		tape = tape[1:]
	}
	if own, isExample := firstrun.After(tape); isExample {
		o.example = slices.Clone(tape[:len(tape)-len(own)])
		tape = own
	}

	o.began = l.At
	end := &o.began // of whatever came last
	isWriting := o.example != nil
	var current *action
	for i, t := range tape {
		if is[script.Refused](t.Command) {
			o.mistyped = append(o.mistyped, strings.Join(strings.Fields(t.Command.String()), " "))
			continue
		}
		if current == nil || t.At > current.from {
			*end = t.At
			current = &action{from: t.At, to: l.At}
			end = &current.to
			o.actions = append(o.actions, current)
		}

		c := command{given: t.Command}
		if load, isLoad := t.Command.(script.Load); isLoad && isWriting {
			c.stopsExample = load == script.Load{Client: "c2"} && i+1 < len(tape) && tape[i+1].At == t.At
			isWriting = false
		}
		current.commands = append(current.commands, c)
	}
}

// beginsAsFigure reports whether n1 times out at the very start, and is then left alone for long enough to win.
func beginsAsFigure(tape []world.Timed, end sim.Time) bool {
	const election = 200 * sim.Millisecond
	if len(tape) > 1 {
		end = tape[1].At
	}
	return len(tape) > 0 && tape[0].At == 0 && tape[0].Command == script.Campaign{Member: "n1"} && end > election
}

// give gives the commands, and words each for the world that it meets.
func (a *action) give(w *world.World) {
	before := editor.Before{Leader: leaderOf(w), World: w, At: w.Now()}
	for i := range a.commands {
		c := &a.commands[i]
		c.text = wordingOf(c.given, w)
		c.id = w.Console().Commands() + 1
		_ = w.Do(c.given) // If it fails, so does its step, which the editor marks.
	}
	a.label = editor.Label(walkthrough.Parse(strings.Join(a.texts(false), "\n")).Start().Statements(), before)
}

func (a *action) texts(withExample bool) (texts []string) {
	for _, c := range a.commands {
		if withExample || !c.stopsExample {
			texts = append(texts, c.text)
		}
	}
	return texts
}

// commands yields all of the user's commands.
func (o *original) commands(yield func(*command) bool) {
	for _, a := range o.actions {
		for i := range a.commands {
			if !yield(&a.commands[i]) {
				return
			}
		}
	}
}

// mentions reports whether any of the user's commands contains one of some texts.
func (o *original) mentions(texts ...string) bool {
	for c := range o.commands {
		if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(c.text, text) }) {
			return true
		}
	}
	return false
}

func is[T script.Command](c script.Command) bool {
	_, matches := c.(T)
	return matches
}
