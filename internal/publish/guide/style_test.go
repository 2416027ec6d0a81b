package guide

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestFiguresStartFromEtcdsDefaults(t *testing.T) {
	for _, p := range realGuide(t).Pages {
		for _, s := range p.figures {
			if strings.Contains(s.spec.Script, "preset=") {
				t.Errorf("%s:%d: the figure names a preset", p.Source, s.line)
			}
		}
	}
}

func TestAChapterThatAsksForAP99HasTheQuery(t *testing.T) {
	histogram := regexp.MustCompile("`(etcd_\\w+_seconds)`")
	for _, p := range realGuide(t).Pages {
		for _, m := range histogram.FindAllStringSubmatch(string(p.text), -1) {
			if p.kind == chapter && !strings.Contains(string(p.text), "rate("+m[1]+"_bucket") {
				t.Errorf("%s has no query for %s", p.Source, m[1])
			}
		}
	}
}

func TestListItemsStartTheirOwnLines(t *testing.T) {
	merged := regexp.MustCompile(`(?m)^.*\. -( .*)?$`)
	for _, p := range realGuide(t).Pages {
		if line := merged.FindString(string(p.text)); line != "" {
			t.Errorf("%s: a list item starts in the middle of %q", p.Source, line)
		}
	}
}

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := fs.ReadFile(realGuide(t).module, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestPublishedAnchorsRemain(t *testing.T) {
	for line := range strings.Lines(read(t, "internal/publish/guide/testdata/anchors.txt")) {
		words := strings.Fields(line)
		anchors := realGuide(t).Page(words[0]).anchors()
		for _, anchor := range words[1:] {
			if !slices.Contains(anchors, anchor) {
				t.Errorf("%s: add {#%s} to the heading that had this anchor", words[0], anchor)
			}
		}
	}
}

func TestVietnameseFollowsTheGlossary(t *testing.T) {
	var banned []string
	_, table, _ := strings.Cut(read(t, "guide/vi/GLOSSARY.md"), "|---|\n")
	for row := range strings.Lines(table) {
		if cells := strings.Split(row, "|"); len(cells) > 3 && strings.TrimSpace(cells[3]) != "" {
			banned = append(banned, strings.Split(regexp.QuoteMeta(strings.TrimSpace(cells[3])), ", ")...)
		}
	}
	term := regexp.MustCompile(`(?i)\PL(` + strings.ReplaceAll(strings.Join(banned, "|"), " ", `\s+`) + `)\PL`)
	g := realGuide(t)
	files, _ := fs.Glob(g.module, "lessons/vi/*.txt")
	for _, p := range g.Pages {
		if p.edition.language == vietnamese && p.kind != recipe { // A recipe's text is in the catalog.
			files = append(files, p.Source)
			for _, number := range regexp.MustCompile(` [1-9]\d*,\d{3}\b`).FindAllString(p.plainText(p.root), -1) {
				t.Errorf("%s: in%s, the comma reads as a decimal mark", p.Source, number)
			}
		}
	}
	for _, file := range append(files, "static/vi.po", "internal/publish/guide/words.go") {
		for _, m := range term.FindAllStringSubmatch(read(t, file), -1) {
			t.Errorf("%s: the glossary rules out %q", file, m[1])
		}
	}
}
