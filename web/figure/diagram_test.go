package figure_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/figure"
)

func TestRepeatPressesTheButtonsUntilTheReaderDoes(t *testing.T) {
	p := open(t, "keys", "repeat", "say Empty.\nstep One\nput image v1\nsay First.\nstep Two\nput image v2\nsay Second.")
	caption := regexp.MustCompile(`(Empty|First|Second)\.`)
	watch := func(most int) (captions []string) {
		for i := 0; i < 500 && len(captions) < most; i++ {
			playing := p.send("type", "tick")["playing"]
			if state, _ := p.send("type", "state")["value"].(map[string]any); state["playing"] != playing {
				t.Fatalf("playing is %v, and the state is %v", playing, state)
			}
			captions = slices.Compact(append(captions, caption.FindAllString(p.html, 1)...))
		}
		return captions
	}
	if p.send("type", "play")["playing"] != true {
		t.Fatal("it is not playing")
	}
	want := []string{"Empty.", "First.", "Second.", "Empty.", "First."}
	if got := watch(len(want)); !slices.Equal(got, want) {
		t.Errorf("it showed %q", got)
	}
	p.send("type", "press", "text", "1")
	if got := watch(2); !slices.Equal(got, []string{"Second."}) {
		t.Errorf("after a press, it showed %q", got)
	}
}

func TestAFanOutIsSeenToTravel(t *testing.T) {
	p := open(t, "fanout", "", "config preset=etcd\nwatch image --watchers 9 --client c2\nbutton Go\nput image v1\nrun 9s")
	p.send("type", "press", "text", "0")
	moving := slices.DeleteFunc(p.frames, func(html string) bool { return !strings.Contains(html, "glide moving") })
	if len(moving) < 5 {
		t.Errorf("the event is on its way in %d frames", len(moving))
	}
}

func TestACurveKeepsItsPointsWhileTheSliderChoosesTheRun(t *testing.T) {
	p := open(t, "curve throughput", "", "config preset=etcd\nslider $n Clients: 1 4\nput size $n\nclear\n"+
		"load --clients $n\nrun 100ms\nsay Size {value size}.")
	points := regexp.MustCompile(`Clients: 1: [1-6]\d\d; 4: ([89]\d\d|\d,\d{3});`).FindString(p.html)
	wantIn(t, p.html, "Size 1.")
	if points == "" {
		t.Fatal("four clients should write more than one")
	}
	p.send("type", "choose", "text", "n", "n", "1")
	p.send("type", "view", "text", "curve throughput")
	wantIn(t, p.html, points, "Size 4.")
	if got := p.send("type", "do", "text", "get size --print-value-only")["output"]; got != "4" {
		t.Errorf("the chosen run has size=%v", got)
	}
}

func TestAViewsOptionsFollowTheControls(t *testing.T) {
	p := open(t, "pages $moment", "", "choice $moment File: grown compacted")
	wantIn(t, p.html, "!>history only: 0 pages")
	p.send("type", "choose", "text", "moment", "n", "1")
	wantIn(t, p.html, ">history only: 0 pages")
	p.send("type", "reset")
	wantIn(t, p.html, "!>history only: 0 pages")
}

func TestATimelineForgetsAStepThatWasTakenBack(t *testing.T) {
	p := open(t, "timeline 9s", "back", "run 1s\nbutton Crash\ncrash n2\nbutton Pause\npause n2")
	p.send("type", "press", "text", "0")
	wantIn(t, p.html, ">down<")
	p.send("type", "back")
	p.send("type", "press", "text", "1")
	wantIn(t, p.html, ">paused<", "!>down<")
}

func TestOnlyRealCommandsHaveAPrompt(t *testing.T) {
	f := start(t, figure.Spec{View: "console", Script: "get image --endpoint n2 --client c2\ncrash n3\nwipe n3"})
	wantIn(t, f.HTML("/"), `"ef-typed">etcdctl get image <span>--endpoints</span> n2:2379`+"\n", `"ef-event">Crash n3`,
		`"ef-event">wipe n3`)
}

func TestABacklogGrowsOnlyOnTheMemberThatDefragments(t *testing.T) {
	p := open(t, "timeline disk:n3 backlog:n3 backlog:n2", "", "config preset=etcd\n"+
		"load 20/s --key-space-size 200 --val-size 1000000\nrun 3s\nload off\nclear\n"+
		"load 2000/s --val-size 10 --endpoint n1 &\ndefrag --endpoint n3 &\nrun 200ms\nload off\nrun 2s")
	wantIn(t, p.html, "defragmenting; OK; backlog: peak: 3", "backlog: peak: 0,")
}
