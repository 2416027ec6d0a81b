package lessons

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/dom"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Drawer shows the lessons. On a narrow page it covers the action bar, so it can be hidden until the user wants it.
type Drawer struct {
	env     *ui.Env
	index   Index
	place   string // front, back, or "" while it is closed
	shown   wire.Taken
	note    string // on the last move of a challenge
	leaving bool   // the user is leaving the lesson for the list

	preparing bool // it shows the alert of a drill that has not started yet
}

// The places of the drawer, as the style sheet knows them.
const (
	front = "front"
	back  = "back"
)

// IsOpen reports whether the drawer is open, though perhaps hidden.
func (d *Drawer) IsOpen() bool { return d.place != "" }

// ShowsDrills reports whether a drill or the list of drills is open.
func (d *Drawer) ShowsDrills() bool {
	f := d.env.Frame
	return f.Lesson.OnCall || f.Card != nil && f.Card.Drill != nil ||
		d.IsOpen() && f.Lesson.ID == "" && d.index.Topic == drills
}

func (d *Drawer) move(place string) {
	d.place = place
	d.env.SetState("drawer", place)
	d.env.El("drawer").Show(place != "")
}

func (d *Drawer) open() {
	d.move(front)
	d.fill()
	d.body().FocusInPlace()
}

// Hide uncovers the action bar, if there is a button that brings the drawer back.
func (d *Drawer) Hide() {
	if d.move(back); d.env.El("to-lesson").Rendered() {
		d.env.FocusStage()
	} else {
		d.move(front)
	}
}

// Close closes the drawer. It ends the lesson too, because nothing would explain anymore why the run pauses.
func (d *Drawer) Close() {
	if d.move(""); d.shown.ID != "" { // Any lesson action would make a student stop following the class.
		d.env.Perform(action.InLesson(wire.LessonLeave))
	}
	d.env.FocusStage()
}

// Acted follows a step that the user has taken in the lesson.
func (d *Drawer) Acted(a action.Send) {
	switch d.leaving = a == action.InLesson(wire.LessonLeave); {
	case a == action.InLesson(wire.LessonNext) && d.shown.Step == wire.Predict && !d.shown.Locked && d.shown.View == "":
		d.Hide()
	case d.IsOpen():
		d.move(front)
	}
}

// ListDrills switches the list to the drills, which leaves any open lesson, or back from them to the main path.
func (d *Drawer) ListDrills(on bool) {
	if on {
		if d.index.Topic, d.index.Query = drills, ""; d.shown.ID != "" {
			d.env.Perform(action.InLesson(wire.LessonLeave))
		}
	} else if d.index.Topic == drills {
		d.index.Topic = ""
	}
}

// filter follows the search field and the topic.
func (d *Drawer) filter(e dom.Event) {
	switch value := e.Target().Field().Value(); d.env.NameOf(e.Target()) {
	case "lesson-query":
		d.index.Query = value
	case "lesson-topic":
		d.index.Topic = value
		d.env.Perform(action.Send{Kind: wire.Refresh}) // The header highlights either Lessons or Drills.
	default:
		return
	}
	d.fill()
}

func (d *Drawer) body() dom.Element { return d.env.Find("drawer-body") }

// Continue does what leads on in the lesson. By page, it first scrolls to what is left to read.
func (d *Drawer) Continue(byPage bool) {
	const buttons = 48 // pixels at the end that hold no text
	body, primary := d.body(), d.env.El("drawer").Find(".primary")
	switch {
	case byPage && body.Exists() && d.shown.Step != wire.Act && body.Unseen().H > buttons:
		body.ScrollTo(scene.Point{Y: body.Scroll().Y + body.Viewport().H - buttons})
	case primary.Exists():
		primary.Click()
	case d.shown.Step == wire.Act && !d.shown.Done:
		d.env.Perform(action.TogglePlay) // to the next checkpoint
	default:
		d.env.Perform(action.OpenLessons)
	}
}

// Color gives the names and values in a lesson's text the colors of the picture.
func (d *Drawer) Color(mentions []picture.Mention) {
	same := slices.EqualFunc(d.index.Mentions, mentions, func(a, b picture.Mention) bool {
		return a.Text == b.Text && a.Fill == b.Fill && a.Edge == b.Edge && a.Ink == b.Ink
	})
	if d.index.Mentions = mentions; !same && d.env.Frame.Card != nil {
		d.fill()
	}
}

func (d *Drawer) fill() {
	if !d.IsOpen() {
		return
	}
	f := d.env.Frame
	d.index.Guide = d.env.Guide()
	inLesson := f != nil && f.Card != nil
	if d.env.El("drawer").ToggleClass("lesson", inLesson); inLesson {
		d.env.Paint("drawer", d.index.Card(f.Card, f.Playback.Playing))
	} else {
		d.env.Paint("drawer", d.index.List())
	}
}

// paint shows the user's progress, and scrolls to what is new.
func (d *Drawer) paint(f *wire.Frame) {
	was, l := d.shown, f.Lesson
	if l.ID == "" && l.OnCall { // The alert can be read while the drill is prepared.
		d.preparing = true
		d.move(front)
		d.fill()
		return
	}
	if l.ID == "" && f.Playback.Opening { // What is being opened may be a lesson.
		return
	}

	// Not every frame is painted, so another run can replace a drill that was only ever seen being prepared.
	hadLesson := was.ID != "" || d.preparing
	d.preparing = false
	d.shown, d.index.Completed = l, strings.Fields(l.Learned)
	advanced := l.Stops > was.Stops || l.Done && !was.Done
	switch {
	case l.ID != "" && (l.ID != was.ID || advanced):
		d.move(front)
	case l.ID == "" && hadLesson && !d.leaving: // Another run was opened.
		d.move("")
	}
	if d.leaving = d.leaving && l.ID != ""; l.ID != "" || l != was {
		d.fill()
	}
	var news dom.Element
	noted := d.note
	if l.View != "" && l.Step == wire.Vary {
		d.note = f.Card.Directed.Challenge.Note
	}
	switch {
	case !d.IsOpen():
	case l.ID != was.ID || l.Step != was.Step:
		d.body().ScrollTo(scene.Point{})
		d.body().FocusInPlace()
	case l.Page != was.Page:
		d.body().ScrollTo(scene.Point{})
	case l.Checked > was.Checked:
		news = d.body().Find(".checks")
	case l.Hints > was.Hints:
		news = d.body().Find(".hints > :last-child")
	case d.note != noted && f.Card.Controls == nil: // Scrolling would move a slider under the finger.
		news = d.body().Find(".attempt p")
	case advanced:
		news = d.body().Find(".stops > :last-child")
	}
	if news.Exists() {
		news.Reveal()
	}
}
