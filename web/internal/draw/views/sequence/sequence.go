// Package sequence is the Sequence view: messages as arrows between the hosts' lanes, with time running down. It opens
// on the messages of one write if the run has a recent one.
//
// The vertical axis is to scale between events, but long gaps are shortened and labeled, and events that are very
// close are moved apart so that their labels can be read.
package sequence

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// View is the Sequence view.
var View = viewdef.View{ID: "sequence", Title: tr.Mark("Sequence"), Tables: []string{"diagram"}, Occasional: true,
	Pace: 60, Costly: true, New: func() viewdef.Model { return &Model{} }}

// Model is the messages around an instant.
type Model struct {
	Diagram wire.Diagram
	Anchor  int64 // the instant that the picture is scrolled to; 0: now
	Zoom    int64 // steps of one and a half times; 0 is normal
	Folded  []string
	Repeats bool // also show the messages that say nothing new
	CutOff  cutOff
	One     followed
	All     bool // show all messages even if there is a write to follow

	shownAt sim.Time
}

// The settings.
const (
	setAnchor int64 = iota
	setZoom
	toggleLane
	toggleRepeats
	toggleAll
	stepWrite
)

// The range of Model.Zoom.
const minZoom, maxZoom = -3, 5

// Adjust implements viewdef.Adjustable.
func (m *Model) Adjust(a action.Adjust) {
	switch i := slices.Index(m.Folded, a.Text); {
	case a.Setting == setAnchor:
		m.Anchor = a.Number
	case a.Setting == setZoom:
		m.Zoom = min(max(a.Number, minZoom), maxZoom)
	case a.Setting == toggleRepeats:
		m.Repeats = !m.Repeats
	case a.Setting == toggleAll:
		m.All = !m.All
	case a.Setting == stepWrite:
		m.One.step = cmp.Compare(a.Number, 0)
	case i >= 0:
		m.Folded = slices.Delete(m.Folded, i, i+1)
	case len(m.Folded) < int(sim.Hosts):
		m.Folded = append(m.Folded, a.Text)
	}
}

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, lens view.Lens) {
	if now := r.World().Now(); now != m.shownAt { // the picture follows time again
		m.shownAt, m.Anchor = now, 0
	}
	m.CutOff = cutOffIn(r.World())
	followsWrite := lens.Trace == 0 && lens.Around == 0
	if followsWrite {
		m.One.update(r, lens)
	} else {
		m.One = followed{}
	}
	if followsWrite && m.showsOne() {
		m.Diagram = m.One.write.Diagram
		m.Diagram.Now = int64(m.shownAt)
		m.One.Inside = m.shownAt < m.One.op.Return
		m.One.Request, m.One.Backlog = m.One.op.Request.ID, topic.BacklogOf(r.World())
		return
	}
	if m.Anchor != 0 {
		lens.Around = sim.Time(m.Anchor)
	}
	m.Diagram = *view.Diagram(r, lens)
	if !m.Repeats && m.Diagram.Only == "" {
		m.Diagram.Arrows = slices.DeleteFunc(m.Diagram.Arrows,
			func(a wire.Arrow) bool { return a.Repeat && !a.Chosen && a.Fate == wire.Underway })
	}
	if m.Anchor == 0 {
		m.Anchor = int64(lens.Around)
	}
}

func (m *Model) showsOne() bool { return m.One.Member != "" && !m.All }

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	if c.Figure != nil {
		m.drawFigure(c)
		return
	}
	d := &m.Diagram
	m.offer(c)
	if len(d.Arrows)+len(d.Signs) == 0 {
		c.Invitation(c.Area, tr.T("Every message, in order"),
			tr.T("Each host has a lane, and each message is an arrow from one lane to another. Time runs down."),
			action.Control{Label: tr.T("Elect a leader and write a key"), Action: inspect.Elected(c.Frame, "put release v1")})
		return
	}
	if m.showsOne() {
		m.drawWrite(c)
		return
	}
	about := tr.T("Time runs down. Arrows are messages and boxes are disk writes. Appends carry log entries.")
	if d.Only != "" {
		about = tr.T("Only what led to: %s", d.Only)
	}
	box := m.heading(c, tr.T("Messages in order"), about)
	s := &sheet{Canvas: c, Diagram: d, folded: m.Folded, cutOff: m.CutOff, live: true}
	s.placeLanes(box)

	const minHeightForNormalZoom = 480
	zoom := float64(m.Zoom)
	if box.H < minHeightForNormalZoom { // so that a whole write fits
		zoom--
	}
	s.rows = rowsOf(s.instants(), d.Hop, zoom)

	anchor := d.Now
	if m.Anchor != 0 {
		anchor = m.Anchor
	}

	// The anchor is at this share of the window's height. Scrolling moves it to one of the other two.
	const anchorShare, upShare, downShare = 0.7, 0.5, 0.9
	room := box.H - namesHeight
	scrolled := min(max(s.rows.at(anchor)-anchorShare*room, 0), max(s.rows.height-room, 0))
	s.window(box.Y+namesHeight, room, scrolled)
	s.draw()
	c.Text = s.text()

	// The anchor moves to where it has an effect, and by at least one event.
	c.Scroll = &picture.Scroll{}
	if scrolled > 0 || d.Earlier {
		c.Scroll.Up = action.Adjust{Setting: setAnchor, Number: max(min(s.rows.instant(scrolled+upShare*room), anchor-1), 1)}
	}
	if scrolled < s.rows.height-room || d.Later {
		c.Scroll.Down = action.Adjust{Setting: setAnchor, Number: max(s.rows.instant(scrolled+downShare*room), anchor+1)}
	}
	for _, way := range []action.Control{{Label: tr.T("Earlier"), Action: c.Scroll.Up},
		{Label: tr.T("Later"), Action: c.Scroll.Down}} {
		if way.Action == nil {
			way.Action = action.Adjust{Setting: setAnchor, Number: m.Anchor}
		}
		c.Controls = append(c.Controls, way)
	}
}

