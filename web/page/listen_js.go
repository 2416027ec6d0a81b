package page

import (
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// listen puts a few listeners on the root; they find out by themselves what was meant. Events are taken as the browser
// gives them: dom makes an object of one of fifty types for each, which takes ten times as long, and has none for
// pointers.
func (p *Page) listen() {
	p.on(p.root, "click", p.clicked)
	p.on(p.root, "keydown", p.pressed)
	p.on(p.root, "keyup", func(e js.Value) {
		if p.spaceTaken {
			e.Call("preventDefault") // some browsers press the button only now
			p.spaceTaken = false
		}
	})
	p.on(p.root, "submit", p.submitted)
	p.on(p.root, "change", func(e js.Value) { p.changed(e.Get("target")) })
	p.on(p.root, "contextmenu", p.contextMenu)
	p.on(p.root, "input", func(e js.Value) { p.slid(e.Get("target")) })
	p.on(p.root, "focusin", func(e js.Value) {
		p.stage.keepFocus(e.Get("target"))
		p.tip(e.Get("target"))
	})
	p.on(p.root, "focusout", func(js.Value) { p.show("tip", false) })
	p.on(js.Global(), "hashchange", func(js.Value) { p.planInAddress() })
	p.keeper.listen()
	p.class.listen()
	p.course.listen()
	p.sharing.listen()
	p.console.listen()
	p.stage.listen()
	p.timeline.listen()
	p.panels.diagram.listen()
	p.on(p.raw("dlg-paste"), "close", p.dialogs.pasted)
	p.on(p.raw("dlg-compare"), "close", func(js.Value) { p.ask(wire.Action{Kind: wire.Compare, Text: wire.CompareEnd}) })
	p.raw("fatal-fresh").Set("hidden", true)
}

// tip says what something is that the keyboard has come to, as the browser does where the mouse rests. It has no room
// beside an event, whose title only says that it can be asked.
func (p *Page) tip(target js.Value) {
	title := target.Get("title")
	if title.Type() != js.TypeString || title.String() == "" ||
		!target.Call("matches", ":focus-visible:not(.ev)").Bool() {
		return
	}
	p.setText("tip", title.String())
	p.show("tip", true)
	el := p.raw("tip")
	page, box := el.Get("offsetParent").Call("getBoundingClientRect"), target.Call("getBoundingClientRect")
	side := func(of js.Value, name string) float64 { return of.Get(name).Float() }
	w, h := el.Get("offsetWidth").Float(), el.Get("offsetHeight").Float()
	x, y := side(box, "left")-side(page, "left"), side(box, "bottom")-side(page, "top")+6
	if y+h > side(page, "height") {
		y = side(box, "top") - side(page, "top") - h - 6
	}
	el.Get("style").Set("left", px(max(6, min(x, side(page, "width")-w-6)))+"px")
	el.Get("style").Set("top", px(y)+"px")
}

func (p *Page) clicked(e js.Value) {
	target := e.Get("target")
	if !target.Get("closest").Truthy() {
		return
	}
	p.byMouse = e.Get("detail").Int() > 0
	if el := target.Call("closest", "[data-a]"); el.Truthy() {
		if e.Get("detail").Int() > 0 && el.Get("dataset").Get("m").Truthy() {
			p.stage.takeFocus()
		}
		p.perform(el.Get("dataset").Get("a").String())
		return
	}
	inside := func(id string) bool { return p.raw(id).Call("contains", target).Bool() }
	if p.menu.id != "" && !inside("menu") && !inside("scene") {
		p.menu.close()
	}
}

func (p *Page) pressed(e js.Value) {
	target := e.Get("target")
	switch e.Get("key").String() {
	case "Escape":
		p.show("tip", false)
	case "Tab", "ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown":
		p.byMouse = false
	}
	name := p.nameOf(target)
	if name == "input" && p.console.key(e) {
		return
	}
	if p.menu.key(e) || p.panels.key(e, target) || rove(e, target) {
		return
	}
	tag := target.Get("tagName").String()
	if tag == "g" && e.Get("key").String() == "Enter" { // of a drawing: browsers press buttons of HTML only
		e.Call("preventDefault")
		p.perform(target.Get("dataset").Get("a").String())
		return
	}
	onRange := tag == "INPUT" && target.Get("type").String() == "range"
	control := tag == "BUTTON" || tag == "A" || tag == "SUMMARY" || name == "speed" || name == "key-rev"
	if e.Get("key").String() == " " { // as in players and editors: who uses the mouse does not look where the focus is
		control = (tag == "BUTTON" || tag == "SUMMARY") && !p.byMouse
	}
	press := Press{
		Key: e.Get("key").String(), Shift: e.Get("shiftKey").Bool(), Ctrl: e.Get("ctrlKey").Bool(),
		Alt:        e.Get("altKey").Bool() || e.Get("metaKey").Bool(),
		Typing:     (tag == "INPUT" && !onRange) || tag == "TEXTAREA" || tag == "SELECT",
		Control:    control,
		LettersOff: p.lettersOff,
		Lesson:     p.frame != nil && p.frame.Lesson.ID != "",
		Scrolls:    name == "panel" || name == "events" || name == "lines",
		InDialog:   p.root.Call("querySelector", "dialog[open]").Truthy(),
	}
	press.Question = press.Lesson && p.frame.Lesson.Step == wire.Predict
	if digit, ok := strings.CutPrefix(e.Get("code").String(), "Digit"); ok && e.Get("altKey").Bool() {
		press.Key, press.Alt = "Alt+"+digit, e.Get("metaKey").Bool() // Alt makes other characters of them on some keyboards
	}
	if m := target.Get("dataset"); m.Truthy() && m.Get("m").Type() == js.TypeString {
		press.Member = m.Get("m").String()
	}
	if id, _, _ := strings.Cut(p.menu.id, " "); name == "menu" && member(p.frame, id) != nil {
		press.Member = id // whose keys stand in the menu
	}
	intent := IntentOf(press)
	if strings.HasPrefix(p.sheets.open, "target ") && press.Member != "" && press.Key == "Enter" {
		intent = "pick " + press.Member
	}
	if intent == "" || press.InDialog {
		return
	}
	e.Call("preventDefault")
	e.Call("stopPropagation")
	p.spaceTaken = press.Key == " "
	p.perform(intent)
}

func (p *Page) contextMenu(e js.Value) {
	target := e.Get("target")
	if el := target.Call("closest", "[data-m]"); el.Truthy() {
		e.Call("preventDefault")
		name := el.Get("dataset").Get("m").String()
		p.stage.takeFocus()
		p.offer(name)
	}
}

func (p *Page) submitted(e js.Value) {
	form := e.Get("target")
	switch p.nameOf(form) {
	case "prompt":
		e.Call("preventDefault")
		p.console.enter()
	case "fresh-form":
		if e.Get("submitter").Get("value").String() == "ok" {
			e.Call("preventDefault")
			p.dialogs.start()
		}
	case "op-form":
		e.Call("preventDefault")
		p.sheets.submitOp(form.Get("dataset").Get("verb").String())
		p.byMouse = true // the focus is back on the button that opened the form, and Space should play
	case "plan-form":
		e.Call("preventDefault")
	case "compare-form":
		e.Call("preventDefault")
		p.dialogs.compare(p.raw("compare-typed").Get("value").String())
	case "split-form":
		e.Call("preventDefault")
		p.sheets.split()
		p.byMouse = true
	}
}

func (p *Page) changed(target js.Value) {
	switch p.nameOf(target) {
	case "branch":
		p.perform("goto " + target.Get("value").String())
	case "letters":
		p.lettersOff = !target.Get("checked").Bool()
		p.remember("letters", map[bool]string{true: "off", false: "on"}[p.lettersOff])
	case "share-from":
		p.sharing.choose(target.Get("value").String())
	case "run-file":
		if files := target.Get("files"); files.Length() > 0 {
			p.sharing.read(files.Index(0))
			target.Set("value", "") // so that the same can be chosen again
		}
	case "compare-change":
		p.dialogs.compare(target.Get("value").String())
	case "compare-at":
		p.perform("align " + target.Get("value").String())
	case "key-from":
		p.perform("look from " + target.Get("value").String())
	}
	if p.raw("plan-form").Call("contains", target).Bool() {
		p.dialogs.replan()
	}
	switch target.Get("name").String() {
	case "far":
		p.sheets.prepareSplit(p.sheets.farSide())
	case "run-name":
		p.keeper.rename(strings.TrimPrefix(p.nameOf(target), "name-"), target.Get("value").String())
	}
}

func (p *Page) slid(target js.Value) {
	switch p.nameOf(target) {
	case "input":
		p.console.fit()
	case "find":
		p.perform("find " + target.Get("value").String())
	case "speed":
		p.perform("speed " + target.Get("value").String())
	case "key-rev":
		p.perform("look rev " + target.Get("value").String())
	case "seek":
		p.perform("seek " + target.Get("value").String())
	}
}
