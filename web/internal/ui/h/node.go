// Package h describes HTML as values. It needs no browser, so most of the page is tested natively and can be
// prerendered.
//
//	h.El("li", h.Key("e17"), h.Button(action.Seek(at), h.Class("link"), "n2 voted"))
package h

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Node is an element, or a text if Tag is "". Text is escaped when it is written.
//
// A style attribute only takes effect on the outermost nodes of a region.
type Node struct {
	Tag   string
	Key   string // identifies the node among its siblings from one frame to the next
	Attrs []scene.Attr
	Kids  []Node
	Text  string

	Action action.Action // what a click on it does
	Unique bool          // its element is never reused for another key, which would start a transition
}

type key string

// These functions return interface values because a conversion at each of their many calls makes the binary larger.

// Key sets a node's key.
func Key(k string) any { return key(k) }

// Attr sets an attribute.
func Attr(name, value string) any { return scene.Attr{Name: name, Value: value} }

// Class sets the class attribute.
func Class(classes string) any { return Attr("class", classes) }

// ID sets the id attribute.
func ID(name string) any { return Attr("id", name) }

// Role sets the ARIA role.
func Role(role string) any { return Attr("role", role) }

// Label sets the name that screen readers announce.
func Label(name string) any { return Attr("aria-label", name) }

// Title sets the tooltip.
func Title(tooltip string) any { return Attr("title", tooltip) }

// Decorative hides a node from screen readers.
func Decorative() any { return Attr("aria-hidden", "true") }

// State sets an ARIA state such as aria-pressed.
func State(name string, on bool) any { return Attr(name, strconv.FormatBool(on)) }

// Flag sets a boolean attribute such as checked.
func Flag(name string, on bool) any { return If(on, Attr(name, "")) }

// TabStop says whether the Tab key stops at a node. The arrow keys reach the others in its group.
func TabStop(stop bool) any {
	if stop {
		return Attr("tabindex", "0")
	}
	return Attr("tabindex", "-1")
}

// If returns a part only if a condition holds.
func If(condition bool, part any) any {
	if condition {
		return part
	}
	return nil
}

// Px formats a length or a coordinate.
func Px(v float64) string { return scene.Fixed(v, 1) }

// Text returns a text node.
func Text(s string) Node { return Node{Text: s} }

// El returns an element. Its parts are attributes, a key, an action, strings, Nodes and slices of Nodes.
func El(tag string, parts ...any) Node {
	n := Node{Tag: tag}
	n.With(parts...)
	return n
}

// With adds parts to an element.
func (n *Node) With(parts ...any) {
	for _, p := range parts {
		switch p := p.(type) {
		case scene.Attr:
			n.Attrs = append(n.Attrs, p)
		case key:
			n.Key = string(p)
		case string:
			n.Add(Text(p))
		case Node:
			n.Add(p)
		case []Node:
			for _, kid := range p {
				n.Add(kid)
			}
		case action.Action:
			n.Action = p
			n.Attrs = append(n.Attrs, scene.Attr{Name: "data-a", Value: action.Describe(p)})
		}
	}
}

// Add appends a child. It drops empty texts and joins adjacent ones, so that a node has exactly the children that a
// browser makes of its HTML.
func (n *Node) Add(kid Node) {
	if kid.Tag == "" {
		if kid.Text == "" {
			return
		}
		if last := len(n.Kids) - 1; last >= 0 && n.Kids[last].Tag == "" {
			n.Kids[last].Text += kid.Text
			return
		}
	}
	n.Kids = append(n.Kids, kid)
}

// List returns its parts as a list of siblings.
func List(parts ...any) []Node { return El("", parts...).Kids }

// Get returns the value of an attribute.
func (n *Node) Get(name string) (value string, ok bool) {
	for _, a := range n.Attrs {
		if a.Name == name {
			return a.Value, true
		}
	}
	return "", false
}

// HTML appends the node's markup to b, with the IDs of one page.
func (n *Node) HTML(b []byte, o *options.Options) []byte {
	if n.Tag == "" {
		return append(b, scene.Escape(n.Text)...)
	}
	b = append(append(b, '<'), n.Tag...)
	for _, a := range n.Attrs {
		if a.Name == "style" {
			continue // A strict content policy forbids it in markup, so package patch sets it separately.
		}
		b = append(append(append(b, ' '), a.Name...), `="`...)
		b = append(append(b, scene.Escape(o.Attribute(a.Name, a.Value))...), '"')
	}
	b = append(b, '>')
	switch n.Tag {
	case "input", "br", "hr", "img":
		return b
	}
	for i := range n.Kids {
		b = n.Kids[i].HTML(b, o)
	}
	return append(append(append(b, "</"...), n.Tag...), '>')
}

// HTML returns the markup of a list of nodes, for the only page of a document.
func HTML(nodes []Node) string {
	var b []byte
	for i := range nodes {
		b = nodes[i].HTML(b, &options.Options{})
	}
	return string(b)
}

// Icon returns a symbol from the sprite in index.html.
func Icon(name string) Node {
	return El("svg", Class("i"), Decorative(), El("use", Attr("href", "#i-"+name)))
}

// Button returns a button that carries out an action.
func Button(a action.Action, parts ...any) Node {
	n := El("button", Attr("type", "button"), a)
	n.With(parts...)
	return n
}

// Still returns the shapes of a picture in which no script moves anything, from the lowest layer up.
func Still(shapes []scene.Shape) []Node {
	nodes := make([]Node, 0, len(shapes))
	for layer := range scene.Layers {
		for _, s := range shapes {
			if s.Layer == layer {
				s.At, s.Shift, s.Path = scene.Point{X: s.At.X + s.Shift.X, Y: s.At.Y + s.Shift.Y}, scene.Point{}, nil
				nodes = append(nodes, Shape(&s))
			}
		}
	}
	return nodes
}

// Shape returns a shape of a picture as an SVG group.
func Shape(s *scene.Shape) Node {
	n := Node{Tag: "g", Key: s.ID, Kids: make([]Node, 0, len(s.Body)+1), Unique: s.Path == nil}
	n.Attrs = []scene.Attr{{Name: "class", Value: s.Class}, {Name: "data-id", Value: s.ID},
		{Name: "transform", Value: scene.Transform(s)}}
	switch {
	case s.Path != nil || s.Shift != (scene.Point{}):
		n.With(Attr("style", "translate:"+Px(s.Shift.X)+"px "+Px(s.Shift.Y)+"px"))
	case strings.Contains(s.Class, "glide"): // Safari does not animate the attribute.
		n.With(Attr("style", "transform:translate("+Px(s.At.X)+"px,"+Px(s.At.Y)+"px)"))
	}
	for i := range s.Body {
		e := &s.Body[i]
		kid := Node{Tag: e.Tag, Attrs: e.Attrs}
		if e.Text != "" {
			kid.Kids = []Node{Text(e.Text)}
		}
		n.Kids = append(n.Kids, kid)
	}
	if s.Title != "" {
		n.Kids = append(n.Kids, El("title", s.Title))
	}
	return n
}
