package registry_test

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/playback/timeslice"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// user drives an engine as a wrapper does, and sees only pictures.
type user struct {
	t       *testing.T
	engine  *engine.Engine
	frame   *wire.Frame
	console []string
	errors  []string

	wholePage bool // with the story, the tables and the events
}

func open(t *testing.T, id string) *user {
	u := &user{t: t, engine: engine.New([]view.Panel{{ID: "log"}})}
	u.send(wire.Action{Kind: wire.Panel, Text: id})
	return u
}

// send carries out actions and waits for any long work that they start. No wall time passes.
func (u *user) send(actions ...wire.Action) {
	for {
		r, _ := u.engine.Tick(wire.Tick{Version: wire.Version, Full: true, NoTables: !u.wholePage, Page: u.wholePage,
			Actions: actions})
		for _, line := range r.Lines {
			u.console = append(u.console, line.Text)
			if line.Kind == wire.LineErr {
				u.errors = append(u.errors, line.Text)
			}
		}
		u.frame = r.Frame
		actions = nil
		if u.frame.Playback.Working == "" {
			return
		}
	}
}

func (u *user) run(script string) {
	u.t.Helper()
	u.send(wire.Action{Kind: wire.Do, Text: script})
	u.noErrors()
}

func (u *user) noErrors() {
	u.t.Helper()
	if len(u.errors) > 0 {
		u.t.Fatalf("the console shows errors: %q", u.errors)
	}
}

func (u *user) draw(size scene.Size) *picture.Picture {
	u.t.Helper()
	m, err := registry.Decode(u.frame)
	if err != nil {
		u.t.Fatal(err)
	}
	return registry.Draw(m, u.frame, size, nil)
}

// shown is all the text on a desktop.
func (u *user) shown() string {
	p := u.draw(desktop)
	parts := []string{p.Caption.Text, p.Caption.Next}
	if p.Caption.Text == "" {
		parts = append(parts, u.frame.Caption.Text, u.frame.Caption.Next)
	}
	if u.frame.View == "kubernetes" { // Its steps are spelled out for screen readers, and in a figure.
		parts = append(parts, p.Text)
	}
	for _, l := range labelsOf(p) {
		parts = append(parts, l.text)
	}
	return membernames.Plain(strings.Join(parts, " "))
}

func (u *user) sees(texts ...string) {
	u.t.Helper()
	shown := u.shown()
	for _, text := range texts {
		if !strings.Contains(shown, text) {
			u.t.Errorf("%q is not shown in: %s", text, shown)
		}
	}
}

// click presses the control or spot whose label starts with the first text, then the menu items for the others. What
// it starts gets five simulated seconds.
func (u *user) click(labels ...string) {
	u.t.Helper()
	p := u.draw(desktop)
	offered := append(p.Controls, p.More...)
	for _, s := range p.Spots {
		offered = append(offered, action.Control{Label: s.Label, Action: s.Action})
	}
next:
	for _, label := range labels {
		for _, c := range offered {
			if strings.HasPrefix(c.Label, label) && !c.Disabled {
				if menu, is := c.Action.(action.Menu); is {
					offered = menu.Items
				} else {
					u.perform(c.Action)
				}
				continue next
			}
		}
		u.t.Fatalf("there is no %q among %+v", label, offered)
	}
}

func (u *user) perform(a action.Action) {
	u.t.Helper()
	switch a := a.(type) {
	case action.Run:
		u.send(wire.Action{Kind: wire.Play}, wire.Action{Kind: wire.Do, Text: a.Script, N: wire.ThenPlay})
		if !u.frame.Playback.Playing {
			u.t.Errorf("the run does not play after %q", a.Script)
		}
		u.send(wire.Action{Kind: wire.Pause}, wire.Action{Kind: wire.Seek, N: u.frame.Playback.Now + 5_000_000})
	case action.Adjust:
		u.send(wire.Action{Kind: wire.Adjust, Setting: a.Setting, N: a.Number, Text: a.Text})
	case action.Visit:
		u.send(wire.Action{Kind: wire.Seek, N: a.At})
	default:
		u.t.Fatalf("the test cannot perform %#v", a)
	}
}

func init() { timeslice.NewClock = timeslice.Stepping(time.Microsecond) }
