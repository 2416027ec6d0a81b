package engine

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/recording"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// open begins the run that a link holds and goes to its moment, and if the link plays, back to where it plays from;
// still leaves the playing to the person. A bad link changes nothing.
func (e *Engine) open(fragment string, still, saved bool) {
	if fragment == "" || fragment == "#" {
		return
	}
	if strings.HasPrefix(fragment, walkthrough.Prefix) {
		e.openWalkthrough(fragment)
		return
	}
	l, err := e.beginLink(fragment)
	if err != nil {
		e.say(wire.LineErr, "This link cannot be opened, so your run is unchanged: %s", sentence(err))
		return
	}
	e.suggestCommands(len(l.Tape) == 0)
	if !e.presenting { // Its explanation would cover the picture.
		e.lens.Select = wire.ParseSelection(clip(l.UI.Select))
	}
	switch {
	case l.UI.Panel != "":
		e.show(clip(l.UI.Panel))
	case e.lens.Panel == e.panels[0].ID: // who opens a run wants to see it
		e.show(logPanel)
	}
	if e.play.Resume(l, saved); l.Plays {
		job, compare := e.play.Job, e.play.Job.Then
		e.play.Speed, job.Then = wire.Adaptive, func() {
			compare()
			e.play.Seek(l.From)
			e.play.Playing = !still
		}
	} else if saved && e.isExample() {
		e.play.Playing = !still
	}
}

// beginLink begins the run of a link.
func (e *Engine) beginLink(fragment string) (link.Run, error) {
	l, err := player.Decode(fragment)
	if err == nil {
		err = e.begun(e.play.BeginLink(l))
	}
	return l, err
}

// share returns the link of this moment, or else the recording of real programs that have sent too much for one.
func (e *Engine) share() (string, wire.File) {
	l := e.here()
	l.Hash = e.play.Digest()
	text, err := link.Encode(l)
	if err != nil && e.source != wire.OwnRun {
		e.say(wire.LineCaution, "This run is too long for a link, so it was saved as a recording, which anyone can drop "+
			"on this page. It contains every key, value and password that the programs sent.")
		return "", wire.File{Ending: ".rec", Text: recording.Of(e.run.Head())}
	}
	if err != nil {
		e.say(wire.LineErr, "Cannot create a link: %s.", sentence(err))
	}
	return text, wire.File{}
}

// here is the branch that is shown, and its moment, as a link holds them.
func (e *Engine) here() link.Run {
	tape, _ := e.run.Tape()
	l := player.LinkOf(e.run.Config(), tape)
	l.At, l.UI = e.run.World().Now(), link.Lens{Panel: e.shown(), Select: e.lens.Select.String()}
	return l
}

// attend takes the next moment of the run that this one follows; nil ends that, and what is shown is this person's run.
func (e *Engine) attend(m *wire.Moment) {
	f, p := &e.follows, e.play
	if m == nil {
		if f.on {
			e.endWalkthrough()
		}
		e.kept.begun = e.kept.begun || f.on
		p.Playing, p.Led, p.Job, *f = false, 0, nil, following{}
		return
	}
	err := f.take(m)
	if err == nil && m.Run != "" {
		var l link.Run
		l, err = e.beginLink(m.Run)
		if err == nil {
			p.CheckModel(l)
		}
		p.Speed = wire.Adaptive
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
	hasSlide := e.followSlide(m)
	if !hasSlide && m.Panel != f.last.Panel {
		e.show(clip(m.Panel))
	}
	f.last = *m
	f.last.Now = min(max(m.Now, 0), int64(player.Horizon))
	f.rate = max(f.last.Now-int64(e.run.World().Now()), 0) * 1000 / momentTakes.Milliseconds()
	if p.Playing, p.Led = true, max(m.Rate, 0); p.Doing() == player.Seeking { // it may lead too far now
		p.Job = nil
	}
}
