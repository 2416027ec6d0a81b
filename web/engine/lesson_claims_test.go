package engine

import (
	"maps"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/stepview"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The stage beside a lesson's text, and above it.
var desktopStage, phoneStage = scene.Size{W: 994, H: 804}, scene.Size{W: 390, H: 500}

func (l *learner) picture(size scene.Size) *picture.Picture {
	l.t.Helper()
	f := l.tick(0, wire.Action{Kind: wire.Refresh}).Frame
	m, err := registry.Decode(f)
	if err != nil {
		l.t.Fatal(err)
	}
	return registry.Draw(m, f, size, nil)
}

// labels returns the text of the shapes that pass a test.
func labels(p *picture.Picture, keep func(*scene.Shape) bool) string {
	var all []string
	for i := range p.Shapes {
		for _, e := range p.Shapes[i].Body {
			if e.Text != "" && keep(&p.Shapes[i]) {
				all = append(all, e.Text)
			}
		}
	}
	return strings.Join(all, " | ")
}

// outcome returns what a step has brought about. Dimming and the step's own commands don't count, but their answers do.
func (l *learner) outcome() string {
	look := labels(l.picture(desktopStage), func(s *scene.Shape) bool {
		return s.ID != "commands" && !strings.HasPrefix(s.ID, "meter")
	})
	for _, line := range l.card().Directed.Recent {
		look += strings.Join(line.Output, "")
	}
	for _, m := range l.card().Directed.Meters {
		look += m.Value
	}
	return look
}

// quoted returns the values of the facts in a text.
func (l *learner) quoted(prose string) (values []string) {
	for _, name := range regexp.MustCompile(`\{[^}]+\}`).FindAllString(prose, -1) {
		value, _ := fact.FillIn(name, l.engine.run.Fact)
		values = append(values, value)
	}
	return values
}

// named returns the machines, keys, values and numbered things in a result.
func named(c *wire.LessonCard) (words []string) {
	for _, word := range stepview.Mentioned(c) {
		words = append(words, strings.Split(word, "=")...)
	}
	for _, m := range regexp.MustCompile(`(?i)(?:revision|entry|term|resourceVersion) (\d+)`).
		FindAllStringSubmatch(c.Act, -1) {
		words = append(words, m[1])
	}
	return words
}

func (l *learner) seesWhatIsSaid(words []string) {
	l.t.Helper()
	for _, size := range []scene.Size{desktopStage, phoneStage} {
		bright := labels(l.picture(size), func(s *scene.Shape) bool { return !strings.Contains(s.Class, "dimmed") })
		for _, word := range words {
			if stepview.Index(bright, word) < 0 {
				l.t.Errorf("step %d at %v: the text has %q, but the picture has only: %s", l.card().Directed.Step, size, word,
					bright)
			}
		}
	}
}

// at opens a built-in lesson at a page.
func at(t *testing.T, id string, page int) *learner {
	t.Helper()
	asked := lessonIn(t, builtIn, id)
	asked.Page, asked.Chosen = page, 0
	return takes(t, asked)
}

func TestTheSubjectIsBrightAndItsWordsHaveItsColors(t *testing.T) {
	p := at(t, "D4", 6).picture(desktopStage)
	dimmed := labels(p, func(s *scene.Shape) bool { return strings.Contains(s.Class, "dimmed") })
	if !strings.Contains(dimmed, "n2") || strings.Contains(dimmed, "n1") || strings.Contains(dimmed, "quorum") {
		t.Errorf("dimmed: %s", dimmed)
	}
	fills := map[string]picture.Color{}
	for _, m := range p.Mentions {
		fills[m.Text] = m.Fill
	}
	if want := (map[string]picture.Color{"n1": picture.Panel, "v1": picture.SlowSoft, "v2": picture.Panel}); !maps.Equal(
		fills, want) {
		t.Errorf("the words are colored %v", fills)
	}
}

func TestALateSkipDoesNotTurnThePage(t *testing.T) {
	l := at(t, "F2", 1)
	l.turns()
	if page := l.says("skip", 0).Page; page != 2 {
		t.Errorf("the lesson is on page %d", page)
	}
}

func TestNoExampleValueIsAColor(t *testing.T) {
	files, _ := filepath.Glob(builtIn + "*.txt") // The pattern is valid.
	for _, file := range files {
		asked := lessonIn(t, builtIn, strings.TrimSuffix(filepath.Base(file), ".txt"))
		if color := regexp.MustCompile(`\b(red|green|blue|yellow|purple)\b`).FindString(asked.Logic); color != "" {
			t.Errorf("%s uses %q", asked.ID, color)
		}
	}
}

func TestPicturesDoNotContradictTheirSteps(t *testing.T) {
	for _, c := range []struct {
		id   string
		page int
		want string
	}{
		{"S1", 8, `image=v1.*image=v1.*image=v1`}, // in every log, though newer entries follow
		{"D9", 4, `waiting….*Resume n1.*→ v2`},
		{"T12", 0, `informer \| –`}, // There is none yet.
		{"T14", 2, `configmaps · paused`},
		{"T15", 2, `pods in quiet.*up to date`}, // Changes in other namespaces are not events that it has missed.
		{"F12", 2, `get pods \| Unable to connect`},
	} {
		all := labels(at(t, c.id, c.page).picture(scene.Size{W: 390, H: 560}), func(*scene.Shape) bool { return true })
		if !regexp.MustCompile(c.want).MatchString(all) {
			t.Errorf("%s, page %d: %s", c.id, c.page, all)
		}
	}
}
