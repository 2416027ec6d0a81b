package scene

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestOnlyTheMembersThatBreakAnArcMove(t *testing.T) {
	for split, want := range map[string]string{
		"n1 n2|n3 n4 n5":    "n1 n2 n3 n4 n5",
		"n1 n5|n2|n3 n4":    "n1 n2 n3 n4 n5",
		"n1 n3|n2 n4 n5":    "n1 n3 n2 n4 n5",
		"n1 n3 n5|n2 n4 n6": "n1 n5 n3 n4 n2 n6",
	} {
		var sides [][]string
		for side := range strings.SplitSeq(split, "|") {
			sides = append(sides, strings.Fields(side))
		}
		if got := strings.Join(seating(names("n", strings.Count(split, "n")), sides), " "); got != want {
			t.Errorf("%s: the seats go to %s, want %s", split, got, want)
		}
	}
}

// inside reports whether a point is in a convex polygon.
func (c cell) inside(p Point) bool {
	for i, a := range c {
		if b := c[(i+1)%len(c)]; distance(a, b) > 0.01 && !left(a, b, p) {
			return false
		}
	}
	return len(c) > 0
}

func TestEveryMemberIsInItsTerritory(t *testing.T) {
	for _, size := range []Size{{623, 378}, {630, 600}, {390, 244}} {
		for n := 2; n <= 9; n++ {
			shuffled := names("n", n)
			slices.SortStableFunc(shuffled, func(a, b string) int { return int(a[1]%3) - int(b[1]%3) })
			l := ArrangeSteady(ring(n, 3), Rect{W: size.W, H: size.H})
			before := slices.Clone(l.Members)
			for _, groups := range splits(shuffled, n-1) {
				l.follow(groups)
				checkTerritories(t, l, fmt.Sprint(size, groups))
			}
			l.follow(nil)
			if !slices.Equal(l.Members, before) || len(l.panels) > 0 {
				t.Errorf("%v: after healing, the members are at %v, want %v", size, l.Members, before)
			}
		}
	}
}

// checkTerritories also checks that a side is in one piece: its neighbors on the ring have no cut between them.
func checkTerritories(t *testing.T, l *Layout, what string) {
	t.Helper()
	holds := func(p panel, at Point) bool {
		return slices.ContainsFunc(p.cells, func(c cell) bool { return c.inside(at) })
	}
	for _, p := range l.panels {
		for _, m := range l.Members {
			if holds(p, m.At) != slices.Contains(p.members, m.Name) {
				t.Errorf("%s: %s is drawn on the wrong side", what, m.Name)
			}
		}

		joined := 0
		for i, seat := range l.seats {
			next := l.seats[(i+1)%len(l.seats)]
			if holds(p, seat.At) && holds(p, next.At) && holds(p, between(seat.At, next.At, 0.49)) {
				joined++
			}
		}
		if joined != len(p.members)-1 {
			t.Errorf("%s: the side %v is in pieces", what, p.members)
		}
	}
	if len(l.borders()) < len(l.panels)-1 {
		t.Errorf("%s: there are only %d cuts", what, len(l.borders()))
	}
}

func TestAClientSaysWhichSideItIsOn(t *testing.T) {
	f := ring(3, 3)
	f.Groups = [][]string{{"n1", "c2"}, {"n2", "n3", "c1"}}
	for _, size := range []Size{{623, 378}, {390, 244}} {
		got := map[string]string{}
		for _, s := range Draw(f, ArrangeSteady(f, Rect{W: size.W, H: size.H})) {
			if client, ok := strings.CutSuffix(s.ID, "-side"); ok {
				got[client] = s.Body[1].Text
			}
		}
		if want := "map[c1:n2's side c2:n1's side]"; fmt.Sprint(got) != want {
			t.Errorf("%v: got %v, want %s", size, got, want)
		}
	}
}
