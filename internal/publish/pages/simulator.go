package pages

import (
	"bytes"
	"errors"
	"html/template"
	"io/fs"
	"strings"
	"sync"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
	"github.com/etcdscope/etcdscope/web/poster"
)

// addSimulator adds the home page, and the page that other sites put in a frame.
func (s *Site) addSimulator() error {
	markup, err := fs.ReadFile(s.module, "static/index.html")
	if err != nil {
		return err
	}
	firstScreen := sync.OnceValues(func() ([]byte, error) { return poster.Into(markup) })

	s.addSimulatorPage(layout.Page{
		Path:   "index.html",
		Title:  "etcdscope",
		Series: msg.Mark("an interactive etcd simulator"),
		Description: "An interactive simulator of etcd, the database behind Kubernetes. " +
			"Write keys, break the cluster, ask why.",
	}, firstScreen)
	s.add("embed.html", func() ([]byte, error) { return s.embedPage(firstScreen) })
	return nil
}

// simulatorBody puts the site's header in the place of the simulator's own, whose controls go into its slot.
const simulatorBody = `{{.Before}}{{header}}{{.After}}{{define "slot"}}{{.Controls}}{{end}}`

// addSimulatorPage adds a page whose body is the simulator. Screen returns index.html with its first screen drawn in.
func (s *Site) addSimulatorPage(p layout.Page, screen func() ([]byte, error)) {
	p.Class = "etcdscope-alone"
	p.Attributes = `class="etcdscope" data-address data-storage data-letters`
	p.HoldsHeader = true
	p.Styles = []string{"etcdscope.css"}
	p.Scripts = []string{"boot.js"}

	s.addPage(p, func() (string, any, error) {
		markup, err := screen()
		if err != nil {
			return "", nil, err
		}
		before, rest, _ := strings.Cut(string(markup), "<header>")
		controls, after, found := strings.Cut(rest, "</header>")
		if !found {
			return "", nil, errors.New("static/index.html has no <header>")
		}
		return simulatorBody, map[string]template.HTML{"Before": template.HTML(before),
			"Controls": template.HTML(controls), "After": template.HTML(after)}, nil
	})
}

// embedPage is the one page without the layout, because it is part of someone else's.
func (s *Site) embedPage(screen func() ([]byte, error)) ([]byte, error) {
	markup, err := screen()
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
