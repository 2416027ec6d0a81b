// Package stage shows the current view and handles input on it. It knows no particular view: it paints a
// picture.Picture, and lays real controls over it, because the drawing itself is hidden from screen readers.
package stage

import (
	"math"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/ui/glossary"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Machines returns the buttons over the members, API servers and clients. They are one tab stop: the one named by stop,
// or else the first.
func Machines(f *wire.Frame, l *scene.Layout, stop string) (buttons []h.Node) {
	if l == nil {
		return nil
	}
	add := func(name, class string, box scene.Rect, label string, parts ...any) {
		b := h.Button(action.Activate{Machine: name}, h.Key(name), h.Class(class), h.Attr("data-m", name), placed(box),
			h.Attr("aria-haspopup", "menu"), h.Label(label))
		b.With(parts...)
		buttons = append(buttons, b)
	}
	for i := range f.Members {
		m := &f.Members[i]
		if at, ok := l.Member(m.Name); ok {
			add(m.Name, "hit-m", around(at, l.R+3), machine.MemberLabel(m), h.Title(glossary.Define(m.Role.String())))
		}
	}
	for i := range f.Servers {
		s := &f.Servers[i]
		if at, ok := l.Server(s.Name); ok {
			add(s.Name, "hit-m", around(at, l.Dial+3), machine.ServerLabel(s))
		}
	}
	for i := range f.Clients {
		c := &f.Clients[i]
		if box, ok := l.Client(c.Name); ok {
			add(c.Name, "hit-c", box, machine.ClientLabel(c))
		}
	}
	return withTabStop(buttons, stop)
}

// Spots returns the buttons over a picture's spots. They are one tab stop too.
func Spots(spots []picture.Spot, stop string) []h.Node {
	buttons := make([]h.Node, len(spots))
	for i, s := range spots {
		class := "spot"
		if s.Round {
			class = "spot round"
		}
		_, opensMenu := s.Action.(action.Menu)
		buttons[i] = h.Button(s.Action, h.Key(s.ID), h.Class(class), h.Attr("data-spot", s.ID), placed(s.Box),
			h.Label(s.Label), h.Title(s.Label), h.If(opensMenu, h.Attr("aria-haspopup", "menu")),
			h.If(s.Machine != "", h.Attr("data-machine", s.Machine)))
		buttons[i].Unique = true // A reused button would keep the focus for another spot.
	}
	return withTabStop(buttons, stop)
}

func withTabStop(buttons []h.Node, key string) []h.Node {
	stop := max(0, slices.IndexFunc(buttons, func(b h.Node) bool { return b.Key == key }))
	for i := range buttons {
		buttons[i].With(h.TabStop(i == stop))
	}
	return buttons
}

// Slider returns the control over a picture's handle.
func Slider(handle *picture.Handle) []h.Node {
	if handle == nil || len(handle.Stops) == 0 {
		return nil
	}
	return h.List(widget.Handle(handle, h.Class("handle"), placed(handle.Box), h.Title(handle.Label)))
}

// Sliders returns the inputs of a picture's sliders.
func Sliders(sliders []picture.Slider) (nodes []h.Node) {
	for i, s := range sliders {
		nodes = append(nodes, h.El("label", h.Class("dial"), placed(s.Box), h.El("span", s.Label),
			h.El("b", h.Decorative(), s.Value),
			widget.Range(s.Current, len(s.Stops)-1, h.Attr("name", strconv.Itoa(i)), h.Attr("aria-valuetext", s.Value))))
	}
	return nodes
}

// nearestStop returns the position of the stop that is nearest to x.
func nearestStop(stops []picture.Stop, x float64) (nearest int) {
	for i := range stops {
		if math.Abs(stops[i].X-x) < math.Abs(stops[nearest].X-x) {
			nearest = i
		}
	}
	return nearest
}

func around(at scene.Point, radius float64) scene.Rect {
	return scene.Rect{X: at.X - radius, Y: at.Y - radius, W: 2 * radius, H: 2 * radius}
}

func placed(r scene.Rect) any {
	return h.Attr("style", "left:"+h.Px(r.X)+"px;top:"+h.Px(r.Y)+"px;width:"+h.Px(r.W)+"px;height:"+h.Px(r.H)+"px")
}
