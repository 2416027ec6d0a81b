package timeline

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// events returns the run's marks and the beginnings of its alarms, in order.
func events(t *wire.Timeline) []wire.Mark {
	all := t.Marks
	for _, o := range t.Outages {
		if o.Alarm {
			i := sort.Search(len(all), func(i int) bool { return all[i].At >= o.From })
			all = slices.Insert(slices.Clip(all), i, wire.Mark{At: o.From, Kind: mark.Fault, Label: o.Why})
		}
	}
	return all
}

// markClass orders the kinds of events by how much they deserve a label.
func markClass(kind mark.Kind) (class string, rank int) {
	switch kind {
	case mark.Violation:
		return "fault", 3
	case mark.Crash, mark.Split, mark.Fault, mark.Pause:
		return "fault", 2
	case mark.Heal, mark.Restart, mark.Resume:
		return "command", 2
	case mark.Election:
		return "election", 0
	}
	return "command", 1
}

// flag stands for the events that are too close to draw apart.
type flag struct {
	x      float64
	class  string
	rank   int
	chief  string   // the label of the most important event
	labels []string // of all of them, without repeats
	load   string   // of the last one that sets the load

	text  string // what fits, if anything does
	left  float64
	above bool
}

func flagsOf(all []wire.Mark, s Scale) (flags []flag) {
	const apart = 5 // pixels
	for i := range all {
		m := &all[i]
		if !s.Shows(m.At) {
			continue
		}
		if x := s.X(m.At); len(flags) == 0 || x-flags[len(flags)-1].x >= apart {
			flags = append(flags, flag{x: x})
		}
		f := &flags[len(flags)-1]
		if class, rank := markClass(m.Kind); rank >= f.rank {
			f.class, f.rank, f.chief = class, rank, m.Label
		}
		if strings.HasPrefix(cmp.Or(m.English, m.Text), "load ") {
			f.load = m.Label
		}
		if !slices.Contains(f.labels, m.Label) {
			f.labels = append(f.labels, m.Label)
		}
	}
	return flags
}

func (f *flag) wordings() []string {
	const listedMost = 3
	all, more := strings.Join(f.labels, ", "), len(f.labels)-1
	brief := tr.N(more, "%s and %d more event", "%s and %d more events", f.chief, more)
	switch {
	case len(f.labels) == 1:
		return f.labels
	case len(f.labels) > listedMost:
		return []string{brief, f.chief + ", …"}
	}
	return []string{all, brief, f.chief + ", …"}
}

// placeLabels gives room to the most important and the newest events first.
func placeLabels(flags []flag, width float64) {
	var taken []scene.Rect
	hidesLoad := func(f flag) bool { return !strings.Contains(f.text, f.load) }
	for rank := 3; rank >= 0; rank-- {
		for i := len(flags) - 1; i >= 0; i-- {
			// A load would seem to be still running if the one that replaced it had no label.
			if f := &flags[i]; f.rank == rank && (rank > 1 || f.load == "" || !slices.ContainsFunc(flags[i+1:], hidesLoad)) {
				taken = f.place(taken, width)
			}
		}
	}
}

// place puts the label to the right of the flag, or to the left at the end of the timeline, or above it if neither
// side is wide enough. It returns the room that is taken then.
func (f *flag) place(taken []scene.Rect, width float64) []scene.Rect {
	for _, words := range f.wordings() {
		box := scene.Rect{X: f.x, W: labelFont.Width(words) + 11, H: 1}
		if box.X+box.W > width+6 {
			box.X -= box.W
		}
		above := box.X < 0
		if above {
			box.X = min(max(f.x-box.W/2, 0), width+6-box.W)
		}
		if box.X >= 0 && !slices.ContainsFunc(taken, box.Overlaps) {
			f.text, f.left, f.above = words, box.X+5, above
			return append(taken, box)
		}
	}
	return taken
}

// named puts the members' names into the labels, so that they are measured as they will be shown.
func named(all []wire.Mark, names membernames.Names) []wire.Mark {
	if names == nil {
		return all
	}
	all = slices.Clone(all)
	for i := range all {
		all[i].Label = names.In(all[i].Label)
	}
	return all
}

// marks draws the run's events. A label is shown whole or not at all; the tooltip names every event.
func marks(all []wire.Mark, s Scale) (nodes []h.Node) {
	flags := flagsOf(all, s)
	placeLabels(flags, s.Width)
	for _, f := range flags {
		group, top := h.El("g", h.Class(f.class)), bandTop-3
		if f.text != "" {
			group.Add(label(f.left, labelsAt, f.text))
			if !f.above {
				top = 3
			}
		}
		group.Add(h.El("path", h.Attr("d", vertical(f.x, top, bandTop+bandHeight+3))))
		nodes = append(nodes, group)
	}
	return nodes
}
