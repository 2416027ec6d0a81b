package stage

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// network is the state of a picture that shows members, clients and messages.
type network struct {
	routes   map[string]route // of the messages that static/motion.js moves, by shape
	timers   []int            // the elements of the members' election timers
	animated bool             // new shapes fade in; those of a view's first picture don't
	drawing  bool             // the user may draw a partition line
	stroke   []scene.Point
	onStroke func(sides [][]string)
}

type route struct {
	path             scene.Path
	message, element int
}

// routeMessages tells the motion script what to move between frames.
func (s *Stage) routeMessages(f *wire.Frame) {
	n, diff, seen := &s.network, s.env.Diff, map[string]bool{}
	for i := range s.picture.Shapes {
		shape := &s.picture.Shapes[i]
		if shape.Path == nil {
			continue
		}
		seen[shape.ID] = true
		r := route{*shape.Path, int(wire.MotionID(shape.Message)), s.layers[shape.Layer].region.Number(shape.ID)}
		if n.routes[shape.ID] != r {
			n.routes[shape.ID] = r
			diff.Route(r.message, r.element, r.path)
		}
	}
	for id, r := range n.routes {
		if !seen[id] {
			delete(n.routes, id)
			diff.Forget(r.message)
		}
	}
	for len(n.timers) < len(f.Members) {
		n.timers = append(n.timers, 0)
	}
	for i := range f.Members {
		if arc := s.layers[scene.LayerMembers].region.NumberOfPart(f.Members[i].Name, "data-timer"); arc != 0 ||
			n.timers[i] != 0 {
			n.timers[i] = arc
			diff.Timer(i, arc) // Numbers are reused, so the same one may be another element.
		}
	}
	diff.Flush()
}

func (s *Stage) forgetMessages() {
	for _, r := range s.network.routes {
		s.env.Diff.Forget(r.message)
	}
	clear(s.network.routes)
}

func (s *Stage) listenToNetwork() {
	drawing := s.env.El("scene")
	s.env.On(drawing, "pointerdown", s.pressed)
	s.env.On(drawing, "pointermove", s.extendStroke)
	s.env.On(drawing, "pointercancel", func(dom.Event) { s.dropStroke() })
	s.env.On(drawing, "pointerup", func(dom.Event) {
		if s.network.stroke != nil {
			s.dropStroke()
			s.env.Perform(action.ApplyPartition)
		}
	})
	s.env.On(s.env.El("machines"), "contextmenu", func(e dom.Event) {
		e.PreventDefault()
		s.openMenu(e.Target().GetAttribute("data-m"))
	})
}

// openMenu opens a machine's menu, also if it is open already.
func (s *Stage) openMenu(name string) {
	s.env.FocusStage()
	s.env.Perform(action.Popup{Kind: action.SubjectMenu, Subject: name})
}

// pressed handles messages, links and the button that heals a partition. It acts when the pointer goes down, because a
// message has moved on by the time it comes up.
func (s *Stage) pressed(e dom.Event) {
	if s.picture == nil || s.picture.Network == nil || e.Mouse().Button() != 0 {
		return
	}
	if s.network.drawing || s.invitesStroke(e) {
		e.Capture(s.env.El("scene"))
		if !s.network.drawing {
			s.network.onStroke(nil)
		}
		s.network.stroke = []scene.Point{s.inPicture(e.Point())}
		return
	}
	group := e.Target().Closest("[data-id]")
	if !group.Exists() {
		return
	}
	switch shape := s.shape(group.GetAttribute("data-id")); {
	case shape == nil:
	case e.Target().Closest(".heal").Exists():
		s.env.Perform(action.Run{Script: "heal", Play: true})
	case shape.Message != 0:
		e.PreventDefault()
		if s.env.Frame.Playback.Playing {
			s.env.Perform(action.Send{Kind: wire.Pause})
		}
		s.selectMessage(shape.Message)
	case shape.From != "":
		e.PreventDefault()
		s.env.FocusStage()
		s.env.Perform(action.Popup{Kind: action.LinkMenu, Subject: shape.From, To: shape.To})
	}
}

func (s *Stage) selectMessage(id uint64) {
	if s.picture.SelectMessage == nil {
		s.openMenu(scene.MessageID(id))
		return
	}
	selection := *s.picture.SelectMessage
	selection.Number = int64(id)
	s.env.FocusStage()
	s.env.Perform(selection)
}

// invitesStroke reports whether a mouse may start a partition line without the form. That is so on the background of
// the network, on a page where the user is free to experiment.
func (s *Stage) invitesStroke(e dom.Event) bool {
	at, size := s.inPicture(e.Point()), s.picture.Network.Size
	free := s.picture.FreePlay || s.picture.Sliders != nil
	return !e.ByTouch() && s.zoom.times == 1 && free && at.X < size.W && at.Y < size.H &&
		!e.Target().Closest(".msg, .arrow, .heal").Exists()
}

func (s *Stage) shape(id string) *scene.Shape {
	return s.findShape(func(shape *scene.Shape) bool { return shape.ID == id })
}

func (s *Stage) findShape(matches func(*scene.Shape) bool) *scene.Shape {
	for i := range s.picture.Shapes {
		if shape := &s.picture.Shapes[i]; matches(shape) {
			return shape
		}
	}
	return nil
}

func (s *Stage) extendStroke(e dom.Event) {
	n := &s.network
	if n.stroke == nil || s.picture.Network == nil {
		return
	}
	n.stroke = append(n.stroke, s.inPicture(e.Point()))
	path := "M"
	for _, at := range n.stroke {
		path += h.Px(at.X) + " " + h.Px(at.Y) + " "
	}
	s.env.El("stroke").SetAttribute("d", path)
	const deliberate = 80 // A shorter line may be a click with an unsteady hand.
	if n.drawing || distance(n.stroke[0], n.stroke[len(n.stroke)-1]) > deliberate {
		n.onStroke(s.picture.Network.Groups(n.stroke))
	}
}

func (s *Stage) dropStroke() {
	s.network.stroke = nil
	s.env.El("stroke").RemoveAttribute("d")
}

// Expect shows that the picture is waiting for a partition line, or for a click on a member.
func (s *Stage) Expect(stroke, member bool) {
	s.network.drawing = stroke
	s.canvas.ToggleClass("drawing", stroke)
	s.canvas.ToggleClass("picking", member)
}

// Locate returns where the subject of a menu is in the window, if the picture shows it.
func (s *Stage) Locate(p action.Popup) (box scene.Rect, shown bool) {
	if s.picture == nil || s.picture.Network == nil {
		return box, false
	}
	shape := s.findShape(func(shape *scene.Shape) bool {
		return shape.Message != 0 && scene.MessageID(shape.Message) == p.Subject ||
			shape.From == p.Subject && shape.To == p.To && p.To != ""
	})
	if shape != nil {
		at := s.layers[shape.Layer].region.Element(shape.ID).Center()
		return scene.Rect{X: at.X - 40, Y: at.Y - 20, W: 80, H: 40}, true
	}
	for _, button := range s.env.El("machines").FindAll("button") {
		if button.GetAttribute("data-m") == p.Subject {
			return button.Box(), true
		}
	}
	return box, false
}

// FocusMachine moves the focus to the next (1) or previous (-1) machine.
func (s *Stage) FocusMachine(by int) {
	buttons := s.env.El("machines").FindAll("button")
	if at := slices.IndexFunc(buttons, dom.Focused().Is); at >= 0 {
		buttons[(at+by+len(buttons))%len(buttons)].Focus()
	}
}
