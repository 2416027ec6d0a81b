package stage

import (
	"bytes"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Stage is the area that shows the current view.
type Stage struct {
	env    *ui.Env
	canvas dom.Element // scrolls
	size   scene.Size  // of the canvas, in CSS pixels

	view    string
	model   viewdef.Model
	catalog *tr.Catalog      // the language that it has been drawn in
	picture *picture.Picture // nil before the first frame
	drawnIn scene.Size       // the canvas's size at that time
	fitted  fit

	layers      [scene.Layers]layer
	frame       *wire.Frame // that the picture is of
	machineStop string      // the keys of the buttons that are tab stops
	spotStop    string

	network network
	zoom    zoom
	drag    drag
	scroll  scroll
	thumb   *thumb
	lit     string // the ID of the mention that is highlighted
}

// layer is the shapes of one layer as they were last drawn.
type layer struct {
	region *ui.Region
	shapes []scene.Shape
	nodes  []h.Node
	stale  bool // the page does not have the nodes yet
}

// fit is what the elements around the shapes depend on.
type fit struct {
	size            scene.Size
	scale           float64
	network, swipes bool
	tall            bool
}

// New returns the stage of a page. OnStroke receives the sides that a partition line makes while it is being drawn.
func New(env *ui.Env, onStroke func(sides [][]string)) *Stage {
	s := &Stage{env: env, canvas: env.El("canvas"), zoom: zoom{times: 1},
		network: network{routes: map[string]route{}, onStroke: onStroke}}
	for i, group := range env.El("scene").FindAll(".layer") {
		s.layers[i].region = env.NewRegion(group)
	}
	env.On(s.canvas, "focusin", s.focused)
	env.On(env.El("stage"), "keydown", s.key)
	s.listenToNetwork()
	s.listenToZoom()
	s.listenToHandle()
	s.listenToScroll()
	s.listenToSliders()
	s.listenToMentions()
	return s
}

// Picture returns what is shown.
func (s *Stage) Picture() *picture.Picture { return s.picture }

// Measure reads the size of the stage. It includes the scroll bar, which lies over the picture's margin; otherwise the
// bar's appearance would change the layout that caused it.
func (s *Stage) Measure() { s.size = scene.Size{W: s.canvas.OffsetWidth(), H: s.canvas.OffsetHeight()} }

// Draw lays out a frame, for Show to put on the page.
func (s *Stage) Draw(f *wire.Frame) error {
	// A model caches parts of its layout, so it is kept while the run plays and doesn't change it.
	if !f.Playback.Playing || f.View != s.view || s.catalog != s.env.Catalog ||
		!bytes.Equal(f.Model.Data, s.frame.Model.Data) {
		model, err := registry.Decode(f)
		if err != nil {
			return err
		}
		s.model, s.catalog = model, s.env.Catalog
	}
	if s.size.W == 0 {
		s.Measure()
	}
	previous := s.picture
	if f.View != s.view || f.Lesson.ID != s.frame.Lesson.ID ||
		f.Walkthrough != nil && f.Lesson.View != s.frame.Lesson.View {
		s.switchTo(f.View)
		previous = nil
	}
	const least = 120 // A frame that is hidden has no size at all.
	s.picture = registry.Draw(s.model, f, scene.Size{W: max(s.size.W, 2*least), H: max(s.size.H, least)}, previous)
	// A lesson's text takes its room after the first picture, which should not glide into place.
	if previous != nil && !s.network.animated && s.size == s.drawnIn {
		s.network.animated = true
		s.env.El("scene").ToggleClass("animated", true)
	}
	s.drawnIn = s.size
	for i := range s.layers {
		s.layers[i].draw(scene.Layer(i), s.picture.Shapes)
	}
	if s.frame != nil && s.frame.Lesson != f.Lesson {
		s.light("")
	}
	s.frame = f
	return nil
}

// Show puts what has been drawn on the page, all at once, and returns its frame.
func (s *Stage) Show() *wire.Frame {
	s.fit()
	for i := range s.layers {
		s.layers[i].show()
	}
	s.routeMessages(s.frame)
	s.paintMachines()
	return s.frame
}

// switchTo clears the stage for another view or lesson, whose shapes may have the same IDs.
func (s *Stage) switchTo(view string) {
	if poster := s.env.Find("first"); poster.Exists() {
		poster.Remove()
	}
	for i := range s.layers {
		s.layers[i].draw(scene.Layer(i), nil)
		s.layers[i].show()
	}
	s.forgetMessages()
	s.view, s.zoom.times, s.drag, s.network.animated = view, 1, drag{}, false
	s.env.El("scene").ToggleClass("animated", false)
	s.env.SetState("view", view)
	s.canvas.ScrollTo(scene.Point{})
}

// scale returns the CSS pixels per unit of the picture.
func (s *Stage) scale() float64 { return s.picture.Scale * s.zoom.times }

// fit sizes the drawing and the overlay.
func (s *Stage) fit() {
	p := s.picture
	next := fit{size: p.Size, scale: s.scale(), network: p.Network != nil, swipes: p.Scroll != nil,
		tall: p.Size.H*p.Scale > s.size.H+1}
	if next == s.fitted {
		return
	}
	s.fitted = next
	drawing, zoomed := s.env.El("scene"), s.zoom.times > 1
	drawing.SetAttribute("viewBox", "0 0 "+h.Px(p.Size.W)+" "+h.Px(p.Size.H))
	drawing.SetPixels("width", p.Size.W*next.scale)
	drawing.SetPixels("height", p.Size.H*next.scale)
	s.env.El("overlay").SetStyle("scale", scene.Fixed(next.scale, 4))
	s.canvas.ToggleClass("tall", next.tall)
	s.canvas.ToggleClass("zoomed", zoomed)
	s.canvas.ToggleClass("gestures", next.network || next.swipes)
	if next.tall || next.swipes || zoomed {
		s.canvas.SetTabIndex(0)
	} else {
		s.canvas.RemoveAttribute("tabindex")
	}
	s.env.El("unzoom").Show(zoomed)
}

// draw makes the nodes of a layer's shapes. It reuses those of shapes that are unchanged, which most are.
func (l *layer) draw(which scene.Layer, all []scene.Shape) {
	shapes, nodes, same := make([]scene.Shape, 0, len(l.shapes)), make([]h.Node, 0, len(l.shapes)), 0
	for i := range all {
		if all[i].Layer != which {
			continue
		}
		if at := len(shapes); at < len(l.shapes) && all[i].Equal(l.shapes[at]) {
			nodes = append(nodes, l.nodes[at])
			same++
		} else {
			nodes = append(nodes, h.Shape(&all[i]))
		}
		shapes = append(shapes, all[i])
	}
	if same < max(len(shapes), len(l.shapes)) {
		l.shapes, l.nodes, l.stale = shapes, nodes, true
	}
}

func (l *layer) show() {
	if l.stale {
		l.stale = false
		l.region.Paint(l.nodes)
	}
}

func (s *Stage) paintMachines() {
	s.env.Paint("machines", Machines(s.frame, s.picture.Network, s.machineStop))
}

// PaintSpots lays the buttons and the slider over the picture. They are invisible, so they may follow a frame later.
func (s *Stage) PaintSpots() {
	spots, hadFocus := s.picture.Spots, s.spotStop != "" && s.env.El("spots").Contains(dom.Focused())
	if allows := s.env.Allows; allows != nil {
		spots = slices.DeleteFunc(slices.Clone(spots), func(spot picture.Spot) bool { return !allows(spot.Action) })
	}
	s.env.Paint("spots", Spots(spots, s.spotStop))
	s.env.Paint("handle", Slider(s.picture.Handle))
	s.paintSliders()
	if hadFocus && !s.canvas.Contains(dom.Focused()) { // The spot has moved in the document, or is gone.
		s.env.FocusStage()
		s.env.El("spots").Find("[tabindex='0']").FocusInPlace()
	}
}

// focused makes the button that has the focus the tab stop of its group.
func (s *Stage) focused(e dom.Event) {
	stop := func(current *string, attribute string) {
		if key := e.Target().GetAttribute(attribute); key != "" && key != *current {
			*current = key
			s.paintMachines()
			s.PaintSpots()
		}
	}
	stop(&s.machineStop, "data-m")
	stop(&s.spotStop, "data-spot")
}

// key moves between spots with the arrow keys. Where there is no spot to move to, up and down scroll.
func (s *Stage) key(e dom.Event) {
	target, toward := e.Target(), ui.Direction(e)
	if toward == (scene.Point{}) || e.ShiftKey() || s.picture == nil || target.HasAttribute("data-m") {
		return
	}
	onSpot := target.HasAttribute("data-spot")
	if onSpot && ui.FocusToward(s.env.El("spots"), target, toward) || toward.Y != 0 && s.scrollPast(toward.Y) || onSpot {
		e.Consume()
	}
}

// inPicture converts a place in the window to the picture's units.
func (s *Stage) inPicture(at scene.Point) scene.Point {
	origin := s.env.El("scene").Box()
	return scene.Point{X: (at.X - origin.X) / s.scale(), Y: (at.Y - origin.Y) / s.scale()}
}

// SVG returns the picture as a file.
func (s *Stage) SVG() string {
	shapes, size := scene.Warned(s.picture.Shapes, s.picture.Size, s.env.Frame.Run.Warning)
	return scene.SVG(shapes, size, s.picture.Text)
}
