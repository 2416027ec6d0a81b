package engine

import (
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
