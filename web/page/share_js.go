package page

import (
	"strconv"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/link"
)

// sharing is the run that is being shared, and the file that is being opened.
type sharing struct {
	*instance
	moment string            // the link of the moment that was shared, without the address of a page
	from   string            // where the link plays from; "": it stands still
	file   string            // the name of the file that is being opened; "": none is
	began  func()            // a person has begun another run
	warn   func(text string) // says that something did not work

	copied, selected, got, lost js.Func // what a copied text and a file that is read lead to
	loaded, encoded             js.Func // what a picture leads to that becomes pixels
	shortened                   js.Func
}

// offer shows the link of a moment.
func (p *sharing) offer(fragment string) {
	p.moment = fragment
	p.choose("")
	if d := p.raw("dlg-share"); !d.Get("open").Bool() {
		d.Call("showModal")
	}
}

// choose lets the link play from an instant on.
func (p *sharing) choose(from string) {
	p.from = from
	p.paint(shortLink{})
	p.find("share-from").Set("value", from)
}

func (p *sharing) paint(short shortLink) {
	p.regions["share-body"].paint(shareForm(&p.options, playsFrom(p.moment, p.from), p.from, short, p.frame))
}

// shorten has the server keep the run.
func (p *sharing) shorten() {
	p.paint(shortLink{note: "Asking the server …"})
	p.host.Call("shorten", playsFrom(p.moment, p.from)).Call("then", p.shortened)
}

func (p *sharing) showShort(answer js.Value) {
	if answer.Get("run").String() == playsFrom(p.moment, p.from) { // else another has been chosen meanwhile
		p.paint(shortLink{answer.Get("url").String(), answer.Get("why").String()})
	}
}

func (p *sharing) address() string { return p.options.Home + playsFrom(p.moment, p.from) }

// copy copies the text of a field.
func (p *sharing) copy(id string) {
	field := p.find(id)
	field.Call("select")
	if clipboard := js.Global().Get("navigator").Get("clipboard"); clipboard.Truthy() {
		clipboard.Call("writeText", field.Get("value")).Call("then", p.copied, p.selected)
	} else if document().Call("execCommand", "copy").Bool() { // A plain-HTTP origin has no navigator.clipboard.
		p.copied.Invoke(js.Null())
	} else {
		p.selected.Invoke(js.Null())
	}
}

// reportCopy is a callback that shows whether a text was copied.
func (p *sharing) reportCopy(text string) js.Func {
	return p.callback(func(js.Value) {
		if el := p.find("copied"); el.Truthy() {
			el.Set("textContent", text)
		}
	})
}

// save offers a text as a file.
func (p *sharing) save(text, kind, ending string) { p.download(blob(text, kind), ending) }

// sketch saves the diagram as it stands: the document knows how that looks.
func (p *sharing) sketch() {
	if drawings := p.raw("panel").Call("querySelectorAll", ".spacetime"); drawings.Length() > 0 {
		p.save(p.host.Call("sketch", drawings).String(), "image/svg+xml", ".svg")
	}
}

func (p *sharing) download(file js.Value, ending string) {
	p.host.Call("save", file, "etcdscope-"+strconv.FormatInt(p.frame.Playback.Now, 10)+ending)
}

func blob(text, kind string) js.Value {
	return js.Global().Get("Blob").New([]any{text}, map[string]any{"type": kind})
}

// savePixels lets the browser draw a picture, and offers that as a file. It takes two steps of waiting: draw, encoded.
func (p *sharing) savePixels(svg string) {
	picture := js.Global().Get("Image").New()
	picture.Set("onload", p.loaded)
	picture.Set("src", js.Global().Get("URL").Call("createObjectURL", blob(svg, "image/svg+xml")))
}

// pixelsPerUnit is how fine a picture is as pixels: as on most screens of today.
const pixelsPerUnit = 2

func (p *sharing) draw(loaded js.Value) {
	picture, canvas := loaded.Get("target"), document().Call("createElement", "canvas")
	width, height := picture.Get("width").Int()*pixelsPerUnit, picture.Get("height").Int()*pixelsPerUnit
	canvas.Set("width", width)
	canvas.Set("height", height)
	canvas.Call("getContext", "2d").Call("drawImage", picture, 0, 0, width, height)
	js.Global().Get("URL").Call("revokeObjectURL", picture.Get("src"))
	canvas.Call("toBlob", p.encoded)
}

// listen opens the run of a file that is dropped on the page.
func (p *sharing) listen() {
	p.copied, p.selected = p.reportCopy("Copied."), p.reportCopy("It is selected: copy it with Ctrl+C.")
	p.got, p.shortened = p.callback(p.openText), p.callback(p.showShort)
	p.loaded, p.encoded = p.callback(p.draw), p.callback(func(file js.Value) { p.download(file, ".png") })
	p.lost = p.callback(func(js.Value) { p.refuse(fileLost) })
	p.on(p.root, "dragover", func(e js.Value) { e.Call("preventDefault") })
	p.on(p.root, "drop", func(e js.Value) {
		if files := e.Get("dataTransfer").Get("files"); files.Length() > 0 {
			e.Call("preventDefault")
			p.read(files.Index(0))
		}
	})
}

// read reads a file whose run is to be opened.
func (p *sharing) read(file js.Value) {
	if d := p.root.Call("querySelector", "dialog[open]"); d.Truthy() {
		d.Call("close") // it would hide what is said now
	}
	p.file = file.Get("name").String()
	if file.Get("size").Float() > 2*link.BytesMax {
		p.refuse(fileLarge)
		return
	}
	file.Call("arrayBuffer").Call("then", p.got, p.lost)
}

// openText opens the run of a file that has been read.
func (p *sharing) openText(contents js.Value) {
	text, err := fileText(contents)
	if err != nil {
		p.refuse(": " + err.Error() + ".")
		return
	}
	run := linkIn(text)
	if run == "" {
		p.refuse(fileEmpty)
		return
	}
	p.began()
	p.open(run)
}

// refuse says why the file is not opened.
func (p *sharing) refuse(why string) {
	p.warn(p.file + why)
	p.file = ""
}
