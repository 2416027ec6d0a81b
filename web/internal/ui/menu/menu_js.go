package menu

import (
	"cmp"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Menu is the one popup menu of a page.
type Menu struct {
	env     *ui.Env
	items   func() []h.Node // nil while it is closed
	popup   action.Popup    // what it shows, unless that is a view's own menu
	opener  dom.Element     // had the focus before
	trigger dom.Element     // the button that it hangs from, if any
}

// New returns a closed menu.
func New(env *ui.Env) *Menu { return &Menu{env: env} }

// IsOpen reports whether the menu is open.
func (m *Menu) IsOpen() bool { return m.items != nil }

// Subject returns the machine or message whose menu is open, or "".
func (m *Menu) Subject() string { return m.popup.Subject }

// Trigger returns the control that opened the menu, if one did.
func (m *Menu) Trigger() dom.Element { return m.trigger }

// OpenFrom opens the menu below or above the control that was just used, or closes it if it is open there. Items is
// called again for each frame, and returns nil when the menu's subject is gone.
func (m *Menu) OpenFrom(popup action.Popup, items func() []h.Node) {
	trigger := m.env.Trigger
	if m.env.El("menu").Contains(trigger) {
		trigger = m.trigger // The menu leads to another one.
	} else if m.IsOpen() && trigger.Is(m.trigger) {
		m.Close()
		return
	}
	if !m.show(popup, items) {
		return
	}
	anchor := m.env.El("tools").Box()
	m.trigger = trigger
	if trigger.Exists() && trigger.Rendered() {
		anchor = trigger.Box()
		trigger.SetAttribute("aria-expanded", "true")
	}

	size, page := m.env.El("menu").Box(), m.env.El("page").Box()
	at := scene.Point{X: anchor.X, Y: anchor.Y + anchor.H + gap}
	if at.X+size.W > page.X+page.W-gap {
		at.X = anchor.X + anchor.W - size.W
	}
	task := m.env.El("drawer").Find(".your-turn") // A learner needs to read it in order to choose.
	hidesTask := task.Exists() && m.within(at, size, page).Overlaps(task.Box()) && anchor.Y-page.Y > size.H+2*gap
	overflows := at.Y+size.H > page.Y+page.H-gap
	inLowerHalf := anchor.Y-page.Y > page.H/2
	if hidesTask || overflows && inLowerHalf {
		at.Y = anchor.Y - gap - size.H
	}
	m.moveTo(at)
}

// OpenBeside opens the menu next to something in the picture, on a side where it covers no member if there is one.
func (m *Menu) OpenBeside(popup action.Popup, items func() []h.Node, subject scene.Rect) {
	const subjectWeight = 100 // Covering the subject counts as much as covering this many other machines.
	if !m.show(popup, items) {
		return
	}
	size, page := m.env.El("menu").Box(), m.env.El("page").Box()
	centered := subject.X + (subject.W-size.W)/2
	places := []scene.Point{{X: subject.X + subject.W + 2*gap, Y: subject.Y},
		{X: subject.X - 2*gap - size.W, Y: subject.Y},
		{X: centered, Y: subject.Y + subject.H + gap}, {X: centered, Y: subject.Y - gap - size.H}}
	best, least := places[0], math.MaxInt
	for _, at := range places {
		box := m.within(at, size, page)
		covered := 0
		if box.Overlaps(subject) {
			covered = subjectWeight
		}
		for _, other := range m.env.El("machines").FindAll("button") {
			if box.Overlaps(other.Box()) {
				covered++
			}
		}
		if covered < least {
			best, least = at, covered
		}
	}
	m.moveTo(best)
}

// gap is the menu's distance from its anchor and from the edges of the page, in pixels.
const gap = 6

func (*Menu) within(at scene.Point, size, page scene.Rect) scene.Rect {
	return scene.Rect{X: max(page.X+gap, min(at.X, page.X+page.W-size.W-gap)),
		Y: max(page.Y+gap, min(at.Y, page.Y+page.H-size.H-gap)), W: size.W, H: size.H}
}

func (m *Menu) moveTo(at scene.Point) {
	el, page := m.env.El("menu"), m.env.El("page").Box()
	box := m.within(at, el.Box(), page)
	el.SetPixels("left", box.X-page.X)
	el.SetPixels("top", box.Y-page.Y)
}

func (m *Menu) show(popup action.Popup, items func() []h.Node) bool {
	nodes := items()
	if nodes == nil {
		return false
	}
	el := m.env.El("menu")
	if !el.Contains(dom.Focused()) {
		m.opener = dom.Focused()
	}
	m.release()
	m.items, m.popup = items, popup
	m.env.Paint("menu", nodes)
	el.SetAttribute("data-kind", string(popup.Kind))
	el.SetAttribute("aria-label", cmp.Or(m.env.Names().Show(popup.Subject), tr.T("Menu")))
	el.SetPixels("left", 0) // Its last place may leave it too little room to be measured.
	el.Show(true)
	el.ScrollTo(scene.Point{})
	if first := el.Find("button"); first.Exists() && !m.opener.Is(m.env.El("stage")) {
		first.FocusInPlace()
	} else {
		el.FocusInPlace() // After a click in the picture no item is chosen, so Space still plays and pauses.
	}
	return true
}

func (m *Menu) release() {
	if m.trigger.Exists() {
		m.trigger.RemoveAttribute("aria-expanded")
	}
	m.trigger = dom.Element{}
}

// Paint shows the current frame in the menu, or closes it if its subject is gone.
func (m *Menu) Paint() {
	if !m.IsOpen() {
		return
	}
	if nodes := m.items(); nodes != nil {
		m.env.Paint("menu", nodes)
	} else {
		m.Close()
	}
}

// Close closes the menu and gives the focus back.
func (m *Menu) Close() {
	if !m.IsOpen() {
		return
	}
	el := m.env.El("menu")
	hadFocus := el.Contains(dom.Focused())
	m.items, m.popup = nil, action.Popup{}
	m.release()
	el.Show(false)
	if hadFocus {
		m.opener.FocusInPlace()
	}
}

// Key moves through the open menu, and reports whether it has used the key.
func (m *Menu) Key(e dom.Event) bool {
	if m.IsOpen() && e.Key() == "Tab" {
		m.Close()
	}
	toward := ui.Direction(e)
	by := int(toward.X + toward.Y)
	toEnd := e.Key() == "Home" || e.Key() == "End"
	if !m.IsOpen() || by == 0 && !toEnd {
		return false
	}
	e.PreventDefault()
	items := m.env.El("menu").FindAll("[role^=menuitem]")
	at := slices.IndexFunc(items, dom.Focused().Is)
	switch {
	case e.Key() == "End":
		at = len(items) - 1
	case toEnd || at < 0 && by < 0:
		at = 0
	}
	if len(items) > 0 {
		items[(at+by+len(items))%len(items)].Focus()
	}
	return true
}
