package view

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Course is what a person learns: which lessons there are, which were done, and the one that is taken.
type Course struct {
	list    []inTrack
	learned []string
	Taken   *Taken // nil: none is
}

type inTrack struct {
	track lesson.Track
	wire.LessonLine
}

// Taken is the lesson that is taken.
type Taken struct {
	*lesson.Taking
	Prose     *lesson.Prose
	Step      wire.LessonStep // that the person wants to see: see At
	Hints     int
	Committed bool // the answer can no longer be changed
	Shown     bool // the solution plays, not the person
}

// trackTitles are how people call the tracks.
var trackTitles = map[lesson.Track]string{lesson.Start: "Start here", lesson.Debug: "Debug inconsistencies",
	lesson.Predict: "Predict failure modes", lesson.Tune: "Tune performance", lesson.Plan: "Plan capacity",
	lesson.Golf: "Golf: the fewest faults"}

// List takes the list of lessons, as lessons/en/index.txt has it: "S4 start 2 core Split the network".
func (c *Course) List(index string) {
	c.list = nil
	for line := range strings.Lines(index) {
		words := strings.SplitN(strings.TrimSpace(line), " ", 5)
		if len(words) < 5 {
			continue
		}
		minutes, _ := strconv.Atoi(words[2]) // it is only shown
		c.list = append(c.list, inTrack{lesson.Track(words[1]), wire.LessonLine{ID: words[0], Title: words[4],
			Minutes: minutes, Deeper: words[3] == "deeper"}})
	}
}

// Learn takes in that the goals of lessons were reached.
func (c *Course) Learn(ids ...string) {
	for _, id := range ids {
		if !c.has(id) {
			c.learned = append(c.learned, id)
		}
	}
}

func (c *Course) has(id string) bool {
	for _, known := range c.learned {
		if known == id {
			return true
		}
	}
	return false
}

// Furthest is the last step that the person may look at.
func (t *Taken) Furthest() wire.LessonStep {
	switch {
	case t.Waits():
		return wire.Predict
	case !t.Done():
		return wire.Act
	case t.Prose.Vary == "":
		return wire.Explain
	}
	return wire.Vary
}

// At is the step that is shown: the one that was asked for, or the furthest.
func (t *Taken) At() wire.LessonStep {
	if t.File().Golf != nil && t.Step == wire.Predict {
		return wire.Act
	}
	return min(t.Step, t.Furthest())
}

// state is what the page has to know of the lesson that is taken.
func (c *Course) state() (v wire.Taken) {
	if c == nil {
		return v
	}
	v.Learned = strings.Join(c.learned, " ")
	if t := c.Taken; t != nil {
		v.ID, v.Step, v.Chosen, v.Hints, v.Done = t.File().ID, t.At(), t.Chosen(), t.Hints, t.Done()
		if v.Locked = t.Waits(); t.Done() && !t.Shown {
			v.Faults = t.Score().Faults
		}
		v.Golf = t.File().Golf != nil
		v.Shown = t.Shown && v.Golf
	}
	return v
}

// task says what is to be done now.
func (t *Taken) task() string {
	switch {
	case t.Waits():
		return "First choose an answer in the lesson. Then time can pass, and you can act."
	case t.At() == wire.Act && t.Done():
		return "The goal is reached. Go on in the lesson."
	case t.At() == wire.Act && t.Stops() > 0:
		return t.Prose.Stops[t.Stops()-1]
	case t.At() == wire.Act:
		return t.Prose.Act
	}
	return ""
}

// Lessons shows the lesson that is taken, and which there are.
func Lessons(_ *run.Run, lens Lens) *wire.Lessons {
	c, v := lens.Course, &wire.Lessons{}
	if c == nil {
		return v
	}
	behind := c.Taken == nil
	for _, track := range lesson.Tracks {
		t := wire.Track{Title: trackTitles[track]}
		for _, l := range c.list {
			if l.track != track {
				continue
			}
			l.Done = c.has(l.ID)
			t.Lessons = append(t.Lessons, l.LessonLine)
			if behind && !l.Done && v.Next.ID == "" {
				v.Next = l.LessonLine
			}
			behind = behind || l.ID == c.Taken.File().ID
		}
		if t.Lessons != nil {
			v.Tracks = append(v.Tracks, t)
		}
	}
	if c.Taken != nil {
		v.Card = c.Taken.card()
	}
	return v
}

func (t *Taken) card() *wire.LessonCard {
	p := t.Prose
	v := &wire.LessonCard{ID: t.File().ID, Title: p.Title, Step: t.At(), Observe: p.Observe, Question: p.Question,
		Committed: t.Committed, Act: p.Act, Stops: p.Stops[:t.Stops()], StopsAll: len(p.Stops), Hints: p.Hints[:t.Hints],
		HintsAll: len(p.Hints), Done: t.Done()}
	if s := t.Score(); t.File().Golf != nil {
		v.Golf = &wire.Golf{Faults: s.Faults, Best: t.File().Best(), Forbidden: s.Forbidden}
	}
	for i, text := range p.Options {
		o := wire.LessonOption{Text: text, Chosen: i == t.Chosen()}
		o.Held = t.Done() && t.Held(i)
		v.Options = append(v.Options, o)
	}
	if t.Done() {
		v.Explain, v.Source, v.Vary = p.Explain, p.Source, p.Vary
	}
	return v
}
