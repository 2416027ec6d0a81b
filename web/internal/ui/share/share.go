// Package share makes links, embed code and files of a run, and opens runs from files.
package share

import (
	"slices"
	"strconv"
	"strings"

	"rsc.io/qr"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Limits on the length of a link, in characters.
const (
	shortLink = 2000 // some chat and mail programs truncate longer ones
	maxLink   = 8000 // what RFC 9110 recommends supporting; a longer run is shared as a file
	maxQRCode = 1600 // half of the longer ones could not be scanned from a screen 900 pixels tall
)

// Offer is what the Share dialog shows.
type Offer struct {
	Moment string // the link's fragment for the moment that was shared
	Start  string // the instant that the link plays from, in µs; "": it opens paused

	HasPassword bool // one of the run's commands seems to have one

	Editor string // the address of the walkthrough editor
	NewTab bool   // the simulator is part of another page, which should stay open

	ShortAddress, ShortNote string // the short link, or why there is none
}

// Fragment returns the link's fragment.
func (o Offer) Fragment() string {
	at, err := strconv.ParseInt(o.Start, 10, 64)
	if err != nil {
		return o.Moment
	}
	return link.Playing(o.Moment, sim.Time(at))
}

// Form returns the contents of the Share dialog.
func Form(page *options.Options, o Offer, f *wire.Frame) []h.Node {
	fragment := o.Fragment()
	address := page.Home + fragment
	branch := h.If(len(f.Branches) > 1, " "+tr.T("It includes only the current branch."))
	start := h.El("label", h.Class("opens"), tr.T("The link opens"),
		h.El("select", h.ID("share-from"), starts(f, o.Start)))
	done, save := widget.Submit("ok", tr.T("Done")), h.Button(action.SaveLink, tr.T("Save as a file"))
	secret := h.If(o.HasPassword, h.El("p", h.ID("share-password"), h.Class("warn"), h.Role("alert"),
		cmdtext.PasswordWarning()))
	offers := h.List(toEditor(o), short(o))
	if f.Run.Source != wire.OwnRun {
		offers = nil // Requests are no steps of a walkthrough, and their data should not be uploaded by mistake.
		secret = h.El("p", h.ID("share-password"), h.Class("warn"), h.Role("alert"),
			tr.T("This run contains every key, value and password that the programs sent. Anyone you share it with can "+
				"read them."))
	}
	if len(address) > maxLink {
		save.With(h.Class("primary"), h.Flag("autofocus", true))
		return h.List(secret,
			h.El("p", h.Class("warn"), tr.T("This run is too long for a link (%d characters). Save it as a file, "+
				"which anyone can drop on this page or open from Saved runs.", len(address)), branch),
			start, offers, files(f, o.Start), widget.Foot(save, done))
	}
	element := `<script src="` + scene.Escape(page.Home) + `etcd-scope.js" defer></script><etcd-scope run="` +
		scene.Escape(fragment) + `"><a href="` + scene.Escape(address) + `">A simulated etcd cluster</a></etcd-scope>`
	frame := `<iframe src="` + scene.Escape(page.Embed+fragment) + `" title="etcdscope: a simulated etcd cluster" ` +
		`width="100%" height="640" style="border:0" loading="lazy" allow="fullscreen; clipboard-write"></iframe>`
	return h.List(secret,
		widget.Note(tr.T("The link contains the run's settings and all your commands, so anyone who opens it "+
			"sees exactly the same run. Nothing is stored on a server."), branch), start,
		widget.Copyable("share-link", tr.T("Link"), address, h.Class("primary"), h.Flag("autofocus", true)),
		widget.Note(tr.T("%d characters.", len(address)), " ",
			h.If(len(address) > shortLink, tr.T("Some chat and mail programs truncate links this long.")+" "),
			h.El("span", h.ID("copied"), h.Role("status"))),
		offers, h.El("details", h.El("summary", tr.T("QR code")), QRCode(address)),
		h.El("details", h.El("summary", tr.T("Embed the whole simulator")), widget.Copyable("share-element", "HTML", element),
			widget.Note(tr.T("If your site doesn't allow scripts, use an iframe:")),
			widget.Copyable("share-embed", "iframe", frame)),
		files(f, o.Start), widget.Foot(done, save))
}

func toEditor(o Offer) h.Node {
	target := "_self"
	if o.NewTab {
		target = "_blank"
	}
	return h.El("a", h.Class("invitation"), h.Attr("href", o.Editor+o.Moment), h.Attr("target", target),
		h.El("b", tr.T("Make a walkthrough from this run")), " ",
		tr.T("Your commands become steps with captions, to edit, embed or present."))
}

func short(o Offer) h.Node {
	return h.El("details", h.El("summary", tr.T("Short link with a preview")),
		widget.Note(tr.T("This uploads the run to this site, where anyone with the link can open it.")),
		h.El("p", h.Button(action.Shorten, tr.T("Create a short link"))),
		h.El("div", h.Role("status"), widget.Note(o.ShortNote),
			h.If(o.ShortAddress != "", widget.Copyable("share-short", tr.T("Short link"), o.ShortAddress))))
}

// files offers pictures, and the run in the formats of other programs.
func files(f *wire.Frame, start string) h.Node {
	from, err := strconv.ParseInt(start, 10, 64)
	if err != nil {
		from = max(0, f.Playback.Now-int64(200*sim.Millisecond)) // long enough for a write or two
	}
	return h.El("details", h.El("summary", tr.T("Pictures and exports")), h.El("div", h.Class("row"),
		h.Button(action.SaveSVG, tr.T("This view (SVG)")), h.Button(action.SavePNG, tr.T("This view (PNG)")),
		h.Button(action.Send{Kind: wire.Export, Format: wire.AsMermaid, N: from},
			tr.T("Sequence diagram from %s (Mermaid)", tr.Clock(from))),
		h.Button(action.Send{Kind: wire.Export, Format: wire.AsTrace}, tr.T("Full trace (JSON Lines)"))))
}

// starts returns the instants that a link can play from. It starts a little before an event, to show what led to it.
func starts(f *wire.Frame, chosen string) []h.Node {
	const newest, lead = 50, int64(50 * sim.Millisecond)
	events := h.El("optgroup", h.Attr("label", tr.T("playing from an event")))
	marks := f.Timeline.Marks
	for i, m := range slices.Backward(marks) {
		isRepeat := i > 0 && marks[i-1].At == m.At // such as the request that a shell's line makes
		if m.At <= f.Playback.Now && !isRepeat && len(events.Kids) < newest {
			events.Add(widget.Option(text.Decimal(max(0, m.At-lead)), tr.Clock(m.At)+" · "+eventName(m), chosen))
		}
	}
	return h.List(widget.Option("", tr.T("paused at %s", tr.Clock(f.Playback.Now)), chosen),
		widget.Option("0", tr.T("playing from the start"), chosen), h.If(len(events.Kids) > 0, events))
}

// eventName returns an event's text, or its label if that is a whole quoted script.
func eventName(m wire.Mark) string {
	if strings.HasPrefix(m.Text, "shell ") {
		return m.Label
	}
	return m.Text
}

// QRCode draws a link as a QR code, with the margin that cameras need.
func QRCode(address string) h.Node {
	code, err := qr.Encode(address, qr.L)
	if err != nil || len(address) > maxQRCode {
		return widget.Note(tr.T("This link is too long for a QR code. Copy the link, or save the run as a file."))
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
	return h.El("svg", h.Class("qr"), h.Attr("viewBox", "-4 -4.5 "+size+" "+size), h.Role("img"),
		h.Label(tr.T("The link as a QR code")), h.El("path", h.Attr("d", string(path))))
}

// linkIn returns the fragment of the link in a file's text, or "".
func linkIn(contents string) string {
	at := strings.Index(contents, "#v=")
	if at < 0 {
		return ""
	}
	return strings.Fields(contents[at:])[0]
}
