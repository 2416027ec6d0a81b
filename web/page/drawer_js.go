package page

import (
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// drawer stands beside stage and panels with the lesson that is taken, or else the map of all. Where it has no room of
// its own it is in front, or put back until a person asks for it.
type drawer struct {
	*instance
	panels *panels
	list   lessonList
	place  string // inFront, putBack; "": it is closed
	shown  wire.Taken
	toMap  bool // the person leaves the lesson for the map
}

// Where the drawer is, as the style sheet knows it.
const (
	inFront = "front"
	putBack = "back"
)

func (d *drawer) move(to string) {
	d.place = to
	d.mark("drawer", to)
	d.show("drawer", to != "")
}

// front shows the drawer, and takes away what covers it.
func (d *drawer) front() {
	d.move(inFront)
	d.panels.cover(false)
}

// back uncovers the stage's tools, if there is a button that brings the drawer again.
func (d *drawer) back() {
	if d.raw("to-lesson").Get("offsetParent").Truthy() {
		d.move(putBack)
		focus(d.find("stage"))
	}
}

// open shows the drawer, and gives it the focus.
func (d *drawer) open() {
	d.front()
	d.fill()
	focus(d.body())
}

// close leaves the lesson that is taken, too: nothing would say any more why the run pauses.
func (d *drawer) close() {
	if d.move(""); d.shown.ID != "" { // any action in a lesson would take a student out of the class
		d.perform("lesson leave")
	}
	focus(d.find("stage"))
}

// acted follows what a person has done in the lesson.
func (d *drawer) acted(how string) {
	switch d.toMap = how == "leave"; {
	case how == "on" && d.shown.Step == wire.Predict && !d.shown.Locked:
		d.back() // what is to be done is done on the stage
	case d.place != "":
		d.front()
	}
}

func (d *drawer) body() js.Value { return d.find("drawer-body") }

// scrollOn scrolls on by a page if there is more to read, and reports whether there was.
func (d *drawer) scrollOn() bool {
	const buttons = 48 // px at the end, which are no text
	b := d.body()
	if !b.Truthy() || d.shown.Step == wire.Act {
		return false
	}
	above, high := b.Get("scrollTop").Int(), b.Get("clientHeight").Int()
	more := b.Get("scrollHeight").Int()-above-high > buttons
	if more {
		b.Set("scrollTop", above+high-buttons)
	}
	return more
}

func (d *drawer) fill() {
	if d.place == "" {
		return
	}
	var card *wire.LessonCard
	if d.frame != nil {
		card = d.frame.Card
	}
	if d.raw("drawer").Get("classList").Call("toggle", "lesson", card != nil); card != nil {
		d.regions["drawer"].paint(lessonCard(card, d.list.behind(card.ID), d.frame.Playback.Playing))
	} else {
		d.regions["drawer"].paint(lessonMap(&d.list))
	}
}

// paint shows how far the person is. What is new there comes into sight.
func (d *drawer) paint(f *wire.Frame) {
	was, l := d.shown, f.Lesson
	if l.ID == "" && f.Playback.Opening { // what comes may be a lesson
		return
	}
	d.shown, d.list.learned = l, strings.Fields(l.Learned)
	switch {
	case l.ID != "" && (l.ID != was.ID || l.Stops > was.Stops || l.Done && !was.Done):
		d.front()
	case l.ID == "" && was.ID != "" && !d.toMap: // another run was opened
		d.move("")
	}
	if d.toMap = d.toMap && l.ID != ""; l.ID != "" || l != was {
		d.fill()
	}
	if l == was || d.place == "" {
		return
	}
	first := func(selector string) js.Value { return d.raw("drawer").Call("querySelector", selector) }
	news := ""
	switch {
	case l.ID != was.ID || l.Step != was.Step:
		d.body().Set("scrollTop", 0)
		focus(d.body())
	case l.Hints > was.Hints:
		news = ".hints>:last-child"
	case l.Stops > was.Stops || l.Done && !was.Done:
		news = ".stops>:last-child"
	}
	if news != "" && first(news).Truthy() {
		intoSight(first(news))
	}
}
