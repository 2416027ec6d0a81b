package guide

import (
	"bytes"
	"errors"
	"image/png"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/search"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
)

// fixture returns a module with the guide in testdata, whose chapter is padded to five minutes at the end of a line.
func fixture(t *testing.T) fstest.MapFS {
	t.Helper()
	module := fstest.MapFS{
		"docs/cli.md":          {},
		"lessons/en/index.txt": {Data: []byte("S3 start 3 core Lose a member\nS4 start 3 core Split the network\n")},
		"lessons/vi/index.txt": {Data: []byte("S3 start 3 core Mất một thành viên\nS4 start 3 core Chia cắt mạng\n")},
		"static/vi.po": {Data: []byte("msgid \"\"\nmsgstr \"Language: vi\\n\"\n\nmsgid \"Reset\"\nmsgstr \"Đặt lại\"\n\n" +
			"msgid \"" + diagnose.Causes[diagnose.Compacted].Risks + "\"\nmsgstr \"Rủi ro đã dịch.\"\n")},
	}
	testdata := os.DirFS("testdata")
	err := fs.WalkDir(testdata, Dir, func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			module[name] = &fstest.MapFile{}
			module[name].Data, err = fs.ReadFile(testdata, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	replace(t, module, "en/02-quorum.md", "(/#lesson/S3).", "(/#lesson/S3)."+strings.Repeat(" word", 1000))
	return module
}

func replace(t *testing.T, module fstest.MapFS, page, from, to string) {
	t.Helper()
	file := module[Dir+"/"+page]
	if !bytes.Contains(file.Data, []byte(from)) {
		t.Fatalf("%s does not contain %q", page, from)
	}
	file.Data = bytes.Replace(file.Data, []byte(from), []byte(to), 1)
}

func checkAndBuild(module fs.FS) (map[string][]byte, error) {
	g, err := Load(module)
	if err != nil {
		return nil, err
	}
	files, err := g.Files()
	return files, errors.Join(g.Check(g.Pages...), err)
}

func built(t *testing.T) map[string][]byte {
	t.Helper()
	files, err := checkAndBuild(fixture(t))
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestPages(t *testing.T) {
	files := built(t)
	compacted := diagnose.Causes[diagnose.Compacted]
	for name, wanted := range map[string][]string{
		"guide/index.html": {`href="quorum.html#losing-members"`, `href="errors/"`, `href="../guide.css"`,
			`href="../guide/vi/" hreflang="vi"`, "Why etcd needs a majority."},
		"guide/quorum.html": {"Chapter 2 · 5 min", "at revision 3.", `<svg viewBox`, `href="../lessons/S3/"`,
			"Split the network", `<section class="g-box"><h2 id="on-a-real-cluster">`, `rel="prev" href="./"`,
			`rel="next" href="errors/"`, `href="../editor/#walkthrough=2.`, `href="../#v=1`,
			"etcdctl endpoint health --cluster\n", runbook.Untested, `">journalctl</a>, <a`},
		"guide/vi/index.html": {`href="quorum.html#mat-thanh-vien"`, `href="../" hreflang="en"`},
		"guide/vi/quorum.html": {`<html lang="vi"`, vietnamese.Unreviewed, ">Làm sập một follower</button>", "Đặt lại",
			"revision là 3.", "Chia cắt mạng", `href="../../lessons/S4/"`, `class="g-box"`},
		"guide/errors/index.html": {`<h3 id="history-compacted">`, `href="compacted.html"`, `<h3 id="tls">`, "openssl x509"},
		"guide/errors/compacted.html": {compacted.Fix, runbook.Join(compacted.Checks...).Text, `href="../../diagnose/"`,
			`href="../quorum.html">Quorum</a>, explains`},
		"guide/vi/errors/compacted.html": {"Rủi ro đã dịch.", `href="../../../guide.css"`},
	} {
		for _, want := range wanted {
			if !bytes.Contains(files[name], []byte(want)) {
				t.Errorf("%s lacks %q", name, want)
			}
		}
		for _, unwanted := range []string{"expect revision", "<red>", `href="/`, `src="/`, "<script>", "<style", "<th></th>"} {
			if bytes.Contains(files[name], []byte(unwanted)) {
				t.Errorf("%s contains %q", name, unwanted)
			}
		}
	}
}

func TestAbsoluteURLsWaitForTheSitesAddress(t *testing.T) {
	files := built(t)
	const site = "https://example.com/etcd/"
	page := string(assets.SetHome(files["guide/vi/quorum.html"], site))
	for _, want := range []string{`og:image" content="` + site + `guide/quorum.png"`,
		`hreflang="en" href="` + site + `guide/quorum.html"`, `canonical" href="` + site + `guide/vi/quorum.html"`} {
		if !strings.Contains(page, want) || strings.Contains(page, "<!--") {
			t.Errorf("the page lacks %s, or hides it", want)
		}
	}
	if c, err := png.DecodeConfig(bytes.NewReader(files["guide/quorum.png"])); c.Width != 1200 || c.Height != 630 {
		t.Errorf("the preview image is %d×%d: %v", c.Width, c.Height, err)
	}
}

func TestSearchIndex(t *testing.T) {
	g, err := Load(fixture(t))
	if err != nil {
		t.Fatal(err)
	}
	index, err := g.SearchEntries("en")
	if err != nil {
		t.Fatal(err)
	}
	byURL := map[string]search.Entry{}
	for _, s := range index {
		byURL[s.URL] = s
	}
	if s := byURL["guide/quorum.html#losing-members"]; s.Text != "The store is then at revision 3. Quorum 3 2" {
		t.Errorf("a section is %+v", s)
	}
	if s := byURL["guide/errors/compacted.html"]; s.Message != "required revision has been compacted" {
		t.Errorf("an error's page is %+v", s)
	}
}

func TestOneFileIsTheSameAsInTheWholeBuild(t *testing.T) {
	files := built(t)
	g, err := Load(fixture(t))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"guide/vi/quorum.html", "guide/quorum.png"} {
		if got, err := g.File(name); err != nil || !bytes.Equal(got, files[name]) {
			t.Errorf("%s differs: %v", name, err)
		}
	}
	if _, err := g.File("guide/missing.html"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing page: %v", err)
	}
}

func TestMetricListWithCRLF(t *testing.T) {
	original := metricList
	t.Cleanup(func() { metricList = original })

	metricList = strings.ReplaceAll(original, "\n", "\r\n")
	if err := new(Page).checkMetrics("etcd_server_has_leader", 1); err != nil {
		t.Error(err)
	}
}

func TestEveryPageOfASmallGuide(t *testing.T) {
	files := built(t)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if strings.HasSuffix(name, ".html") {
			golden.Record(t, golden.Layout(string(files[name])), name)
		}
	}
}
