package page

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

// met is a write of c1 at n1, which n2 hears of and n3 does not; then much time passes, and n1 crashes.
func met() *wire.Diagram {
	arrow := func(id uint64, from, to string, sent, due int64, fate wire.Fate) wire.Arrow {
		return wire.Arrow{Message: wire.Message{ID: id, From: from, To: to, Sent: sent, Due: due, Fate: fate,
			Label: "append 9: put /pods/pod1", Short: "append 9", Text: "n1 sends."}}
	}
	return &wire.Diagram{Hop: 2000, Now: 5000, End: 900_000,
		Lanes: []wire.Lane{{Name: "c1"}, {Name: "n1", States: []wire.LaneState{{Role: wire.RoleLeader, Term: 2},
			{From: 800_000, Role: wire.RoleDown, Term: 2}}}, {Name: "n2"}, {Name: "n3"}},
		Arrows: []wire.Arrow{arrow(1, "c1", "n1", 1000, 3000, wire.Underway), arrow(2, "n1", "n2", 3000, 5000, wire.Underway),
			arrow(3, "n1", "n3", 3000, 5000, wire.Lost)},
		Signs: []wire.Sign{{At: 3000, Until: 9000, Where: "n1", Title: "n1 writes"},
			{At: 800_000, Where: "n1", Glyph: "×", Text: "crashed", Title: "n1 crashed"}},
	}
}

func wide(room float64) *wire.Frame {
	return &wire.Frame{Opened: wire.Opened{Look: wire.Look{Room: room}}}
}

func TestTheDiagramFoldsIdleTimeAndKeepsTheOrder(t *testing.T) {
	c := layDiagram(met(), wire.Look{Room: 500}, false)
	if !slices.IsSorted(c.y) || c.high > 250 {
		t.Errorf("0.8 s are %.0f px high: %v", c.high, c.y)
	}
	for i := 1; i < len(c.y); i++ {
		if c.y[i]-c.y[i-1] < rowLeast {
			t.Errorf("%d and %d µs are too near to each other", c.at[i-1], c.at[i])
		}
	}
	if page := html(DiagramPanel(met(), wide(500))); !strings.Contains(page, ">idle 791 ms<") {
		t.Errorf("no word of what is folded in %s", page)
	}
}

// TestOnlyWhatIsNearIsDrawn, and it is drawn the same when more has come before it.
func TestOnlyWhatIsNearIsDrawn(t *testing.T) {
	later := met()
	later.Arrows = later.Arrows[1:]
	was, c := layDiagram(later, wire.Look{Room: 500}, false), layDiagram(met(), wire.Look{Room: 500}, false)
	c.continues(was, 3000)
	if page := html(c.within(0, 30)); strings.Contains(page, "crashed") || !strings.Contains(page, "visit m1 ") {
		t.Errorf("at the top stands %s", page)
	}
	page := html(c.within(0, c.high))
	for _, n := range was.within(0, was.high) {
		if one := html([]Node{n}); n.Tag == "g" && !strings.Contains(page, one) {
			t.Errorf("this has moved: %s", one)
		}
	}
}

func TestNamesOfMessagesFitBetweenLanes(t *testing.T) {
	for _, c := range []struct {
		room float64
		want string
	}{{1000, ">append 9: put /pods/pod1</text>"}, {390, ">append 9</text>"}, {100, ""}} {
		page := html(DiagramPanel(met(), wide(c.room)))
		if !strings.Contains(page, c.want) || c.want == "" && strings.Contains(page, "append 9</text>") {
			t.Errorf("%.0f px wide: no %q in %s", c.room, c.want, page)
		}
	}
}

// BenchmarkDiagramPanel draws as many messages as the diagram holds at a time.
func BenchmarkDiagramPanel(b *testing.B) {
	d := met()
	d.Arrows = nil
	for i := range 240 {
		d.Arrows = append(d.Arrows, wire.Arrow{Message: wire.Message{ID: uint64(i), From: "n1",
			To:   []string{"c1", "n2", "n3"}[i%3],
			Sent: int64(i) * 300, Due: int64(i)*300 + 2000, Label: "append 9: put /a", Short: "append 9"}})
	}
	for b.Loop() {
		DiagramPanel(d, wide(500))
	}
}
