package page

import (
	"math"
	"syscall/js"
)

// roving is where the arrows move from button to button, so that the Tab key need not stop at each.
const roving = ".pages, .zoom, .tools, .health, .log, .event-tools, .events, .diagram"

// pressable is what the arrows move to: buttons, also those of a drawing.
const pressable = "button, [role=button]"

// rove moves the focus to the nearest button in the direction of an arrow. It reports whether the key was one for it.
func rove(e, target js.Value) bool {
	toward := map[string][2]float64{"ArrowRight": {1, 0}, "ArrowLeft": {-1, 0}, "ArrowDown": {0, 1},
		"ArrowUp": {0, -1}}[e.Get("key").String()]
	group := target.Call("closest", roving)
	if toward == ([2]float64{}) || !group.Truthy() || !target.Call("matches", pressable).Bool() ||
		e.Get("altKey").Bool() || e.Get("ctrlKey").Bool() || e.Get("metaKey").Bool() {
		return false
	}
	x, y := middle(target)
	buttons := group.Call("querySelectorAll", pressable)
	best, least := js.Null(), math.Inf(1)
	for i := range buttons.Length() {
		b := buttons.Index(i)
		if b.Call("getClientRects").Length() == 0 { // not in sight
			continue
		}
		bx, by := middle(b)
		ahead := (bx-x)*toward[0] + (by-y)*toward[1]
		aside := math.Abs((bx-x)*toward[1]) + math.Abs((by-y)*toward[0])
		if far := ahead + 3*aside; ahead > 1 && far < least {
			best, least = b, far
		}
	}
	if best.Truthy() {
		if focus(best); group.Call("matches", ".diagram").Bool() {
			intoSight(best)
		}
	}
	e.Call("preventDefault")
	return true
}

// middle is the middle of an element in the window.
func middle(el js.Value) (x, y float64) {
	r := el.Call("getBoundingClientRect")
	return r.Get("x").Float() + r.Get("width").Float()/2, r.Get("y").Float() + r.Get("height").Float()/2
}

// intoSight scrolls to an element, as little as it takes.
func intoSight(el js.Value) {
	if el.Get("tagName").String() == "g" { // Firefox takes a group to stand at the corner of its drawing
		el = el.Call("querySelector", "path, rect")
	}
	el.Call("scrollIntoView", js.ValueOf(map[string]any{"block": "nearest"}))
}
