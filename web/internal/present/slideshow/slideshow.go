// Package slideshow hosts a walkthrough on the simulator page's player, for a reader, a projector or a class.
//
// web/figure runs the script, so the run is the figure's own. This package adds the order in which a step is shown:
// its question, its beats, and then its caption. Students never receive the script, which holds the answers and the
// notes. They follow the teacher's run as in any class, and get one slide at a time.
//
// Reading order: script.go, lecture.go, actions.go, page.go, place.go, follower.go.
package slideshow

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Walkthrough is a script that is open in the simulator.
type Walkthrough struct {
	player *player.Player
	script Script
	packed string // the part of its links that holds the script
	sweep  string // the same for its setup, once a curve has needed it

	asking  bool           // the next step's question is shown
	chosen  map[int]string // the user's answer to each step
	pending []int          // the presses that remain on the way to a link's place
	problem string
	aside   *viewChoice // the script's view, while another one is shown
}

type viewChoice struct {
	view    *viewdef.View
	options []string
}

// Open begins to take a player to the place that a link names. It calls leave once the link is known to be valid, and
// before it changes the player.
func Open(p *player.Player, fragment string, leave func()) (*Walkthrough, error) {
	link, err := walkthrough.ParseLink(fragment)
	if err != nil {
		return nil, err
	}
	if _, err := Load(player.New(), link.Script, link.Choices); err != nil {
		return nil, err
	}

	leave()
	p.Playing = false
	w := &Walkthrough{player: p, chosen: map[int]string{}, pending: pressesOf(fragment, link.Step)}
	w.packed, _, _ = strings.Cut(fragment, "&")
	w.script, err = Load(p, link.Script, link.Choices)
	w.arrive(err)
	return w, nil
}

// arrive lets the job that has just begun go on with the pending presses, none of which is shown.
func (w *Walkthrough) arrive(err error) {
	job := w.player.Job
	if w.failed(err) || job == nil {
		w.pending = nil
		return
	}
	job.Opens = true
	job.Then = func() {
		if w.failed(w.script.Failure()) || len(w.pending) == 0 || !w.canPress(w.pending[0]) {
			w.pending = nil
			return
		}
		section := w.pending[0]
		w.pending = w.pending[1:]
		w.arrive(w.script.Press(section))
	}
}

// failed puts an error on the page, and reports whether there is one.
func (w *Walkthrough) failed(err error) bool {
	w.problem = ""
	if err != nil {
		w.problem = tr.Error(err)
		w.asking = false
	}
	return err != nil
}

// last returns the section that was pressed last, or -1.
func (w *Walkthrough) last() int {
	pressed := w.script.Pressed()
	if len(pressed) == 0 {
		return -1
	}
	return pressed[len(pressed)-1]
}

// next returns the section that Next leads to, or -1. It takes buttons in their turn, and never skips a step.
func (w *Walkthrough) next() int {
	for i, s := range w.script.Sections() {
		if w.canPress(i) && (s.IsStep || i > w.last()) {
			return i
		}
	}
	return -1
}

// canPress reports whether a section is a button, or the first step that has not been taken.
func (w *Walkthrough) canPress(section int) bool {
	earlierWaits := false
	for i, s := range w.script.Sections() {
		waits := s.IsStep && !slices.Contains(w.script.Pressed(), i)
		if i == section {
			return !s.IsStep || waits && !earlierWaits
		}
		earlierWaits = earlierWaits || waits
	}
	return false
}

// advance shows the next step's question, or else takes that step.
func (w *Walkthrough) advance(show func()) {
	next := w.next()
	if next >= 0 && !w.asking && w.script.Question(next) != nil {
		w.asking = true
		return
	}
	w.press(next, show)
}

// press computes a section, and then calls show.
func (w *Walkthrough) press(section int, show func()) {
	if !w.canPress(section) {
		return
	}
	w.ResumeView()
	w.asking = false
	if w.failed(w.script.Press(section)) {
		return
	}
	w.player.Job.Then = func() {
		if !w.failed(w.script.Failure()) && w.player.View != nil {
			show()
		}
	}
}

// retreat undoes advance.
func (w *Walkthrough) retreat() {
	last := w.last()
	if w.asking || last < 0 {
		w.asking = false
		return
	}
	w.ResumeView()
	w.problem = ""
	_ = w.player.Act(wire.Action{Kind: wire.Back}) // Only Choose can fail.
	w.asking = w.next() == last && w.script.Question(last) != nil
}

// choose moves a slider. Unlike a figure, it always takes the steps again, so that a lecturer keeps their place.
func (w *Walkthrough) choose(name string, position int) {
	if !w.player.Controls.Choose(name, position) {
		return
	}
	w.ResumeView()
	if !w.script.KeepsPlace() && len(w.pending) == 0 && w.problem == "" {
		w.asking = false
		w.arrive(w.script.FollowControls())
		return
	}
	w.pending = slices.Concat(w.script.Pressed(), w.pending)
	w.arrive(w.script.Restart())
}

// SetViewAside lets the host show another view until the next step.
func (w *Walkthrough) SetViewAside() {
	if w.aside == nil {
		w.aside = &viewChoice{w.player.View, w.player.Options}
	}
}

// ResumeView returns to the script's view.
func (w *Walkthrough) ResumeView() {
	if w.aside == nil {
		return
	}
	w.player.View = w.aside.view
	w.player.Options = w.aside.options
	w.aside = nil
}
