package compare

import (
	"cmp"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Dialog is the comparison.
type Dialog struct {
	env    *ui.Env
	wanted string // the change that the next comparison starts with
}

// New returns the closed comparison of a page.
func New(env *ui.Env) *Dialog {
	d, dialog := &Dialog{env: env}, env.El("dlg-compare")
	env.On(dialog, "close", func(dom.Event) { env.Ask(wire.Action{Kind: wire.EndCompare}) })
	env.On(env.El("compare-form"), "submit", func(e dom.Event) {
		e.PreventDefault()
		d.start(env.El("compare-typed").Field().Value())
	})
	env.On(dialog, "change", func(e dom.Event) {
		switch value := e.Target().Field().Value(); env.NameOf(e.Target()) {
		case "compare-change":
			d.start(value)
		case "compare-at":
			if at, err := strconv.ParseInt(value, 10, 64); err == nil {
				env.Perform(alignAt(at))
			}
		}
	})
	return d
}

// Expect sets the change that Open starts with. If it is empty, Open suggests one.
func (d *Dialog) Expect(change string) { d.wanted = change }

// Open opens the dialog, once the engine has said which commands can be left out.
func (d *Dialog) Open(catalog *wire.Catalog, omissions []wire.Choice) {
	d.env.Paint("compare-change", Changes(catalog, &d.env.Frame.Run, omissions))
	d.env.Paint("compare-result", widget.Simulating(0))
	d.env.El("dlg-compare").ShowModal()
	d.env.El("compare-change").FocusInPlace() // A cross-origin frame may not use autofocus.
	d.start(cmp.Or(d.wanted, Suggest(omissions)))
}

func (d *Dialog) start(change string) {
	if change != "" {
		d.env.El("compare-change").Field().SetValue(change)
		d.env.El("compare-typed").Field().SetValue(change)
		d.env.Ask(wire.Action{Kind: wire.Compare, Text: change})
	}
}

// Show shows the engine's answer, and asks for more until both runs have been simulated.
func (d *Dialog) Show(c *wire.Compared) {
	d.env.Paint("compare-result", Result(c, d.env.El("compare-result").Viewport().W))
	if c.Percent < 100 && c.Refused == "" && d.env.El("dlg-compare").IsOpen() {
		d.env.Ask(wire.Action(alignAt(-1)))
	}
}
