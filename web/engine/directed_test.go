package engine

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture/picturetest"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// turns presses the primary button, and returns for how long the step plays.
func (l *learner) turns() (played time.Duration) {
	const frame = 100 * time.Millisecond
	l.arrives(wire.Action{Kind: wire.InLesson, Text: "on"})
	for ; l.engine.busy() && played < time.Minute; played += frame {
		l.engine.pass(frame)
	}
	return played
}

// sampledLessons are taken in every tier. They are named so that a new lesson does not change the golden file.
var sampledLessons = strings.Fields("C1 C6 D11 D18 D8 F12 F5 R4 T12 T2 T8")

// TestDirectedLessons takes every directed lesson as the page does.
func TestDirectedLessons(t *testing.T) {
	files, _ := filepath.Glob(builtIn + "*.txt") // The pattern is valid.
	for _, file := range files {
		asked := lessonIn(t, builtIn, strings.TrimSuffix(filepath.Base(file), ".txt"))
		isSampled := slices.Contains(sampledLessons, asked.ID)
		if !strings.Contains(asked.Logic, "-- step --") || !isSampled && !tier.WantsAll() {
			continue
		}
		t.Run(asked.ID, func(t *testing.T) {
			l := takes(t, asked)
			l.records = isSampled
			prose := l.engine.learns.Taken.Prose
			l.seesWhatIsSaid(l.quoted(prose.Observe + prose.Question))
			l.readsFromTheBackRow(800)
			l.readsFromTheBackRow(730) // below the bar of a class
			last := l.outcome()
			for l.says("choose", 1); l.card().Step != wire.Explain; {
				if played := l.turns(); played > 15*time.Second {
					t.Fatalf("step %d plays for %v", l.card().Directed.Step, played)
				}
				l.seesWhatIsPointedAt()
				l.readsFromTheBackRow(875)
				l.readsFromTheBackRow(800)
				if c := l.card(); c.Step == wire.Act && !c.Directed.Ahead {
					l.seesWhatIsSaid(append(l.quoted(prose.Results[c.Directed.Step-1]), named(c)...))
					if l.outcome() == last {
						t.Errorf("step %d looks like the one before", c.Directed.Step)
					}
					last = l.outcome()
				}
			}
			held := slices.DeleteFunc(l.card().Options, func(o wire.LessonOption) bool { return !o.Held })
			if learned := l.tick(0).Frame.Lesson.Learned; len(held) != 1 || learned != asked.ID {
				t.Errorf("the run proves %v, and %q is completed", held, learned)
			}
			if strings.Contains(asked.Logic, "\npath ") {
				l.solvesTheChallenge()
			}
		})
	}
}

// readsFromTheBackRow draws the page as Present does. At 1920 × 1080, where the stage has the given height, the
// smallest text of 12 units must be 22 px.
func (l *learner) readsFromTheBackRow(height float64) {
	l.t.Helper()
	f := l.tick(0).Frame
	for size, least := range map[scene.Size]float64{{W: 1920, H: height}: 22, {W: 1024, H: 570}: 13} {
		p := l.pictureAt(size, true)
		if 12*p.Scale < least || p.Size.H*p.Scale > size.H+1 {
			l.t.Errorf("page %d (%s) at %v: text is %.1f px, and the picture is %.0f px tall", f.Lesson.Page, f.Lesson.View,
				size, 12*p.Scale, p.Size.H*p.Scale)
		}
	}
}

// seesWhatIsPointedAt draws the page on a phone, in a narrow embed and on a projector. The picture must fit, and have
// the shapes that the page highlights or offers.
func (l *learner) seesWhatIsPointedAt() {
	l.t.Helper()
	f := l.tick(0).Frame
	m, err := registry.Decode(f)
	if err != nil {
		l.t.Fatal(err)
	}
	var layouts []string
	for _, size := range []scene.Size{{W: 390, H: 400}, {W: 700, H: 340}, {W: 840, H: 560}} {
		p := registry.Draw(m, f, size, nil)
		layouts = append(layouts, picturetest.Layout(p))
		var ids []string
		for _, s := range p.Shapes {
			ids = append(ids, s.ID)
		}
		wanted := strings.Split(f.Lesson.Point, ", ")
		for _, offer := range f.Card.Directed.Offers {
			wanted = append(wanted, "offer "+offer.Shape)
		}
		for _, id := range wanted {
			if id != "" && !slices.Contains(ids, id) {
				l.t.Errorf("page %d at %v: %q is not among %q", f.Lesson.Page, size, id, ids)
			}
		}
		if tall := p.Size.H * p.Scale; tall > size.H+1 && f.Lesson.Step != wire.Explain {
			l.t.Errorf("page %d at %v: the picture is %.0f px tall", f.Lesson.Page, size, tall)
		}
	}
	if l.records {
		card, _ := json.Marshal(f.Card)
		golden.Record(l.t, "page", f.Lesson.Page, "card", golden.Digest(string(card)), layouts)
	}
}

