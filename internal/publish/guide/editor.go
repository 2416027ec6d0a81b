package guide

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
)

// Figure is an entry in the editor's list of figures.
type Figure struct {
	Chapter  string `json:"chapter"` // "" outside the chapters
	Page     string `json:"page"`
	Title    string `json:"title"`
	Fragment string `json:"fragment"`
}

// Figures returns all figures in a language, in reading order.
func (g *Guide) Figures(language string) (list []Figure) {
	for _, p := range g.Pages {
		if p.edition.Code != language {
			continue
		}
		for _, s := range p.figures {
			f := Figure{Page: p.Title, Title: s.spec.Title, Fragment: s.fragment()}
			if p.kind == chapter || p.kind == home {
				f.Chapter = p.Title
			}
			list = append(list, f)
		}
	}
	return list
}

// fragment returns the link to the figure as a walkthrough.
func (s *sketch) fragment() string {
	spec := s.published()
	spaced := strings.NewReplacer("\nstep ", "\n\nstep ", "\nbutton ", "\n\nbutton ").Replace(spec.Script)
	script := walkthrough.FromFigure(spec.Title, spec.View, spec.Controls, spaced+"\n")
	return walkthrough.Link{Script: walkthrough.WithPlayback(script, s.autoplay() != "", s.speed)}.Fragment()
}
