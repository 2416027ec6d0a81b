package engine

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestASliderRerunsALessonUpToItsPage(t *testing.T) {
	l := takes(t, lessonOf(t, "Q1"))
	l.says("choose", 1)
	l.turns()
	l.turns()
	if c := l.card(); !strings.Contains(c.Act, "is now 0") || c.Controls[0].Label != "Cluster size" {
		t.Fatalf("with three members: %q, %+v", c.Act, c.Controls)
	}
	three := l.engine.run.World().Hash()
	l.arrives(wire.Action{Kind: wire.Choose, Text: "members", N: 2})
	if c := l.card(); !strings.Contains(c.Act, "is now 1") || c.Controls[0].Chosen != 2 || !c.Options[0].Chosen {
		t.Errorf("with five members: %q, %+v", c.Act, c.Controls)
	}
	for _, n := range []int64{-1, 3, 0} { // The first two are not positions.
		l.arrives(wire.Action{Kind: wire.Choose, Text: "members", N: n})
	}
	if l.engine.run.World().Hash() != three {
		t.Error("the first value gives another run the second time")
	}
}

func TestAPredictionIsAboutTheInitialValues(t *testing.T) {
	l, five := takes(t, lessonOf(t, "Q1")), wire.Action{Kind: wire.Choose, Text: "members", N: 2}
	members := func() int { return len(l.engine.run.World().Members()) }
	if l.arrives(five); members() != 3 || len(l.card().Controls) > 0 {
		t.Errorf("the question is asked about %d members, with %+v", members(), l.card().Controls)
	}
	l.says("choose", 2)
	l.turns()
	if l.arrives(five); members() != 5 || !l.card().Directed.Varied {
		t.Errorf("after the question: %d members, %+v", members(), l.card().Directed)
	}
	l.arrives(wire.Action{Kind: wire.InLesson, Verb: wire.LessonBack})
	if c := l.card(); members() != 3 || c.Directed.Varied || c.Step != wire.Predict || !c.Options[1].Chosen {
		t.Errorf("back at the question: %d members, %+v", members(), c)
	}
}

func TestALessonFillsAProjector(t *testing.T) {
	for _, id := range []string{"F2", "C2", "F1"} {
		f := takes(t, lessonIn(t, builtIn, id)).tick(0, wire.Action{Kind: wire.Refresh}).Frame
		m, err := registry.Decode(f)
		if err != nil {
			t.Fatal(err)
		}
		room := scene.Size{W: 1500, H: 900}
		p := registry.Draw(m, f, room, nil)
		if p.Scale < 2 || p.Size.W*p.Scale < room.W-1 || p.Size.H*p.Scale > room.H+1 {
			t.Errorf("%s is %v, magnified %.1f times", id, p.Size, p.Scale)
		}
		for _, s := range p.Shapes {
			if s.ID == "threshold" && s.At.Y < p.Size.H/2 {
				t.Errorf("%s has the foot of its picture at %v of %v", id, s.At.Y, p.Size.H)
			}
		}
	}
}

func TestADeposedLeaderIsDrawnTruly(t *testing.T) {
	l := takes(t, lessonIn(t, builtIn, "S4"))
	l.says("choose", 1)
	for range 4 {
		l.turns()
	}
	f := l.tick(0, wire.Action{Kind: wire.Refresh}).Frame
	m, err := registry.Decode(f)
	if err != nil {
		t.Fatal(err)
	}
	shapes := registry.Draw(m, f, scene.Size{W: 1370, H: 980}, nil).Shapes
	if drawn := fmt.Sprint(shapes); !strings.Contains(drawn, "steps down") || strings.Contains(drawn, "…") {
		t.Errorf("the leader's note is missing or cut off: %q", f.Members[0].Note.Brief)
	}
	line := shapes[slices.IndexFunc(shapes, func(s scene.Shape) bool { return s.ID == "commit line" })]
	if n := strings.Count(fmt.Sprint(line.Body), "{path "); n != 2 {
		t.Errorf("the commit line has %d parts, so it does not leave out the row with the lost entry", n)
	}
}
