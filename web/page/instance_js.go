package page

import (
	"syscall/js"

	"honnef.co/go/js/dom/v2"

	"github.com/etcdscope/etcdscope/web/wire"
)

// instance is what all parts of one page share: its markup, the frame that it shows, and where intents and actions go.
type instance struct {
	options   Options
	root      js.Value
	host      js.Value                         // what boot.js gave: the worker, theme, fail
	motion    js.Value                         // static/motion.js and paint.js, for this instance
	painter   js.Value                         //
	els       map[string]*dom.BasicHTMLElement // by id; looked up once
	regions   map[string]*region
	diff      diff
	texts     map[string]string // by id, as they stand
	frame     *wire.Frame       // nil before the first
	hinted    string            // what the page waits for
	reduced   bool              // the system asks for less motion
	perform   func(intent string)
	ask       func(...wire.Action)
	take      func(link string) bool // follows a link, if it is one to a lesson or to results
	listening js.Value               // an AbortController: ends all listeners
	callbacks []js.Func
}

// the ids of all elements that Go touches.
var ids = []string{
	"app", "run-title", "run-pills", "banner", "summary", "health", "canvas", "scene", "overlay", "unzoom",
	"menu", "caption", "loading", "sheet-head", "views", "op", "splitter", "loader", "adder", "flight",
	"tools", "tabs", "panel", "why", "events", "event-tools", "transport", "timeline", "tl", "tl-spans", "tl-ticks",
	"tl-marks", "tl-branches", "tl-head", "seek", "tl-tip", "tip", "lines", "grip", "wider", "prompt", "input", "last",
	"version", "live", "alert", "dlg-fresh", "fresh-form", "fresh-body", "dlg-share", "share-body", "dlg-paste", "paste",
	"h-paste", "dlg-plan", "plan-form", "plan-verdict", "plan-result", "plan-save", "dlg-help", "help-body",
	"dlg-runs", "runs-body", "fatal-fresh", "drawer", "to-lesson",
	"dlg-compare", "compare-form", "compare-change", "compare-typed", "compare-result",
}

func newInstance(host js.Value, o Options) *instance {
	n := &instance{
		options: o, host: host, root: host.Get("root"), motion: js.Global().Call("Motion"),
		els: map[string]*dom.BasicHTMLElement{}, regions: map[string]*region{}, texts: map[string]string{},
		listening: js.Global().Get("AbortController").New(),
	}
	n.painter = js.Global().Call("Paint", n.motion)
	all := n.painter.Get("all")
	n.diff.page, n.diff.do = &n.options, func(text string) { all.Invoke(text) }
	for _, id := range ids {
		n.els[id] = n.element(id)
	}
	for _, id := range []string{"run-pills", "banner", "summary", "health", "caption", "views", "overlay", "menu", "op",
		"splitter", "loader", "adder", "flight", "tools", "tabs", "panel", "why", "events", "event-tools", "transport",
		"fresh-body", "share-body", "help-body", "runs-body", "plan-form", "plan-verdict", "plan-result",
		"compare-change", "compare-result", "drawer"} {
		n.regions[id] = n.newRegion(n.raw(id), false)
	}
	for _, id := range []string{"tl-spans", "tl-ticks", "tl-marks", "tl-branches", "tl-head"} {
		n.regions[id] = n.newRegion(n.raw(id), true)
	}
	n.reduced = js.Global().Call("matchMedia", "(prefers-reduced-motion: reduce)").Get("matches").Bool()
	n.motion.Call("quarters", n.reduced)
	return n
}

// find is an element of this instance as the browser has it, or null.
func (n *instance) find(id string) js.Value {
	return document().Call("getElementById", n.options.id(id))
}

// nameOf is what an element of this instance is called in it; "" if it has no id.
func (n *instance) nameOf(el js.Value) string { return n.options.nameOf(el.Get("id").String()) }

// element gives dom's type to an element. dom's own GetElementByID tries the constructors of sixty types for it, which
// takes 87 µs and has the linker keep them all: 17 KB of brotli.
func (n *instance) element(id string) *dom.BasicHTMLElement {
	return &dom.BasicHTMLElement{BasicElement: &dom.BasicElement{BasicNode: &dom.BasicNode{Value: n.find(id)}}}
}

