package engine

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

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

func TestTheWatchCacheKeepsItsLabelAsItMoves(t *testing.T) {
	asked := lessonIn(t, builtIn, "D12")
	asked.Chosen, asked.Page = 0, challengePage
	l := takes(t, asked)
	for position := range l.card().Controls[0].Options {
		l.tries(wire.Action{Kind: wire.Choose, Text: "away", N: int64(position)})
		f := l.tick(0, wire.Action{Kind: wire.Refresh}).Frame
		m, err := registry.Decode(f)
		if err != nil {
			t.Fatal(err)
		}
		for _, room := range []scene.Size{{W: 390, H: 400}, {W: 880, H: 620}, {W: 994, H: 804}, {W: 1400, H: 980}} {
			if drawn := fmt.Sprint(registry.Draw(m, f, room, nil).Shapes); !strings.Contains(drawn, "cache: ") {
				t.Errorf("at position %d and size %v, the cache has no label", position, room)
			}
		}
	}
}

// On a phone, a question with four answers leaves this much room for the picture.
func TestAQuestionsPictureFitsAPhone(t *testing.T) {
	for _, id := range []string{"S4", "F1", "F2", "C2"} {
		f := takes(t, lessonIn(t, builtIn, id)).tick(0, wire.Action{Kind: wire.Refresh}).Frame
		m, err := registry.Decode(f)
		if err != nil {
			t.Fatal(err)
		}
		if p := registry.Draw(m, f, scene.Size{W: 390, H: 326}, nil); p.Size.H*p.Scale > 327 || p.Scale < 0.75 {
			t.Errorf("%s is %.0f px high at a scale of %.2f", id, p.Size.H*p.Scale, p.Scale)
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
	if drawn := fmt.Sprint(shapes); !strings.Contains(drawn, "thinks it leads") || strings.Contains(drawn, "…") {
		t.Errorf("the leader's note is missing or cut off: %q", f.Members[0].Note.Brief)
	}
	line := shapes[slices.IndexFunc(shapes, func(s scene.Shape) bool { return s.ID == "commit line" })]
	if drawn := fmt.Sprint(line.Body); strings.Count(drawn, "{path ") != 2 {
		t.Errorf("the commit line must leave a gap for the row that has the lost entry: %s", drawn)
	}
}
