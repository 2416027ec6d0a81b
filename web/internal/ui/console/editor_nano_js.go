package console

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

// nanoKey handles nano's keys with Ctrl. X and O move the focus to Save, so that the Y, N and Enter that follow them
// do not end up in the file.
func (d *Editor) nanoKey(e dom.Event) {
	selected := d.field.Get("selectionStart").Int() != d.field.Get("selectionEnd").Int()
	switch key := strings.ToUpper(e.Key()); {
	case key == "X" && !d.changed() && !selected:
		d.close()
	case key == "X" && !selected:
		d.cancel()
		d.env.El("file-save").Focus()
	case key == "O":
		d.env.El("file-save").Focus()
	case key == "C" && !dom.Focused().Is(d.field):
		d.showProblem("")
		d.field.Focus()
	case key == "K", key == "U":
		d.showProblem(tr.T("Ctrl+%s is not simulated. Select, cut and paste as in any text field.", key))
	default:
		return
	}
	e.Consume()
}

// asksToSave reports whether the editor is where nano would ask "Save modified buffer?"
func (d *Editor) asksToSave() bool {
	return dom.Focused().Is(d.env.El("file-save")) && !d.env.El("file-discard").Hidden()
}
