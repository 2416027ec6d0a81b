package pages

import (
	"encoding/json"
	"errors"
	"slices"

	"github.com/etcdscope/etcdscope/internal/base/locale"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
	"github.com/etcdscope/etcdscope/internal/publish/starters"
)

// addEditor adds the editor's page, and the walkthroughs that its start screen offers in each language.
func (s *Site) addEditor(p layout.Page) error {
	var english []starters.Starter
	var data any
	p.Translations = layout.Translations{}
	for _, language := range locale.Languages {
		templates, templatesErr := starters.Templates(s.course, language.Code)
		lecture, lectureErr := starters.Lecture(s.module, s.course, language.Code)
		if err := errors.Join(templatesErr, lectureErr); err != nil {
			return err
		}
		all := slices.Concat(templates, lecture)
		if english == nil {
			english = all
			data = map[string]any{"Templates": templates, "Lecture": lecture}
		} else {
			for i := range min(len(all), len(english)) {
				p.Translations.Add(language.Code, english[i].Title(), all[i].Title())
			}
		}
		s.addSources(language.Code, all)
	}
	return s.addTool("editor", func() (any, error) { return data, nil }, p)
}

func (s *Site) addSources(language string, all []starters.Starter) {
	s.add("editor/starters-"+language+".json", func() ([]byte, error) {
		scripts := map[string]string{}
		for _, starter := range all {
			scripts[starter.ID] = starter.Script
		}
		return json.Marshal(scripts)
	})
	s.addReference("editor/figures-"+language+".json", func() ([]byte, error) {
		g, err := s.guide()
		if err != nil {
			return nil, err
		}
		return json.Marshal(g.Figures(language))
	})
}
