// Package pages generates the site's pages. It builds each file on demand, so that the development server can answer
// with one and a release can have them all.
//
// To add a page:
//
//  1. Give it a folder in static/ with its template and scripts, and list its script and style sheet in
//     internal/publish/frontend/entries.go.
//  2. Add it to this package, as tools.go does, which also gives it a preview image and a place in the search and the
//     sitemap. The header's links are in internal/publish/layout/navigation.go.
//  3. Get every URL from static/site/files.js, so that the page works under a sub-path and in the single file.
//  4. Add it to test/browser/walk_test.go and .ci/lighthouse.js.
package pages

import (
	"errors"
	"io/fs"
	"maps"
	"runtime"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/etcdscope/etcdscope/internal/publish/card"
	"github.com/etcdscope/etcdscope/internal/publish/course"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/guide"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
)

// Site is all pages of a module.
type Site struct {
	module fs.FS
	layout *layout.Site
	course course.Course
	guide  func() (*guide.Guide, error)

	pages             []layout.Page                     // other than the guide's
	builders          map[string]func() ([]byte, error) // by path
	referenceBuilders map[string]func() ([]byte, error) // for what AppFiles leaves out
}

// New lists the pages of a module, without building any.
func New(module fs.FS, bundle *frontend.Bundle) (*Site, error) {
	shared, err := layout.New(module, bundle)
	if err != nil {
		return nil, err
	}
	s := &Site{module: module, layout: shared, builders: map[string]func() ([]byte, error){}}
	s.referenceBuilders = map[string]func() ([]byte, error){}
	s.course, err = course.Load(module)
	if err != nil {
		return nil, err
	}
	s.addLists()
	s.addIndexes()
	s.register(Gallery())
	s.guide = sync.OnceValues(func() (*guide.Guide, error) { return guide.LoadFor(module, shared) })

	return s, errors.Join(
		s.addSimulator(),
		s.addLessonFiles(),
		s.addTools(),
	)
}

// add adds a file, which is built at most once.
func (s *Site) add(name string, build func() ([]byte, error)) {
	s.builders[name] = sync.OnceValues(build)
}

// addReference is add for a file that belongs to ReferenceFiles.
func (s *Site) addReference(name string, build func() ([]byte, error)) {
	s.referenceBuilders[name] = sync.OnceValues(build)
}

// register puts a page into the sitemap and the search, and adds its preview image.
func (s *Site) register(p layout.Page) {
	s.pages = append(s.pages, p)
	s.addReference(p.Card, func() ([]byte, error) { return s.drawCard(&p) })
}

// addPage adds a page. Body returns the template and the data for layout.Site.Render.
func (s *Site) addPage(p layout.Page, body func() (source string, data any, err error)) {
	p.Card = card.Path(p.Path)
	s.register(p)
	s.add(p.Path, func() ([]byte, error) {
		source, data, err := body()
		if err != nil {
			return nil, err
		}
		return s.layout.Render(p, source, data)
	})
}

// addLessonFiles publishes lessons/ as it is.
func (s *Site) addLessonFiles() error {
	return fs.WalkDir(s.module, "lessons", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			s.add(name, func() ([]byte, error) { return fs.ReadFile(s.module, name) })
		}
		return err
	})
}

// File returns one file of the site, or fs.ErrNotExist.
func (s *Site) File(name string) ([]byte, error) {
	if content, found := s.layout.Bundle.Files[name]; found {
		return content, nil
	}
	if build := s.builders[name]; build != nil {
		return build()
	}
	if build := s.referenceBuilders[name]; build != nil {
		return build()
	}
	if !strings.HasPrefix(name, guide.Dir+"/") && !strings.HasPrefix(name, guide.ManualDir+"/") {
		return nil, fs.ErrNotExist
	}
	g, err := s.guide()
	if err != nil {
		return nil, err
	}
	return g.File(name)
}

// AppFiles returns the bundle, the simulator, the lessons and the tools. The single file has only these.
func (s *Site) AppFiles() (map[string][]byte, error) {
	files := maps.Clone(s.layout.Bundle.Files)
	return files, buildInto(files, s.builders)
}

func buildInto(files map[string][]byte, builders map[string]func() ([]byte, error)) error {
	var mu sync.Mutex
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for name, build := range builders {
		group.Go(func() error {
			content, err := build()
			mu.Lock()
			defer mu.Unlock()
			files[name] = content
			return err
		})
	}
	return group.Wait()
}

// ReferenceFiles returns the rest of the site, which takes much longer to build.
func (s *Site) ReferenceFiles() (map[string][]byte, error) {
	g, err := s.guide()
	if err != nil {
		return nil, err
	}
	files, err := g.Files()
	if err != nil {
		return nil, err
	}
	return files, buildInto(files, s.referenceBuilders)
}

// Layout returns the layout of the site's pages.
func (s *Site) Layout() *layout.Site { return s.layout }
