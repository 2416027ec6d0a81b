package thumbnail

import (
	"maps"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/lessons"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
)

func TestEveryShotFindsItsSubject(t *testing.T) {
	list, err := lessons.All("../../../lessons")
	if err != nil {
		t.Fatal(err)
	}
	unused := maps.Clone(shots)
	for _, l := range list {
		delete(unused, l.ID)
		picture, err := Draw(l.File)
		if err != nil {
			t.Fatal(err)
		}
		golden.Record(t, golden.Layout(string(SVG(picture))), l.ID)
		if len(picture.Shapes[0].Body) < 3 {
			t.Errorf("the picture of %s is nearly blank; choose another shot: %s", l.ID, SVG(picture))
		}
		if strings.Contains(string(SVG(picture)), ">net<") {
			t.Errorf("the picture of %s has a member without its name", l.ID)
		}
		if l.Drill != nil && strings.Contains(string(SVG(picture)), `stroke="var(--danger)"`) {
			t.Errorf("the picture of %s shows a cut link, which gives its cause away", l.ID)
		}
	}
	for id := range unused {
		t.Errorf("there is a shot for %s, but no such lesson", id)
	}
}

func TestFailoverIsDrawnBeforeTheElection(t *testing.T) {
	picture, err := Draw(lessons.Read("../../../lessons/F2.txt").File)
	if err != nil {
		t.Fatal(err)
	}
	svg := string(SVG(picture))
	if strings.Count(svg, `fill="var(--soft)"`) != 1 || strings.Contains(svg, `fill="var(--leader)"`) {
		t.Errorf("want one member down and no leader: %s", svg)
	}
}
