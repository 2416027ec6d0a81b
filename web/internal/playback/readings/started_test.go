package readings_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

func TestOnlyASecondStartIsARestart(t *testing.T) {
	statements, err := script.ParseScript("run 8s\nmember add n4 --learner\nrun 1s\nrestart n4\nrun 1s")
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Begin(statements, runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	w := r.Run().World

	for _, c := range []struct {
		at            sim.Time
		command, want string
	}{
		{9 * sim.Second, "restart n4", "Start n4"},
		{10 * sim.Second, "restart n4", "Restart n4"},
		{9 * sim.Second, "restart n1", "Restart n1"},
	} {
		if got := readings.Transcript(w, c.at, c.command).Shown; got != c.want {
			t.Errorf("at %v, %q is shown as %q, want %q", c.at, c.command, got, c.want)
		}
	}
}
