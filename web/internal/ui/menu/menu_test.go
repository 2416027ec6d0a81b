package menu

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui/fixture"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/intent"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/wire"
)

// TestAnAPIServerIsOfferedWhatWorks: what a verb does depends on how the API server is.
func TestAnAPIServerIsOfferedWhatWorks(t *testing.T) {
	f := fixture.Three()
	f.Servers = []wire.Server{{Name: "a1", Up: true, Endpoint: "n1"}, {Name: "a2", Endpoint: "n2"},
		{Name: "a3", Up: true, Paused: true, Endpoint: "n3"}}
	f.Links = append(f.Links, wire.Link{From: "a3", To: "n3", By: wire.CutAlone})
	for intent, want := range map[string]string{"crash a1": "crash a1", "crash a2": "restart a2", "pause a1": "pause a1",
		"pause a3": "resume a3", "cut a1": "cut a1 - n1", "cut a3": "mend a3 - n3", "timeout a1": ""} {
		verb, name, _ := strings.Cut(intent, " ")
		if got := machine.FaultCommand(f, action.FaultKind(verb), name); got != want {
			t.Errorf("%s gave %q, want %q", intent, got, want)
		}
	}
	if text := h.HTML(menuFor(f, "a2")); !strings.Contains(text, "Restart") || strings.Contains(text, "Pause") {
		t.Errorf("the menu of a2, which is down: %s", text)
	}
	f.Slow = []wire.Way{{From: "n1", To: "a1", Takes: "1 s"}}
	for name, want := range map[string]string{"a1": "do latency a1 - n1 default", "a2": "do latency a2 - n2 100ms",
		"n2>n3": "do latency n2 - n3 100ms"} {
		if text := h.HTML(menuFor(f, name)); !strings.Contains(text, want) {
			t.Errorf("the menu of %s lacks %q: %s", name, want, text)
		}
	}
}

// TestAClientCanBeCutOff from what it talks to, and be brought back.
func TestAClientCanBeCutOff(t *testing.T) {
	f := fixture.Three()
	c := &wire.Client{Name: "c1", Endpoint: "a1"}
	if text := h.HTML(clientMenu(f, c)); !strings.Contains(text, "do cut c1 - a1") {
		t.Errorf("c1 cannot be cut off: %s", text)
	}
	f.Links = append(f.Links, wire.Link{From: "c1", To: "a1", By: wire.CutAlone})
	if text := h.HTML(clientMenu(f, c)); !strings.Contains(text, "do mend c1 - a1") {
		t.Errorf("c1 cannot be brought back: %s", text)
	}
}

func TestAMachineOutsideOfTheClusterIsStartedNotRestarted(t *testing.T) {
	f := fixture.Three()
	f.Members = append(f.Members, wire.Member{Name: "n4", Role: wire.RoleDown, Standing: wire.StandsBy,
		Note: wire.Note{Text: "stands by: no member yet"}},
		wire.Member{Name: "n5", Role: wire.RoleDown, Standing: wire.Removed, Note: wire.Note{Text: "removed for good"}})
	if text := h.HTML(menuFor(f, "n4")); !strings.Contains(text, "do restart n4") || strings.Contains(text, "crash") {
		t.Errorf("the menu of n4: %s", text)
	}
	if text := h.HTML(menuFor(f, "n5")); strings.Contains(text, "restart") {
		t.Errorf("the menu of n5: %s", text)
	}
}

func menuFor(f *wire.Frame, subject string) []h.Node {
	return For(f, intent.Parse("menu "+subject, f).(action.Popup))
}
