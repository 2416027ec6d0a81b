package engine

import (
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/msg"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// open begins the run that a link holds and goes to its moment, and if the link plays, back to where it plays from;
// still leaves the playing to the person. A bad link changes nothing.
func (e *Engine) open(fragment string, still, saved bool) {
	if fragment == "" || fragment == "#" {
		return
	}
	l, err := e.beginLink(fragment)
	if err != nil {
		e.say(wire.LineErr, "This link cannot be opened, so your run is unchanged: %s", sentence(err))
		return
	}
	e.lens.Select = wire.ParseSelection(clip(l.UI.Select))
	switch {
	case l.UI.Panel != "":
		e.show(clip(l.UI.Panel))
	case e.lens.Panel == e.panels[0].ID: // who opens a run wants to see it
		e.show(logPanel)
	}
	e.play.playing = false
	e.link = replay{open: true, made: l, saved: saved}
	e.play.work = work{kind: toInstant, until: l.At, opens: true}
	if l.Plays {
		e.play.speed = wire.Adaptive
		e.play.work.then = func() {
			e.seek(l.From)
			e.play.playing = !still
		}
	}
}

// beginLink begins the run of a link.
func (e *Engine) beginLink(fragment string) (link.Run, error) {
	l, err := link.Decode(fragment, noScenario)
	if err != nil {
		return l, err
	}
	var settings []config.Pair
	for _, p := range l.Config {
		settings = append(settings, config.Pair(p))
	}
	cfg, err := config.Parse(settings)
	if err != nil {
		return l, err
	}
	cfg.Memory = e.run.Config().Memory // it is a matter of this machine
	tape := make([]world.Timed, len(l.Tape))
	for i, t := range l.Tape {
		tape[i] = world.Timed(t)
	}
	return l, e.begin(cfg, tape)
}

// noScenario knows no scenario: a link holds its whole run.
func noScenario(string) bool { return false }

// share answers with the link of this moment, or with a file of the run.
func (e *Engine) share(a wire.Action, r *wire.Reply) {
	if a.Text == "output" {
		r.File = e.wholeOutput(int(a.N))
		return
	}
	if a.Text != "" {
		var err error
		if r.File, err = exported(e.run.World(), a.Text, sim.Time(a.N)); err != nil {
			e.say(wire.LineErr, "The export failed: %s.", sentence(err))
		}
		return
	}
	l := e.here()
	l.Hash = e.digest()
	text, err := link.Encode(l)
	if err != nil {
		e.say(wire.LineErr, "Cannot create a link: %s.", sentence(err))
		return
	}
	r.Link = text
}

// here is the branch that is shown, and its moment, as a link holds them.
func (e *Engine) here() link.Run {
	tape, _ := e.run.Tape()
	l := linkOf(e.run.Config(), tape)
	l.At, l.UI = e.run.World().Now(), link.Lens{Panel: e.shown(), Select: e.lens.Select.String()}
	return l
}

// attend takes the next moment of the run that this one follows; nil ends that, and what is shown is this person's run.
func (e *Engine) attend(m *wire.Moment) {
	f, p := &e.follows, &e.play
	if m == nil {
		e.kept.begun = e.kept.begun || f.on
		p.playing, p.led, p.work, *f = false, 0, work{}, following{}
		return
	}
	err := f.take(m)
	if err == nil && m.Run != "" {
		var l link.Run
		if l, err = e.beginLink(m.Run); err == nil && l.Model != version.Model {
			err = msg.Errorf("it uses model %s", l.Model)
		}
		p.speed = wire.Adaptive
		e.lens.Lesson.Guide(-1)
	}
	if err != nil {
		e.attend(nil)
		e.say(wire.LineErr,
			"Cannot follow the teacher's run: %s. The two pages may be different versions, so reload both.", sentence(err))
		return
	}
	if m.Select != f.last.Select {
		e.lens.Select = wire.ParseSelection(clip(m.Select))
	}
	if m.Panel != f.last.Panel {
		e.show(clip(m.Panel))
	}
	f.last = *m
	f.last.Now = min(max(m.Now, 0), int64(horizon))
	f.rate = max(f.last.Now-int64(e.run.World().Now()), 0) * 1000 / momentTakes.Milliseconds()
	p.playing, p.led = true, m.Rate
	if p.work.kind == toInstant { // it may lead too far now
		p.work = work{}
	}
}
