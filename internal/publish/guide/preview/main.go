// Command preview checks pages of the guide and builds them, without compiling the simulator. Their figures are
// therefore drawn but not live; `make run` shows live ones.
//
//	preview [-o DIR] [guide/en/02-quorum.md ...]
//
// Without arguments it takes all pages. Open the files that it names in a browser.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strings"

	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/guide"
)

func main() {
	log.SetFlags(0)
	out := flag.String("o", filepath.Join("build", "preview"), "write the pages into this `directory`")
	flag.Parse()
	if err := run(*out, flag.Args()); err != nil {
		log.Fatal(err)
	}
}

func run(out string, sources []string) error {
	root, err := build.FindRoot(".")
	if err != nil {
		return err
	}
	// A mistake in one page should not keep anyone from working on another.
	g, loadErr := guide.Load(os.DirFS(root))
	if g == nil {
		return loadErr
	}
	pages, err := choose(g, root, sources)
	if err != nil {
		return errors.Join(loadErr, err)
	}
	checkErr := g.Check(pages...)
	files, buildErr := g.FilesOf(pages...)
	for _, p := range pages {
		if files[p.Path] != nil {
			_, _ = fmt.Printf("%s: %d words, %d min\n", filepath.Join(out, p.Path), p.Words(), p.Minutes())
		}
	}
	bundle, err := frontend.Build(root, frontend.Development, nil)
	if err != nil {
		return err
	}
	delete(bundle.Files, frontend.Element) // It would report the missing engine in each figure.
	delete(bundle.Files, frontend.Runner)
	return errors.Join(loadErr, checkErr, buildErr, guide.Write(out, files), guide.Write(out, bundle.Files))
}

func choose(g *guide.Guide, root string, sources []string) (pages []*guide.Page, err error) {
	if len(sources) == 0 {
		return g.Pages, nil
	}
	for _, source := range sources {
		absolute, err := filepath.Abs(source)
		if err != nil {
			return nil, err
		}
		name, err := filepath.Rel(root, absolute)
		if err != nil {
			return nil, err
		}
		p := g.Page(filepath.ToSlash(name))
		if p == nil {
			return nil, fmt.Errorf("%s is not a valid page of the guide", source)
		}
		pages = append(pages, p)
		for _, generated := range g.Pages {
			if strings.HasPrefix(generated.Source, p.Source+"#") {
				pages = append(pages, generated)
			}
		}
	}
	return pages, nil
}
