package pages

import (
	"errors"
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
)

func TestPagesAreCompleteBeforeAnyScriptRuns(t *testing.T) {
	for name, texts := range map[string][]string{
		"diagnose/index.html":     {"etcdctl alarm list"},
		"planner/index.html":      {`<div class="settings"`, `name="nodes"`},
		"editor/starters-en.json": {`"leader":`},
		"lessons/S1/index.html":   {`data-prerendered="S1"`, `data-directed="true"`},
		"drills/O1/index.html":    {`data-on-call="true"`, `id="toolbox" inert`},
		"vi.first.previews.json":  {"Chia mạng", "là leader mới"},
		"vi.previews.json":        {"Ghi"},
	} {
		content := string(contentOf(t, name))
		for _, text := range texts {
			if !strings.Contains(content, text) {
				t.Errorf("%s lacks %q", name, text)
			}
		}
	}
}

func TestFilesThatDoNotExist(t *testing.T) {
	for _, name := range []string{"nothing.html", "lessons/Z9.txt", "guide/nothing.html"} {
		if _, err := unbundled(t).File(name); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// countingFS counts how often one file is opened.
type countingFS struct {
	fs.FS
	name   string
	opened int
}

func (c *countingFS) Open(name string) (fs.File, error) {
	if name == c.name {
		c.opened++
	}
	return c.FS.Open(name)
}

func TestDevelopReadsTheCheckoutAgainOnlyAfterAChange(t *testing.T) {
	const root = "../../.."
	module := &countingFS{FS: os.DirFS(root), name: "static/index.html"}
	status := assets.NewStatus()
	file := Develop(root, module, status)
	readsAgain := func() bool {
		before := module.opened
		if _, err := file("lessons/S1.txt"); err != nil {
			t.Fatal(err)
		}
		return module.opened > before
	}

	if first, second := readsAgain(), readsAgain(); !first || second {
		t.Errorf("it reads the checkout for the first request: %v, and for the second: %v", first, second)
	}
	status.Touch()
	if !readsAgain() {
		t.Error("it keeps the old site after a change")
	}
}
