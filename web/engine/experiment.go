package engine

import (
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/present/experiment"
)

// Experiment carries out a press on the first screen, at the end of the run that a link holds. It returns the link to
// the experiment's end, and the HTML of its scenes. The catalog is the text of a PO file, or "" for English.
func Experiment(from, press, catalog string) (link string, scenes []string, err error) {
	language, err := tr.Shared(catalog)
	if err != nil {
		return "", nil, err
	}
	defer tr.Hold(language)()

	e, err := experiment.Play(from, press)
	for i := range e.Scenes {
		scenes = append(scenes, e.Scenes[i].HTML())
	}
	return e.Link, scenes, err
}
