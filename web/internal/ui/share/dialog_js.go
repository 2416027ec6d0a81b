package share

import (
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

// Dialog is the Share dialog.
type Dialog struct {
	env   *ui.Env
	offer Offer
}

// NewDialog returns the closed Share dialog of a page.
func NewDialog(env *ui.Env) *Dialog {
	d := &Dialog{env: env}
	env.On(env.El("dlg-share"), "change", func(e dom.Event) {
		if env.NameOf(e.Target()) == "share-from" {
			d.show(Offer{Moment: d.offer.Moment, Start: e.Target().Field().Value()})
		}
	})
	return d
}

// Open offers the link of a moment.
func (d *Dialog) Open(fragment string) {
	d.show(Offer{Moment: fragment})
	d.env.El("dlg-share").ShowModal()
}

func (d *Dialog) show(o Offer) {
	d.offer = o
	o.HasPassword = cmdtext.LinkHasPassword(o.Moment)
	o.Editor = d.env.Host.Call("pageURL", "editor/").String()
	o.NewTab = !d.env.IsSitePage()
	d.env.Paint("share-body", Form(&d.env.Options, o, d.env.Frame))
	d.env.Find("share-from").Field().SetValue(o.Start)
}

// Shorten asks the server to keep the run.
func (d *Dialog) Shorten() {
	asked := Offer{Moment: d.offer.Moment, Start: d.offer.Start, ShortNote: tr.T("Contacting the server…")}
	d.show(asked)
	d.env.Host.Call("shorten", asked.Fragment()).Call("then", d.env.Once(func(answer js.Value) {
		if d.offer == asked { // Otherwise the user has chosen another start in the meantime.
			asked.ShortAddress, asked.ShortNote = answer.Get("url").String(), answer.Get("why").String()
			d.show(asked)
		}
	}))
}

// SaveLink saves the link as a file.
func (d *Dialog) SaveLink() {
	d.env.Save(dom.Blob(d.env.Options.Home+d.offer.Fragment(), "text/plain"), ".txt")
}

// Copy copies the text of a field, or of any other element, to the clipboard.
func (d *Dialog) Copy(name string) {
	source := d.env.Find(name)
	content := source.TextContent()
	if source.Get("select").Truthy() {
		content = source.Field().Value()
		source.Field().Select()
	} else {
		js.Global().Call("getSelection").Call("selectAllChildren", source.Value)
	}
	button := d.env.Trigger
	report := func(copied bool) {
		if copied && button.Exists() {
			button.SetAttribute("data-copied", tr.T("Copied."))
			js.Global().Call("setTimeout", d.env.Once(func(js.Value) { button.RemoveAttribute("data-copied") }), 2000)
		}
		message := tr.T("The text is selected. Press Ctrl+C to copy it.")
		if copied {
			message = tr.T("Copied.")
		}
		if status := d.env.Find("copied"); status.Exists() {
			status.SetTextContent(message)
		}
	}
	clipboard := dom.Navigator().Get("clipboard")
	if !clipboard.Truthy() { // A plain-HTTP origin has none.
		report(dom.Document().Call("execCommand", "copy").Bool())
		return
	}
	settled := d.env.Once(func(failure js.Value) { report(failure.IsUndefined()) })
	clipboard.Call("writeText", content).Call("then", settled, settled)
}

// SaveSVG saves a picture.
func SaveSVG(env *ui.Env, svg string) { env.Save(dom.Blob(svg, "image/svg+xml"), ".svg") }

// SavePNG lets the browser render a picture, and saves the result.
func SavePNG(env *ui.Env, svg string) {
	const pixelsPerUnit = 2 // as on most screens
	image, urls := js.Global().Get("Image").New(), js.Global().Get("URL")
	image.Set("onload", env.Once(func(js.Value) {
		canvas := dom.Create("canvas")
		width, height := image.Get("width").Int()*pixelsPerUnit, image.Get("height").Int()*pixelsPerUnit
		canvas.Set("width", width)
		canvas.Set("height", height)
		canvas.Call("getContext", "2d").Call("drawImage", image, 0, 0, width, height)
		urls.Call("revokeObjectURL", image.Get("src"))
		canvas.Call("toBlob", env.Once(func(file js.Value) { env.Save(file, ".png") }))
	}))
	image.Set("src", urls.Call("createObjectURL", dom.Blob(svg, "image/svg+xml")))
}
