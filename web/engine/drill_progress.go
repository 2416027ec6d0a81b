package engine

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// describeDrill adds to a frame how far a drill has come. One that is being prepared already shows its alert and counts
// as on call, because the timeline and the cluster's health would give its fault away.
func (e *Engine) describeDrill(f *wire.Frame) {
	l, s := &e.learns, &e.learns.shift
	if t := l.next; t.OnCall() && e.play.Doing() == player.Preparing {
		all := len(t.File().Start)
		percent := 100 * (all - l.runner.Left()) / (all + 1)
		f.Lesson.OnCall = true
		f.Card = &wire.LessonCard{ID: t.File().ID, Title: t.Prose.Title, Step: wire.Act, Observe: t.Prose.Observe,
			Act: t.Prose.Act, Drill: &wire.Drill{Seed: s.seed, Opening: true, Percent: percent}}
		return
	}
	if f.Card == nil || f.Card.Drill == nil {
		return
	}
	t, d := l.Taken, f.Card.Drill
	switch {
	case e.play.Opening():
		d.Opening, d.Percent = true, int(100*e.run.World().Now()/max(s.resumesAt, l.began, 1))
	case t.Playing:
		d.Percent = 100 * len(t.Performance.Checks()) / len(t.Prose.Checks)
	case t.OnCall():
		e.measureEffort()
	}
	for _, v := range e.run.World().Console().Vars(sim.Client(1)) {
		if v.Name == "ETCDCTL_ENDPOINTS" && v.Exported {
			d.Endpoints = v.Value
		}
	}
	if w := e.run.World(); f.Card.Done {
		for _, a := range w.Observer().Alerts(w.Now(), w.Members()) {
			if a.Firing && d.Alert == "" {
				d.Alert = a.Name
			}
		}
		d.Moved = d.Alert == "etcdHighNumberOfLeaderChanges" && slices.ContainsFunc(t.File().Drill.Verify.Commands,
			func(c string) bool { return strings.Contains(c, "move-leader") })
	}
	d.Unread = t.File().Drill.Keeps() && len(t.Passed) > 0 && !t.Passed[len(t.Passed)-1] && s.lost == nil
	d.Seed, d.Rewritten, d.Effort, d.Lost, d.LostForGood = s.seed, s.rewritten, s.effort, s.lost, s.lostForGood
}

// measureEffort reads the effort off the run, so that it survives a reload and doesn't depend on the machine's speed.
// The time that the checks take doesn't count.
func (e *Engine) measureEffort() {
	l, s, w := &e.learns, &e.learns.shift, e.run.World()
	took := max(w.Now()-l.began-l.Taken.CheckTime(e.run), 0)
	s.effort.Seconds = int(took / sim.Second)
	if s.counted == len(w.Commanded()) {
		return
	}
	s.counted, s.effort.Commands = len(w.Commanded()), 0
	for _, m := range l.Taken.Moves(e.run) {
		if m.Yours {
			s.effort.Commands++
		}
	}
}
