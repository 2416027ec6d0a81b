package manual

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/figure"
)

func readPage(t *testing.T, name string) string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(root, "docs", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}

func TestGeneratedTablesAreCurrent(t *testing.T) {
	files, _ := filepath.Glob(filepath.Join(root, "docs", "*.md")) // The pattern is valid.
	var all strings.Builder
	for _, file := range files {
		name := filepath.Base(file)
		want, err := Refresh(root, readPage(t, name))
		if err != nil {
			t.Fatalf("docs/%s: %v", name, err)
		}
		checkPage(t, name, want)
		all.WriteString(want)
	}
	for name := range tables {
		if !strings.Contains(all.String(), "<!-- begin generated: "+name+" -->\n\n|") {
			t.Errorf("no page has the table %s", name)
		}
	}
}

func TestRefreshReplacesOnlyTheTable(t *testing.T) {
	const before, after = "Intro.\n<!-- begin generated: rules -->\n", "<!-- end generated -->\nOutro.\n"
	got, err := Refresh(root, before+"| stale |\n"+after)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(got, before+"\n| Rule |") || !strings.HasSuffix(got, "|\n\n"+after) ||
		!strings.Contains(got, "\n| `typography` | Typographic") || strings.Contains(got, "stale") {
		t.Errorf("the page is now:\n%s", got)
	}
}

func TestUnknownGeneratedTableIsAnError(t *testing.T) {
	if _, err := Refresh(root, "<!-- begin generated: typo -->\n<!-- end generated -->"); err == nil {
		t.Error("Refresh returned no error, so a misspelled table would stay empty")
	}
}

// sectionOf returns the text of docs/embedding.md from one heading to the next.
func sectionOf(t *testing.T, heading string) string {
	t.Helper()
	_, rest, found := strings.Cut(readPage(t, "embedding.md"), "\n"+heading+"\n")
	if !found {
		t.Fatalf("docs/embedding.md has no heading %q", heading)
	}
	section, _, _ := strings.Cut(rest, "\n#")
	return section
}

// The code has no descriptions of views and controls, so their tables are written by hand and only checked here.
func TestEmbeddingListsEveryViewAndControl(t *testing.T) {
	views := sectionOf(t, "## Views") + sectionOf(t, "### Diagrams")
	for _, id := range figure.Views() {
		if !strings.Contains(views, "\n| `"+id+"` |") {
			t.Errorf("docs/embedding.md has no row for the view %s", id)
		}
	}

	_, err := figure.New(figure.Spec{View: "keys", Controls: "no-such-control"})
	if err == nil {
		t.Fatal("a figure accepts an unknown control")
	}
	_, names, found := strings.Cut(err.Error(), "The controls are: ")
	if !found {
		t.Fatalf("the error no longer lists the controls: %v", err)
	}
	for name := range strings.SplitSeq(strings.TrimSuffix(names, "."), ", ") {
		if !strings.Contains(sectionOf(t, "## Controls"), "`"+name+"`") {
			t.Errorf("docs/embedding.md has no row for the control %s", name)
		}
	}
}

func TestEmbeddingOptionsAreAccepted(t *testing.T) {
	// An example is a code span of several words, such as "cluster log".
	options, _, _ := strings.Cut(sectionOf(t, "### Options"), "\nA timeline")
	matches := regexp.MustCompile("`([a-z]+ [^`]+)`").FindAllStringSubmatch(options, -1)
	if len(matches) == 0 {
		t.Fatal("docs/embedding.md has no examples of options")
	}
	for _, match := range matches {
		if _, err := figure.New(figure.Spec{View: match[1], Script: "put image v1"}); err != nil {
			t.Errorf("view=%q: %v", match[1], err)
		}
	}
}