// raw is an element as the browser has it, for what dom has no type for.
func (n *instance) raw(id string) js.Value { return n.els[id].Underlying() }

func (n *instance) show(id string, on bool) { n.raw(id).Set("hidden", !on) }

// mark tells the style sheet a state of the page; "": it has none of that name.
func (n *instance) mark(name, value string) {
	if value == "" {
		n.raw("app").Call("removeAttribute", "data-"+name)
	} else {
		n.raw("app").Call("setAttribute", "data-"+name, value)
	}
}

func (n *instance) setText(id, text string) {
	if n.texts[id] != text {
		n.texts[id] = text
		n.raw(id).Set("textContent", text)
	}
}

// hint says what the page waits for, in the place of the caption; "" ends it.
func (n *instance) hint(text string) {
	n.hinted = text
	if n.frame != nil {
		n.regions["caption"].paint(captionNodes(n.frame, text))
	}
}

// narrowest is how wide a page is at least whose panels have room beside the stage, px, as in the style sheet.
const narrowest = 1101

func (n *instance) isNarrow() bool { return n.raw("app").Get("clientWidth").Int() < narrowest }

// open opens the run of a link, or takes the lesson that it names. A run that plays does not do so by itself for who
// wants less motion.
func (n *instance) open(link string) { n.openRun(link, false) }

// openSaved opens a run that this browser has saved.
func (n *instance) openSaved(link string) { n.openRun(link, true) }

func (n *instance) openRun(link string, saved bool) {
	if n.take(link) {
		return
	}
	a := wire.Action{Kind: wire.Open, Text: link, Saved: saved}
	if n.reduced {
		a.N = 1
	}
	n.ask(a)
}

// callback is a function that the browser may call until the page is unmounted.
func (n *instance) callback(do func(js.Value)) js.Func {
	f := js.FuncOf(func(_ js.Value, args []js.Value) any {
		do(args[0])
		return nil
	})
	n.callbacks = append(n.callbacks, f)
	return f
}

// on listens until the page is unmounted, without the wrappers of dom.
func (n *instance) on(el js.Value, event string, do func(js.Value)) {
	el.Call("addEventListener", event, n.callback(do), map[string]any{"signal": n.listening.Get("signal")})
}

// remembered and remember keep small choices; a browser that forbids it simply forgets.
func (n *instance) remembered(name string) (value string) {
	if !n.options.Storage {
		return ""
	}
	defer func() {
		if recover() != nil {
			value = ""
		}
	}()
	if v := storage("localStorage").Call("getItem", n.options.storageKey(name)); v.Type() == js.TypeString {
		return v.String()
	}
	return ""
}

// remember reports whether it could: storage may be forbidden or full, and the choice then lasts as long as the page.
func (n *instance) remember(name, value string) (ok bool) {
	if !n.options.Storage {
		return false
	}
	defer func() { ok = recover() == nil }()
	storage("localStorage").Call("setItem", n.options.storageKey(name), value)
	return true
}

// storage is one of the browser's. Where it is forbidden, even its name throws: in a call that is a panic, in Get it
// would be the end of the program.
func storage(name string) js.Value { return js.Global().Get("Reflect").Call("get", js.Global(), name) }

func document() js.Value { return js.Global().Get("document") }

// focused is the element that has the focus, of whatever instance.
func focused() js.Value { return document().Get("activeElement") }

// focus moves the focus to an element, and nothing else.
func focus(el js.Value) { el.Call("focus", preventScroll) }

var preventScroll = js.ValueOf(map[string]any{"preventScroll": true})

// opener is what had the focus before something opened over the page.
type opener struct{ el js.Value }

func (o *opener) hold() { o.el = focused() }

func (o *opener) giveBack() {
	if o.el.Truthy() {
		focus(o.el)
	}
}

var performance = js.Global().Get("performance")

// now is the wall time, ms.
func now() float64 { return performance.Call("now").Float() }
