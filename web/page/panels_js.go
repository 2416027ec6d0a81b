package page

import (
	"slices"
	"syscall/js"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/wire"
)

// panels is the part beside the picture: the tabs with their panels, the card that explains, the events.
type panels struct {
	*instance
	all      []Panel
	list     []Panel          // those that are offered
	chosen   string           // the panel that was asked for
	last     [tabCount]string // the panel that was shown last under each tab
	shown    string           // the panel that was painted last
	content  *wire.Content    // that was painted last
	diagram  diagram
	explains bool // the card is filled
}

// open shows a tab, by its id or its number (the log has 1: Start can be closed), with the panel that was there last.
// On a narrow page, where it covers the stage, it closes the tab that is open.
func (p *panels) open(id string) {
	for t := range tabCount {
		if tabTexts[t].id != id && text.Decimal(int64(t)) != id || !hasTab(p.list, t) {
			continue
		}
		if p.isNarrow() && p.explains { // the card has the place of the panel
			p.perform("select ")
		} else if p.covers() && t == tabOf(p.list, p.chosen) {
			p.cover(false)
			return
		}
		panel := p.last[t]
		for i := 0; panel == ""; i++ {
			if p.list[i].Tab == t {
				panel = p.list[i].ID
			}
		}
		p.perform("panel " + panel)
	}
}

// covers reports whether the panels are open; that matters only where they have no room of their own.
func (p *panels) covers() bool { return p.raw("app").Call("hasAttribute", "data-panels").Bool() }

// cover opens the panels, or closes them. In an embed that has none, nothing makes way for them.
func (p *panels) cover(open bool) {
	open = open && p.raw("tabs").Get("parentElement").Get("offsetParent").Truthy()
	p.raw("app").Call("toggleAttribute", "data-panels", open)
}

// explain makes room for the card that explains what was selected, where the panels have none of their own.
func (p *panels) explain() {
	if p.isNarrow() {
		p.cover(true)
	}
}

// choose shows at once that a panel was asked for; what is in it comes with the next frame.
func (p *panels) choose(id string) {
	p.reveal(id)
	p.chosen, p.last[tabOf(p.list, id)] = id, id
	p.cover(true)
	p.paintTabs(p.frame)
}

func (p *panels) paintTabs(f *wire.Frame) {
	p.regions["tabs"].paint(tabs(p.list, f, p.chosen))
	list := views(p.list, p.chosen)
	p.regions["views"].paint(list)
	p.show("views", list != nil)
}

func (p *panels) paint(f *wire.Frame) {
	if f.Panel != p.shown { // asked for by a click, or by a link
		p.reveal(f.Panel)
		p.shown, p.chosen = f.Panel, f.Panel
		tab := tabOf(p.list, f.Panel)
		p.last[tab] = f.Panel
		p.raw("panel").Set("scrollTop", 0)
		p.raw("panel").Call("setAttribute", "aria-labelledby", p.options.id("tab-"+tabTexts[tab].id))
		p.mark("tab", tabTexts[tab].id)
		p.mark("view", f.Panel)
	}
	p.paintTabs(f)
	if f.Content != p.content && !p.diagram.paint(f) { // what stays is painted already
		p.paintWhole(f)
	}
	p.content = f.Content
}

// paintWhole paints the panel, also what is out of sight.
func (p *panels) paintWhole(f *wire.Frame) {
	f.Look = p.diagram.look
	p.regions["panel"].paint(content(p.list, f))
}

// repaint shows what is there already in another way.
func (p *panels) repaint() {
	p.content = nil
	p.paint(p.frame)
}

func (p *panels) paintEvents(f *wire.Frame) {
	p.regions["event-tools"].paint(eventTools(f.Events))
	p.regions["events"].paint(events(f))
}

func (p *panels) paintWhy(f *wire.Frame) {
	p.regions["why"].paint(whyCard(f.Why, selectedInsider(f)))
	if p.explains != (f.Why != nil) {
		p.explains = f.Why != nil
		p.raw("why").Get("classList").Call("toggle", "told", p.explains)
		// the card has taken some of the panel's room
		if at := focused(); p.raw("panel").Call("contains", at).Bool() {
			intoSight(at)
		}
	}
}

// key moves between tabs, and between the panels of one, with the arrows.
func (p *panels) key(e, target js.Value) bool {
	by := map[string]int{"ArrowRight": 1, "ArrowLeft": -1}[e.Get("key").String()]
	switch bar := target.Call("closest", "[role=tablist], .views"); {
	case by == 0 || !bar.Truthy():
		return false
	case bar.Equal(p.raw("tabs")):
		next := beside(tabs(p.list, p.frame, p.chosen), tabTexts[tabOf(p.list, p.chosen)].id, by)
		p.perform("tab " + next)
		p.el(p.regions["tabs"].find(next)).Call("focus")
	default:
		next := beside(views(p.list, p.chosen), p.chosen, by)
		p.perform("panel " + next)
		p.el(p.regions["views"].find(next)).Call("focus")
	}
	e.Call("preventDefault")
	return true
}

// beside is the key of the node that stands so far beside another, round the ends.
func beside(list []Node, key string, by int) string {
	for i := range list {
		if list[i].Key == key {
			return list[(i+by+len(list))%len(list)].Key
		}
	}
	return key
}

// offer lets those panels stand under the tabs for which a function says so.
func (p *panels) offer(wanted func(Panel) bool) {
	if list := slices.DeleteFunc(slices.Clone(p.all), func(x Panel) bool { return !wanted(x) }); len(list) > 0 {
		p.list = list
	}
}

func (p *panels) offers(id string) bool {
	return slices.ContainsFunc(p.list, func(x Panel) bool { return x.ID == id })
}

// only offers no other panels than these, and shows the first.
func (p *panels) only(ids []string) {
	p.offer(func(x Panel) bool { return slices.Contains(ids, x.ID) })
	p.last = [tabCount]string{}
	p.ask(wire.Action{Kind: wire.Panel, Text: p.list[0].ID})
}

// hideStart takes the start away; the panel after it is the first then.
func (p *panels) hideStart() {
	p.offer(func(x Panel) bool { return p.offers(x.ID) && x.Tab != TabStart })
	p.chosen = p.list[0].ID
}

// reveal offers a panel that is to be seen.
func (p *panels) reveal(id string) {
	p.offer(func(x Panel) bool { return p.offers(x.ID) || x.ID == id })
}

// closeStart takes the start away for good, until a person wants it back.
func (p *panels) closeStart() {
	p.hideStart()
	p.remember(startName, startClosed)
	p.perform("panel " + p.chosen)
	p.el(p.regions["tabs"].find(tabTexts[p.list[0].Tab].id)).Call("focus")
}

// openStart shows the start, also when it was closed.
func (p *panels) openStart() {
	p.remember(startName, "")
	p.perform("panel " + p.all[0].ID)
	p.el(p.regions["tabs"].find(tabTexts[p.list[0].Tab].id)).Call("focus")
}
