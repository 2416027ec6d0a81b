//go:build node

package search_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/evanw/esbuild/pkg/api"

	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/guide"
	"github.com/etcdscope/etcdscope/internal/publish/pages"
)

func TestQueriesFindTheRightPageFirst(t *testing.T) {
	site, err := pages.New(os.DirFS("../../.."), &frontend.Bundle{})
	if err != nil {
		t.Fatal(err)
	}
	// Older versions of Node would take the .js files in static/ for CommonJS.
	script := api.Build(api.BuildOptions{EntryPoints: []string{"testdata/rank.mjs"}, Bundle: true,
		Platform: api.PlatformNode, Format: api.FormatESModule})
	if len(script.Errors) > 0 {
		t.Fatal(script.Errors)
	}
	queries, err := os.ReadFile("testdata/queries.txt")
	if err != nil {
		t.Fatal(err)
	}

	files := map[string][]byte{"rank.mjs": script.OutputFiles[0].Contents, "queries.txt": queries}
	for _, name := range []string{"guide/search.json", "guide/vi/search.json"} {
		files[name], err = site.File(name)
		if err != nil {
			t.Fatal(err)
		}
	}
	dir := t.TempDir()
	if err := guide.Write(dir, files); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command("node", filepath.Join(dir, "rank.mjs"), dir).CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
