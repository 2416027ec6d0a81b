package ui_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture/picturetest"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/playback/timeslice"
	"github.com/etcdscope/etcdscope/web/internal/ui/forms"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/internal/ui/lessons"
	"github.com/etcdscope/etcdscope/web/internal/ui/menu"
	"github.com/etcdscope/etcdscope/web/internal/ui/sidebar"
	"github.com/etcdscope/etcdscope/web/internal/ui/stage"
	"github.com/etcdscope/etcdscope/web/internal/ui/story"
	"github.com/etcdscope/etcdscope/web/internal/ui/timeline"
	"github.com/etcdscope/etcdscope/web/page"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// These tests use the simulator page without a browser, and record each part of it whenever that changes. Each
// feature's own tests make up their frames; here the frames come from the engine.

func init() { timeslice.NewClock = timeslice.Stepping(time.Microsecond) }

const root = "../../../"

type visitor struct {
	t       *testing.T
	engine  *engine.Engine
	frame   *wire.Frame
	lessons lessons.Index
	shown   map[string]string // the markup of each part
}

func visit(t *testing.T) *visitor {
	v := &visitor{t: t, engine: engine.New(panels.Views()), shown: map[string]string{}}
	v.lessons.Read(v.read("lessons/en/catalog.txt"))
	return v
}

func (v *visitor) read(name string) string {
	text, err := os.ReadFile(root + name)
	if err != nil {
		v.t.Fatal(err)
	}
	return string(text)
}

func (v *visitor) tick(elapsed time.Duration, actions ...wire.Action) {
	r, _ := v.engine.Tick(wire.Tick{Version: wire.Version, Page: true, Full: true, Elapsed: elapsed.Microseconds(),
		Actions: actions})
	v.frame = r.Frame
	for _, line := range r.Lines {
		golden.Record(v.t, "console:", line.Text)
		if strings.HasPrefix(line.Text, "Line ") {
			v.t.Errorf("the test's own script has a mistake: %s", line.Text)
		}
	}
}

// does carries out actions, waits for the work that they start, and looks at the page.
func (v *visitor) does(what string, actions ...wire.Action) {
	golden.Record(v.t, "\n>", what)
	v.tick(0, actions...)
	for v.frame.Playback.Working != "" || v.frame.Playback.Opening {
		v.tick(0)
	}
	v.look()
}

func (v *visitor) types(script string) {
	v.does(fmt.Sprintf("%q", script), wire.Action{Kind: wire.Pause}, wire.Action{Kind: wire.Do, Text: script})
}

func (v *visitor) presses(verb wire.LessonVerb, n int64) {
	v.does(verb.String(), wire.Action{Kind: wire.InLesson, Verb: verb, N: n})
}

func (v *visitor) opens(id string) {
	v.does("lesson "+id, wire.Action{Kind: wire.Learn, Lesson: &wire.Lesson{ID: id, Chosen: -1, Seed: 1,
		Logic: v.read("lessons/" + id + ".txt"), Prose: v.read("lessons/en/" + id + ".txt")}})
}

func (v *visitor) sees(part, markup string) {
	if v.shown[part] != markup {
		v.shown[part] = markup
		golden.Record(v.t, part+":", markup)
	}
}

func (v *visitor) reads(part string, nodes ...any) {
	v.sees(part, golden.Markup(h.HTML(h.List(nodes...))))
}

// glances is for the parts that are too long to write out every time.
func (v *visitor) glances(part string, nodes ...any) {
	v.sees(part, golden.Layout(h.HTML(h.List(nodes...))))
}

func (v *visitor) draw() *picture.Picture {
	model, err := registry.Decode(v.frame)
	if err != nil {
		v.t.Fatal(err)
	}
	return registry.Draw(model, v.frame, scene.Size{W: 900, H: 560}, nil)
}

func (v *visitor) look() {
	f, p := v.frame, v.draw()
	v.sees("stage", picturetest.Layout(p))
	v.reads("header", header.Bar(f, f))
	v.reads("story", story.Controls(p.Controls), story.Of(f, p.Caption), story.Foot(f, false, true))
	switch {
	case f.Walkthrough != nil:
		v.reads("drawer", v.lessons.WalkthroughCard(f.Card, f.Walkthrough, "editor/"))
	case f.Card != nil:
		v.reads("drawer", v.lessons.Card(f.Card, f.Playback.Playing))
	}
	if f.Story.Presenting {
		v.reads("lectern", story.Lectern(f, f.View))
	}
	if f.Why != nil {
		v.reads("why", sidebar.Why(f))
	}

	const width = 800
	v.glances("timeline", timeline.Draw(f, timeline.NewScale(&f.Timeline, timeline.Window{}, width)),
		timeline.Playback(&f.Playback), timeline.Pace(f), timeline.TimeMenu(f, true))
	v.glances("overlay", stage.Spots(p.Spots, ""), stage.Sliders(p.Sliders))
	v.glances("events", sidebar.Events(f))
	v.glances("forms", forms.Partition(f, nil, true), forms.Load(f), forms.Members(f), forms.Messages(f))

	menus := []any{header.HealthMenu(f), story.Menu(p.Controls, p.More, true, false)}
	for _, subject := range []string{"n1", "n2", "c1"} {
		menus = append(menus, menu.For(f, action.Popup{Kind: action.SubjectMenu, Subject: subject}),
			menu.For(f, action.Popup{Kind: action.AdvancedMenu, Subject: subject}))
	}
	v.glances("menus", menus...)
	v.glanceAtTable()
}

