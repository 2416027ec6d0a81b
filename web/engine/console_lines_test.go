package engine

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestExcerpt(t *testing.T) {
	row, page := strings.Repeat("x", 2000), strings.Repeat("1234567\n", 8192)
	for text, want := range map[string]string{
		"a\n" + row + "\nb": "a\n" + row + "\nb", "a\n" + row + "y\nb": "a\n" + row[:200] + "…\nb",
		row[:199] + "é" + row: row[:199] + "…", page: page, page + "z": page + "…",
	} {
		if got := excerpt(text); got != want {
			t.Errorf("%d bytes become %d, want %d", len(text), len(got), len(want))
		}
	}
}

// answers returns what the engine prints for an action and the seek after it.
func answers(e *Engine, actions ...wire.Action) (last wire.Line, file wire.File) {
	for working := true; working; actions = nil {
		r, _ := e.Tick(wire.Tick{Version: wire.Version, Full: true, NoTables: true, Actions: actions})
		working = r.Frame.Playback.Working != ""
		if len(r.Lines) > 0 {
			last = r.Lines[len(r.Lines)-1]
		}
		file.Text += r.File.Text
	}
	return last, file
}

func TestALongOutputCanBeSaved(t *testing.T) {
	e := New([]view.Panel{{ID: "log"}})
	answers(e, wire.Action{Kind: wire.Do, Text: "config seed=1\nrun 2s\nput big --size 100000\nrun 1s"})
	get := func(how int64, until int64) wire.Line {
		line, _ := answers(e, wire.Action{Kind: wire.Do, Text: "get big --print-value-only", N: how},
			wire.Action{Kind: wire.Seek, N: until})
		return line
	}
	line := get(1, 4e6)
	if len(line.Text) > 210 || line.Bytes != 100000 || line.Whole != "" {
		t.Fatalf("the page got %d and %d of %d bytes", len(line.Text), len(line.Whole), line.Bytes)
	}
	if script := get(wire.PlayOut, 5e6); len(script.Whole) != 100000 {
		t.Errorf("an embed's do() got %d bytes", len(script.Whole))
	}
	save := wire.Action{Kind: wire.Share, Text: "output", N: int64(line.Excerpt)}
	answers(e, wire.Action{Kind: wire.Seek, N: 0}) // The output stays in the console, so it can still be saved.
	if _, file := answers(e, save); len(file.Text) != 100000 || !strings.HasPrefix(file.Text, line.Text[:200]) {
		t.Errorf("the file has %d bytes", len(file.Text))
	}
	for range 400 {
		e.printf(wire.LineOut, "%3000s", "")
	}
	if line, file := answers(e, save); file.Text != "" || !strings.Contains(line.Text, "no longer kept") {
		t.Errorf("an output that was dropped gave %d bytes and %.80q", len(file.Text), line.Text)
	}
}
