package timeline

import (
	"slices"
	"sort"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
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

// rank says how much an event deserves a label.
type rank int

const (
	unlabeled rank = iota // Requests and loads are so many that their labels would crowd out the faults.
	election
	fault // or its repair
	violation
)

func markClass(kind mark.Kind) (string, rank) {
	switch kind {
	case mark.Violation:
		return "fault", violation
	case mark.Crash, mark.Split, mark.Fault, mark.Pause:
		return "fault", fault
	case mark.Heal, mark.Restart, mark.Resume:
		return "command", fault
	case mark.Election:
		return "election", election
	}
	return "command", unlabeled
}

// flag stands for the events that are too close to draw apart.
type flag struct {
	x      float64
	class  string
	rank   rank
	labels []string // of the events of that rank, without repeats

	text string // what fits, if anything does
	left float64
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
		class, rank := markClass(m.Kind)
		if rank < f.rank {
			continue
		}
		if rank > f.rank {
			f.labels = nil
		}
		f.class, f.rank = class, rank
		if rank != unlabeled && !slices.Contains(f.labels, m.Label) {
			f.labels = append(f.labels, m.Label)
		}
	}
	return flags
}

// wordings returns the flag's possible labels, the best first.
func (f *flag) wordings() []string {
	const maxListed = 2
	newest := f.labels[len(f.labels)-1]
	if len(f.labels) > maxListed {
		return []string{newest}
	}
	return []string{strings.Join(f.labels, ", "), newest}
}

// placeLabels gives room to the most important and the newest events first.
func placeLabels(flags []flag, width float64) {
	var taken []scene.Rect
	for rank := violation; rank > unlabeled; rank-- {
		for i := range slices.Backward(flags) {
			if flags[i].rank == rank {
				taken = flags[i].place(taken, width)
			}
		}
	}
}

// place centers the label above the flag, as far as the ends of the timeline allow. It returns the room that is taken
// then.
func (f *flag) place(taken []scene.Rect, width float64) []scene.Rect {
	const gap = 12 // pixels between two labels
	for _, words := range f.wordings() {
		length := labelFont.Width(words)
		left := min(max(f.x-length/2, 0), width-length)
		box := scene.Rect{X: left, W: length + gap, H: 1}
		if left >= 0 && !slices.ContainsFunc(taken, box.Overlaps) {
			f.text, f.left = words, left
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
		group, top := h.El("g", h.Class(f.class)), bandTop
		if f.text != "" {
			group.Add(label(f.left, labelsAt, f.text))
			top = labelsAt + 3
		}
		group.Add(h.El("path", h.Attr("d", vertical(f.x, top, bandTop+bandHeight))))
		nodes = append(nodes, group)
	}
	return nodes
}
