// Package bundle builds the static site: the page, the browser binary, the lessons and the guide.
//
// The same site is published by `make dist`, embedded in release binaries, and built on first start by a program that
// came from `go install`. Building it needs only the Go toolchain.
package bundle

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/build/optimized"
	"github.com/etcdscope/etcdscope/internal/publish/guide"
	"github.com/etcdscope/etcdscope/internal/publish/styles"
	"github.com/etcdscope/etcdscope/web/poster"
)

// Build writes the site for the module at root into the empty directory dir, and names each step on progress.
// Quality is the Brotli level, from 1 to 11. Home is the site's URL, or "" if that is not known yet.
func Build(ctx context.Context, root, dir, home string, quality int, progress io.Writer) error {
	steps := []struct {
		name string
		run  func() error
	}{
		{"Compiling the simulator to WebAssembly", func() error { return optimized.Build(ctx, root, dir, progress) }},
		{"Adding the page and the lessons", func() error { return AddPage(root, dir) }},
		{"Drawing the guide", func() error {
			return errors.Join(AddGuide(root, dir, home),
				WriteScenarios(filepath.Join(root, "test", "scripts"), filepath.Join(dir, "gallery.html")))
		}},
		{"Compressing", func() error { return Publish(dir, quality) }},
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

// AddPage copies static/ and lessons/ into dir, bundles the style sheet, and draws the first picture into index.html.
// It also writes the license notices, which every form of the site has to include.
func AddPage(root, dir string) error {
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(root, "static"))); err != nil {
		return err
	}
	if err := os.CopyFS(filepath.Join(dir, "lessons"), os.DirFS(filepath.Join(root, "lessons"))); err != nil {
		return err
	}
	if err := addNotices(root, dir); err != nil {
		return err
	}
	files, err := styles.Of(root).Bundle()
	for name, content := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), content, 0o644))
	}
	return errors.Join(err, os.RemoveAll(filepath.Join(dir, styles.Dir)), WritePoster(filepath.Join(dir, "index.html")))
}

func addNotices(root, dir string) error {
	notices, err := build.SiteNotices(context.Background(), root)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, build.NoticesFile), notices, 0o644)
}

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

// AddGuide writes the guide and the sitemap into dir. If home is "", `etcdscope serve` can fill in their URLs later.
func AddGuide(root, dir, home string) error {
	g, err := guide.Load(os.DirFS(root))
	if err != nil {
		return err
	}
	files, err := g.Files()
	if err != nil {
		return err
	}
	for name, content := range files {
		if home != "" && assets.IsPage(name) {
			files[name] = assets.SetHome(content, home)
		}
	}
	return guide.Write(dir, files)
}
