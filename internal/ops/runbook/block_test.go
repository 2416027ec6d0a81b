package runbook

import (
	"os"
	"path/filepath"
	"reflect"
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

func TestBlocksWithCRLF(t *testing.T) {
	got := parseBlocks("About\r\n-- one --\r\nfollows k3s URL\r\nls \\\r\n  -l\r\n-- two --\r\npwd\r\n")
	want := []Block{{Name: "one", Text: "ls \\\n  -l", Follows: []Manual{{"k3s", "URL"}}}, {Name: "two", Text: "pwd"}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
