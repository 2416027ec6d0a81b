package page

import (
	"strconv"
	"strings"

	"rsc.io/qr"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// How many characters a link may have.
const (
	linkShort = 2000 // beyond it some chats and mail programs cut it
	linkMost  = 8000 // what RFC 9110 wants every program to take at least; a longer run is shared as a file
	linkDrawn = 1600 // a QR code of more is too fine to be read from a screen of 900 rows: half of them were not
)

// playsFrom is the link that a person has chosen: link stands still at its moment, and plays if from is an instant.
func playsFrom(moment, from string) string {
	at, err := strconv.ParseInt(from, 10, 64)
	if err != nil {
		return moment
	}
	return link.Playing(moment, sim.Time(at))
}

// shareForm shows a link, and what can be made of it. from is one of momentsToShare.
func shareForm(o *Options, link, from string, short shortLink, f *wire.Frame) []Node {
	address := o.Home + link
	size := strconv.Itoa(len(address)) + " characters"
	branch := when(len(f.Branches) > 1, linkBranch)
	opens := h("label", class("opens"), "Whoever opens it sees",
		h("select", attr("id", "share-from"), momentsToShare(f, from)))
	done, save := h("button", attr("value", "ok"), "Done"), button("save", "Save as a file")
	files := otherFiles(f, from)
	if len(address) > linkMost {
		save.with(class("primary"), attr("autofocus", ""))
		return []Node{h("p", class("warn"), linkTooLong+size+".", branch), opens, short.node(), files,
			h("div", class("foot"), save, done)}
	}
	element := `<script src="` + scene.Escape(o.Home) + `etcd-scope.js" defer></script><etcd-scope run="` +
		scene.Escape(link) + `"><a href="` + scene.Escape(address) + `">A simulated etcd cluster</a></etcd-scope>`
	frame := `<iframe src="` + scene.Escape(o.Embed+link) + `" title="etcdscope: a simulated etcd cluster" ` +
		`width="100%" height="640" style="border:0" loading="lazy" allow="fullscreen; clipboard-write"></iframe>`
	return []Node{h("p", class("note"), linkHolds, branch), opens,
		copied("share-link", "Link", address, class("primary"), attr("autofocus", "")),
		h("p", class("note"), size+". ", when(len(address) > linkShort, linkLong),
			h("span", attr("id", "copied"), attr("role", "status"))),
		short.node(), h("details", h("summary", "QR code"), drawnLink(address)),
		h("details", h("summary", "Embed in a page"), copied("share-element", "HTML", element),
			h("p", class("note"), "Where a site takes no scripts, a frame:"), copied("share-embed", "frame", frame)), files,
		h("div", class("foot"), done, save)}
}

// shortLink is the address under which a server keeps a run, or else why there is none.
type shortLink struct{ address, note string }

func (s shortLink) node() Node {
	return h("details", h("summary", "Short link, with a preview"),
		h("p", class("note"), "The run is sent to this site, which keeps it for anybody who has the link."),
		h("p", button("shorten", "Make a short link")), h("div", attr("role", "status"), h("p", class("note"), s.note),
			when(s.address != "", copied("share-short", "short link", s.address))))
}

// diagramSpan is how much a diagram shows if a person has chosen no start: a write or two.
const diagramSpan = second / 5

// otherFiles are what else can be saved: pictures, and the run for other programs.
func otherFiles(f *wire.Frame, from string) Node {
	begin, err := strconv.ParseInt(from, 10, 64)
	if err != nil {
		begin = max(0, f.Playback.Now-diagramSpan)
	}
	return h("details", h("summary", "Pictures, and files for other programs"), h("div", class("files"),
		button("still", "Picture (SVG)"), button("pixels", "Picture (PNG)"),
		when(f.Panel == diagramPanel, button("sketch", "The diagram as you see it (SVG)")),
		button("export mermaid "+strconv.FormatInt(begin, 10), "Diagram from "+text.Clock(begin)+" on (Mermaid)"),
		button("export trace 0", "All that happened (JSON lines)")))
}

// marksToShare is how many marks can be chosen, the newest; a link plays from a little before one, to show how it came.
const (
	marksToShare = 50
	beforeMark   = second / 20
)

// momentsToShare are the instants from which a link can play, "" for one that stands still.
func momentsToShare(f *wire.Frame, chosen string) []Node {
	marks := h("optgroup", attr("label", "the run play from a mark"))
	for i := len(f.Timeline.Marks) - 1; i >= 0 && len(marks.Kids) < marksToShare; i-- {
		if m := &f.Timeline.Marks[i]; m.At <= f.Playback.Now {
			marks.add(option(strconv.FormatInt(max(0, m.At-beforeMark), 10), text.Clock(m.At)+" · "+markName(m), chosen))
		}
	}
	list := []Node{option("", "this moment, "+text.Clock(f.Playback.Now), chosen),
		option("0", "the run play from the start", chosen)}
	if len(marks.Kids) > 0 {
		list = append(list, marks)
	}
	return list
}

// copied is a text with a button that copies it.
func copied(id, name, value string, parts ...any) Node {
	return h("div", class("linkbox"), h("input", attr("type", "text"), attr("id", id), attr("readonly", ""),
		attr("aria-label", name), attr("value", value)),
		button("copy "+id, append(parts, attr("aria-label", "Copy: "+name), "Copy")...))
}

// drawnLink is a link as a QR code, with the margin that cameras want.
func drawnLink(address string) Node {
	code, err := qr.Encode(address, qr.L)
	if err != nil || len(address) > linkDrawn {
		return h("p", class("note"), linkNotDrawn)
	}
	var path []byte
	for y := range code.Size {
		for x := 0; x < code.Size; x++ {
			from := x
			for code.Black(x, y) {
				x++
			}
			if x > from {
				path = append(path, "M"+strconv.Itoa(from)+" "+strconv.Itoa(y)+"h"+strconv.Itoa(x-from)...)
			}
		}
	}
	size := strconv.Itoa(code.Size + 8)
	return h("svg", class("qr"), attr("viewBox", "-4 -4.5 "+size+" "+size), attr("role", "img"),
		attr("aria-label", "The link as a QR code"), h("path", attr("d", string(path))))
}

// linkIn is the fragment of the link that a file holds; "": there is none.
func linkIn(text string) string {
	at := strings.Index(text, "#v=")
	if at < 0 {
		return ""
	}
	return strings.Fields(text[at:])[0]
}
