package guide

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/testkit/fakeprogram"
)

func errorPages(t *testing.T) []*Page {
	t.Helper()
	return realGuide(t).Page("guide/en/errors/index.md").edition.ofKind(reference)
}

func TestEveryCauseHasAnErrorPage(t *testing.T) {
	pages := errorPages(t)
	for i := range diagnose.Causes {
		id := diagnose.Causes[i].ID
		if !slices.ContainsFunc(pages, func(p *Page) bool { return slices.Contains(p.Causes, id) }) {
			t.Errorf("no page in guide/en/errors has the cause %s", id)
		}
	}
}

func TestDiagnoseLinksToSectionsThatExist(t *testing.T) {
	for chapter, line := range map[string]string{
		"service-discovery.html": "etcdserver: requested lease not found",
		"your-own-leader.html":   "INFO: demoting self because DCS is not accessible and I was a leader",
		"leases.html":            `E1002 03:14:21.120000 1 controllermanager.go:340] "leaderelection lost"`,
	} {
		analysis := diagnose.New()
		if err := analysis.Read("log", strings.NewReader(line)); err != nil {
			t.Fatal(err)
		}
		link := analysis.Report().Findings[0].Cause.Reference()
		file, anchor, _ := strings.Cut(link, "#")
		if file != chapter {
			t.Errorf("%s: Diagnose links to %s, want %s", line, link, chapter)
		}
		for _, p := range realGuide(t).Pages {
			if path.Base(p.Path) == chapter && !slices.Contains(p.anchors(), anchor) {
				t.Errorf("%s has no anchor %q, to which Diagnose links", p.Source, anchor)
			}
		}
	}
}

func TestSuspicionsLinkToSectionsThatExist(t *testing.T) {
	for _, c := range fakeprogram.Cases {
		_, link := c.Kind.Remedy()
		file, anchor, _ := strings.Cut(link, "#")
		hasIt := func(p *Page) bool { return "/"+p.Path == file && slices.Contains(p.anchors(), anchor) }
		if !slices.ContainsFunc(realGuide(t).Pages, hasIt) {
			t.Errorf("%s: the guide has no %s", c.Kind, link)
		}
	}
}

func TestErrorPagesGiveTheQueryForAP99(t *testing.T) {
	for _, p := range errorPages(t) {
		generated, err := p.generatedText()
		if err != nil {
			t.Fatal(err)
		}
		queries, err := p.Queries()
		if err != nil {
			t.Fatal(err)
		}
		code := strings.Join(queries, "")
		if strings.Contains(p.plainText(p.root)+generated, "p99") && !strings.Contains(code, "histogram_quantile(0.99,") {
			t.Errorf("%s mentions a p99, but has no promql block that computes one", p.Source)
		}
		if err := p.checkMetrics(code, 1); err != nil { // Check does not see generated blocks.
			t.Error(err)
		}
	}
}

func TestAPageWithoutAFigureQuotesItsMessage(t *testing.T) {
	const (
		source = "guide/en/errors/denied.md"
		head   = "---\ntitle: Denied\ndescription: Denied.\nmessage: denied\ncauses: [auth]\nchapter: 02-quorum.md\n---\n"
	)
	for _, c := range []struct{ body, want string }{
		{"```text\nError: etcdserver: permission denied\n```", "<nil>"},
		{"Error: etcdserver: permission denied", ":1: a reference page needs a figure, or a text block"},
		{"```text\nError: etcdserver: user name is empty\n```", `:8: "denied" is not in this block`},
		{"```text\nopen /var/lib/etcd: permission denied\n```", ":8: Diagnose finds permission-denied"},
		{"```text\ndenied\n```", ":8: Diagnose finds no cause"},
	} {
		module := fixture(t)
		module[source] = &fstest.MapFile{Data: []byte(head + c.body)}
		g, err := Load(module)
		if err != nil {
			t.Fatal(err)
		}
		if err := g.Check(g.Page(source)); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%q: got %v, want %s", c.body, err, c.want)
		}
	}
}
