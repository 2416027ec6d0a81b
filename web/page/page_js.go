package page

import (
	"runtime/debug"
	"slices"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// Page is one instance of the page in a browser: its parts, each with a state of its own. What they want from each
// other are intents, which come together here.
type Page struct {
	*instance
	loop      loop
	schedule  schedule
	head      head
	stage     stage
	menu      menu
	sheets    sheets
	panels    panels
	transport transport
	timeline  timeline
	console   console
	dialogs   dialogs
	sharing   sharing
	keeper    keeper
	beginners
	class attendance

	sizes      js.Value // a ResizeObserver
	lettersOff bool
	byMouse    bool // a click was the last to move the focus, not a key
	spaceTaken bool // until the key is up again
}

// Serve lets boot.js mount instances of the page: window.etcdscope.mount, which returns what unmounts it. It does not
// return: the listeners do all that follows.
func Serve(panels []Panel) {
	debug.SetGCPercent(400) // the heap is small: a collection now and then costs less than one every second
	js.Global().Get("etcdscope").Set("mount", js.FuncOf(func(_ js.Value, args []js.Value) any {
		host := args[0]
		text := func(name string) string { return host.Get(name).String() }
		p := Mount(host, panels, Options{Name: text("name"), Run: text("run"), Home: text("home"), Embed: text("embed"),
			Session: host.Get("session").Int(), Address: host.Get("address").Bool(),
			Notices: host.Get("notices").Bool(), Storage: host.Get("storage").Bool(), Letters: host.Get("letters").Bool()})
		unmount := js.FuncOf(func(js.Value, []js.Value) any { p.Unmount(); return nil })
		perform := js.FuncOf(func(_ js.Value, args []js.Value) any { p.carryOut(args[0].String()); return nil })
		state := js.FuncOf(func(js.Value, []js.Value) any { return p.state() })
		decode := js.FuncOf(decodeForScripts)
		p.callbacks = append(p.callbacks, unmount, perform, state, decode)
		host.Set("decode", decode)
		host.Set("perform", perform)
		host.Set("state", state)
		var ids []any
		for i := range panels {
			ids = append(ids, panels[i].ID)
		}
		host.Set("panels", ids)
		return unmount
	}))
	select {}
}

// Mount takes over the markup that stands in host.root. host has the worker, too, theme, which gives the page one, and
// fail, which says what went wrong.
func Mount(host js.Value, list []Panel, o Options) *Page {
	n := newInstance(host, o)
	p := &Page{instance: n, lettersOff: !o.Letters}
	if v := p.remembered("letters"); v != "" {
		p.lettersOff = v == "off"
	}
	n.perform, n.ask = p.carryOut, func(acts ...wire.Action) {
		if slices.ContainsFunc(acts, p.forbidden) {
			p.head.banner("That is switched off in this document. The whole page lets you do it.", false)
			return
		}
		p.class.asks(acts)
		p.loop.ask(acts...)
	}
	p.loop = loop{instance: n, schedule: &p.schedule, onReply: p.take}
	p.head = head{instance: n}
	p.stage = newStage(n, p.sheets.prepareSplit, p.offer)
	p.menu = menu{instance: n, stage: &p.stage}
	p.sheets = sheets{instance: n, stage: &p.stage, op: firstOperation}
	p.panels = panels{instance: n, all: list, list: list, chosen: list[0].ID,
		diagram: diagram{instance: n, look: wire.Look{Zoom: 1}}}
	p.transport = transport{instance: n}
	p.timeline = timeline{instance: n}
	p.console = console{instance: n}
	began := func() { p.keeper.push = true }
	p.dialogs = dialogs{instance: n, began: began}
	p.sharing = sharing{instance: n, began: began, warn: func(text string) { p.head.banner(text, true) }}
	p.keeper = newKeeper(n, func(text string) { p.head.banner(text, false) })
	p.guide = guide{instance: n}
	p.class = attendance{instance: n, link: func() string { return p.keeper.run.Link }}
	p.course = course{instance: n, keeper: &p.keeper, drawer: drawer{instance: n, panels: &p.panels},
		warn: func(text string) { p.head.banner(text, true) }}
	n.take = p.course.follow
	p.schedule = schedule{instance: n, parts: [...]func(*wire.Frame){
		partPicture: p.stage.paint, partTransport: p.paintTime, partPanel: p.panels.paint, partEvents: p.panels.paintEvents,
		partWhy: p.paintWhy, partHead: p.head.paint, partTimeline: p.timeline.paint}, blank: allParts,
		whole: p.open}
	p.sizes = js.Global().Get("ResizeObserver").New(p.callback(func(js.Value) { p.resized() }))
	p.sizes.Call("observe", p.raw("canvas"))
	p.sizes.Call("observe", p.raw("timeline"))
	p.listen()
	p.loop.queue = append(p.guide.restore(&p.panels), p.course.restore()...)
	p.loop.start(p.keeper.inHistory())
	p.planInAddress()
	return p
}

// Unmount stops all that the page does. Its element is no longer in the document.
func (p *Page) Unmount() {
	p.loop.stop()
	p.sizes.Call("disconnect")
	p.listening.Call("abort")
	for _, f := range p.callbacks {
		f.Release()
	}
}

// take shows an answer of the engine: first the frame, then the motion, so that what is new in the frame moves at once.
func (p *Page) take(r *wire.Reply, motion js.Value) {
	p.console.print(r.Lines)
	if c := r.Catalog; c != nil {
		p.dialogs.catalog = *c
		p.setText("version", "sim "+c.Version+" · "+c.Model)
	}
	if f := r.Frame; f != nil {
		var held wire.Timeline
		if p.frame != nil {
			held = p.frame.Timeline
		}
		var ok bool
		if f.Timeline, ok = f.Changed.Apply(&held); !ok {
			p.loop.fatal("a change of the timeline does not fit what stands")
			return
		}
		p.paint(f)
	}
	for i := range r.Notices {
		v := &r.Notices[i]
		p.host.Call("notice", map[string]any{"kind": v.Kind.String(), "at": float64(v.At) / 1000, "where": v.Where,
			"number": v.Number, "text": v.Text})
	}
	if k := r.Kept; k != nil {
		p.keeper.take(k)
	}
	p.course.keep()
	p.class.show(r.Moment)
	if motion.Truthy() {
		p.motion.Call("apply", motion)
	}
	if r.Link != "" {
		p.sharing.offer(r.Link)
	}
	if r.File.Text != "" {
		p.sharing.save(r.File.Text, "text/plain", r.File.Ending)
	}
	if r.Paste != "" {
		p.dialogs.openPaste(r.Paste)
	}
	if p.loop.asked(wire.Complete) {
		p.console.complete(r.Completions)
	}
	if r.Planned != nil {
		p.dialogs.planned(r.Planned)
	}
	if p.loop.asked(wire.Changes) {
		p.dialogs.offerChanges(r.Changes)
	}
	if r.Compared != nil {
		p.dialogs.compared(r.Compared)
	}
	p.refused(r)
	if r.Frame != nil && p.host.Get("answered").Truthy() {
		busy := len(p.loop.queue) > 0 || p.frame.Playback.Working != "" || p.course.wanted != ""
		p.host.Call("answered", busy, lastError(r))
	}
}

// lastError is the last error among the new lines of the console; "": there is none.
func lastError(r *wire.Reply) (text string) {
	for _, l := range r.Lines {
		if l.Kind == wire.LineErr {
			text = l.Text
		}
	}
	return text
}

// refused shows why no run was begun or shared, if the lines of the console say so.
func (p *Page) refused(r *wire.Reply) {
	begun := p.loop.asked(wire.Open) || p.loop.asked(wire.Fresh) || p.loop.asked(wire.Learn)
	if !begun && !p.loop.asked(wire.Share) && !p.loop.asked(wire.Follow) {
		return
	}
	text := lastError(r)
	if p.loop.asked(wire.Learn) && p.host.Get("begun").Truthy() { // the editor waits
		p.host.Call("begun", text)
	}
	if p.loop.asked(wire.Fresh) && p.dialogs.answered(text == "", r.Refused) {
		p.keeper.stay()
		return
	}
	if text != "" && p.sharing.file != "" {
		text = p.sharing.file + ": " + text
	}
	if begun || text != "" {
		p.head.banner(text, true)
		p.sharing.file = ""
	}
	if begun && text != "" {
		p.keeper.stay()
	}
}

// open lets a person use the page: all of it stands.
func (p *Page) open() {
	p.show("loading", false)
	p.mark("state", "ready")
	for list, i := p.raw("app").Call("querySelectorAll", "[inert]"), 0; i < list.Length(); i++ {
		list.Index(i).Call("removeAttribute", "inert")
	}
	p.course.lock() // a lesson may have come before the last part stood
}

// paint shows a frame: all at once if nothing plays, else the picture if there is still time, and what was asked for.
// The parts of the first frame are painted one after the other, too: each makes much that is new.
func (p *Page) paint(f *wire.Frame) {
	first := p.frame == nil
	if !first && f.Content == nil && f.Panel == p.frame.Panel {
		f.Content = p.frame.Content
	}
	if !first && f.Events == nil {
		f.Events = p.frame.Events
	}
	p.frame = f
	if len(p.loop.sent) == 1 && p.loop.asked(wire.Around) { // a person scrolls: the rest can wait
		p.schedule.begin([]int{partPanel}, false)
		return
	}
	var wanted []int
	if p.loop.asked(wire.Panel) {
		wanted = append(wanted, partPanel)
	}
	if p.loop.asked(wire.Select) {
		wanted = append(wanted, partWhy)
	}
	p.schedule.begin(wanted, len(p.loop.sent) > 0)
	if !first && !f.Playback.Playing {
		p.schedule.finish()
	}
}

// resized reads the new sizes, which are known now: at another time the browser would first have to lay out the page.
func (p *Page) resized() {
	p.stage.measure()
	p.timeline.measure()
	if p.frame != nil {
		p.stage.paint(p.frame)
		p.timeline.paint(p.frame)
		p.motion.Call("again")
	}
	if p.panels.diagram.layout != nil {
		p.panels.repaint()
	}
}

func (p *Page) paintTime(f *wire.Frame) {
	p.transport.paint(f)
	p.timeline.paintHand(f)
}

func (p *Page) paintWhy(f *wire.Frame) {
	p.sheets.paint()
	p.menu.paint()
	p.panels.paintWhy(f)
	p.guide.paint(f)
	p.course.paint(f)
	p.head.announce(f, p.loop.stepped)
	p.loop.stepped = false
}

// carryOut carries an intent out: by an action for the engine, or else by the page itself.
func (p *Page) carryOut(intent string) {
	if acts, ok := Actions(intent, p.frame); ok {
		p.ask(acts...)
		p.carriedOut(intent)
		return
	}
	verb, arg, _ := strings.Cut(intent, " ")
	if do, ok := localActions[verb]; ok && p.frame != nil {
		do(p, arg)
	}
}

// carriedOut is what the page itself does beside an action.
func (p *Page) carriedOut(intent string) {
	verb, arg, _ := strings.Cut(intent, " ")
	switch verb {
	case "panel":
		p.panels.choose(arg)
	case "trace":
		p.panels.choose(diagramPanel)
	case "export":
		p.raw("dlg-share").Call("close") // it would cover what is said if there is no file
	case "guide":
		p.panels.cover(false) // where the panels cover the stage
	case "lesson":
		p.course.drawer.acted(arg)
	case "compare":
		p.menu.close()
		p.dialogs.wanted = arg
	case "jump", "live", "goto", "undo", "adaptive", "fixed":
		p.menu.close() // on a phone it covers what the caption says then
	case "do", "member", "message", "link":
		p.console.typed = false
		p.menu.close()
		if strings.HasPrefix(p.sheets.open, "target") || p.sheets.open == "loader" {
			p.sheets.close()
		}
	case "select":
		p.menu.close()
		if arg != "" {
			p.panels.explain()
		}
	}
}

// localActions are the intents that the page carries out itself.
var localActions map[string]func(p *Page, arg string)

func init() {
	localActions = map[string]func(p *Page, arg string){
		"pick":       (*Page).pick,
		"marks":      func(p *Page, arg string) { p.menu.close(); p.transport.look(arg) },
		"zoom":       func(p *Page, arg string) { p.menu.close(); p.timeline.zoomTo(arg) },
		"tab":        func(p *Page, arg string) { p.panels.open(arg) },
		"menu":       func(p *Page, arg string) { p.menu.openFor(arg) },
		"op":         func(p *Page, arg string) { p.menu.close(); p.sheets.openOp(arg) },
		"target":     func(p *Page, arg string) { p.openSheet("target " + arg) },
		"splitter":   func(p *Page, _ string) { p.openSheet("splitter") },
		"loader":     func(p *Page, _ string) { p.openSheet("loader") },
		"adder":      func(p *Page, _ string) { p.openSheet("adder") },
		"flight":     func(p *Page, _ string) { p.openSheet("flight") },
		"split":      func(p *Page, _ string) { p.sheets.split() },
		"close":      func(p *Page, _ string) { p.escape() },
		"fresh":      func(p *Page, _ string) { p.dialogs.openFresh() },
		"runs":       func(p *Page, _ string) { p.keeper.show() },
		"reopen":     func(p *Page, arg string) { p.keeper.reopen(arg) },
		"forget":     func(p *Page, arg string) { p.keeper.forget(arg) },
		"unforget":   func(p *Page, _ string) { p.keeper.unforget() },
		"reseed":     func(p *Page, _ string) { p.dialogs.reseed() },
		"share":      func(p *Page, _ string) { p.ask(wire.Action{Kind: wire.Share}) },
		"shorten":    func(p *Page, _ string) { p.sharing.shorten() },
		"warn":       func(p *Page, arg string) { p.head.banner(arg, true) },
		"only":       func(p *Page, arg string) { p.panels.only(strings.Fields(arg)) },
		"copy":       func(p *Page, arg string) { p.sharing.copy(arg) },
		"save":       func(p *Page, _ string) { p.sharing.save(p.sharing.address(), "text/plain", ".txt") },
		"still":      func(p *Page, _ string) { p.sharing.save(p.stage.svg(), "image/svg+xml", ".svg") },
		"pixels":     func(p *Page, _ string) { p.sharing.savePixels(p.stage.svg()) },
		"open":       func(p *Page, arg string) { p.instance.open(arg) },
		"choose":     func(p *Page, _ string) { p.find("run-file").Call("click") },
		"help":       func(p *Page, _ string) { p.dialogs.openHelp(p.lettersOff) },
		"start":      func(p *Page, _ string) { p.dialogs.closeHelp(); p.panels.openStart() },
		"leave":      func(p *Page, _ string) { p.panels.closeStart() },
		"take":       func(p *Page, arg string) { p.keeper.push = true; p.course.take(arg) },
		"language":   func(p *Page, arg string) { p.course.speak(arg) },
		"extra":      func(p *Page, arg string) { p.course.extra(arg) },
		"drawer":     func(p *Page, arg string) { p.menu.close(); p.course.arrange(arg) },
		"onward":     (*Page).onward,
		"class":      func(p *Page, _ string) { p.host.Call("classroom") },
		"plan":       func(p *Page, arg string) { p.menu.close(); p.dialogs.openPlan(arg) },
		"change":     func(p *Page, arg string) { p.dialogs.compare(arg) },
		"compared":   func(p *Page, arg string) { p.dialogs.openCompared(arg) },
		"csv":        func(p *Page, _ string) { p.sharing.save(p.dialogs.plan.CSV, "text/csv", ".csv") },
		"theme":      func(p *Page, _ string) { p.theme() },
		"console":    func(p *Page, _ string) { p.raw("input").Call("focus") },
		"enter":      func(p *Page, arg string) { p.console.send(arg) },
		"wider":      func(p *Page, _ string) { p.console.wider() },
		"lines":      func(p *Page, _ string) { p.console.toggle() },
		"dismiss":    func(p *Page, _ string) { p.show("banner", false) },
		"focus":      func(p *Page, arg string) { p.stage.moveFocus(arg) },
		"fullscreen": func(p *Page, _ string) { p.fullscreen() },
		"fold":       func(p *Page, arg string) { p.panels.diagram.fold(arg); p.panels.repaint() },
		"scale":      func(p *Page, arg string) { p.panels.diagram.scale(arg); p.panels.repaint() },
		"sketch":     func(p *Page, _ string) { p.panels.paintWhole(p.frame); p.sharing.sketch() },
		"unzoom":     func(p *Page, _ string) { p.stage.unzoom() },
	}
}

// openSheet opens a sheet in the place of what is open.
func (p *Page) openSheet(name string) {
	p.menu.close()
	p.sheets.toggle(name)
}

// pick is a click on a member or a client: it explains it and opens its menu, or does what a tool is waiting for.
func (p *Page) pick(name string) {
	if p.stage.zoom.held == name {
		p.stage.zoom.held = ""
		return
	}
	if verb, ok := strings.CutPrefix(p.sheets.open, "target "); ok && member(p.frame, name) != nil {
		p.perform("member " + verb + " " + name)
		return
	}
	if open, _, _ := strings.Cut(p.menu.id, " "); open == name {
		p.menu.close()
		return
	}
	p.offer(name)
}

// offer selects a member or a client and opens its menu. The card waits until it is asked for: where it would take room
// from the picture, that must not move under a finger.
func (p *Page) offer(name string) {
	acts, _ := Actions("select "+name, p.frame)
	p.ask(acts...)
	p.menu.close()
	p.menu.openFor(name)
}

// onward presses what leads on in a lesson; by the page, it shows first what is left to read.
func (p *Page) onward(by string) {
	if by == "page" && p.course.drawer.scrollOn() {
		return
	}
	if next := p.raw("drawer").Call("querySelector", ".primary"); next.Truthy() {
		next.Call("click")
	} else if l := &p.frame.Lesson; l.Step == wire.Act && !l.Done {
		p.perform("toggle") // to the next stop
	} else {
		p.perform("drawer")
	}
}

// escape closes the topmost thing, or else selects nothing.
func (p *Page) escape() {
	switch {
	case p.menu.id != "":
		p.menu.close()
	case p.sheets.open != "":
		p.sheets.close()
	case focused().Call("closest", ".console").Truthy():
		p.console.leave()
	default:
		p.perform("select ")
	}
}

// theme changes between light and dark, and remembers it.
func (p *Page) theme() {
	dark := js.Global().Call("matchMedia", "(prefers-color-scheme: dark)").Get("matches").Bool()
	if t := p.root.Get("dataset").Get("theme"); t.Type() == js.TypeString {
		dark = t.String() == "dark"
	}
	next := map[bool]string{true: "light", false: "dark"}[dark]
	p.host.Call("theme", next)
	p.remember("theme", next)
}

// fullscreen gives the page the whole screen, or takes it back.
func (p *Page) fullscreen() {
	if document().Get("fullscreenElement").Truthy() {
		document().Call("exitFullscreen")
		return
	}
	root := p.root
	if root.Equal(document().Get("body")) {
		root = document().Get("documentElement")
	}
	if root.Get("requestFullscreen").Truthy() {
		root.Call("requestFullscreen")
	}
}
