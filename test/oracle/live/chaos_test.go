//go:build programs && linux

package live

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// chaosOutcome is the part of --report-json that the test needs.
type chaosOutcome struct {
	Failed     bool
	ExitCode   int `json:"exit_code"` // the program's
	Suspicions []struct{ Kind string }
	output     []byte
}

// tenRuns tries the seeds 1 to 10 for some time each. They run side by side, because they mostly wait.
func tenRuns(t *testing.T, length string, program ...string) (outcomes [10]chaosOutcome) {
	var all sync.WaitGroup
	for i := range outcomes {
		args := []string{"cluster", "--port", "0", "--chaos", "--for", length, fmt.Sprint("seed=", i+1), "--report-json",
			"report.json", "--"}
		run := exec.Command(etcdscope(), append(args, program...)...)
		run.Dir = t.TempDir()
		run.Env = append(os.Environ(), "TMPDIR="+run.Dir) // for the recordings
		all.Go(func() {
			output, _ := run.CombinedOutput() // The report has the exit code.
			var report struct{ Runs []chaosOutcome }
			if err := json.Unmarshal(must(os.ReadFile(filepath.Join(run.Dir, "report.json"))), &report); err != nil {
				t.Error(err)
				return
			}
			outcomes[i] = report.Runs[0]
			outcomes[i].output = output
		})
	}
	all.Wait()
	return outcomes
}

// shows reports whether a run has raised a kind of suspicion or, for "", whether the program has failed.
func (o chaosOutcome) shows(kind string) bool {
	for _, s := range o.Suspicions {
		if s.Kind == kind {
			return true
		}
	}
	return kind == "" && o.ExitCode != 0
}

func TestChaosFindsEachBugAndSparesItsCorrection(t *testing.T) {
	kinds := map[string]string{
		"lost-registration": "lost-registration",
		"compacted-watch":   "watch-not-reopened",
		"watch-gap":         "watch-gap",
		"partitioned-watch": "stale-watch",
		"stale-leader":      "unguarded-write",
		"double-deposit":    "", // These two check their own results.
		"expired-token":     "",
	}
	buggy := filepath.Join(t.TempDir(), "buggy")
	if output, err := exec.Command("go", "build", "-o", buggy, "./buggy").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}

	for name := range strings.FieldsSeq(string(must(exec.Command(buggy, "--list").Output()))) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var seeds []int
			for i, o := range tenRuns(t, "30s", buggy, name) {
				if o.shows(kinds[name]) {
					seeds = append(seeds, i+1)
				}
			}
			t.Logf("found with the seeds %v", seeds)
			if len(seeds) == 0 {
				t.Error("no run has found the bug")
			}

			for _, o := range tenRuns(t, "30s", buggy, "--fixed", name) {
				if o.Failed || len(o.Suspicions) > 0 {
					t.Errorf("the corrected program is flagged:\n%s", o.output)
				}
			}
		})
	}
}
