package poster_test

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/poster"
)

func TestSavedExperimentsAreThoseOfTheEngine(t *testing.T) {
	data, err := poster.Experiments("")
	if err != nil {
		t.Fatal(err)
	}
	var saved struct {
		Pieces   []string
		Episodes []struct {
			Link   string
			Scenes [][]int
			Next   map[string]int
		}
	}
	if err := json.Unmarshal(data, &saved); err != nil {
		t.Fatal(err)
	}

	for _, visit := range []string{"write,crash,split,heal", "split,heal,write,crash", "crash,crash,restart",
		"crash n2,split n3,heal"} {
		at := saved.Episodes[0]
		for press := range strings.SplitSeq(visit, ",") {
			next, isSaved := at.Next[press]
			if !isSaved {
				t.Fatalf("%s is not saved beyond %s", visit, press)
			}
			link, scenes, err := engine.Experiment(at.Link, press, "")
			if err != nil {
				t.Fatal(err)
			}

			at = saved.Episodes[next]
			var markup strings.Builder
			for _, scene := range at.Scenes {
				for _, piece := range scene {
					markup.WriteString(saved.Pieces[piece])
				}
			}
			if at.Link != link || markup.String() != strings.Join(scenes, "") {
				t.Errorf("in %s, the engine answers %s differently", visit, press)
			}
		}
	}

	links := regexp.MustCompile(`href="\./lessons/(\w+)/"`).FindAllStringSubmatch(strings.Join(saved.Pieces, ""), -1)
	if len(links) == 0 {
		t.Error("no lesson is linked")
	}
	for _, link := range links {
		if _, err := os.Stat("../../lessons/" + link[1] + ".txt"); err != nil {
			t.Errorf("%s leads nowhere", link[0])
		}
	}
}
