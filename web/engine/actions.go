package engine

import (
	"errors"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// dispatch offers an action to the clicker and to the open lesson, and otherwise carries it out.
func (e *Engine) dispatch(a wire.Action, r *wire.Reply) {
	if e.liveTakes(a, r) || e.clickerTakes(a, r) || e.walkthroughTakes(a) || e.lessonTakes(a) {
		return
	}
	e.act(a, r)
	e.play.Watch()
}

// act carries out one thing that the person did.
func (e *Engine) act(a wire.Action, r *wire.Reply) {
	switch a.Kind {
	case wire.Do:
		if e.holdsUntilOpened(a) {
			return
		}
		edits := e.editing.count
		e.beginInput(a)
		if e.input(a.Text, a.Typed); a.Then != wire.Stay && e.play.Job == nil {
			e.playOut()
		}
		if a.Quiet && e.script != nil {
			e.script.quiet = true
		}
		if e.editing.count > edits {
			r.Edit = e.editing.newest()
		}
	case wire.Paste:
		r.Saved = &wire.Saved{Problem: e.saveFile(a.N, a.Text)}
	case wire.Changes, wire.Compare, wire.CompareFrom, wire.EndCompare:
		e.beside.act(e, &a, r)
	case wire.Undo:
		e.undo()
	case wire.Fresh:
		e.fresh(a.Text, r)
	case wire.Example:
		if e.beginExample(int(a.N)) == nil {
			e.play.Playing = !a.Still
		}
	case wire.Open:
		e.open(a.Text, a.Still, a.Saved)
	case wire.Share:
		r.Link, r.File = e.share()
	case wire.SaveOutput:
		r.File = e.wholeOutput(int(a.N))
	case wire.Export:
		var err error
		if r.File, err = exported(e.run.World(), a.Format, sim.Time(a.N)); err != nil {
			e.say(wire.LineErr, "The export failed: %s.", sentence(err))
		}
	case wire.Complete:
		r.Completions = e.complete(a.Text)
	case wire.Select:
		e.lens.Select = wire.ParseSelection(clip(a.Text))
	case wire.Panel:
		e.show(clip(a.Text))
	case wire.Trace:
		e.lens.Trace = uint64(a.N)
	case wire.Around:
		e.lens.Around = sim.Time(a.N)
	case wire.ReadAt:
		e.lens.Revision = a.N
	case wire.KeysFrom:
		e.lens.From = clip(a.Text)
	case wire.Listed:
		e.events.Choose(clip(a.Text), e.events.Find)
	case wire.FindEvents:
		e.events.Choose(e.events.Filter, clip(a.Text))
	case wire.EarlierEvents:
		e.events.Earlier()
	case wire.GuideFrom:
		e.lens.Lesson.Guide(int(a.N))
	case wire.DoneSteps:
		e.lens.Lesson.Know(numbers(a.Text))
	case wire.Lead:
		e.leads = leading{on: a.On}
	case wire.Follow:
		e.attend(a.Moment)
	case wire.Learned:
		e.learns.Learn(strings.Fields(clip(a.Text))...)
	case wire.InLesson:
		e.inLesson(a)
	case wire.Solve:
		r.Solved = e.solve()
	case wire.Learn:
		if a.Lesson != nil {
			e.takeLesson(a.Lesson, false, nil)
		}
	case wire.Play, wire.Pause, wire.Seek, wire.Step, wire.Jump, wire.Live, wire.Goto:
		e.move(a)
	default:
		_ = e.play.Act(a) // takeLesson reports its own errors.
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

// fresh begins a run from settings such as "members=5 preset=etcd seed=7".
func (e *Engine) fresh(text string, r *wire.Reply) {
	cfg, err := config.Parse(pairs(text))
	if err == nil {
		err = e.begin(cfg)
	}
	if err != nil {
		if wrong := (*config.Error)(nil); errors.As(err, &wrong) {
			r.Refused = wire.Refusal{Setting: wrong.Key, Want: tr.Of(wrong.Wanted())}
		}
		e.say(wire.LineErr, "Cannot start a new run: %s. Your run is unchanged.", sentence(err))
		return
	}
	if e.hasHosts() {
		e.openTerminal()
		return
	}
	if !e.run.World().Preset().Textbook { // There, the first timeout is part of the show.
		e.skipToElection()
	}
	e.play.Playing = !cfg.HasStart()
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
