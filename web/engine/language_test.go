package engine

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// testCatalog translates the words that the tests also use as keys and values.
const testCatalog = `msgid ""
msgstr "Language: vi\n"

msgid "leader"
msgstr "TRANSLATED"

msgid "Leader"
msgstr "TRANSLATED"

msgid "idle"
msgstr "TRANSLATED"

msgid "%v elected in term %d"
msgstr "%v được bầu trong term %d"

msgid "%v sends a request: %s"
msgstr "%v gửi yêu cầu: %s"
`

func eventTexts(r wire.Reply) string {
	var b strings.Builder
	for _, e := range r.Frame.Events.Rows {
		b.WriteString(e.Text + "\n")
	}
	return b.String()
}

func TestKeysAndValuesAreNotTranslated(t *testing.T) {
	e := New(panels.Views())
	ticks(t, e, 1, wire.Action{Kind: wire.Language, Text: testCatalog})
	var console strings.Builder
	for _, line := range []string{"run 1s\nput leader idle\nrun 1s", "get leader\nrun 1s"} {
		actions := []wire.Action{{Kind: wire.Do, Text: line, N: 1}}
		for working := true; working; actions = nil {
			r := ticks(t, e, 1, actions...)
			working = r.Frame.Playback.Working != ""
			for _, l := range r.Lines {
				console.WriteString(l.Text + "\n")
			}
		}
	}
	r := ticks(t, e, 1, wire.Action{Kind: wire.Select, Text: wire.Selection{Of: wire.SelectKey, Key: "leader"}.String()})
	if label := r.Frame.Health[1].Label; label != "TRANSLATED" {
		t.Fatalf("the catalog is not in use: the leader's label is %q", label)
	}
	why, c1 := r.Frame.Why, r.Frame.Clients[0]
	for _, c := range [][2]string{
		{console.String(), "\nleader\nidle\n"},
		{console.String(), ": idle, revision 2"},
		{eventTexts(r), "gửi yêu cầu: put leader idle\n"},
		{why.Title + "=" + why.Facts[0].Value, "leader=idle "},
		{c1.Activity + "=" + c1.Note, "get leader=idle,"},
	} {
		if !strings.Contains(c[0], c[1]) || strings.Contains(c[0], "TRANSLATED") {
			t.Errorf("want %q, untranslated, in:\n%s", c[1], c[0])
		}
	}
}

func TestEachEngineHasItsOwnLanguage(t *testing.T) {
	s := NewSessions(panels.Views())
	tick := func(session int, actions ...wire.Action) wire.Reply {
		r, _ := s.Tick(session, wire.Tick{Version: wire.Version, Actions: actions})
		return r
	}
	refresh := wire.Action{Kind: wire.Refresh}
	tick(1, wire.Action{Kind: wire.Do, Text: "put color red"})
	r := tick(1, wire.Action{Kind: wire.Language, Text: testCatalog})
	if r.Catalog == nil || r.Frame.Events == nil || !strings.Contains(eventTexts(r), "gửi yêu cầu") {
		t.Error("the text that the page had kept was not sent again in the new language")
	}
	if tr.Current() != nil {
		t.Error("the catalog is still selected after the tick")
	}
	if a, b := tick(2, refresh).Frame.Health[1].Label, tick(1, refresh).Frame.Health[1].Label; a != "Leader" ||
		b != "TRANSLATED" {
		t.Errorf("the English session says %q and the other %q", a, b)
	}
	r = tick(1, wire.Action{Kind: wire.Language, Text: "<html>"})
	if len(r.Lines) != 1 || r.Lines[0].Kind != wire.LineErr || r.Frame.Health[1].Label != "TRANSLATED" {
		t.Errorf("a damaged catalog printed %v and left the label %q", r.Lines, r.Frame.Health[1].Label)
	}
	if label := tick(1, wire.Action{Kind: wire.Language}).Frame.Health[1].Label; label != "Leader" {
		t.Errorf("back in English, the label is %q", label)
	}
}

// finish runs a script to its end, and returns the frame that shows the result.
func finish(t *testing.T, e *Engine, script string) wire.Reply {
	t.Helper()
	r := ticks(t, e, 1, wire.Action{Kind: wire.Do, Text: script})
	for r.Frame.Playback.Working != "" {
		r = ticks(t, e, 1)
	}
	return r
}

func TestMarksKeepTheirEnglishTextForEmbeds(t *testing.T) {
	e := New(panels.Views())
	finish(t, e, "run 3s")
	marks := ticks(t, e, 1, wire.Action{Kind: wire.Language, Text: testCatalog}).Frame.Timeline.Marks
	if len(marks) == 0 || !strings.Contains(marks[0].Text, "được bầu") || !strings.Contains(marks[0].English, "elected") {
		t.Errorf("want an election in both languages, got %+v", marks)
	}
}

// The catalog's test compares verbs. Only a run shows whether the arguments fit them, including those from core.
func TestVietnameseFitsTheArguments(t *testing.T) {
	po, err := os.ReadFile("../../static/vi.po")
	if err != nil {
		t.Fatal(err)
	}
	e := New(panels.Views())
	ticks(t, e, 1, wire.Action{Kind: wire.Language, Text: string(po)})
	misfit := regexp.MustCompile(`[^"]*%![^"]*`)
	check := func(r wire.Reply) {
		t.Helper()
		all, err := json.Marshal(r)
		if err != nil {
			t.Fatal(err)
		}
		if found := misfit.Find(all); found != nil {
			t.Errorf("a message does not fit its arguments: %s", found)
		}
	}
	for _, script := range []string{"run 3s", "watch a --client c1\nput a 1\nrun 1s", "lease grant 5\nrun 8s",
		"crash leader\nrun 3s", "crush n1", "help crash", "controlplane start\nrun 2s", "split n1 | n2 | n3\nrun 3s"} {
		check(finish(t, e, script))
		for _, subject := range []string{"n1", "n2", "c1"} {
			check(ticks(t, e, 1, wire.Action{Kind: wire.Select, Text: subject}))
		}
		for _, p := range panels.Views() {
			check(ticks(t, e, 1, wire.Action{Kind: wire.Panel, Text: p.ID}, wire.Action{Kind: wire.Refresh}))
		}
	}
}
