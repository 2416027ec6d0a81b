// Package bundle builds the static site: the page, the browser binary, the lessons and the guide.
//
// The same site is published by `make dist`, embedded in release binaries, and built on first start by a program that
// came from `go install`. Building it needs only the Go toolchain.
package bundle

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/build/optimized"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/pages"
	"github.com/etcdscope/etcdscope/web/poster"
)

// Build writes the site for the module at root into the empty directory dir, and names each step on progress.
// Quality is the Brotli level, from 1 to 11. Home is the site's URL, or "" if that is not known yet.
func Build(ctx context.Context, root, dir, home string, quality int, progress io.Writer) error {
	binaries, err := os.MkdirTemp("", "etcdscope-binaries-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(binaries) }()

	var d *Draft
	steps := []struct {
		name string
		run  func() error
	}{
		{"Compiling the simulator to WebAssembly", func() error { return optimized.Build(ctx, root, binaries, progress) }},
		{"Adding the pages and the lessons", func() (err error) {
			d, err = NewDraft(root, binaries)
			return err
		}},
		{"Drawing the guide", func() error { return d.AddReference() }},
		{"Compressing", func() error { return d.Publish(dir, home, quality) }},
	}
	for i, step := range steps {
		if err := ctx.Err(); err != nil {
			return err
		}
		_, _ = fmt.Fprintf(progress, "  [%d/%d] %s\n", i+1, len(steps), step.name)
		if err := step.run(); err != nil {
			return err
		}
	}
	return nil
}

// Draft is a site that has not been written yet.
type Draft struct {
	root   string
	bundle *frontend.Bundle
	site   *pages.Site
	files  map[string][]byte
}

// NewDraft builds the simulator, the lessons and the tools. Binaries is the directory with the compiler's results.
func NewDraft(root, binaries string) (*Draft, error) {
	return draft(root, binaries, frontend.Published)
}

func draft(root, binaries string, mode frontend.Mode) (*Draft, error) {
	compiled, err := readDir(binaries)
	if err != nil {
		return nil, err
	}
	bundle, err := frontend.Build(root, mode, compiled)
	if err != nil {
		return nil, err
	}
	site, err := pages.New(os.DirFS(root), bundle)
	if err != nil {
		return nil, err
	}
	files, err := site.AppFiles()
	if err != nil {
		return nil, err
	}
	// Every form of the site has to include the license notices.
	files[build.NoticesFile], err = build.SiteNotices(context.Background(), root)
	return &Draft{root: root, bundle: bundle, site: site, files: files}, err
}

func readDir(dir string) (map[string][]byte, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, entry := range entries {
		files[entry.Name()], err = os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return nil, err
		}
	}
	return files, nil
}

// AddReference adds the guide and the example runs, which take most of the time.
func (d *Draft) AddReference() error {
	reference, err := d.site.ReferenceFiles()
	if err != nil {
		return err
	}
	maps.Copy(d.files, reference)

	gallery, err := galleryFiles(d.site.Layout(), filepath.Join(d.root, "test", "scripts"), lessonsIn(d.root))
	maps.Copy(d.files, gallery)
	return err
}

func (d *Draft) names() []string { return slices.Sorted(maps.Keys(d.files)) }

// WritePoster draws the first picture into a copy of index.html, in place.
func WritePoster(file string) error {
	page, err := os.ReadFile(file)
	if err == nil {
		page, err = poster.Into(page)
	}
	if err != nil {
		return err
	}
	return os.WriteFile(file, page, 0o644)
}