func (v *visitor) glanceAtTable() {
	for _, table := range panels.Pages() {
		if table.ID != v.frame.Panel || v.frame.Content == nil {
			continue
		}
		var markup []byte
		for _, node := range table.Render(v.frame.Content, v.frame) {
			markup = node.HTML(markup, &page.Options{})
		}
		v.sees("table "+table.ID, golden.Layout(string(markup)))
	}
}

func TestFreePlay(t *testing.T) {
	v := visit(t)
	v.does("arrives", wire.Action{Kind: wire.Pause})
	for _, script := range []string{
		"put /config/image v2\nrun 1s",
		"crash leader\nrun 4s",
		"restart n3\nwatch /config/ --prefix --client c2\nlease grant 30\nrun 2s",
		"split n1,c1 | n2,n3,c2\nput /config/image v3 --endpoint n1\nrun 8s",
		"heal\ndisk n2 slow 50\ncontrolplane start\nrun 4s\nkubectl create deployment web --image=nginx\nrun 4s",
	} {
		v.types(script)
	}
	for _, table := range panels.Pages() {
		v.does("opens "+table.ID, wire.Action{Kind: wire.Panel, Text: table.ID})
	}
	v.does("asks about n2", wire.Action{Kind: wire.Select, Text: "n2"})
	v.does("rewinds", wire.Action{Kind: wire.Seek, N: v.frame.Playback.Now / 2})
	v.types("crash n2\nrun 1s")
}

func TestALessonAndItsChallenge(t *testing.T) {
	v := visit(t)
	v.opens("S1")
	v.presses(wire.LessonAnswer, 1)
	for v.frame.Card.Step != wire.Vary {
		v.presses(wire.LessonNext, 0)
	}
	for _, verb := range []wire.LessonVerb{wire.LessonHint, wire.LessonSolution, wire.LessonSkip, wire.LessonReset,
		wire.LessonBack, wire.LessonLeave} {
		v.presses(verb, 0)
	}
}

func TestADrillThatIsGivenUp(t *testing.T) {
	v := visit(t)
	v.opens("O1")
	v.presses(wire.LessonHint, 0)
	v.presses(wire.LessonMetrics, 0)
	v.presses(wire.LessonAnswer, 2)
	v.presses(wire.LessonNext, 0)
	v.presses(wire.LessonSolution, 0)
}

func TestAWalkthroughOnAProjector(t *testing.T) {
	v := visit(t)
	link := walkthrough.Link{Script: v.read("internal/publish/starters/templates/en/leader.etcd")}
	v.does("opens it", wire.Action{Kind: wire.Open, Text: link.Fragment()})
	v.does("presents", wire.Action{Kind: wire.Present, On: true})
	for v.frame.Walkthrough.Next != "" {
		v.does("clicks", wire.Action{Kind: wire.Click, N: 1, Still: true})
	}
	v.does("tries something", wire.Action{Kind: wire.Do, Text: "crash n2"})
	v.does("returns", wire.Action{Kind: wire.Return})
}

func TestAWalkthroughWithAQuestion(t *testing.T) {
	v := visit(t)
	link := walkthrough.Link{Script: v.read("internal/publish/starters/templates/en/partition.etcd")}
	v.does("opens it", wire.Action{Kind: wire.Open, Text: link.Fragment()})
	for v.frame.Walkthrough.Next != "" {
		v.presses(wire.LessonNext, 0)
		if v.frame.Lesson.Step == wire.Predict {
			v.presses(wire.LessonAnswer, 1)
		}
	}
	v.presses(wire.LessonSkip, 0)
}

func TestAWalkthroughWithASliderAndAButton(t *testing.T) {
	v := visit(t)
	link := walkthrough.Link{Script: "slider $size Members: [3] 5\nconfig members=$size\nstep Crash\nask Lost?\n" +
		"option Yes\nanswer No\ncrash n1\nbutton Write\nput image v2"}
	v.does("opens it", wire.Action{Kind: wire.Open, Text: link.Fragment()})
	v.presses(wire.LessonNext, 0)

	following := *v.frame.Walkthrough
	following.Following = true
	v.reads("a student's drawer", v.lessons.WalkthroughCard(v.frame.Card, &following, "editor/"))
	v.presses(wire.LessonNext, 0)
}

func TestPresentingFreePlay(t *testing.T) {
	v := visit(t)
	v.does("presents the Raft view", wire.Action{Kind: wire.Pause}, wire.Action{Kind: wire.Panel, Text: "raft"},
		wire.Action{Kind: wire.Present, On: true})
	v.types("pause c1\nsplit n1 | n2,n3\nrun 3s")
}

func TestARunOnEmptyMachines(t *testing.T) {
	v := visit(t)
	v.types("config hosts=empty")
	v.types("etcd --name one\nrun 3s")
}
