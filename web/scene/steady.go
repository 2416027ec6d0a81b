package scene

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/wire"
)

// ArrangeSteady is ArrangeIn for a picture that someone experiments with. The members keep their seats on the ring
// during a partition, and its sides are drawn around them. Their labels stay outside the ring, which is left to the
// messages.
func ArrangeSteady(f *wire.Frame, box Rect) *Layout {
	members, clients, servers := namesOf(f)
	l := &Layout{Scale: 1, Size: Size{box.W, box.Y + box.H}, top: box.Y, projected: f.Story.Presenting, steady: true}
	l.arrange(members, clients, servers)
	l.seats = slices.Clone(l.Members)
	l.follow(f.Groups)
	return l
}

// IsSteady reports whether ArrangeSteady made the layout.
func (l *Layout) IsSteady() bool { return l.steady }

const (
	phoneBelow  = 440
	steadySmall = 360 // in place of smallHeight
)

// classifySteady decides how much room the clients may take. Those of a crowded cluster give way sooner.
func (l *Layout) classifySteady(crowded bool) {
	const crowdedWidth, crowdedHeight, minHeightForRow = 720, 440, 500
	height := l.Size.H - l.top
	lacksRoom := l.Size.W < crowdedWidth && height < crowdedHeight
	l.Small = l.Size.W < smallWidth || height < steadySmall || crowded && lacksRoom
	l.Narrow = l.Narrow || l.Size.W < phoneBelow // A column of clients would leave no room for a partition's sides.
	if crowded && !l.tiers && l.Size.W < crowdedWidth && height >= minHeightForRow {
		l.Narrow = true
	}
}

// fitRing finds the largest members whose labels fit around the ring. It shortens the labels, and then gives them up,
// before it makes the members too small.
func (l *Layout) fitRing(members []string, free Rect) {
	const maxRadius = 50 // Larger members leave too little of their sides for the titles.
	l.ground = free.grown(groundMargin)
	if !l.Narrow { // Labels reach into the gap on the left.
		l.ground.X -= groundMargin
		l.ground.W += groundMargin
	}
	for _, detail := range [...]struct {
		label Size
		least float64
	}{{Size{140, tallLabel}, 44}, {Size{120, tallLabel}, 30}, {Size{120, 18}, 24}, {Size{}, least}} {
		l.Bare = detail.label.H == 0
		for l.R = min(l.largest(len(members)), maxRadius); l.R >= detail.least; l.R -= 2 {
			if l.placeMembers(members, free, detail.label) {
				return
			}
		}
	}
	l.R = least
	l.Members = l.ring(members, free.grown(-min(least, free.W/2, free.H/2)))
	l.Centre = Point{free.X + free.W/2, free.Y + free.H/2}
}

// Bottom returns where the lowest member, API server or client ends.
func (l *Layout) Bottom() (y float64) {
	for _, m := range l.Members {
		y = max(y, m.At.Y+l.R)
	}
	for _, s := range l.Servers {
		y = max(y, s.At.Y+l.Dial)
	}
	for _, c := range l.Clients {
		y = max(y, c.Y+c.H)
	}
	return y
}

// reseat gives the members their seats for a partition, and forgets what depended on the previous ones.
func (l *Layout) reseat(groups [][]string) {
	usual := make([]string, len(l.seats))
	for i, seat := range l.seats {
		usual[i] = seat.Name
	}
	sides := Sides(usual, groups)
	for seat, name := range seating(usual, sides) {
		i := slices.Index(usual, name)
		l.Members[i] = l.seats[seat]
		l.Members[i].Name = name
	}

	l.groups = groups
	l.ways = nil
	l.ties = nil
	l.pills = nil
	l.panels = nil
	if len(sides) > 1 {
		l.shareGround(sides)
	}
}

// seating returns who takes each seat of a ring, so that every side is one unbroken arc. Few members leave their usual
// seats, and none does if the sides are arcs already.
//
// For example, the sides n1,n3 | n2,n4,n5 give the order n1 n3 n2 n4 n5, in which only n2 and n3 have traded places.
func seating(usual []string, sides [][]string) (best []string) {
	fewest := len(usual) + 1
	for start := range usual {
		seats, moved := seatingFrom(start, usual, sides)
		if moved < fewest {
			best, fewest = seats, moved
		}
	}
	return best
}

// seatingFrom gives each side the next arc, clockwise from a seat, and counts the members that have to move.
func seatingFrom(start int, usual []string, sides [][]string) (seats []string, moved int) {
	n := len(usual)
	seats = make([]string, n)
	next := start
	for i := range n {
		name := usual[(start+i)%n]
		if slices.Contains(seats, name) {
			continue
		}

		side := sides[sideOf(sides, name)]
		newcomers := slices.Clone(side)
		var empty []int
		for range side {
			seat := next % n
			if k := slices.Index(newcomers, usual[seat]); k >= 0 {
				seats[seat] = usual[seat]
				newcomers = slices.Delete(newcomers, k, k+1)
			} else {
				empty = append(empty, seat)
			}
			next++
		}
		for k, seat := range empty {
			seats[seat] = newcomers[k]
		}
		moved += len(empty)
	}
	return seats, moved
}
