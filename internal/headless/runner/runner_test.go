package runner

import (
	"bytes"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

// run carries a script out and returns what came of it and its transcript.
func run(t *testing.T, text string, o Options) (*Result, string) {
	t.Helper()
	list, err := script.ParseScript(text)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	o.Out = &out
	r, err := Begin(list, o)
	if err != nil {
		t.Fatal(err)
	}
	return r.Run(), out.String()
}

// TestShellLines: time passes until the lines have ended, and the one that fails is named.
func TestShellLines(t *testing.T) {
	r, out := run(t, `config members=3 preset=article seed=8
run until leader within 1s
shell $'etcdctl put a hello && etcdctl get a | grep hello\netcdctl get a | grep nothing'
`, Options{})
	failed := r.Failed()
	if len(failed) != 1 || failed[0].Pos.Line != 4 || failed[0].Seen != "exit code 1" {
		t.Errorf("failed: %+v\n%s", failed, out)
	}
	if !strings.Contains(out, "prints               hello") {
		t.Errorf("the transcript:\n%s", out)
	}
}

// TestTranscript: heartbeats are printed only if that is asked for, and hosts are left out if others are named.
func TestTranscript(t *testing.T) {
	const text = "config members=3 preset=article seed=8\nrun until leader within 1s\nrun 2s\n" +
		"put a 1 --client c2\nrun 1s\n"
	_, plain := run(t, text, Options{})
	_, verbose := run(t, text, Options{Verbose: true})
	_, only := run(t, text, Options{Only: []string{"c2"}})
	if strings.Contains(plain, "heartbeat to") || !strings.Contains(verbose, "heartbeat to") {
		t.Error("heartbeats are printed where they should not be, or are not where they should be")
	}
	if !strings.Contains(only, "succeeded") || strings.Contains(only, "  n1  ") || !strings.Contains(plain, "  n1  ") {
		t.Errorf("for c2 alone it prints:\n%s", only)
	}
	if !strings.Contains(plain, "> put a 1 --client c2\n") {
		t.Error("the lines of the script are missing")
	}
}