// heading also names the faults, and switches between one write and all messages.
func (m *Model) heading(c *picture.Canvas, title, about string) scene.Rect {
	if faults := faultsOf(c.Frame); faults != "" && m.Diagram.Only == "" {
		about += " " + tr.T("Faults now: %s.", faults)
	}
	if m.One.Member == "" {
		return c.Heading(c.Area, title, about)
	}
	label := tr.T("Show all messages")
	if m.All {
		label = tr.T("Show one write")
	}
	return c.HeadingWithButton(c.Area, title, about,
		action.Control{Label: label, Action: action.Adjust{Setting: toggleAll}})
}

// faultsOf lists the faults, which may have begun long before the messages that are in sight.
func faultsOf(f *wire.Frame) string {
	var faults, sides []string
	for i := range f.Members {
		if m := &f.Members[i]; !m.Up && m.Standing == wire.IsMember || m.Paused {
			faults = append(faults, m.Name+" "+m.Role.Text())
		}
	}
	for _, fact := range f.Health {
		if fact.Tone == wire.Warn {
			faults = append(faults, fact.Value)
		}
	}
	for _, side := range f.Groups {
		sides = append(sides, strings.Join(side, " "))
	}
	if sides != nil {
		faults = append(faults, tr.T("partition")+" "+strings.Join(sides, " | "))
	}
	return strings.Join(faults, "; ")
}

func (m *Model) offer(c *picture.Canvas) {
	c.Controls = []action.Control{{Label: tr.T("Write a key"), Action: action.Open{Form: action.Put},
		Primary: len(m.Diagram.Arrows) > 0}}
	if m.Diagram.Only != "" {
		c.Controls[0] = action.Control{Label: tr.T("Show all messages"), Action: action.Trace{}, Primary: true}
	}
	repeats := tr.T("Show repeated messages")
	if m.Repeats {
		repeats = tr.T("Hide repeated messages")
	}
	c.More = []action.Control{{Label: repeats, Action: action.Adjust{Setting: toggleRepeats}},
		{Label: tr.T("Stretch time"), Action: action.Adjust{Setting: setZoom, Number: m.Zoom + 1}},
		{Label: tr.T("Compress time"), Action: action.Adjust{Setting: setZoom, Number: m.Zoom - 1}}}
}

// Alone draws a whole diagram, without controls, for a width in CSS pixels.
func Alone(d *wire.Diagram, width float64) *picture.Picture { return aligned(width, -1, d)[0] }

// Pair draws two whole diagrams so that an instant is at the same height in both. It marks the instant at which they
// first differ, unless that is negative.
func Pair(a, b *wire.Diagram, width float64, differ int64) (*picture.Picture, *picture.Picture) {
	both := aligned(width, differ, a, b)
	return both[0], both[1]
}

func aligned(width float64, marked int64, diagrams ...*wire.Diagram) (pictures []*picture.Picture) {
	var sheets []*sheet
	var instants []instant
	hop := diagrams[0].Hop
	for _, d := range diagrams {
		s := &sheet{Canvas: picture.NewCanvas(&wire.Frame{Names: d.Names}, scene.Size{W: width, H: 1}, nil), Diagram: d}
		s.placeLanes(scene.Rect{X: 6, Y: 4, W: width - 12})
		sheets, instants, hop = append(sheets, s), append(instants, s.instants()...), min(hop, d.Hop)
	}
	if marked >= 0 {
		instants = append(instants, instant{at: marked})
	}
	shared := rowsOf(instants, hop, 0)
	for _, s := range sheets {
		s.rows = shared
		s.window(4+namesHeight, shared.height, 0)
		s.Reach(s.bottom)
		if marked >= 0 {
			s.drawInstant(marked, tr.T("first difference"))
		}
		s.draw()
		s.Text = s.text()
		s.ShowNames()
		pictures = append(pictures, &s.Picture)
	}
	return pictures
}
