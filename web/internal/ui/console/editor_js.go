package console

import (
	"strings"
	"unicode/utf16"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Editor is the dialog that vi and nano open. Changed text leaves it only when the engine has saved it, or when the
// user presses Discard.
type Editor struct {
	env           *ui.Env
	dialog, field dom.Element
	command       dom.Element // vi's command line

	file *wire.Edit // with the text that was last saved; nil while the editor is closed
	sent string     // the text that the engine was last asked to save

	staysOpen bool // after that save
	escaped   bool // nothing has been typed or clicked since Esc, so a colon opens the command line
}

func newEditor(env *ui.Env) *Editor {
	d := &Editor{env: env, dialog: env.El("dlg-file"), field: env.El("file-text"), command: env.El("file-command")}
	env.On(d.field, "focus", func(dom.Event) { d.command.Show(false) })
	env.On(env.El("file-save"), "click", func(dom.Event) { d.save() })
	env.On(env.El("file-cancel"), "click", func(dom.Event) { d.cancel() })
	env.On(env.El("file-discard"), "click", func(dom.Event) { d.close() })
	env.On(d.dialog, "keydown", d.key)
	env.On(d.dialog, "close", d.closed)
	env.On(d.field, "input", func(dom.Event) { d.edited() })
	env.On(d.field, "keyup", func(dom.Event) { d.showPosition() })
	env.On(d.field, "click", func(dom.Event) {
		d.escaped = false
		d.showPosition()
	})
	env.OnWindow("beforeunload", func(e dom.Event) {
		if d.changed() {
			e.PreventDefault()
		}
	})
	return d
}

// Open shows a file, unless another one has unsaved changes.
func (d *Editor) Open(file *wire.Edit) {
	if d.changed() {
		return
	}
	d.file = file
	d.escaped = false
	d.env.El("file-vi").Show(file.Vi)
	d.env.SetText("file-saved", "")
	d.env.SetText("h-file", file.Machine+":"+file.Path)
	d.field.Field().SetValue(file.Text)
	d.field.Call("setSelectionRange", 0, 0)
	d.showProblem("")
	d.showPosition()

	d.dialog.ShowModal()
	d.field.Focus()
	d.field.ScrollTo(scene.Point{})
}

func (d *Editor) changed() bool { return d.file != nil && d.field.Field().Value() != d.file.Text }

func (d *Editor) key(e dom.Event) {
	switch {
	case e.Get("isComposing").Bool():
	case strings.EqualFold(e.Key(), "s") && (e.CtrlKey() || e.MetaKey()) && !e.AltKey():
		e.Consume()
		d.save()
	case d.file != nil && d.file.Vi:
		d.viKey(e)
	case e.Key() == "Escape":
		e.Consume()
		d.cancel()
	case e.CtrlKey() && !e.AltKey():
		d.nanoKey(e)
	case strings.EqualFold(e.Key(), "n") && d.asksToSave():
		e.Consume()
		d.close()
	}
}

func (d *Editor) edited() {
	d.escaped = false
	d.env.SetText("file-saved", "")
	if !d.env.El("file-discard").Hidden() {
		d.showProblem("")
	}
	d.showPosition()
}

// save writes the file and closes the editor.
func (d *Editor) save() {
	d.staysOpen = false
	d.write()
}

func (d *Editor) write() {
	if d.file == nil {
		return
	}
	d.sent = d.field.Field().Value()
	d.env.Ask(wire.Action{Kind: wire.Paste, Text: d.sent, N: d.file.ID})
}

// Answered takes the engine's answer to Save, which is nil if a lesson or a drill has held the request back.
func (d *Editor) Answered(saved *wire.Saved) {
	switch {
	case d.file == nil:
	case saved == nil:
		d.showProblem(tr.T("Not saved. The run takes no commands right now."))
	case saved.Problem != "":
		d.showProblem(tr.T("Not saved. %s", saved.Problem))
	case d.staysOpen:
		d.file.Text = d.sent
		d.env.SetText("file-saved", tr.T("Saved %s on %s.", d.file.Path, d.file.Machine))
	default:
		d.file.Text = d.sent
		d.cancel() // The user may have typed more since.
	}
}

func (d *Editor) cancel() {
	if !d.changed() {
		d.close()
		return
	}
	d.showProblem(tr.T("You have unsaved changes. Save them, discard them or keep editing."))
	d.env.El("file-discard").Show(true)
	d.field.Focus()
}

func (d *Editor) close() {
	d.file = nil
	d.dialog.Call("close")

	// After a click, Chromium returns the focus to the prompt without a cursor, and typing would do nothing.
	prompt := d.env.El("input")
	prompt.Call("blur")
	prompt.Focus()
}

// closed treats any other way of closing the dialog, such as a phone's Back gesture, like Cancel.
func (d *Editor) closed(dom.Event) {
	if d.file != nil && !d.dialog.HasAttribute("open") {
		d.dialog.ShowModal()
		d.cancel()
	}
}

func (d *Editor) showProblem(text string) {
	d.env.SetText("file-problem", text)
	d.env.El("file-discard").Show(false)
}

// showPosition says where the cursor is, because YAML depends on columns and its errors name lines.
func (d *Editor) showPosition() {
	units := utf16.Encode([]rune(d.field.Field().Value()))
	cursor := min(d.field.Get("selectionStart").Int(), len(units))
	lines := strings.Split(string(utf16.Decode(units[:cursor])), "\n")
	column := 1 + len([]rune(lines[len(lines)-1]))
	d.env.SetText("file-position", tr.T("Line %d, column %d", len(lines), column))
}
