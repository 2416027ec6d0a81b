package engine

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func TestTheSimulatorCreditsTheVisitorWithOnlyTheirExperiments(t *testing.T) {
	storyAt := func(link string) string {
		p := newPlayer(t)
		f := p.tick(0, wire.Action{Kind: wire.Open, Text: "#" + strings.TrimPrefix(link, "#")}).Frame
		for f.Playback.Working != "" {
			f = p.tick(0).Frame
		}
		words := []string{f.Story.Title}
		for _, b := range f.Story.Beats {
			words = append(words, b.Text)
		}
		return strings.Join(words, " ")
	}

	untouched, _, err := Experiment("", "", "")
	if err != nil {
		t.Fatal(err)
	}
	if story := storyAt(untouched); story != "" {
		t.Errorf("before any experiment, the story is %q", story)
	}

	written, _, err := Experiment(untouched, "write", "")
	if err != nil {
		t.Fatal(err)
	}
	if story := storyAt(written); !strings.Contains(story, "You sent the write replicas=3") {
		t.Errorf("after a write, the story is %q", story)
	}
}
