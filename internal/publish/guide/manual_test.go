package guide

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"
)

func withManual(t *testing.T, text string) *Guide {
	t.Helper()
	module := fixture(t)
	for name, content := range map[string]string{
		"docs/README.md": "# Manual\n\nAbout it.\n\n## Tools\n\n- [CLI](cli.md): The program.\n",
		"docs/cli.md":    "# The command\n\n" + text,
		"docs/shot.png":  "pixels",
	} {
		module[name] = &fstest.MapFile{Data: []byte(content)}
	}
	g, err := Load(module)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func TestManualPage(t *testing.T) {
	g := withManual(t, "## etcd 3.6 and `jq`\n\n[a](README.md#tools) [b](../guide/en/02-quorum.md) "+
		"[c](../static/vi.po) ![d](shot.png)\n\n"+
		"```html\n<etcd-scope view=\"keys\" data-controls=\"put\" script=\"\n  put image v1\n\"></etcd-scope>\n```\n")
	files, err := g.FilesOf(g.Manual...)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"<h1>The command</h1>", `content="The program."`, `id="etcd-36-and-jq"`,
		`href="./#tools"`, `href="../guide/quorum.html">b`, repository + "static/vi.po", `<img src="shot.png"`,
		`<etcd-scope view="keys" controls="put"`, `<p class="g-part">Tools`} {
		if !strings.Contains(string(files["docs/cli.html"]), want) {
			t.Errorf("the page lacks %s", want)
		}
	}
	for _, name := range []string{"index.html", "cli.png", "shot.png", "cli.example-1.previews.json"} {
		if files["docs/"+name] == nil {
			t.Errorf("docs/%s is missing", name)
		}
	}
}

func TestBrokenLinksInTheManualAreReported(t *testing.T) {
	for _, link := range []string{"gone.md", "README.md#gone", "../guide/en/02-quorum.md#gone"} {
		g := withManual(t, "[a]("+link+")")
		if err := g.Check(g.Manual...); err == nil || !strings.HasPrefix(err.Error(), "docs/cli.md:3: "+link) {
			t.Errorf("%s: %v", link, err)
		}
	}
}

func TestTheManualIsCompleteAndItsLinksWork(t *testing.T) {
	g := realGuide(t)
	sources, _ := fs.Glob(g.module, ManualDir+"/*.md") // The pattern is valid.
	for _, source := range sources {
		if g.Page(source) == nil {
			t.Errorf("docs/README.md does not list %s, so it is not on the site", source)
		}
	}
	if err := g.Check(g.Manual...); err != nil {
		t.Error(err)
	}
}

func TestCoverageKeepsItsURLButIsNotListed(t *testing.T) {
	const address = "docs/coverage.html"
	g := realGuide(t)
	if err := g.Check(g.unlisted...); err != nil {
		t.Error(err)
	}
	page, err := g.File(address)
	if err != nil || !strings.Contains(string(page), "<h1>Lesson coverage</h1>") {
		t.Errorf("%s is not the coverage table: %v", address, err)
	}
	contents, err := g.File("docs/index.html")
	if err != nil || strings.Contains(string(contents), "coverage.html") {
		t.Errorf("the manual's contents list the coverage table: %v", err)
	}
}
