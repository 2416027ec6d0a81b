package newrun

import (
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/wire"
)

// OpenLogs opens the form for starting logs, with the user's draft or else the state that the run started from.
func (d *Dialog) OpenLogs() {
	if f := d.env.Frame; f != nil && f.Run.Start != "" && !d.hasDraft {
		d.logs = logsOf(f.Run.Start)
	}
	d.env.El("dlg-fresh").Close()
	d.paintLogs()
	d.env.El("dlg-logs").ShowModal()
	d.env.El("logs-form").Find("[name='n1.log']").Focus()
}

func (d *Dialog) paintLogs() { d.env.PaintUnnamed("logs-body", d.logs.Form()) }

func (d *Dialog) editLogs() {
	d.hasDraft = true
	d.paintLogs()
}

func (d *Dialog) listenForLogs(starting func()) {
	form := d.env.El("logs-form")
	d.env.On(form, "input", func(e dom.Event) {
		field := e.Target().Field()
		value := field.Value()
		if e.Target().GetAttribute("type") == "checkbox" {
			value = strconv.FormatBool(field.Checked())
		}
		d.logs.Set(field.Name(), value)
		d.editLogs()
	})
	d.env.On(form, "paste", func(e dom.Event) {
		if d.logs.Paste(e.Target().GetAttribute("name"), e.Get("clipboardData").Call("getData", "text").String()) {
			e.PreventDefault()
			d.editLogs()
		}
	})
	d.env.On(form, "click", func(e dom.Event) {
		if i, err := strconv.Atoi(e.Target().GetAttribute("data-example")); err == nil {
			d.logs = Example(i)
			d.editLogs()
		}
	})
	d.env.On(form, "submit", func(e dom.Event) {
		if dom.Wrap(e.Get("submitter")).Field().Value() != "ok" {
			return
		}
		e.PreventDefault()
		settings, err := d.logs.Settings()
		if err != nil {
			form.Find("[aria-invalid=true]").Focus()
			return
		}
		starting()
		d.env.Ask(wire.Action{Kind: wire.Fresh, Text: settings})
	})
}

// closeLogs leaves the new run paused, so that a class can discuss it first.
func (d *Dialog) closeLogs(started bool) {
	d.env.El("dlg-logs").Close()
	if started {
		d.hasDraft = false
		d.env.Perform(action.Show{ID: "raft"})
	}
	d.env.FocusStage()
}
