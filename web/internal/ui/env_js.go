package ui

import (
	"strconv"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/internal/ui/patch"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Env is one page in a document.
type Env struct {
	*dom.Scope
	Options options.Options
	Root    dom.Element
	Host    js.Value // what static/simulator provides, and where the page leaves its own interface
	Motion  js.Value // this page's instance of static/motion.js
	Diff    *patch.Diff

	Frame         *wire.Frame // nil before the first one
	Catalog       *tr.Catalog
	ReducedMotion bool
	Trigger       dom.Element // the control whose action is being performed, if there is one

	// The shell provides these.
	Perform func(action.Action)
	Ask     func(...wire.Action)
	Allows  func(action.Action) bool // nil unless an embed has turned some actions off

	// TakeConfiguration opens the New run dialog with a dropped file, if that is an etcd configuration.
	TakeConfiguration func(contents string) bool

	painter  js.Value
	elements map[string]dom.Element
	regions  []*Region
	named    map[string]*Region
	texts    map[string]string
}

// NewEnv takes over the markup in host.root.
func NewEnv(host js.Value, o options.Options) *Env {
	e := &Env{Options: o, Host: host, Root: dom.Wrap(host.Get("root")), Motion: js.Global().Call("Motion"),
		ReducedMotion: dom.MatchesMedia("(prefers-reduced-motion: reduce)"),
		elements:      map[string]dom.Element{}, named: map[string]*Region{}, texts: map[string]string{}}
	e.Scope = dom.NewScope(func() { tr.Use(e.Catalog) })
	e.painter = js.Global().Call("Paint", e.Motion)
	apply := e.painter.Get("all")
	e.Diff = patch.NewDiff(&e.Options, func(instructions string) { apply.Invoke(instructions) })
	e.Motion.Call("quarters", e.ReducedMotion)
	return e
}

// Guide returns the address of the guide in the page's language, or "" if the site has no guide.
func (e *Env) Guide() string {
	if !e.Host.Get("inSite").Truthy() || e.Host.Get("single").Truthy() {
		return ""
	}
	if language := e.Host.Get("language").String(); language != "en" {
		return e.PageURL("guide/" + language + "/")
	}
	return e.PageURL("guide/")
}

// PageURL returns the URL of one of the site's pages, given its path, such as "lessons/".
func (e *Env) PageURL(path string) string {
	if !e.Host.Get("pageURL").Truthy() { // Another program has made the host.
		return e.Options.Home + path
	}
	return e.Host.Call("pageURL", path).String()
}

// IsSitePage reports whether the page is the site's home page or one of its lessons, rather than embedded.
func (e *Env) IsSitePage() bool { return e.Host.Get("site").Truthy() }

// Visit goes to another page of the site. An embedded page opens it in a new tab.
func (e *Env) Visit(path string) {
	if e.IsSitePage() {
		js.Global().Get("location").Call("assign", e.PageURL(path))
	} else {
		js.Global().Call("open", e.PageURL(path), "_blank", "noopener")
	}
}

// El returns an element of index.html.
func (e *Env) El(name string) dom.Element {
	el, known := e.elements[name]
	if !known {
		el = e.Find(name)
		e.elements[name] = el
	}
	return el
}

// Find returns an element that may come and go.
func (e *Env) Find(name string) dom.Element { return dom.ByID(e.Options.ID(name)) }

// NameOf returns the name by which Find finds an element, or "".
func (e *Env) NameOf(el dom.Element) string { return e.Options.NameOf(el.ID()) }

// SetText sets the text of an element of index.html.
func (e *Env) SetText(name, content string) {
	if e.texts[name] != content {
		e.texts[name] = content
		e.El(name).SetTextContent(content)
	}
}

// SetState tells the style sheet about the page's state, in a data attribute. An empty value removes it.
func (e *Env) SetState(name, value string) {
	if value == "" {
		e.El("app").RemoveAttribute("data-" + name)
	} else {
		e.El("app").SetAttribute("data-"+name, value)
	}
}

// IsNarrow reports whether the page has the stacked layout of a phone.
func (e *Env) IsNarrow() bool { return e.El("app").Viewport().W < picture.Narrow }

// FocusStage moves the focus to where Space plays and pauses.
func (e *Env) FocusStage() { e.El("stage").FocusInPlace() }

// Warn shows an error above the stage.
func (e *Env) Warn(message string) { e.Perform(action.Warn{Text: message}) }

// Lifetime is how long the browser stores something.
type Lifetime string

// The lifetimes.
const (
	Browser Lifetime = "localStorage"
	Tab     Lifetime = "sessionStorage"
)

// Stored returns a stored value, or "" if there is none or storage is forbidden.
func (e *Env) Stored(l Lifetime, name string) (value string) {
	if e.Options.Storage {
		dom.Try(func() {
			if v := dom.Storage(string(l)).Call("getItem", e.Options.StorageKey(name)); v.Truthy() {
				value = v.String()
			}
		})
	}
	return value
}

// Store stores a value, unless storage is full or forbidden.
func (e *Env) Store(l Lifetime, name, value string) {
	if e.Options.Storage {
		dom.Try(func() { dom.Storage(string(l)).Call("setItem", e.Options.StorageKey(name), value) })
	}
}

// Remembered returns a preference, or "".
func (e *Env) Remembered(name string) string { return e.Stored(Browser, name) }

// Remember stores a preference. If that fails, the preference lasts as long as the page.
func (e *Env) Remember(name, value string) { e.Store(Browser, name, value) }

// Save offers a file for download.
func (e *Env) Save(file js.Value, extension string) {
	e.Host.Call("save", file, "etcdscope-"+text.Decimal(e.Frame.Playback.Now)+extension)
}

// Reject shows a problem at the field of one setting in a form, clears the other fields' problems, and reports whether
// the form has that field.
func (e *Env) Reject(form string, problem wire.Refusal) (found bool) {
	for _, field := range e.El(form).FindAll("[data-setting]") {
		message := ""
		if field.GetAttribute("data-setting") == problem.Setting {
			found, message = true, tr.T("Expected %s.", problem.Want)
			if folded := field.Closest("details"); folded.Exists() {
				folded.Toggle("open", true)
			}
			field.Focus()
		}
		field.SetAttribute("aria-invalid", strconv.FormatBool(message != ""))
		field.Parent().Find(".wrong").SetTextContent(message)
	}
	return found
}

// Settings returns a form's settings as key=value, without the spaces that people type in values such as "2 GB".
func (e *Env) Settings(form string) (list []string) {
	for _, field := range e.El(form).FindAll("[data-setting]") {
		list = append(list, field.GetAttribute("data-setting")+"="+strings.Join(strings.Fields(field.Field().Value()), ""))
	}
	return list
}
