package timeline

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/internal/draw/textsize"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The rows of the drawing, in pixels from its top.
const (
	labelsAt   = 13.0
	bandTop    = 21.0
	bandHeight = 8.0
	ticksAt    = 46.0
)

// minTickGap is the least distance between two ticks, in pixels.
const minTickGap = 56

var labelFont = textsize.Font{Size: 12}

// Draw returns the timeline without its playhead.
func Draw(f *wire.Frame, s Scale) []h.Node {
	t := &f.Timeline
	spans := h.El("g", h.Key("spans"), band(0, s.Width, "var(--soft)"))
	for _, span := range t.Spans {
		if from, to := max(0, s.X(span.From)), min(s.Width, s.X(span.To)); to > from {
			spans.Add(band(from, max(1, to-from-1), fill(span)))
		}
	}
	for _, o := range joined(t.Outages) {
		if from, to := max(0, s.X(o.From)), min(s.Width, s.X(o.To)); to > from {
			spans.Add(band(from, max(1, to-from-1), outageColor))
		}
	}
	spans.Add(partitions(t.Marks, t.End, s))
	return h.List(spans, h.El("g", h.Key("ticks"), h.Class("ticks"), ticks(s)),
		h.El("g", h.Key("marks"), h.ID("tl-marks"), marks(named(events(t), f.Names), s)), forks(f, s))
}

// joined merges outages that follow each other without a break.
func joined(outages []wire.Outage) (list []wire.Outage) {
	for _, o := range outages {
		if n := len(list); n > 0 && list[n-1].To == o.From {
			list[n-1].To = o.To
		} else {
			list = append(list, o)
		}
	}
	return list
}

// partitions draws a dashed line along the band while the network is split, which can be long after writes resume.
func partitions(all []wire.Mark, runEnd int64, s Scale) h.Node {
	path, end := "", min(s.X(runEnd), s.Width)
	for i := len(all) - 1; i >= 0; i-- {
		m := &all[i]
		split := m.Kind == mark.Split && strings.HasPrefix(cmp.Or(m.English, m.Text), "split")
		if !split && m.Kind != mark.Heal {
			continue
		}
		x := min(max(s.X(m.At), 0), s.Width)
		if split && x < end {
			path += "M" + h.Px(x) + " " + h.Px(bandTop-1.5) + "H" + h.Px(end)
		}
		end = x
	}
	return h.El("g", h.Class("fault"), h.El("path", h.Attr("d", path), h.Attr("stroke-dasharray", "4 3")))
}

const outageColor = "var(--danger)"

func fill(span wire.Span) string {
	switch {
	case span.Leader != "":
		return "var(--history)"
	case span.From == 0: // The cluster is starting.
		return "var(--line)"
	}
	return outageColor
}

func band(x, width float64, color string) h.Node {
	return h.El("rect", h.Attr("x", h.Px(x)), h.Attr("y", h.Px(bandTop)), h.Attr("width", h.Px(width)),
		h.Attr("height", h.Px(bandHeight)), h.Attr("rx", "3"), h.Attr("fill", color))
}

func vertical(x, from, to float64) string { return "M" + h.Px(x) + " " + h.Px(from) + "V" + h.Px(to) }

func label(x, y float64, words string) h.Node {
	return h.El("text", h.Attr("x", h.Px(x)), h.Attr("y", h.Px(y)), words)
}

// ticks marks round instants at equal intervals, and labels each of them.
func ticks(s Scale) (nodes []h.Node) {
	const minLabelGap = 12 // pixels

	// A label at either end is moved inward, so it takes up to its whole width on one side of its tick.
	step := s.tickStep(minTickGap)
	for s.X(s.From+step) < 1.5*labelFont.Width(tickLabel(s.To/step*step, step))+minLabelGap && step < s.To-s.From {
		step = s.tickStep(s.X(s.From+step) + 1)
	}

	lines := ""
	for at := (s.From + step - 1) / step * step; at <= s.To; at += step {
		x, words := s.X(at), tickLabel(at, step)
		width := labelFont.Width(words)
		lines += vertical(x, bandTop+bandHeight+2, bandTop+bandHeight+5)
		nodes = append(nodes, label(min(max(0, x-width/2), s.Width-width), ticksAt, words))
	}
	return append(nodes, h.El("path", h.Attr("d", lines)))
}

