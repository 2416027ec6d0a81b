package story

import (
	"fmt"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Panel shows the story of a page: beside the stage if there is room, and otherwise as one line below it.
type Panel struct {
	env *ui.Env

	OffersEvents bool

	fitsBeside bool
	folded     bool      // the user has put it below the stage to get the full width
	unfolded   bool      // the user has opened the list below the stage
	layout     string    // as the style sheet knows it
	current    wire.Beat // as it was last scrolled into view
	outcome    int       // the length of the text above the list at that time
}

// besideWidth is the least width of a page that has the story beside the stage. story-panel.css has it too.
const besideWidth = 1140

// NewPanel returns the story of a page.
func NewPanel(env *ui.Env) *Panel { return &Panel{env: env, OffersEvents: true} }

// Measure finds out whether the story can be beside the stage. Call it when the stage's size has changed.
func (p *Panel) Measure() {
	p.current = wire.Beat{}
	app := p.env.El("app")
	p.fitsBeside = app.Viewport().W >= besideWidth && !app.HasAttribute("data-drawer") &&
		!p.env.Root.HasAttribute("data-controls")
}

// Fold folds or unfolds the story.
func (p *Panel) Fold() {
	if p.fitsBeside {
		p.folded = !p.folded
	} else {
		p.unfolded = !p.unfolded
	}
	p.current = wire.Beat{}
}

// Paint shows the story of a frame.
func (p *Panel) Paint(f *wire.Frame, own picture.Caption) {
	layout, listed := "", p.fitsBeside
	switch {
	case f.Story.Presenting && !showsLessonText(f):
		layout, listed = "beat", false
	case f.Story.Presenting:
		layout, listed = "lesson", false
	case p.fitsBeside && p.folded:
		layout, listed = "folded", false
	case !p.fitsBeside && p.unfolded:
		layout, listed = "unfolded", true
	}
	if layout != p.layout {
		p.layout = layout
		p.env.SetState("story", layout)
	}

	p.env.Paint("story", Of(f, own))
	p.env.Paint("story-foot", Foot(f, listed, p.OffersEvents))

	// A longer verdict leaves the list less room.
	now := Current(f)
	outcome := len(own.Text + own.Next + fmt.Sprint(f.Story.Verdict))
	if listed && len(now) > 0 && (now[len(now)-1] != p.current || outcome > p.outcome) {
		p.current = now[len(now)-1]
		p.outcome = outcome
		p.scrollToCurrent()
	}
}

// showsLessonText reports whether a lesson's own text takes the place of the beat on a projector.
func showsLessonText(f *wire.Frame) bool {
	return f.Story.WhatIf == "" && f.Card != nil && f.Card.Directed != nil && f.Card.Directed.Beat == ""
}

// scrollToCurrent scrolls only the list, and never a document that embeds the page.
func (p *Panel) scrollToCurrent() {
	list := p.env.El("story").Find(".beats")
	if !list.Exists() {
		return
	}
	lines := list.FindAll(".current")
	box, line := list.Box(), lines[len(lines)-1].Box()
	below := max(0, line.Y+line.H-box.Y-box.H)
	above := max(0, box.Y-line.Y)
	list.ScrollTo(scene.Point{Y: list.Scroll().Y + below - above})
}
