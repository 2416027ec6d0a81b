package console

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

// viKey handles the keys with which people leave vi, so that they do not end up in the file.
func (d *Editor) viKey(e dom.Event) {
	inCommand := dom.Focused().Is(d.command)
	line := d.command.Field().Value()
	untouched := !d.changed() && d.field.Get("selectionEnd").Int() == 0 // vi starts in normal mode.
	switch key := e.Key(); {
	case key == "Escape", inCommand && key == "Backspace" && len(line) <= 1:
		d.escaped = true
		d.field.Focus()
	case inCommand && key == "Enter":
		d.field.Focus()
		d.viCommand(strings.Trim(line, ": "))
	case !inCommand && key == ":" && (d.escaped || untouched):
		d.command.Show(true)
		d.command.Focus()
		d.command.Field().SetValue(":")
	default:
		return
	}
	e.Consume()
}

func (d *Editor) viCommand(command string) {
	d.showProblem("")
	switch command {
	case "":
	case "w", "w!":
		d.staysOpen = true
		d.write()
	case "wq", "wq!":
		d.save()
	case "x", "x!":
		if d.changed() {
			d.save()
		} else {
			d.close()
		}
	case "q":
		d.cancel()
	case "q!":
		d.close()
	default:
		d.showProblem(tr.T(":%s is not simulated. Use :w, :wq, :x, :q or :q!", command))
	}
}
