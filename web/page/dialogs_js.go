package page

import (
	"strconv"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// dialogs are what is asked and shown in front of the page.
type dialogs struct {
	*instance
	catalog wire.Catalog
	plan    wire.Planned // that is shown, as far as it is known
	wanted  string       // the change that the next comparison begins with; "": the person chooses
	began   func()       // a person has begun another run
}

// openFresh asks what a new run shall be.
func (p *dialogs) openFresh() {
	p.regions["fresh-body"].paint(freshForm(&p.catalog, &p.frame.Run, p.frame.Run.Seed))
	p.object("fresh-form", "", "")
	p.raw("dlg-fresh").Call("showModal")
}

// reseed draws a new seed, short enough to be read out.
func (p *dialogs) reseed() {
	n := int(js.Global().Get("Math").Call("random").Float()*99_999) + 1
	p.find("fresh-seed").Set("value", strconv.Itoa(n))
}

// start asks for the run that the form says. The form stays until the engine has answered.
func (p *dialogs) start() {
	data := js.Global().Get("FormData").New(p.raw("fresh-form"))
	get := func(name string) string {
		if v := data.Call("get", name); v.Type() == js.TypeString {
			return v.String()
		}
		return ""
	}
	settings := get("snapshots")
	for _, a := range advancedSettings {
		if v := closeUp(get("set " + a.key)); v != "" {
			settings += " " + a.key + "=" + v
		}
	}
	var off []string
	for rules, i := data.Call("getAll", "off"), 0; i < rules.Length(); i++ {
		off = append(off, rules.Index(i).String())
	}
	p.began()
	p.ask(wire.Action{Kind: wire.Fresh, Text: freshText(get("members"), get("clients"), get("preset"),
		closeUp(get("set seed")), strings.TrimSpace(settings), off)})
}

// answered closes the form when its run has begun. If the engine refused it, it says why at the field and reports true.
func (p *dialogs) answered(begun bool, refused wire.Refusal) (stays bool) {
	dialog := p.raw("dlg-fresh")
	if !dialog.Get("open").Bool() {
		return false
	}
	p.object("fresh-form", "", "")
	if refused.Setting != "" && p.object("fresh-form", refused.Setting, "want "+refused.Want) {
		return true
	}
	dialog.Call("close")
	focus(p.find("stage")) // not back to the button: Space should play now
	if begun && !p.reduced {
		p.ask(wire.Action{Kind: wire.Play})
	}
	return false
}

// object says at the field of a form what is wrong with its setting, and nothing at all others; false: it has no field.
func (p *dialogs) object(form, key, why string) (said bool) {
	for list, i := p.raw(form).Call("querySelectorAll", "[name^='set ']"), 0; i < list.Length(); i++ {
		el, text := list.Index(i), ""
		if el.Get("name").String() == "set "+key {
			said, text = true, why
			if fold := el.Call("closest", "details"); fold.Truthy() {
				fold.Set("open", true)
			}
			el.Call("focus")
		}
		el.Call("setAttribute", "aria-invalid", flag(text != ""))
		el.Get("nextElementSibling").Set("textContent", text)
	}
	return said
}

// openPaste asks for the text of a file that a line of the console reads.
func (p *dialogs) openPaste(file string) {
	p.setText("h-paste", "Paste the text of "+file)
	p.raw("paste").Set("value", "")
	p.raw("dlg-paste").Set("returnValue", "")
	p.raw("dlg-paste").Call("showModal")
	p.raw("paste").Call("focus")
}

// pasted hands it over.
func (p *dialogs) pasted(js.Value) {
	if p.raw("dlg-paste").Get("returnValue").String() == "ok" {
		p.ask(wire.Action{Kind: wire.Paste, Text: p.raw("paste").Get("value").String()})
	}
	p.raw("input").Call("focus")
}

func (p *dialogs) openHelp(lettersOff bool) {
	p.regions["help-body"].paint(helpPage(lettersOff))
	p.raw("dlg-help").Call("showModal")
	p.find("h-help").Call("focus") // its first field is at the end
}

func (p *dialogs) closeHelp() { p.raw("dlg-help").Call("close") }
