package page

import "github.com/etcdscope/etcdscope/web/wire"

// offerChanges opens the dialog in which runs are compared.
func (p *dialogs) offerChanges(omissions []wire.Choice) {
	p.regions["compare-change"].paint(changeOptions(&p.catalog, &p.frame.Run, omissions))
	p.raw("compare-form").Call("reset")
	p.regions["compare-result"].paint(comparison(nil, 0))
	p.raw("dlg-compare").Call("showModal")
	focus(p.raw("compare-change")) // a frame of another site may have no autofocus
	p.compare(p.wanted)
}

// compare begins to compare the run with one that has a change; both fields show which.
func (p *dialogs) compare(change string) {
	if change == "" {
		return
	}
	p.raw("compare-change").Set("value", change)
	p.raw("compare-typed").Set("value", change)
	p.ask(wire.Action{Kind: wire.Compare, Text: change})
}

// The widths of a comparison, px, as in the style sheet.
const (
	twoWide     = 620  // from it on the diagrams stand side by side
	threeWide   = 1000 // and the figures between them
	betweenWide = 400
)

// compared shows what has been found out, and asks on.
func (p *dialogs) compared(c *wire.Compared) {
	room := p.raw("compare-result").Get("clientWidth").Float()
	if room >= threeWide {
		room = (room - betweenWide) / 2
	} else if room >= twoWide {
		room /= 2
	}
	p.regions["compare-result"].paint(comparison(c, room-8))
	if c.Percent < 100 && c.Refused == "" && p.raw("dlg-compare").Get("open").Bool() {
		p.perform("align -1")
	}
}

// openCompared makes one of the runs the person's.
func (p *dialogs) openCompared(link string) {
	p.raw("dlg-compare").Call("close")
	p.began()
	p.open(link)
}
