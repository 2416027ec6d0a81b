package dom

import (
	"syscall/js"

	"honnef.co/go/js/dom/v2"

	"github.com/etcdscope/etcdscope/web/scene"
)

// Element is an element of the document. The zero value is no element.
type Element struct{ *dom.BasicHTMLElement }

// Wrap returns the element for a JavaScript value, which may be null.
func Wrap(v js.Value) Element {
	if !v.Truthy() {
		return Element{}
	}
	return Element{&dom.BasicHTMLElement{BasicElement: &dom.BasicElement{BasicNode: &dom.BasicNode{Value: v}}}}
}

// Document returns the document.
func Document() js.Value { return js.Global().Get("document") }

// ByID returns the element with an ID.
func ByID(id string) Element { return Wrap(Document().Call("getElementById", id)) }

// Create returns a new element.
func Create(tag string) Element { return Wrap(Document().Call("createElement", tag)) }

// Focused returns the element that has the focus.
func Focused() Element { return Wrap(Document().Get("activeElement")) }

// Exists reports whether there is an element.
func (e Element) Exists() bool { return e.BasicHTMLElement != nil }

// Is reports whether two elements are the same.
func (e Element) Is(other Element) bool { return e.Exists() && other.Exists() && e.Equal(other.Value) }

// Contains reports whether another element is this one or inside it.
func (e Element) Contains(other Element) bool {
	return other.Exists() && e.Call("contains", other.Value).Bool()
}

// Closest returns the nearest element that matches a selector, starting with this one.
func (e Element) Closest(selector string) Element { return Wrap(e.Call("closest", selector)) }

// Parent returns the parent element.
func (e Element) Parent() Element { return Wrap(e.Get("parentElement")) }

// Position returns how many elements precede this one in its parent.
func (e Element) Position() (n int) {
	for v := e.Get("previousElementSibling"); v.Truthy(); v = v.Get("previousElementSibling") {
		n++
	}
	return n
}

// Find returns the first descendant that matches a selector.
func (e Element) Find(selector string) Element { return Wrap(e.Call("querySelector", selector)) }

// FindAll returns all descendants that match a selector.
func (e Element) FindAll(selector string) []Element {
	found := e.Call("querySelectorAll", selector)
	list := make([]Element, found.Length())
	for i := range list {
		list[i] = Wrap(found.Index(i))
	}
	return list
}

// Field gives access to the value of an input, a select or a textarea.
func (e Element) Field() *dom.HTMLInputElement {
	return &dom.HTMLInputElement{BasicHTMLElement: e.BasicHTMLElement}
}

// Toggle adds or removes a boolean attribute.
func (e Element) Toggle(attribute string, on bool) { e.Call("toggleAttribute", attribute, on) }

// ToggleClass adds or removes a class.
func (e Element) ToggleClass(class string, on bool) {
	if on {
		e.Class().Add(class)
	} else {
		e.Class().Remove(class)
	}
}

// SetStyle sets a CSS property.
func (e Element) SetStyle(property, value string) { e.Style().SetProperty(property, value, "") }

// SetPixels sets a CSS property to a length.
func (e Element) SetPixels(property string, v float64) { e.SetStyle(property, scene.Fixed(v, 1)+"px") }

// Show shows or hides the element.
func (e Element) Show(on bool) { e.Toggle("hidden", !on) }

// Hidden reports whether Show has hidden the element.
func (e Element) Hidden() bool { return e.HasAttribute("hidden") }

// Rendered reports whether the element takes up space, which the style sheet may prevent.
func (e Element) Rendered() bool { return e.Call("getClientRects").Length() > 0 }

// Box returns the element's place in the window.
func (e Element) Box() scene.Rect {
	r := e.GetBoundingClientRect()
	return scene.Rect{X: r.X(), Y: r.Y(), W: r.Width(), H: r.Height()}
}

// Center returns the middle of the element's place in the window.
func (e Element) Center() scene.Point {
	r := e.Box()
	return scene.Point{X: r.X + r.W/2, Y: r.Y + r.H/2}
}

// FocusInPlace moves the focus to the element without scrolling.
func (e Element) FocusInPlace() {
	if e.Exists() {
		e.Call("focus", map[string]any{"preventScroll": true})
	}
}

// Reveal scrolls as little as it takes to bring the element into view.
func (e Element) Reveal() { e.Call("scrollIntoView", map[string]any{"block": "nearest"}) }

// Scroll returns how far the element is scrolled.
func (e Element) Scroll() scene.Point {
	return scene.Point{X: e.Get("scrollLeft").Float(), Y: e.Get("scrollTop").Float()}
}

// ScrollTo scrolls the element. The browser limits the position to what is possible.
func (e Element) ScrollTo(p scene.Point) { e.Call("scrollTo", p.X, p.Y) }

// Viewport returns the size of the element's visible content.
func (e Element) Viewport() scene.Size {
	return scene.Size{W: e.Get("clientWidth").Float(), H: e.Get("clientHeight").Float()}
}

// Unseen returns how much content there is to the right of and below the viewport.
func (e Element) Unseen() scene.Size {
	at, seen := e.Scroll(), e.Viewport()
	return scene.Size{W: e.Get("scrollWidth").Float() - seen.W - at.X, H: e.Get("scrollHeight").Float() - seen.H - at.Y}
}

// IsOpen reports whether a dialog is open.
func (e Element) IsOpen() bool { return e.HasAttribute("open") }

// ShowModal opens a dialog unless it is open.
func (e Element) ShowModal() {
	if !e.IsOpen() {
		e.Call("showModal")
	}
}

// Close closes a dialog.
func (e Element) Close() { e.Call("close") }
