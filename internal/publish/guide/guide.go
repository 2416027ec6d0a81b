// Package guide builds the guide "How etcd works" and its troubleshooting reference from the Markdown in guide/, and
// the manual from that in docs/.
//
// Load reads and parses all pages, which takes milliseconds. Files runs their figures, draws them into the HTML and
// returns what is published. Check tests what a page claims. The source format is described in guide/README.md.
//
// Reading order: guide.go, page.go, markdown.go, figure.go, build.go, render.go, layout.go, then reference.go,
// lookup.go, manual.go, search.go, card.go and check.go.
package guide

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
)

// Dir is the guide's directory, both in the repository and on the site.
const Dir = "guide"

// Guide is all pages in all languages.
type Guide struct {
	Pages  []*Page // by language, and in reading order within each
	Manual []*Page // its contents, and then the pages in that order

	// unlisted pages are published beside the manual, but are in neither its navigation nor the search.
	unlisted []*Page

	module fs.FS
	site   *layout.Site
}

// Load reads the guide of a module. It also uses the module's lessons and catalogs.
func Load(module fs.FS) (*Guide, error) {
	site, err := layout.New(module, &frontend.Bundle{})
	if err != nil {
		return nil, err
	}
	return LoadFor(module, site)
}

// LoadFor is Load for a site whose files may have hashes in their names.
func LoadFor(module fs.FS, site *layout.Site) (*Guide, error) {
	g := &Guide{module: module, site: site}
	var problems []error
	for _, l := range languages {
		if err := g.loadLanguage(l); err != nil {
			problems = append(problems, err)
		}
	}
	return g, errors.Join(problems...)
}

func (g *Guide) loadLanguage(l *language) error {
	e, err := g.newEdition(l)
	if err != nil {
		return err
	}
	var problems []error
	patterns := []string{"index.md", "[0-9][0-9]-*.md", recipesFile, "errors/*.md", logMessagesFile, termsFile}
	for _, pattern := range patterns {
		sources, _ := fs.Glob(g.module, path.Join(Dir, l.Code, pattern)) // The patterns are valid.
		for _, source := range sources {
			p, err := g.readPage(e, source)
			if err != nil {
				problems = append(problems, err)
				continue
			}
			g.Pages, e.pages = append(g.Pages, p), append(e.pages, p)
		}
	}
	if l == english {
		problems = append(problems, g.loadManual(e))
	}
	if e.first(recipes) != nil {
		for _, r := range runbook.Recipes {
			p := g.recipePage(e, r)
			g.Pages = append(g.Pages, p)
			e.pages = append(e.pages, p)
		}
	}
	return errors.Join(problems...)
}

// edition is the guide in one language.
type edition struct {
	*language
	pages   []*Page
	catalog string            // the text of its PO file, which English does not have
	lessons map[string]string // titles by ID

	site *layout.Site
}

func (g *Guide) newEdition(l *language) (*edition, error) {
	e := &edition{language: l, site: g.site, lessons: map[string]string{}}
	if l != english {
		catalog, err := fs.ReadFile(g.module, "static/"+l.Code+".po")
		if err != nil {
			return nil, err
		}
		e.catalog = string(catalog)
	}
	index, err := fs.ReadFile(g.module, "lessons/"+l.Code+"/index.txt")
	for line := range strings.Lines(string(index)) {
		fields := strings.SplitN(strings.TrimSpace(line), " ", 5) // ID, track, minutes, level and title
		e.lessons[fields[0]] = fields[len(fields)-1]
	}
	return e, err
}

func (e *edition) ofKind(k kind) []*Page {
	return slices.DeleteFunc(slices.Clone(e.pages), func(p *Page) bool { return p.kind != k })
}

// first returns the first page of a kind, or nil.
func (e *edition) first(k kind) *Page {
	if pages := e.ofKind(k); len(pages) > 0 {
		return pages[0]
	}
	return nil
}

func (g *Guide) allPages() []*Page { return slices.Concat(g.Pages, g.Manual, g.unlisted) }

// Addresses returns the URLs of all pages, relative to the site's root.
func (g *Guide) Addresses() (list []string) {
	for _, p := range g.allPages() {
		list = append(list, p.address())
	}
	return list
}

// Page returns the page that has a source file or a published path, both relative to the module, or nil.
func (g *Guide) Page(name string) *Page {
	for _, p := range g.allPages() {
		if p.Source == name || p.Path == name {
			return p
		}
	}
	return nil
}

// in returns a page in another language, or nil if it has not been translated.
func (g *Guide) in(l *language, p *Page) *Page { return g.Page(path.Join(Dir, l.Code, p.name)) }

// problem returns an error that editors can jump to.
func (p *Page) problem(line int, format string, args ...any) error {
	return fmt.Errorf("%s:%d: %s", p.Source, line, fmt.Sprintf(format, args...))
}
