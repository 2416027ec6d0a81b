package guide

import (
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/yuin/goldmark/v2/ast"
)

const maxDescription = 160 // characters that search engines show

// Check tests what some pages claim: it plays their figures, runs their commands and follows their links.
func (g *Guide) Check(pages ...*Page) error {
	var jobs []func() error
	for _, p := range pages {
		if p.kind == manual {
			jobs = append(jobs, func() error { return g.checkLinks(p) })
			continue
		}
		jobs = append(jobs, func() error { return errors.Join(p.checkForm(), g.checkLinks(p), p.checkInlineCode()) })
		if p != p.original {
			jobs = append(jobs, p.checkTranslation)
			continue
		}
		for _, s := range p.figures {
			jobs = append(jobs, func() error { _, err := s.check(); return err })
		}
		for _, f := range p.fences() {
			jobs = append(jobs, func() error { return p.checkFence(f) })
		}
		if p.kind == reference {
			jobs = append(jobs, func() error { return g.checkReference(p) })
		}
	}
	return parallel(jobs)
}

func (p *Page) checkForm() error {
	var problems []error
	report := func(line int, format string, args ...any) {
		problems = append(problems, p.problem(line, format, args...))
	}
	if n := utf8.RuneCountInString(p.Description); n > maxDescription {
		report(1, "the description has %d characters, and search engines show %d", n, maxDescription)
	}
	const sectionLevel = 2 // ##
	level, lastSection := 1, ""
	for _, n := range all[ast.Node](p.root) {
		switch n := n.(type) {
		case *ast.Heading:
			if n.Level == 1 || n.Level > level+1 {
				report(p.line(n), "headings start at ## and skip no level")
			}
			level = n.Level
			if level == sectionLevel {
				lastSection = p.plainText(n)
			}
		case *ast.RawHTML, *ast.HTMLBlock, *ast.Image:
			report(p.line(n), "HTML and images are not published; use backticks or a figure")
		case *ast.CodeBlock:
			if !isFenced(n) {
				report(p.line(n), "indented code is not published; use backticks")
			}
		}
	}
	if p.kind == chapter && lastSection != p.edition.RealCluster {
		report(p.lineAt(len(p.text)), "a chapter ends with the section %q", p.edition.RealCluster)
	}
	return errors.Join(problems...)
}

func (g *Guide) checkLinks(p *Page) error {
	var problems []error
	for _, link := range all[*ast.Link](p.root) {
		destination := p.destination(link)
		if _, err := g.resolve(p, destination); err != nil {
			problems = append(problems, p.problem(p.line(link), "%s: %v", destination, err))
		}
	}
	for _, id := range p.Lessons {
		if p.edition.lessons[id] == "" {
			problems = append(problems, p.problem(1, "there is no lesson %s", id))
		}
	}
	return errors.Join(problems...)
}

// checkTranslation checks that a translation has the figures, code blocks and placeholders of its original.
func (p *Page) checkTranslation() error {
	got, want := p.untranslated(), p.original.untranslated()
	for i := range max(len(got), len(want)) {
		switch {
		case i >= len(got):
			return p.problem(p.lineAt(len(p.text)), "%s:%d is missing here", p.original.Source, want[i].line)
		case i >= len(want):
			return p.problem(got[i].line, "the English page does not have this block")
		case got[i].body != want[i].body:
			return p.problem(got[i].line, "this block differs from %s:%d", p.original.Source, want[i].line)
		}
	}
	if got, want := p.placeholders(), p.original.placeholders(); !slices.Equal(got, want) {
		return p.problem(1, "the placeholders are %v, and %v in English", got, want)
	}
	return nil
}

// untranslated returns the page's fences, reduced to what is the same in every language.
func (p *Page) untranslated() []fence {
	fences, figures := p.fences(), p.figures
	for i := range fences {
		if f := &fences[i]; f.language == figureFence {
			f.body, figures = figures[0].id, figures[1:]
		} else {
			f.body = fmt.Sprintln(f.language, f.options) + f.body
		}
	}
	return fences
}

func (p *Page) placeholders() []string {
	return slices.Compact(slices.Sorted(slices.Values(placeholder.FindAllString(string(p.text), -1))))
}
