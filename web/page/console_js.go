package page

import (
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// maxLines is how many console lines are kept.
const maxLines = 400

// console is the line that is typed, and the lines that were printed.
type console struct {
	*instance
	history History
	typed   bool // the last command was typed here: an answer of several lines opens the output
}

// enter sends what was typed.
func (p *console) enter() {
	input := p.raw("input")
	text := strings.TrimSpace(input.Get("value").String())
	if text == "clear" {
		input.Set("value", "")
		p.clear()
		return
	}
	input.Set("value", "")
	p.fit()
	p.send(text)
}

// send carries a line out as if it had been typed.
func (p *console) send(text string) {
	if text != "" {
		p.history.Add(text)
	}
	p.typed = true
	p.perform("typed " + text) // an empty line ends a list of a transaction that is being typed
}

// key handles history and completion while the console has the focus.
func (p *console) key(e js.Value) bool {
	input := p.raw("input")
	now := input.Get("value").String()
	switch e.Get("key").String() {
	case "Enter":
		if e.Get("shiftKey").Bool() || e.Get("isComposing").Bool() {
			return false // another line
		}
		p.enter()
	case "ArrowUp", "ArrowDown":
		by := 1
		if e.Get("key").String() == "ArrowUp" {
			by = -1
		}
		if strings.Contains(now, "\n") && !p.history.Holds(now) {
			return false // between the lines of what is being typed
		}
		input.Set("value", p.history.Move(by, now))
		p.fit()
	case "r":
		if !e.Get("ctrlKey").Bool() {
			return false
		}
		line, ok := p.history.Search(now)
		if !ok {
			p.setText("last", "no earlier line with "+p.history.query)
		}
		input.Set("value", line)
		p.fit()
	case "Tab":
		if now == "" || e.Get("shiftKey").Bool() {
			return false // Tab leaves an empty field, as everywhere
		}
		p.ask(wire.Action{Kind: wire.Complete, Text: now})
	default:
		return false
	}
	e.Call("preventDefault")
	return true
}

// inputRows is how many lines of the console's input are shown at once.
const inputRows = 8

// fit makes the field as high as what is typed, up to a limit.
func (p *console) fit() {
	input := p.raw("input")
	input.Set("rows", min(1+strings.Count(input.Get("value").String(), "\n"), inputRows))
}

// complete takes the engine's completions: what they share is typed, and when there are several they are shown.
func (p *console) complete(options []string) {
	input := p.raw("input")
	if focused().Equal(input) {
		input.Set("value", completed(input.Get("value").String(), options))
	}
	if len(options) > 1 {
		p.print([]wire.Line{{Kind: wire.LineNote, Text: strings.Join(options, "\n")}})
		p.open()
	}
}

// print adds to the console's output, and shows the last in short beside the input.
func (p *console) print(list []wire.Line) {
	if len(list) == 0 {
		return
	}
	out := p.raw("lines")
	var html []byte
	for _, l := range list {
		n := h("div", class(l.Kind.String()), l.Text)
		html = n.HTML(html, &p.options)
	}
	out.Call("insertAdjacentHTML", "beforeend", string(html))
	for extra := out.Get("childElementCount").Int() - maxLines; extra > 0; extra-- {
		out.Get("firstElementChild").Call("remove")
	}
	out.Set("scrollTop", 1e7)
	last := list[len(list)-1]
	for _, l := range list {
		if l.Kind == wire.LinePage {
			p.open()
		}
		if l.Kind == wire.LineErr {
			last = l
		}
	}
	text, _, more := strings.Cut(last.Text, "\n")
	if more && p.typed && last.Kind != wire.LineTyped {
		p.open()
	}
	if more {
		text += " …"
	}
	p.measure()
	p.setText("last", text)
	p.raw("last").Set("className", "last "+last.Kind.String())
	if p.raw("lines").Get("hidden").Bool() && (last.Kind == wire.LineErr || last.Kind == wire.LineOut) {
		p.setText("live", last.Text) // the output is a live region too, but only while it is open
	}
}

// clear takes all output away.
func (p *console) clear() {
	p.raw("lines").Set("textContent", "")
	p.setText("last", "")
}

func (p *console) open() {
	if p.raw("lines").Get("hidden").Bool() {
		p.toggle()
	}
}

// leave closes the output and goes back to the picture.
func (p *console) leave() {
	if !p.raw("lines").Get("hidden").Bool() {
		p.toggle()
	}
	focus(p.find("stage"))
}

func (p *console) toggle() {
	open := p.raw("lines").Get("hidden").Bool()
	p.show("lines", open)
	p.raw("prompt").Call("querySelector", "[data-a=lines]").Call("setAttribute", "aria-expanded", flag(open))
	p.raw("app").Call("toggleAttribute", "data-lines", open)
	p.raw("lines").Set("scrollTop", 1e7)
	p.measure()
}

// measure says how much of the longest line is hidden at the right.
func (p *console) measure() {
	el := p.raw("lines")
	hidden := el.Get("scrollWidth").Int() - el.Get("clientWidth").Int() - el.Get("scrollLeft").Int()
	em := 7.5 // about the width of a character
	n := int(float64(hidden) / em)
	p.show("wider", n > 0)
	p.setText("wider", count(n, "more character")+" ›")
}

// wider scrolls to what is hidden at the right.
func (p *console) wider() {
	el := p.raw("lines")
	el.Set("scrollLeft", el.Get("scrollLeft").Int()+el.Get("clientWidth").Int()/2)
}

// consoleLeast is how low the output may become, px; its highest is a share of the page that the style sheet sets.
const consoleLeast = 60

// resize makes the output higher by so many px.
func (p *console) resize(by float64) {
	el := p.raw("lines")
	el.Get("style").Set("height", px(max(consoleLeast, el.Get("offsetHeight").Float()+by))+"px")
	share := 100 * el.Get("offsetHeight").Int() / js.Global().Get("innerHeight").Int()
	p.raw("grip").Call("setAttribute", "aria-valuenow", share)
	p.measure()
}

// listen lets the grip above the output change its height, by dragging and by the arrows.
func (p *console) listen() {
	grip := p.raw("grip")
	p.on(p.raw("lines"), "scroll", func(js.Value) { p.measure() })
	p.on(grip, "pointerdown", func(e js.Value) { grip.Call("setPointerCapture", e.Get("pointerId")) })
	p.on(grip, "pointermove", func(e js.Value) {
		if e.Get("buttons").Int() != 0 {
			p.resize(-e.Get("movementY").Float())
		}
	})
	p.on(grip, "keydown", func(e js.Value) {
		by := map[string]float64{"ArrowUp": 20, "ArrowDown": -20}[e.Get("key").String()]
		if by != 0 {
			p.resize(by)
			e.Call("preventDefault")
			e.Call("stopPropagation")
		}
	})
}