func TestADirectedLessonCanBeTypedLeftAndResumed(t *testing.T) {
	asked := lessonIn(t, builtIn, "C2")
	l := takes(t, asked)
	if l.says("on", 0).Page != 0 {
		t.Error("the lesson goes on without an answer")
	}
	l.says("choose", 2)
	l.turns()
	said, _ := l.arrives(wire.Action{Kind: wire.Do, Text: "compact 5"})
	if !strings.Contains(said, "etcdctl compaction 4") {
		t.Errorf("another command is answered with %q", said)
	}
	l.arrives(wire.Action{Kind: wire.Do, Text: "compaction 4"})
	l.says("on", 0) // skips the animation
	want := l.card()
	if !strings.Contains(want.Act, "The other 3 values") || want.Directed.Commands[0].Output[0] != "compacted revision 4" {
		t.Errorf("the result is %q, with %+v", want.Act, want.Directed)
	}
	end := l.now()
	l.arrives(wire.Action{Kind: wire.Seek, N: 1000})
	if l.now() != 1000 || l.card().Act != want.Act {
		t.Errorf("rewound to %v, the result is %q", l.now(), l.card().Act)
	}
	l.arrives(wire.Action{Kind: wire.Seek, N: int64(2 * end)})
	if l.now() != end {
		t.Errorf("the run went on to %v, beyond its step", l.now())
	}

	asked.Page, asked.Chosen = 2, 1
	back := takes(t, asked)
	if got := back.card(); got.Act != want.Act || back.engine.run.World().Hash() != l.engine.run.World().Hash() {
		t.Errorf("the resumed lesson says %q", got.Act)
	}
	back.arrives(wire.Action{Kind: wire.InLesson, Text: "back"})
	if c := back.card(); !c.Directed.Ahead || c.Directed.Step != 1 || !c.Options[1].Chosen {
		t.Errorf("after going back: %+v", c.Directed)
	}
}

func TestAnEmbeddingPageCanTakeOverFromALesson(t *testing.T) {
	l := takes(t, lessonIn(t, builtIn, "C2"))
	l.arrives(wire.Action{Kind: wire.Do, Text: "crash n2", N: wire.PlayOut})
	if id := l.tick(0).Frame.Lesson.ID; id != "" || l.engine.run.World().Members()[1].Up() {
		t.Errorf("the command was not carried out, or lesson %q goes on", id)
	}
}

// pictureAt returns the picture of the current page.
func (l *learner) pictureAt(size scene.Size, presenting bool) *picture.Picture {
	l.t.Helper()
	f := *l.tick(0).Frame
	f.Story.Presenting = presenting
	m, err := registry.Decode(&f)
	if err != nil {
		l.t.Fatal(err)
	}
	return registry.Draw(m, &f, size, nil)
}

func TestFigure7KeepsItsSizeOnAPhone(t *testing.T) {
	l := takes(t, lessonIn(t, builtIn, "R3"))
	size := scene.Size{W: 390, H: 237} // The question takes the rest of 664 px.
	for l.says("choose", 1); l.card().Step != wire.Explain; l.turns() {
		l.seesWhatIsPointedAt()
		if p := l.pictureAt(size, false); p.Scale < 1 || p.Size.H > size.H+1 {
			t.Errorf("step %d: the picture is %v at scale %.2f", l.card().Directed.Step, p.Size, p.Scale)
		}
		size.H = 340
	}
}

func TestTheKubernetesLessonFillsASmallProjector(t *testing.T) {
	l := takes(t, lessonIn(t, builtIn, "F12"))
	for l.says("choose", 1); l.card().Step != wire.Explain; l.turns() {
		p := l.pictureAt(scene.Size{W: 1024, H: 570}, true)
		if 12*p.Scale < 14.5 {
			t.Errorf("step %d: text is %.1f px", l.card().Directed.Step, 12*p.Scale)
		}
		for _, s := range p.Shapes {
			if s.ID == "kubectl" && strings.Contains(scene.Group(&s), "…") {
				t.Errorf("step %d: kubectl's text is cut off", l.card().Directed.Step)
			}
		}
	}
}
