package page

import (
	"math"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/scene"
)

// menu is the menu of a member, a client or a message, beside it.
type menu struct {
	*instance
	stage  *stage
	id     string // whose menu is open; "": none
	opener opener
}

// openFor opens the menu of a member, a client or a message; "" closes what is open.
func (p *menu) openFor(id string) {
	nodes := menuFor(p.frame, id)
	if nodes == nil {
		if id == "" {
			p.close()
		}
		return
	}
	if p.id == "" { // else it is another page of the menu that is open
		p.opener.hold()
	}
	p.id = id
	p.regions["menu"].paint(nodes)
	el := p.raw("menu")
	el.Call("setAttribute", "role", "menu")
	el.Call("setAttribute", "aria-label", id)
	p.show("menu", true)
	p.place(el)
	if p.opener.el.Equal(p.find("stage")) { // by a mouse: no line is chosen, and Space goes on to play or pause
		focus(el)
	} else if first := el.Call("querySelector", "button"); first.Truthy() {
		focus(first)
	}
}

// paint shows a newer frame in the menu, or closes it when what it belongs to is gone.
func (p *menu) paint() {
	if p.id == "" {
		return
	}
	if nodes := menuFor(p.frame, p.id); nodes != nil {
		p.regions["menu"].paint(nodes)
	} else {
		p.close()
	}
}

// place puts the menu beside what it belongs to, within the page: to the right of a member, above a button.
func (p *menu) place(el js.Value) {
	page := el.Get("offsetParent").Call("getBoundingClientRect")
	left, top := page.Get("left").Float(), page.Get("top").Float()
	width, height := page.Get("width").Float(), page.Get("height").Float()
	w, h := el.Get("offsetWidth").Float(), el.Get("offsetHeight").Float()
	var x, y float64
	if id, _, _ := strings.Cut(p.id, " "); id == "tools" || id == "transport" || id == "zoom" {
		box := p.opener.el.Call("getBoundingClientRect")
		x, y = box.Get("left").Float()-left, box.Get("top").Float()-top-h-6
	} else {
		at, off := p.stage.anchor(id)
		canvas := p.raw("canvas").Call("getBoundingClientRect")
		at.X, at.Y = at.X+canvas.Get("left").Float()-left, at.Y+canvas.Get("top").Float()-top
		x, y = at.X+off, at.Y-30
		if off < 0 || x+w > width-6 {
			x = at.X - math.Abs(off) - w
		}
		// A message travels between its neighbours.
		if pill := p.raw("scene").Call("querySelector", ".msg[data-id='"+id+"']"); pill.Truthy() {
			_, level := middle(pill)
			at.Y = level - top
			const clear = 28 // px from the middle of its pill
			for _, to := range [...]scene.Point{{X: x, Y: y}, {X: at.X - w/2, Y: at.Y + clear},
				{X: at.X - w/2, Y: at.Y - clear - h}, {X: at.X - math.Abs(off) - w, Y: y}} {
				if to.Y >= 0 && to.Y+h <= height && !p.covers(scene.Rect{X: left + to.X, Y: top + to.Y, W: w, H: h}) {
					x, y = to.X, to.Y
					break
				}
			}
		}
	}
	style := el.Get("style")
	style.Set("left", px(max(6, min(width-w-6, x)))+"px")
	style.Set("top", px(max(6, min(height-h-6, y)))+"px")
}

// covers reports whether the middle of a member or a client lies in a part of the window.
func (p *menu) covers(r scene.Rect) bool {
	for list, i := p.raw("overlay").Call("querySelectorAll", "[data-m]"), 0; i < list.Length(); i++ {
		if x, y := middle(list.Index(i)); r.Overlaps(scene.Rect{X: x, Y: y, W: 1, H: 1}) {
			return true
		}
	}
	return false
}

func (p *menu) close() {
	if p.id == "" {
		return
	}
	inside := p.raw("menu").Call("contains", focused()).Bool()
	p.id = ""
	p.show("menu", false)
	if inside {
		p.opener.giveBack()
	}
}

// key moves within the open menu.
func (p *menu) key(e js.Value) bool {
	if p.id == "" {
		return false
	}
	by := 0
	switch e.Get("key").String() {
	case "ArrowDown", "ArrowRight":
		by = 1
	case "ArrowUp", "ArrowLeft":
		by = -1
	case "Tab":
		p.close()
		return false
	default:
		return false
	}
	items := p.raw("menu").Call("querySelectorAll", "button")
	n, at := items.Length(), focused()
	if at.Equal(p.raw("menu")) {
		focus(items.Index((n + min(by, 0)) % n)) // to the first or the last
	}
	for i := range n {
		if items.Index(i).Equal(at) {
			focus(items.Index((i + by + n) % n))
			break
		}
	}
	e.Call("preventDefault")
	return true
}
