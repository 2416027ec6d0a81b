package engine

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/msg"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// act carries out one thing that the person did.
func (e *Engine) act(a wire.Action, r *wire.Reply) {
	switch a.Kind {
	case wire.Do:
		e.play.playsOn, e.play.awaitsReaction = a.N == wire.ThenPlay, a.N == wire.PlayOut
		e.input(a.Text, a.N == 1 || a.N == wire.PlayOut || a.N == wire.NoPlayOut)
		if a.N != 0 && a.N != wire.NoPlayOut && e.play.work.kind == noWork {
			e.playOut()
		}
		if e.paste != nil {
			r.Paste = e.paste.File
		}
	case wire.Paste:
		if p := e.paste; p != nil {
			e.input(p.Text(a.Text), true)
			e.playOut()
		}
	case wire.Refresh: // every action leads to a frame
	case wire.Language: // Tick has seen to it
	case wire.Changes, wire.Compare:
		e.beside.act(e, &a, r)
	case wire.Undo:
		e.undo()
	case wire.Fresh:
		e.fresh(a.Text, r)
	case wire.Open:
		e.open(a.Text, a.N == 1, a.Saved)
	case wire.Share:
		e.share(a, r)
	case wire.Complete:
		r.Completions = e.complete(a.Text)
	case wire.Select:
		e.lens.Select = wire.ParseSelection(clip(a.Text))
	case wire.Panel:
		e.show(clip(a.Text))
	case wire.Adjust:
		e.stage.adjust(a)
	case wire.Trace:
		e.lens.Trace = uint64(a.N)
	case wire.Around:
		e.lens.Around = sim.Time(a.N)
	case wire.ReadAt:
		e.lens.Revision = a.N
	case wire.KeysFrom:
		e.lens.From = clip(a.Text)
	case wire.Listed:
		choose(&e.events, a)
	case wire.GuideFrom:
		e.lens.Lesson.Guide(int(a.N))
	case wire.DoneSteps:
		e.lens.Lesson.Know(numbers(a.Text))
	case wire.Lead:
		e.leads = leading{on: a.N == 1}
	case wire.Follow:
		e.attend(a.Moment)
	case wire.Learned:
		e.learns.Learn(strings.Fields(clip(a.Text))...)
	case wire.InLesson:
		if t := e.learns.Taken; t != nil && !t.Committed && e.run.World().Now() < e.learns.began {
			e.move(wire.Action{Kind: wire.Seek, N: int64(e.learns.began)}) // the question is about that moment
		}
		if next, shown := e.learns.do(a.Text, int(a.N)); next != nil {
			takeLesson(e, next, shown)
		}
	case wire.Learn:
		if a.Lesson != nil {
			takeLesson(e, a.Lesson, false)
		}
	default:
		e.move(a)
	}
}

// takeLesson begins a lesson, or goes on with it where the person has left it. shown lets its own solution be seen.
func takeLesson(e *Engine, asked *wire.Lesson, shown bool) {
	next, cfg, err := preparation(asked, shown)
	panel := logPanel
	if err == nil && next.next.File().Directed() {
		err = checkViews(next.next.File())
	} else if err == nil && next.next.File().Drill != nil {
		panel = "logs"
	} else if err == nil {
		panel = cmp.Or(next.next.File().Panel, panel)
		if !e.shows(panel) {
			err = msg.Errorf("there is no view %q", clip(panel))
		}
	}
	if err == nil {
		cfg.Memory = e.run.Config().Memory // it is a matter of this machine
		err = e.begin(cfg, nil)
	}
	if err != nil {
		why := sentence(err)
		if strings.HasPrefix(asked.ID, "own-") { // somebody has written it on the page
			e.say(wire.LineErr, "This lesson cannot be started: %s. Your run is unchanged.", why)
		} else {
			e.say(wire.LineErr,
				"Lesson %s cannot be started: %s. Your run is unchanged. Try reloading the page, which may be out of date.",
				clip(asked.ID), why)
		}
		return
	}
	e.learns.begin(next, e.run)
	e.show(logPanel)
	e.show(panel)
	e.lens.Lesson.Guide(-1)
	e.play.playing, e.play.speed, e.play.work = false, wire.Adaptive, work{kind: toLesson, opens: true}
}

