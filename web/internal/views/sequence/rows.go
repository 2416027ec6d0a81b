package sequence

import (
	"math"
	"slices"
	"sort"
)

const (
	hopHeight = 30.0 // of a typical message between members
	leastRow  = 12.0 // from one instant to the next, however soon
	mostRow   = 44.0 // and however late
	idleHops  = 12   // a longer gap is labeled as idle
)

// rows maps instants to distances from the top of a diagram.
type rows struct {
	instants []int64
	y        []float64
	height   float64
	hop      int64
}

func rowsOf(instants []int64, hop, zoom int64) rows {
	slices.Sort(instants)
	r := rows{instants: slices.Compact(instants), height: 20, hop: max(hop, 1)}
	stretch := math.Pow(1.5, float64(zoom))
	for i, at := range r.instants {
		if i > 0 {
			natural := float64(at-r.instants[i-1]) * hopHeight * stretch / float64(r.hop)
			r.height += math.Round(min(max(natural, leastRow*min(stretch, 1)), mostRow*max(stretch, 0.75)))
		}
		r.y = append(r.y, r.height)
	}
	r.height += mostRow * 0.7
	return r
}

// at returns where an instant is.
func (r *rows) at(instant int64) float64 {
	i, found := slices.BinarySearch(r.instants, instant)
	switch {
	case found:
		return r.y[i]
	case i == 0:
		return 0
	case i == len(r.instants):
		return r.y[i-1] + min(float64(instant-r.instants[i-1])*hopHeight/float64(r.hop), mostRow/2)
	}
	share := float64(instant-r.instants[i-1]) / float64(r.instants[i]-r.instants[i-1])
	return r.y[i-1] + share*(r.y[i]-r.y[i-1])
}

// instant returns the first instant at or below a distance from the top, or else the last one.
func (r *rows) instant(y float64) int64 {
	if len(r.instants) == 0 {
		return 0
	}
	return r.instants[sort.Search(len(r.y)-1, func(i int) bool { return r.y[i] >= y })]
}
