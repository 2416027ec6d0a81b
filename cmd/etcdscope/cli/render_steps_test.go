package cli

import (
	"bytes"
	"image/gif"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/figure"
)

func mustRender(t *testing.T, input string, args ...string) (printed string) {
	t.Helper()
	var out strings.Builder
	if code := Main(append([]string{"render"}, args...), Streams{strings.NewReader(input), &out, &out}); code != ok {
		t.Fatalf("exit code %d: %s", code, &out)
	}
	return out.String()
}

// renderGIF returns the animation of a script, and the size of its file.
func renderGIF(t *testing.T, stdin, path string) (*gif.GIF, int) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "steps.gif")
	if printed := mustRender(t, stdin, "-o", file, path); printed != "" {
		t.Errorf("without a terminal it printed %q", printed)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	animation, err := gif.DecodeAll(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	return animation, len(data)
}

func TestAGIFStoresOnlyWhatChanges(t *testing.T) {
	t.Parallel()
	animation, _ := renderGIF(t, "step Write\nput image v1\n", "-")
	frames := animation.Image
	if len(frames) < 10 {
		t.Fatalf("a write takes only %d frames", len(frames))
	}
	if whole, middle := frames[0].Rect, frames[len(frames)/2].Rect; middle == whole || !middle.In(whole) {
		t.Errorf("the first frame is %v, and a later one %v", whole, middle)
	}
}

func TestRenderKeepsAFiveStepGIFUnderTwoMegabytes(t *testing.T) {
	if !tier.Full() {
		t.Skip("slow; runs with TIER=full")
	}
	t.Parallel()
	animation, size := renderGIF(t, "", "../../../test/recipes/walkthrough.etcd")
	if size >= 2e6 || len(animation.Image) < 100 {
		t.Errorf("the GIF has %d bytes and %d frames", size, len(animation.Image))
	}
}

func TestRenderWritesEachStepInTheScriptsView(t *testing.T) {
	const script = "view keys\nput image v1\nstep Update\nput image v2\n"
	dir := t.TempDir()
	mustRender(t, script, "-steps", "-o", filepath.Join(dir, "keys.svg"), "-")
	for name, want := range map[string]string{"keys-00.svg": "revision 2: v1", "keys-01.svg": "revision 3: v2"} {
		if svg, err := os.ReadFile(filepath.Join(dir, name)); !strings.Contains(string(svg), want) {
			t.Errorf("%s (%v) lacks %q", name, err, want)
		}
	}
	if !strings.Contains(mustRender(t, script, "-view", "cluster", "-"), "follower") {
		t.Error("the flag did not replace the script's view")
	}
}

func TestRenderReportsProgressAndMissingLetters(t *testing.T) {
	var progress, warnings strings.Builder
	job := filmJob{file: filepath.Join(t.TempDir(), "a.png"), width: 400, progress: &progress, warnings: &warnings}
	if err := job.run(figure.Spec{Script: "step Write\nput a 1\nsay 领导\n"}); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(progress.String(), "step 1 of 1") || !strings.Contains(warnings.String(), "lacks: 领导") {
		t.Errorf("the progress is %q, and the warnings are %q", &progress, &warnings)
	}
}