// choose changes which events are listed.
func choose(l *view.EventList, a wire.Action) {
	switch a.N {
	case 0:
		l.Choose(clip(a.Text), l.Find)
	case 1:
		l.Choose(l.Filter, clip(a.Text))
	default:
		l.Earlier()
	}
}

// numbers reads what are numbers of a text's words.
func numbers(text string) (list []int) {
	for word := range strings.FieldsSeq(clip(text)) {
		if n, err := strconv.Atoi(word); err == nil {
			list = append(list, n)
		}
	}
	return list
}

// move carries out what concerns time.
func (e *Engine) move(a wire.Action) {
	p := &e.play
	if a.Kind != wire.Speed {
		if p.work.kind == toLesson { // it would be lost
			return
		}
		e.reportStoppedScript()
		p.work, e.lens.Around = work{}, 0
		p.playing = p.playing && !p.playsOut // the user had not asked it to play
		p.stepping, p.playsOut, p.reactionBy = a.Kind == wire.Step, false, 0
	}
	if a.Kind > wire.Speed && (a.Kind != wire.Step || a.N < 0) {
		p.left = true
	}
	switch a.Kind {
	case wire.Play:
		p.playing, p.carry = e.run.World().Broken() == nil, 0
	case wire.Pause:
		p.playing = false
	case wire.Speed:
		if p.speed = a.N; a.N > 0 {
			p.speed = min(max(a.N, realTime/10_000), fastest)
		}
		p.asked, p.had, p.carry, p.behind = 0, 0, 0, ""
	case wire.Seek:
		e.seek(sim.Time(a.N))
	case wire.Step:
		e.step(a.N)
	case wire.Jump:
		e.jump(a.N, a.Marks)
	case wire.Live:
		if e.learns.unseen() {
			e.seek(e.run.Head().Now())
		} else {
			e.run.GoLive()
		}
	case wire.Goto:
		e.goTo(int(a.N))
	}
}

func (e *Engine) step(n int64) {
	e.play.playing = false
	if n > 0 {
		if !e.run.Step() {
			e.say(wire.LineNote, "No more events are scheduled.")
		}
		return
	}
	there, ok := e.run.StepBack(0)
	if !ok {
		e.say(wire.LineNote, "You are at the start of the run.")
	}
	e.travel(there)
}

// goTo shows another branch, at the same instant if it reaches that far.
func (e *Engine) goTo(branch int) {
	at := e.run.World().Now()
	if !e.run.Switch(branch) {
		e.say(wire.LineErr, "There is no branch %d.", branch+1)
	}
	e.resetPrinted()
	e.seek(min(at, e.run.Head().Now()))
}

func (e *Engine) undo() {
	c, there := e.run.Undo(0)
	if c == nil {
		e.say(wire.LineErr, "There is no command to undo in this branch.")
		return
	}
	e.say(wire.LineNote, "Undid: %s. The original run is kept as a branch.", c)
	e.travel(there)
	e.play.work.undo = e.play.work.kind == toPast
	e.resetPrinted()
}

// fresh begins a run from settings such as "members=5 preset=etcd seed=7".
func (e *Engine) fresh(text string, r *wire.Reply) {
	cfg, err := config.Parse(pairs(text))
	if err == nil {
		err = e.begin(cfg, nil)
	}
	if err != nil {
		if wrong := (*config.Error)(nil); errors.As(err, &wrong) {
			r.Refused = wire.Refusal{Setting: wrong.Key, Want: tr.Of(wrong.Wanted())}
		}
		e.say(wire.LineErr, "Cannot start a new run: %s. Your run is unchanged.", sentence(err))
		return
	}
	e.skipToElection()
	e.say(wire.LineNote, "Started a new run: %s.", text)
}

func pairs(text string) []config.Pair {
	var list []config.Pair
	for field := range strings.FieldsSeq(clip(text)) {
		key, value, _ := strings.Cut(field, "=")
		list = append(list, config.Pair{Key: key, Value: value})
	}
	return list
}
