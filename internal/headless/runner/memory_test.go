package runner_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/budget"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
)

// growing is a meter that finds 10 MiB more in use each time it is read.
type growing struct{ used int64 }

func (g *growing) Used() int64    { g.used += 10 << 20; return g.used }
func (g *growing) Collect()       {}
func (g *growing) Ceiling() int64 { return budget.Max }

func TestRunStopsAtItsMemoryBudget(t *testing.T) {
	for config, want := range map[string]string{"memory=128MiB": "within 128 MiB", "seed=1": "within 1024 MiB"} {
		list, err := script.ParseScript("config " + config + "\nload 100/s\nrun 1h\nexpect leader == none")
		if err != nil {
			t.Fatal(err)
		}
		var transcript strings.Builder
		r, err := runner.Begin(list, runner.Options{Out: &transcript, Meter: new(growing)})
		if err != nil {
			t.Fatal(err)
		}
		result := r.Run()
		if result.Stopped == nil || !strings.Contains(result.Stopped.Error(), want) || result.World.Now() > sim.Minute {
			t.Errorf("%s: at %v the run has come to %v", config, result.World.Now(), result.Stopped)
		}
		if len(result.Checks) > 0 || !strings.Contains(transcript.String(), "> run ") {
			t.Errorf("%s: want the transcript so far and no later checks, got %v", config, result.Checks)
		}
	}
}