// forks marks where other branches leave the one that is shown.
func forks(f *wire.Frame, s Scale) h.Node {
	path := ""
	for i := range f.Branches {
		if at := parted(f.Branches, i, f.Branch); s.Shows(at) {
			path += "M" + h.Px(s.X(at)) + " " + h.Px(bandTop+bandHeight) + "q0 5 7 5h9"
		}
	}
	return h.El("path", h.Key("forks"), h.Class("forks"), h.Attr("d", path))
}

// parted returns the instant up to which two branches are the same.
func parted(branches []wire.Branch, a, b int) int64 {
	at := int64(math.MaxInt64)
	for a != b {
		a, b = max(a, b), min(a, b) // A branch is listed after its parent.
		at, a = min(at, branches[a].Forked), branches[a].Parent
	}
	return at
}

// Playhead returns the marker of the current instant. It also extends the newest term from drawnEnd, where the run
// ended when Draw was last called, so that the marker doesn't run ahead of it.
func Playhead(t *wire.Timeline, now, drawnEnd int64, s Scale) (nodes []h.Node) {
	const seam = 4 // covers the rounded end of the band
	from, to := max(0, s.X(drawnEnd)-seam), min(s.Width, s.X(t.End))
	if t.End > drawnEnd && to > from && len(t.Spans) > 0 {
		color := fill(t.Spans[len(t.Spans)-1])
		if n := len(t.Outages); n > 0 && t.Outages[n-1].To == t.End {
			color = outageColor
		}
		nodes = h.List(band(from, to-from, color))
	}
	return h.List(nodes, h.If(s.Shows(now), h.El("path", h.Class("playhead"),
		h.Attr("d", vertical(s.X(now), bandTop-3, bandTop+bandHeight+3)))))
}

// nearest returns the event within reach of an instant, or nil.
func nearest(t *wire.Timeline, at, reach int64) (found *wire.Mark) {
	for i := range t.Marks {
		if distance := max(t.Marks[i].At-at, at-t.Marks[i].At); distance <= reach {
			found, reach = &t.Marks[i], distance
		}
	}
	return found
}

// lastElection returns the leaderless stretch before the newest leader, or false if there has been no leader.
func lastElection(t *wire.Timeline) (w Window, ok bool) {
	for i, span := range slices.Backward(t.Spans) {
		if span.Leader != "" {
			w = Window{span.From, span.From}
			if i > 0 && t.Spans[i-1].Leader == "" {
				w.From = t.Spans[i-1].From
			}
			return w, true
		}
	}
	return w, false
}

// describe says what happened at an instant, for the tooltip and for screen readers.
func describe(t *wire.Timeline, at, reach int64) string {
	parts := []string{tr.Clock(at)}
	for _, span := range t.Spans {
		if span.From <= at && at < span.To && span.Leader != "" {
			parts = append(parts, tr.T("term %d, leader %s", span.Term, span.Leader))
		} else if span.From <= at && at < span.To {
			parts = append(parts, tr.T("no leader"))
		}
	}
	for _, o := range t.Outages {
		if o.From <= at && at < o.To && !slices.Contains(parts, o.Why) {
			parts = append(parts, o.Why)
		}
	}
	const partsMost = 7
	if m := nearest(t, at, reach); m != nil {
		for i := range t.Marks {
			if other := &t.Marks[i]; other == m || other.At == m.At && len(parts) < partsMost {
				parts = append(parts, cmdtext.GuardData(other.Text))
			}
		}
	}
	return strings.Join(parts, " · ")
}
