package poster

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/markupstore"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/present/experiment"
)

// How many presses in a row are saved. Healing the network finishes an experiment, and so does not count. At a
// readable pace, three experiments last longer than the engine's download does at 1.6 Mbit/s.
const (
	savedPresses = 2 // of any kind
	savedButtons = 3 // if none is in the picture
)

// savedEpisode is an experiment.Episode, as static/first-screen/episodes.js reads it.
type savedEpisode struct {
	Link   string         `json:"link"`
	Scenes [][]int        `json:"scenes"` // the pieces of each one's markup
	Next   map[string]int `json:"next"`   // by press
}

type episodeSaver struct {
	pieces   markupstore.Table
	episodes []savedEpisode
}

// Experiments returns the saved experiments with which the first screen answers while the engine loads. The catalog is
// the text of a PO file, or "" for English.
func Experiments(catalog string) ([]byte, error) {
	language, err := tr.Shared(catalog)
	if err != nil {
		return nil, err
	}
	defer tr.Hold(language)()

	var s episodeSaver
	if err := s.add("", "", 0, true); err != nil {
		return nil, fmt.Errorf("poster: %w", err)
	}
	return json.Marshal(map[string]any{"version": 1, "pieces": s.pieces.All, "episodes": s.episodes})
}

// add saves an episode, which is some presses from the beginning, and then those that can follow it.
func (s *episodeSaver) add(from, press string, depth int, onlyButtons bool) error {
	e, err := experiment.Play(from, press)
	if err != nil {
		return err
	}
	saved := savedEpisode{Link: e.Link, Next: map[string]int{}}
	for i := range e.Scenes {
		var pieces []int
		for part := range strings.SplitAfterSeq(e.Scenes[i].HTML(), "</div>") {
			pieces = append(pieces, s.pieces.Add(part)...)
		}
		saved.Scenes = append(saved.Scenes, pieces)
	}
	s.episodes = append(s.episodes, saved)

	buttons, inPicture := e.Presses()
	for i, next := range append(buttons, inPicture...) {
		stillButtons, nextDepth := onlyButtons && i < len(buttons), depth+1
		if next == experiment.Heal {
			nextDepth = depth
		}
		if nextDepth > savedButtons || nextDepth > savedPresses && !stillButtons {
			continue
		}
		saved.Next[next] = len(s.episodes)
		if err := s.add(e.Link, next, nextDepth, stillButtons); err != nil {
			return err
		}
	}
	return nil
}

// firstScreen returns the first screen's element, as a visit begins.
func firstScreen() (string, error) {
	e, err := experiment.Play("", "")
	if err != nil {
		return "", err
	}
	return `<div id="first-screen" class="first-screen" role="main">` + e.Scenes[0].HTML() + "</div>", nil
}
