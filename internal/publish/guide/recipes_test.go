package guide

import (
	"fmt"
	"html"
	"path"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/ops/runbook/output"
)

func TestEachRecipeHasAPage(t *testing.T) {
	g := realGuide(t)
	for _, l := range languages {
		list := g.Page(path.Join(l.dir(), runbook.Page))
		files, err := g.FilesOf(append(list.edition.ofKind(recipe), list)...)
		if err != nil {
			t.Fatal(err)
		}
		expect := func(file, want string) {
			t.Helper()
			if !strings.Contains(html.UnescapeString(string(files[file])), want) {
				t.Errorf("%s lacks %q", file, want)
			}
		}

		expect(path.Join(l.dir(), runbook.Corrupt.URL()), `href="replace-member.html"`)
		for _, r := range runbook.Recipes {
			page := path.Join(l.dir(), r.URL())
			expect(list.Path, `<a href="`+r.URL()+`" id="`+r.ID+`"`)
			expect(page, `href="../recipes.html#setup"`)
			if r.Undo != nil {
				expect(page, `id="undo"`)
			}
			for i, step := range r.Steps {
				expect(page, fmt.Sprintf(`id="step-%d"`, i+1))
				expect(page, fmt.Sprintf(l.Step, i+1))
				expect(page, list.edition.translate(step.Host))
				expect(page, output.Of(step.Block))
			}
		}
	}
}
