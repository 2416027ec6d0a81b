package pages

import (
	"bytes"
	"errors"
	"html/template"
	"io/fs"
	"strings"
	"sync"

	"github.com/etcdscope/etcdscope/internal/base/locale"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
	"github.com/etcdscope/etcdscope/web/poster"
)

// addSimulator adds the home page, the lessons, and the page that other sites put in a frame.
func (s *Site) addSimulator() error {
	markup, err := fs.ReadFile(s.module, "static/index.html")
	if err != nil {
		return err
	}
	var lessons []string
	for _, l := range s.course {
		s.addLesson(l, markup)
		lessons = append(lessons, l.Address())
	}

	s.addSimulatorPage(layout.Page{
		Path:   "index.html",
		Title:  "etcdscope",
		Series: msg.Mark("an interactive etcd simulator"),
		Description: msg.Mark("An interactive simulator of etcd, the database behind Kubernetes. " +
			"Write keys, break the cluster, ask why."),
		Meta: map[string]string{"lessons": strings.Join(lessons, " ")},
	}, markup, "")
	s.addExperiments()
	s.add("embed.html", func() ([]byte, error) { return s.embedPage(markup) })
	return nil
}

// addExperiments adds the saved experiments of the home page's first screen.
func (s *Site) addExperiments() {
	if s.layout.Bundle.Mode == frontend.SingleFile { // It has the engine from the start.
		return
	}
	for _, l := range locale.Languages {
		s.add(l.Code+".first.previews.json", func() ([]byte, error) {
			catalog, err := s.readCatalog(l.Code)
			if err != nil {
				return nil, err
			}
			return poster.Experiments(catalog)
		})
	}
}

// readCatalog returns the text of a language's PO file. English has none.
func (s *Site) readCatalog(language string) (string, error) {
	if language == "en" {
		return "", nil
	}
	catalog, err := fs.ReadFile(s.module, "static/"+language+".po")
	return string(catalog), err
}

// simulatorBody puts the site's header in the place of the simulator's own, whose controls go into its slot.
const simulatorBody = `{{.Before}}{{header}}{{.After}}{{define "slot"}}{{.Controls}}{{end}}`

// addSimulatorPage adds a page whose body is the simulator. The lesson is "" on the home page.
func (s *Site) addSimulatorPage(p layout.Page, markup []byte, lesson string) {
	p.Class = "etcdscope-alone"
	p.Attributes = `class="etcdscope" data-address data-storage data-letters`
	p.HoldsHeader = true
	p.Styles = []string{"etcdscope.css"}
	p.Scripts = []string{"boot.js"}
	p.Messages = []string{"Browsers do not run this page from a file.",
		"Run “etcdscope serve”, or put this folder on a web server."}

	screens := map[string]func() (screen, error){}
	for _, l := range locale.Languages {
		prerender := sync.OnceValues(func() (screen, error) { return s.prerender(markup, lesson, l.Code) })
		screens[l.Code] = prerender
		if s.layout.Bundle.Mode == frontend.SingleFile { // It has the engine from the start.
			continue
		}
		s.add(p.Address()+l.Code+".previews.json", func() ([]byte, error) {
			first, err := prerender()
			return first.previews, err
		})
	}

	s.addPage(p, func() (string, any, error) {
		first, err := screens["en"]()
		if err != nil {
			return "", nil, err
		}
		before, rest, _ := strings.Cut(string(first.markup), "<header>")
		controls, after, found := strings.Cut(rest, "</header>")
		if !found {
			return "", nil, errors.New("static/index.html has no <header>")
		}
		return simulatorBody, map[string]template.HTML{"Before": template.HTML(before),
			"Controls": template.HTML(controls), "After": template.HTML(after)}, nil
	})
}

// screen is what a page shows before the engine has loaded.
type screen struct{ markup, previews []byte }

func (s *Site) prerender(markup []byte, lesson, language string) (first screen, err error) {
	catalog, err := s.readCatalog(language)
	if err != nil {
		return first, err
	}
	lessons, err := fs.ReadFile(s.module, "lessons/"+language+"/catalog.txt")
	if err != nil {
		return first, err
	}

	page := poster.Screen{Catalog: catalog, Lessons: string(lessons), Root: "./"}
	if lesson != "" {
		page.Lesson, err = s.readLesson(lesson, language)
		if err != nil {
			return first, err
		}
		if s.layout.Bundle.Mode != frontend.SingleFile {
			page.Root = "../../"
		}
	}
	first.markup, first.previews, err = page.Prerender(markup)
	return first, err
}

// embedPage is the one page without the layout, because it is part of someone else's.
func (s *Site) embedPage(empty []byte) ([]byte, error) {
	markup, err := poster.Into(empty)
	if err != nil {
		return nil, err
	}
	t, err := template.ParseFS(s.module, "static/embed.html")
	if err != nil {
		return nil, err
	}
	data := map[string]any{"Bundle": s.layout.Bundle, "Markup": template.HTML(markup)}
	if s.layout.Bundle.Mode == frontend.Published {
		data["Policy"] = template.HTML(assets.MetaPolicy)
	}
	var page bytes.Buffer
	err = t.Execute(&page, data)
	return page.Bytes(), err
}
