package figure_test

import (
	"fmt"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
)

func TestAFiguresAttributesBecomeLines(t *testing.T) {
	a := &author{t: t, script: "put a 1\n"}
	got := a.call(0, "fromFigure", "title", "Keys", "view", "keys", "controls", "scrub", "autoplay", true, "speed", "2")
	wantIn(t, got.(string), "title Keys\n", "view keys\n", "controls scrub autoplay\n", "speed 2\n", "put a 1")

	if got := a.call(0, "fromFigure", "speed", "adaptive"); got != a.script {
		t.Errorf("without attributes, the script is %q", got)
	}
}

func TestALinkCarriesOnlyTheChoicesThatDiffer(t *testing.T) {
	link := walkthrough.Link{Choices: []int{1, 0, 2},
		Script: "slider $a A: 1 2\nslider $b B: [1] 2\nslider $c C: 1 2\nslider $d D: 1 2\nput $a$b $c$d"}
	got := (&author{t: t}).call(0, "linkChoices", "fragment", link.Fragment())
	if want := "[map[n:1 text:a]]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}
