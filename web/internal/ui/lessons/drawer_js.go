package lessons

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Drawer shows the open lesson. On a narrow page it covers the action bar, so it can be hidden until the user wants it.
type Drawer struct {
	env   *ui.Env
	index Index
	place string // front, back, or "" while it is closed
	shown wire.Taken
	note  string // on the last move of a challenge
}

// The places of the drawer, as the style sheet knows them.
const (
	front = "front"
	back  = "back"
)

// IsOpen reports whether the drawer is open, though perhaps hidden.
func (d *Drawer) IsOpen() bool { return d.place != "" }

func (d *Drawer) move(place string) {
	d.place = place
	d.env.SetState("drawer", place)
	d.env.El("drawer").Show(place != "")
}

// Open brings the drawer to the front.
func (d *Drawer) Open() {
	d.move(front)
	d.fill()
	d.body().FocusInPlace()
}

// Hide uncovers the action bar, if there is a button that brings the drawer back.
func (d *Drawer) Hide() {
	d.move(back)
	if d.env.El("to-lesson").Rendered() {
		d.env.FocusStage()
	} else {
		d.move(front)
	}
}

// Close closes the drawer. It ends the lesson too, because nothing would explain anymore why the run pauses.
func (d *Drawer) Close() {
	d.move("")
	if d.shown.ID != "" { // Any lesson action would make a student stop following the class.
		d.env.Perform(action.InLesson(wire.LessonLeave))
	}
	d.env.FocusStage()
}

// Acted follows a step that the user has taken in the lesson.
func (d *Drawer) Acted(a action.Send) {
	switch {
	case a == action.InLesson(wire.LessonLeave):
		d.env.FocusStage()
	case a == action.InLesson(wire.LessonNext) && d.shown.Step == wire.Predict && !d.shown.Locked && d.shown.View == "":
		d.Hide()
	case d.IsOpen():
		d.move(front)
	}
}

func (d *Drawer) body() dom.Element { return d.env.Find("drawer-body") }

// ScrollOn scrolls to what is left to read of a question or an explanation, and reports whether there was any.
func (d *Drawer) ScrollOn() bool {
	const buttons = 48 // pixels at the end that hold no text
	body := d.body()
	if !body.Exists() || d.shown.Step == wire.Act || body.Unseen().H <= buttons {
		return false
	}
	body.ScrollTo(scene.Point{Y: body.Scroll().Y + body.Viewport().H - buttons})
	return true
}

// Continue does what leads on in the lesson.
func (d *Drawer) Continue() {
	primary := d.env.El("drawer").Find(".primary")
	switch {
	case primary.Exists():
		primary.Click()
	case d.shown.Step == wire.Act && !d.shown.Done:
		d.env.Perform(action.TogglePlay) // to the next checkpoint
	case d.env.Frame.Card != nil:
		d.Open()
	}
}

// Color gives the names and values in a lesson's text the colors of the picture.
func (d *Drawer) Color(mentions []picture.Mention) {
	same := slices.EqualFunc(d.index.Mentions, mentions, func(a, b picture.Mention) bool {
		return a.Text == b.Text && a.Fill == b.Fill && a.Edge == b.Edge && a.Ink == b.Ink
	})
	d.index.Mentions = mentions
	if !same && d.env.Frame.Card != nil {
		d.fill()
	}
}

func (d *Drawer) fill() {
	switch f := d.env.Frame; {
	case !d.IsOpen() || f == nil || f.Card == nil:
	case f.Walkthrough != nil:
		if !f.Playback.Opening { // A slider must stay in place while the steps run again.
			d.env.Paint("drawer", d.index.WalkthroughCard(f.Card, f.Walkthrough, d.env.PageURL("editor/")))
		}
	default:
		d.index.Guide = d.env.Guide()
		d.env.Paint("drawer", d.index.Card(f.Card, f.Playback.Playing))
	}
}

// paint shows the user's progress, and scrolls to what is new.
func (d *Drawer) paint(f *wire.Frame) {
	was, l := d.shown, f.Lesson
	if l.ID == "" && l.OnCall { // The alert can be read while the drill is prepared.
		d.move(front)
		d.fill()
		return
	}
	if (l.ID == "" || f.Walkthrough != nil) && f.Playback.Opening { // What is being opened may be a lesson.
		return
	}

	d.shown, d.index.Completed = l, strings.Fields(l.Learned)
	advanced := l.Stops > was.Stops || l.Done && !was.Done
	switch {
	case l.ID != "" && (l.ID != was.ID || advanced):
		d.move(front)
	case l.ID == "" && !d.env.El("drawer").Hidden():
		d.move("")
	}
	d.fill()
	var news dom.Element
	noted := d.note
	if l.View != "" && l.Step == wire.Vary {
		d.note = f.Card.Directed.Challenge.Note
	}
	switch {
	case !d.IsOpen():
	case f.Walkthrough != nil && (l.ID == was.ID || f.Walkthrough.Following): // The focus stays on Next, or in the poll.
		if l != was {
			d.body().ScrollTo(scene.Point{})
		}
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
