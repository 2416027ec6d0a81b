package scene

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// splits returns every way to divide some names into sides of at most a size, largest first.
func splits(names []string, most int) (all [][][]string) {
	if len(names) == 0 {
		return [][][]string{nil}
	}
	for n := min(most, len(names)); n > 0; n-- {
		for _, rest := range splits(names[n:], n) {
			all = append(all, append([][]string{names[:n]}, rest...))
		}
	}
	return all
}

func TestEveryMemberIsOnItsSide(t *testing.T) {
	for _, size := range []Size{{750, 550}, {710, 405}, {390, 436}, {320, 436}} {
		for n := 2; n <= 9; n++ {
			shuffled := names("n", n)
			slices.SortStableFunc(shuffled, func(a, b string) int { return int(a[1]%3) - int(b[1]%3) })
			for _, groups := range splits(shuffled, n-1) {
				f := ring(n, 3)
				f.Groups = groups
				l, what := ArrangeIn(f, Rect{W: size.W, H: size.H}), fmt.Sprint(size, groups)
				boxes := map[string]Rect{}
				for _, m := range l.Members {
					boxes[m.Name], boxes[m.Name+"'s label"] = Rect{m.At.X - l.R, m.At.Y - l.R, 2 * l.R, 2 * l.R}, m.Label
					for _, p := range l.panels {
						if own := sideOf(groups, p.members[0]) == sideOf(groups, m.Name); own != p.Overlaps(boxes[m.Name]) {
							t.Errorf("%s: %s is drawn on the wrong side", what, m.Name)
						}
					}
				}
				for _, c := range l.Clients {
					boxes[c.Name] = c.Rect
				}
				apart(t, what, boxes, l.Size)
				if l.R < 16 || len(l.panels) != len(groups) {
					t.Errorf("%s: %d panels with members of radius %v", what, len(l.panels), l.R)
				}
			}
		}
	}
}

func TestMembersReturnWhenAPartitionHeals(t *testing.T) {
	f := ring(5, 2)
	l := ArrangeFrame(f, stages[0])
	before := slices.Clone(l.Members)
	f.Groups = [][]string{{"n1", "n4", "c2"}, {"n2", "n3", "n5"}}
	Draw(f, l)
	if slices.Equal(l.Members, before) {
		t.Error("no member has moved to its side")
	}
	f.Groups = nil
	Draw(f, l)
	if !slices.Equal(l.Members, before) || l.Clients[0].Name != "c1" {
		t.Errorf("the members are at %v, want %v", l.Members, before)
	}
}

func TestAClientIsNotDrawnAcrossTheCut(t *testing.T) {
	for _, size := range []Size{{750, 550}, {710, 250}, {710, 190}, {390, 436}, {390, 250}, {390, 200}} {
		for _, groups := range [][][]string{
			{{"n1", "c1"}, {"n2", "n3", "c2", "c3"}},
			{{"n1", "c2"}, {"n2", "n3"}},
			{{"n1", "c3"}, {"n2", "c2"}, {"n3", "c1"}},
			{{"n1", "c1", "c2"}, {"n2", "n3", "c3"}},
			{{"n1", "n2", "c1"}, {"n3", "n4", "n5", "c2", "c3"}},
		} {
			f := ring(strings.Count(fmt.Sprint(groups), "n"), 3)
			f.Groups = groups
			l := ArrangeIn(f, Rect{W: size.W, H: size.H})
			boxes := map[string]Rect{}
			for _, m := range l.Members {
				boxes[m.Name] = Rect{m.At.X - l.R, m.At.Y - l.R, 2 * l.R, 2 * l.R}
			}
			for _, c := range l.Clients {
				boxes[c.Name] = c.Rect
				i := l.panelOf(c.Name)
				if i >= 0 && (c.X > l.panels[i].X+l.panels[i].W || c.X+c.W < l.panels[i].X) {
					t.Errorf("%v, %v: %s is neither in nor above its side", size, groups, c.Name)
				}
			}
			apart(t, fmt.Sprint(size, groups), boxes, l.Size)
		}
	}
}
