package cluster

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	minTwoLineCell = 34 // the height from which a cell has room for two lines of text
	cellPadding    = 6  // the width that a cell's text leaves free, on both sides together
)

// shortNames are kubectl's.
var shortNames = strings.NewReplacer("deployment", "deploy", "replicaset", "rs")

// DrawCell draws one member's entry, and returns the spot that explains it, if it can be clicked.
func (m *Model) DrawCell(c *picture.Canvas, box scene.Rect, row int, index uint64, column int) (spot picture.Spot) {
	name, cell := m.Rows[row].Name, m.Rows[row].Cells[index-m.First]
	fill, ink, note := picture.Term(cell.Term), picture.Ink, picture.Small.Centered()
	var label readings.Label
	if cell.Term > 0 && !m.Racing {
		label = m.Labels[cell.Label]
	}
	twoLines := box.H >= minTwoLineCell

	paint, state := picture.Paint{Fill: picture.Panel, Stroke: picture.Leader}, ""
	switch cell.State {
	case Committed:
		paint = picture.Paint{Fill: fill}
		if m.Racing {
			state = tr.T("committed")
		}
	case OnDisk:
		state = tr.T("on disk")
		if m.Count.Votes && c.Figure == nil && note.Width(tr.T("unconfirmed")) <= box.W-cellPadding {
			state = tr.T("unconfirmed") // Without a leader, it may never be committed.
		}
	case Writing:
		paint.Dashed = true
		state = tr.T("writing")
		inDocument := c.Figure != nil && !c.Fits()
		if m.Rows[row].SlowDisk && inDocument {
			state, note = tr.T("slow disk"), note.In(picture.Slow)
		}
	case InFlight:
		paint, ink, state = picture.Paint{Stroke: picture.Edge, Width: 1, Dashed: true}, picture.Muted, tr.T("in flight")
	case InSnapshot:
		paint, ink, state = picture.Paint{Fill: picture.Soft, Stroke: picture.Edge, Width: 1}, picture.Muted,
			tr.T("in snapshot")
	}

	if m.Rows[row].doomedAt(index) {
		paint, note = picture.Paint{Fill: picture.Panel, Stroke: picture.Bad, Dashed: true}, note.In(picture.Bad)
		if m.Unsafe {
			paint.Fill, state = picture.BadSoft, tr.T("will be erased")
		} else if lost := tr.T("term %d, lost", cell.Term); c.Figure != nil && cell.Term != m.termAt(index) &&
			note.Width(lost) <= box.W-cellPadding { // The band above it names another term.
			state = lost
		} else if never := tr.T("never committed"); note.Width(never) <= box.W-cellPadding {
			state = never
		} else {
			state = tr.T("conflicts")
		}
	} else if cell.State == Committed && slices.Contains(m.Rejected, index) {
		state = tr.T("rejected")
		note = note.In(picture.Bad)
		if !twoLines { // The only line goes to the state.
			label = readings.Label{}
		}
	} else if cell.Term > 0 && cell.Term != m.termAt(index) {
		state = tr.T("term %d", cell.Term)
	}

	replaced := m.history.overwritten[slot{sim.Member(row + 1), index}]
	id := name + " entry " + m.id(column, index)
	m.begin(c, id, box.X, box.Y)
	c.Box(box, 7, paint)

	code, whole := picture.Code.Sized(12).In(ink).Centered(), label.Head+label.Tail
	if large := code.Sized(13).Heavy(); large.Width(whole) <= box.W-cellPadding && twoLines {
		code = large
	}
	headTooWide := code.Width(strings.TrimSpace(label.Head)) > box.W-cellPadding
	if headTooWide || code.Width(whole) > box.W-cellPadding && !twoLines {
		code = picture.Small.In(ink).Centered() // It is narrower.
	}

	x, middle, width := box.X+box.W/2, box.Y+box.H/2, box.W-cellPadding
	switch {
	case whole == "":
		c.WriteIn(x, middle, width, state, note)
	case replaced != "" && state == "" && twoLines:
		c.WriteIn(x, middle-8, width, replaced, picture.Code.Sized(12).In(picture.Bad).Centered().Struck())
		c.WriteIn(x, middle+9, width, whole, code)
	case label.Status != "" && twoLines:
		code = note.In(ink).Heavy()
		if !c.WriteFirst(x, middle-8, width, code, whole, label.Head+Shortened(label.Tail, code, 0),
			strings.TrimSpace(label.Head)) {
			c.WriteIn(x, middle-8, width, strings.TrimSpace(shortNames.Replace(label.Head)), code)
		}
		first, _, _ := strings.Cut(label.Status, " ")
		c.WriteFirst(x, middle+9, width, note, cmp.Or(state, label.Status), note.Fit(cmp.Or(state, first), width))
	case state != "" && twoLines:
		c.WriteIn(x, middle-8, width, whole, code)
		c.WriteIn(x, middle+9, width, state, note)
	case code.Width(whole) > width && label.Tail != "" && twoLines:
		c.WriteIn(x, middle-8, width, strings.TrimSpace(label.Head), code)
		c.WriteIn(x, middle+8, width, Shortened(label.Tail, code, width), code)
	case cell.Term != m.termAt(index) && !m.Rows[row].doomedAt(index): // The band above it names another term.
		c.WriteFirst(x, middle, width, code, state+": "+whole, state, code.Fit(whole, width))
	default:
		c.WriteIn(x, middle, width, whole, code)
	}

	if cell.Term > 0 && !m.Racing {
		if state == "" {
			state = tr.T("committed")
		}
		spot = picture.Spot{ID: id, Box: box, Label: tr.T("%s, entry %d, term %d: %s, %s", name, index, cell.Term, whole,
			state),
			Action: action.Explain{Selection: wire.Selection{Of: wire.SelectEntry, Host: sim.Member(row + 1),
				Number: int64(index)}}}
	}
	return spot
}

// Shortened leaves out the middle of a generated name such as web-5bd744d9b5-mqkdc, if the whole does not fit.
func Shortened(name string, style picture.Style, width float64) string {
	first, last := strings.IndexByte(name, '-'), strings.LastIndexByte(name, '-')
	if style.Width(name) > width && first < last {
		return name[:first] + "…" + name[last+1:]
	}
	return name
}
