package engine

import (
	"strings"
	"testing"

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

func TestAPredictionIsGradedAfterASliderHasMoved(t *testing.T) {
	l, five := takes(t, lessonOf(t, "Q1")), wire.Action{Kind: wire.Choose, Text: "members", N: 2}
	l.says("choose", 2)
	l.turns()
	l.turns()
	l.arrives(five)
	l.arrives(wire.Action{Kind: wire.InLesson, Verb: wire.LessonNext})
	if c := l.card(); c.Step != wire.Explain || c.Directed.Varied || !c.Options[1].Chosen || !c.Options[1].Held {
		t.Errorf("the explanation opens with %+v, %+v", c.Options, c.Directed)
	}
	l.arrives(five)
	if c := l.card(); c.Step != wire.Explain || !c.Directed.Varied || !c.Options[0].Held {
		t.Errorf("with five members, the explanation has %+v, %+v", c.Options, c.Directed)
	}
}

func TestAPredictionIsAboutTheInitialValues(t *testing.T) {
	l, five := takes(t, lessonOf(t, "Q1")), wire.Action{Kind: wire.Choose, Text: "members", N: 2}
	members := func() int { return len(l.engine.run.World().Members()) }
	l.arrives(five)
	if members() != 3 || len(l.card().Controls) > 0 {
		t.Errorf("the question is asked about %d members, with %+v", members(), l.card().Controls)
	}
	l.says("choose", 2)
	l.turns()
	l.arrives(five)
	if members() != 5 || !l.card().Directed.Varied {
		t.Errorf("after the question: %d members, %+v", members(), l.card().Directed)
	}
	l.arrives(wire.Action{Kind: wire.InLesson, Verb: wire.LessonBack})
	if c := l.card(); members() != 3 || c.Directed.Varied || c.Step != wire.Predict || !c.Options[1].Chosen {
		t.Errorf("back at the question: %d members, %+v", members(), c)
	}
}
