package sequence

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/internal/base/order"
)

const (
	hopHeight = 30.0 // of a typical message between members
	labelRow  = 17.0 // between instants that have labels
	leastRow  = 8.0  // from one instant to the next, however soon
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

// instant is a time at which something is drawn.
type instant struct {
	at      int64
	labeled bool
}

func rowsOf(instants []instant, hop int64, zoom float64) rows {
	order.Sort(instants, func(a, b instant) int { return cmp.Compare(a.at, b.at) })
	r := rows{height: 20, hop: max(hop, 1)}
	stretch, label, labelAt := math.Pow(1.5, zoom), 0.0, int64(-1)
	for i, next := range instants {
		if i == 0 || next.at != instants[i-1].at {
			if i > 0 {
				natural := float64(next.at-instants[i-1].at) * hopHeight * stretch / float64(r.hop)
				r.height += math.Round(min(max(natural, leastRow*min(2*stretch, 1)), mostRow*max(stretch, 0.75)))
			}
			r.instants, r.y = append(r.instants, next.at), append(r.y, r.height)
		}
		if next.labeled && next.at != labelAt {
			r.height = max(r.height, label+labelRow)
			r.y[len(r.y)-1], label, labelAt = r.height, r.height, next.at
		}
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
