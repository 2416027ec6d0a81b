package world_test

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

const (
	scriptsDir = "../../test/scripts"
	goldenFile = "testdata/hashes.txt"
)

var rehash = flag.Bool("rehash", false, "rewrite the golden hashes; test/compat still checks the model version rule")

// runScript carries out a script in which every expectation must hold.
func runScript(t *testing.T, file string) *world.World {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	list, err := script.ParseScript(string(text))
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	r, err := runner.Begin(list, runner.Options{})
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	result := r.Run()
	for _, c := range result.Failed() {
		t.Errorf("%s:%d: %s: %s", file, c.Pos.Line, c.Text, c.Seen)
	}
	return result.World
}

// hashes are what a run is recognised by.
func hashes(w *world.World) string {
	return "journal " + export.Hash(w.Journal().Hash()) + "  state " + export.Hash(w.Hash())
}

// scripts returns the example scripts, by name.
func scripts(t *testing.T) []string {
	t.Helper()
	files, err := filepath.Glob(scriptsDir + "/*.etcd")
	if err != nil || len(files) < 12 {
		t.Fatalf("found %d scripts in %s: %v", len(files), scriptsDir, err)
	}
	return files
}

// TestGoldenHashes holds the example scripts to what they promise, and their runs to the hashes that they came to
// before: natively and in Node alike. A change that moves them makes old links show another run, and has to be meant.
func TestGoldenHashes(t *testing.T) {
	var got strings.Builder
	for _, file := range scripts(t) {
		got.WriteString(ranOnce(t, file).hashes + "  " + filepath.Base(file) + "\n")
	}
	if *rehash {
		if err := os.WriteFile(goldenFile, []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(goldenFile)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(got.String()) {
		_, name, _ := strings.Cut(strings.TrimSpace(line), "  ")
		switch {
		case !strings.Contains(string(want), "  "+name+"\n"):
			t.Errorf("%s is new; see \"Change simulated behavior\" in CONTRIBUTING.md for how to record it", name)
		case !strings.Contains(string(want), line):
			t.Errorf("the run of %s has changed; CONTRIBUTING.md says when it may, and what to do then", name)
		}
	}
	if !t.Failed() && got.String() != string(want) {
		t.Errorf("%s lists a script that is gone", goldenFile)
	}
}

// ran is what a script came to.
type ran struct {
	config config.Config
	tape   []world.Timed
	end    sim.Time
	hashes string
}

var ranBefore = map[string]ran{}

// ranOnce runs a script, unless another test has.
func ranOnce(t *testing.T, file string) ran {
	if _, has := ranBefore[file]; !has {
		w := runScript(t, file)
		ranBefore[file] = ran{w.Config(), w.Commanded(), w.Now(), hashes(w)}
	}
	return ranBefore[file]
}

// TestDeterminism runs each script, and then its config, seed and tape without the script: both are the same run.
func TestDeterminism(t *testing.T) {
	for _, file := range tier.Every(6, scripts(t)) {
		first := ranOnce(t, file)
		again, err := world.New(first.config, first.tape)
		if err != nil {
			t.Fatal(err)
		}
		again.Advance(first.end, 1<<40)
		if a, b := first.hashes, hashes(again); a != b {
			t.Errorf("%s: the run and the replay of its tape differ:\n%s\n%s", file, a, b)
		}
	}
}
