package tidy

import (
	"go/ast"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/version"
)

func TestStyle(t *testing.T) {
	for _, r := range rooms(t) {
		report(t, checkPackageComment(r))
	}
}

func checkPackageComment(r *room) []finding {
	sources := r.sources()
	if len(sources) == 0 || slices.ContainsFunc(sources, func(f file) bool { return f.Doc != nil }) {
		return nil
	}
	return []finding{r.finding(sources[0].File, "package "+sources[0].Name.Name+
		" has no comment: say what the package is for")}
}

// A leftover is a note that something is not done. The pattern is put together so that it does not find itself.
var leftover = regexp.MustCompile(`(^|[^.\w])(TO` + `DO|FIX` + `ME|X` + `XX)\b`)

func TestNothingIsLeftOver(t *testing.T) {
	err := walk(func(name string) error {
		if !slices.Contains([]string{".go", ".js", ".mjs", ".css", ".html", ".sh"}, path.Ext(name)) {
			return nil
		}
		src, err := os.ReadFile(filepath.Join(root, name))
		report(t, checkLeftovers(name, string(src)))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func checkLeftovers(name, src string) []finding {
	var found []finding
	for i, line := range strings.Split(src, "\n") {
		if leftover.MatchString(line) {
			found = append(found,
				finding{token.Position{Filename: name, Line: i + 1}, "a note for later: do it now, or open an issue"})
		}
	}
	return found
}

// TestRulesAreWritten holds that each rule has a name of its own, a sentence and a source, and that the list of
// constants and the list of texts are the same.
func TestRulesAreWritten(t *testing.T) {
	var names []string
	for _, id := range rule.All() {
		text := id.Text()
		if text.Name == "" || text.Ref == "" || !strings.HasSuffix(text.Sentence, ".") {
			t.Errorf("rule %d, %q: want a name, a sentence that ends with a full stop, and where it comes from", id, text.Name)
		}
		if slices.Contains(names, text.Name) {
			t.Errorf("two rules are called %q", text.Name)
		}
		names = append(names, text.Name)
	}
	if constants := ruleConstants(t); len(constants) != len(names) {
		t.Errorf("core/rule has %d constants but %d texts: write a text for each", len(constants), len(names))
	}
}

// TestRulesAreUsed holds that each rule is named by a check or a test, or is the reason of something that happens.
func TestRulesAreUsed(t *testing.T) {
	used := map[string]bool{}
	for _, r := range rooms(t) {
		if r.path == "core/rule" {
			continue
		}
		for _, f := range r.files {
			ast.Inspect(f.File, func(n ast.Node) bool {
				if s, ok := n.(*ast.SelectorExpr); ok {
					if x, ok := s.X.(*ast.Ident); ok && x.Name == "rule" {
						used[s.Sel.Name] = true
					}
				}
				return true
			})
		}
	}
	for _, name := range ruleConstants(t) {
		if !used[name] {
			t.Errorf("rule.%s is used nowhere: nothing follows it and nothing checks it", name)
		}
	}
}

// TestVersion holds that the changelog begins with the version of the source.
func TestVersion(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(root, "CHANGELOG.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(text), "\n## ")
	if got, _, _ := strings.Cut(rest, "\n"); regexp.MustCompile(`\d[\w.-]*`).FindString(got) != version.Current {
		t.Errorf("the first heading of CHANGELOG.md is %q, core/version has %s", got, version.Current)
	}
}

// ruleConstants returns the names of the rules, without None.
func ruleConstants(t *testing.T) []string {
	t.Helper()
	var names []string
	for _, r := range rooms(t) {
		if r.path != "core/rule" {
			continue
		}
		for _, f := range r.sources() {
			for _, d := range f.Decls {
				g, ok := d.(*ast.GenDecl)
				if !ok || g.Tok != token.CONST {
					continue
				}
				for _, s := range g.Specs {
					for _, n := range s.(*ast.ValueSpec).Names {
						names = append(names, n.Name)
					}
				}
			}
		}
	}
	return slices.DeleteFunc(names, func(n string) bool { return n == "None" })
}
