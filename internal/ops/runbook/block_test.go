package runbook

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// grep -q exits at its first match. If the command before it is still writing, pipefail turns that into a failure.
func TestNoBlockPipesIntoAQuietGrep(t *testing.T) {
	files, err := filepath.Glob("blocks/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no blocks: %v", err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if line := regexp.MustCompile(`[^|]\|\s*grep -\w*q.*`).Find(text); line != nil {
			t.Errorf("%s:%s", file, line)
		}
	}
}
