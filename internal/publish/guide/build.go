package guide

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/etcdscope/etcdscope/web/figure"
)

// Files returns all published files by their paths on the site.
func (g *Guide) Files() (map[string][]byte, error) { return g.FilesOf(g.allPages()...) }

// FilesOf returns the files of some pages. After an error it returns the pages that it could build.
func (g *Guide) FilesOf(pages ...*Page) (map[string][]byte, error) { return g.build("", pages) }

func (g *Guide) build(only string, pages []*Page) (map[string][]byte, error) {
	b := build{guide: g, only: only, files: map[string][]byte{}, drawings: map[*sketch]string{}}
	var checks []func() error
	for _, p := range pages {
		for _, s := range p.figures {
			if s.hasRecords() {
				// The page that needs the records reports the error.
				checks = append(checks, func() error { _, _ = s.check(); return nil })
			}
		}
	}
	problems := []error{parallel(checks)}
	for _, l := range languages { // Figures of different languages would wait for each other.
		problems = append(problems, b.edition(slices.DeleteFunc(slices.Clone(pages),
			func(p *Page) bool { return p.edition.language != l })))
	}
	return b.files, errors.Join(problems...)
}

// File builds one published file, for the development server.
func (g *Guide) File(name string) ([]byte, error) {
	pages := slices.DeleteFunc(g.allPages(), func(p *Page) bool {
		return name != p.Path && name != p.cardPath() && !slices.Contains(p.images(), name) &&
			!slices.ContainsFunc(p.figures, func(s *sketch) bool { return s.previewsPath() == name })
	})
	if len(pages) == 0 {
		return nil, fs.ErrNotExist
	}
	files, err := g.build(name, pages)
	return files[name], err
}

// build collects the results of FilesOf.
type build struct {
	guide    *Guide
	only     string // the one file that is wanted; "" for all
	mu       sync.Mutex
	files    map[string][]byte
	drawings map[*sketch]string
}

// edition builds pages of one language.
func (b *build) edition(pages []*Page) error {
	if len(pages) == 0 {
		return nil
	}
	var jobs []func() error
	for _, p := range pages {
		for _, s := range p.figures {
			jobs = append(jobs, func() error { return b.draw(s) })
		}
		if len(p.figures) == 0 {
			jobs = append(jobs, func() error { return b.addCard(p, nil) })
		}
	}
	if err := parallel(jobs); err != nil {
		return err
	}
	var problems []error
	for _, p := range pages {
		problems = append(problems, b.addPage(p))
	}
	return errors.Join(problems...)
}

// draw keeps only the figure's HTML, because its run can take a lot of memory.
func (b *build) draw(s *sketch) error {
	f, err := s.start()
	if err != nil {
		return err
	}
	drawing := f.HTML(s.page.href(""))
	b.mu.Lock()
	b.drawings[s] = drawing
	b.mu.Unlock()
	if s == s.page.figures[0] {
		if err := b.addCard(s.page, f); err != nil {
			return err
		}
	}
	if b.only != "" && b.only != s.previewsPath() {
		return nil
	}
	previews, err := json.Marshal(f.Previews())
	b.mu.Lock()
	defer b.mu.Unlock()
	b.files[s.previewsPath()] = previews
	return err
}

func (b *build) addCard(p *Page, f *figure.Figure) error {
	if p != p.original || b.only != "" && b.only != p.cardPath() {
		return nil
	}
	image, err := p.drawCard(f)
	if err != nil {
		return p.problem(1, "drawing the preview image: %v", err)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.files[p.cardPath()] = image
	return nil
}

func (b *build) addPage(p *Page) error {
	d, err := b.guide.complete(p)
	if err != nil {
		return err
	}
	body, err := b.guide.render(p, d, b.drawings)
	if err != nil {
		return err
	}
	for _, image := range p.images() {
		b.files[image], err = fs.ReadFile(b.guide.module, image)
		if err != nil {
			return p.problem(1, "%v", err)
		}
	}
	b.files[p.Path], err = b.guide.layOut(p, body)
	return err
}

// complete returns a page's text with its recorded values and its generated sections.
func (g *Guide) complete(p *Page) (*document, error) {
	if p.kind == manual { // Its braces are not placeholders.
		return parse(string(p.text)), nil
	}
	text, err := p.filledText()
	if err != nil {
		return nil, err
	}
	generated, err := p.generatedText()
	return parse(text + generated), err
}

// parallel runs jobs on all CPUs and returns their errors in order.
func parallel(jobs []func() error) error {
	problems := make([]error, len(jobs))
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, job := range jobs {
		group.Go(func() error {
			problems[i] = job()
			return nil
		})
	}
	_ = group.Wait() // It would return only the first error.
	return errors.Join(problems...)
}

// Write saves files under a directory.
func Write(dir string, files map[string][]byte) error {
	for name, content := range files {
		file := filepath.Join(dir, filepath.FromSlash(name))
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, content, 0o644)); err != nil {
			return err
		}
	}
	return nil
}
