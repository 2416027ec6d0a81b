package poster_test

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/poster"
	"github.com/etcdscope/etcdscope/web/wire"
)

func read(t *testing.T, name string) string {
	text, err := os.ReadFile("../../" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestSavedPicturesAnswerTheFirstPresses(t *testing.T) {
	lesson := &wire.Lesson{ID: "S1", Logic: read(t, "lessons/S1.txt"), Prose: read(t, "lessons/en/S1.txt"), Chosen: -1}
	for _, screen := range []poster.Screen{{}, {Lesson: lesson, Lessons: read(t, "lessons/en/catalog.txt")}} {
		_, saved, err := screen.Prerender([]byte(read(t, "static/index.html")))
		if err != nil {
			t.Fatal(err)
		}
		var previews struct {
			States []struct{ Next map[string]int }
		}
		if err := json.Unmarshal(saved, &previews); err != nil {
			t.Fatal(err)
		}

		for from, state := range previews.States {
			for press, to := range state.Next {
				if to < 0 || to >= len(previews.States) {
					t.Errorf("in state %d, %q leads to state %d of %d", from, press, to, len(previews.States))
				}
			}
		}
		golden.Record(t, golden.Layout(string(saved)), len(previews.States), "states")
		golden.Record(t, slices.Sorted(maps.Keys(previews.States[0].Next)))
	}
}
