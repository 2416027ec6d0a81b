package dom

import (
	"syscall/js"

	"honnef.co/go/js/dom/v2"

	"github.com/etcdscope/etcdscope/web/scene"
)

// Event is an event of any type. The methods for modifier keys also work for pointer and wheel events.
type Event struct{ *dom.KeyboardEvent }

func wrapEvent(v js.Value) Event {
	return Event{&dom.KeyboardEvent{BasicEvent: &dom.BasicEvent{Value: v}}}
}

// Target returns the element that the event was sent to.
func (e Event) Target() Element { return Wrap(e.Get("target")) }

// Mouse gives access to the properties of a click, pointer or wheel event.
func (e Event) Mouse() *dom.WheelEvent {
	return &dom.WheelEvent{MouseEvent: &dom.MouseEvent{UIEvent: &dom.UIEvent{BasicEvent: e.BasicEvent}}}
}

// Point returns the pointer's place in the window.
func (e Event) Point() scene.Point {
	return scene.Point{X: e.Get("clientX").Float(), Y: e.Get("clientY").Float()}
}

// PointerID tells the pointers of a gesture apart.
func (e Event) PointerID() int { return e.Get("pointerId").Int() }

// ByTouch reports whether the pointer is a finger.
func (e Event) ByTouch() bool { return e.Get("pointerType").String() == "touch" }

// ByPointer reports whether a click came from a pointer rather than from a key.
func (e Event) ByPointer() bool { return e.Get("detail").Int() > 0 }

// Modified reports whether Ctrl, Alt or Meta is held.
func (e Event) Modified() bool { return e.CtrlKey() || e.AltKey() || e.MetaKey() }

// Capture sends the pointer's later events to an element, wherever the pointer goes.
func (e Event) Capture(to Element) { to.Call("setPointerCapture", e.PointerID()) }

// Consume keeps the browser and other listeners from acting on the event.
func (e Event) Consume() {
	e.PreventDefault()
	e.StopPropagation()
}
