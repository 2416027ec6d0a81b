package experiment

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/ui/firstscreen"
	"github.com/etcdscope/etcdscope/web/link"
)

// after returns the last of some experiments.
func after(t *testing.T, presses ...string) Episode {
	t.Helper()
	e, err := Play("", "")
	for _, press := range presses {
		if err == nil {
			e, err = Play(e.Link, press)
		}
	}
	if err != nil {
		t.Fatalf("%q: %v", presses, err)
	}
	return e
}

func end(e Episode) firstscreen.Scene { return e.Scenes[len(e.Scenes)-1] }

func verdictOf(e Episode) string {
	words := []string{end(e).Heading}
	for _, f := range end(e).Findings {
		words = append(words, f.Text)
	}
	return strings.Join(words, " | ")
}

func TestEachExperimentEndsWithItsVerdict(t *testing.T) {
	for presses, want := range map[string]string{
		"write":                   "A write is safe once a majority has it on disk. | replicas=3 is saved",
		"crash":                   "Writes stopped for 1.",
		"crash,crash":             "Without a majority, etcd cannot write. | No leader can be elected | No data was lost",
		"crash,crash,write":       "Without a majority, etcd cannot write. | replicas=3 got no OK",
		"crash n2":                "The cluster can write with 2 of its 3 members. | n1 is still the leader",
		"write,split,heal":        "majority could write. | replicas=9 is saved | replicas=7 was discarded",
		"split n3,heal":           "majority could write. | replicas=8 is saved | replicas=6 was not stored",
		"crash,crash,split,heal":  "majority could write. | replicas=8 is saved | replicas=6 was discarded",
		"crash,crash,restart":     "is the new leader | No data was lost",
		"crash,restart n1,write":  "replicas=3 is saved",
		"split,split n2,heal":     "majority could write.",
		"crash,crash,crash,write": "replicas=3 is saved",
	} {
		e := after(t, strings.Split(presses, ",")...)
		if got := verdictOf(e); !strings.Contains(got, want) {
			t.Errorf("%s ends with %q, want %q", presses, got, want)
		}
	}
}

func TestWhatAVisitorSees(t *testing.T) {
	presses := []string{Write, Crash, Crash, Restart, Split, Heal, Split + " n2", Heal}
	for n := range len(presses) + 1 {
		for _, scene := range after(t, presses[:n]...).Scenes {
			golden.Record(t, golden.Layout(scene.HTML()), scene.Heading, scene.Caption)
		}
	}
}

func TestAWriteGoesFromTheVisitorToEveryLog(t *testing.T) {
	var states, ways []string
	for _, scene := range after(t, Write).Scenes {
		var row []string
		for _, m := range scene.Members {
			row = append(row, string(m.Log[shownEntries-1].State))
		}
		slices.Sort(row) // Which disks are the fastest is a matter of chance.
		states = append(states, strings.Join(row, " "))
		for _, m := range scene.Messages {
			ways = append(ways, m.From+">"+m.To+" "+m.Label)
		}
	}

	wantStates := []string{"absent absent absent", "on-its-way on-its-way writing", "on-disk on-disk writing"}
	if !slices.Equal(states[:3], wantStates) || states[len(states)-1] != "committed committed committed" {
		t.Errorf("the write's entry goes through %q", states)
	}
	wantWays := []string{"c1>n1 replicas=3", "n1>n2 replicas=3", "n1>n3 replicas=3", "n1>c1 OK"}
	if !slices.Equal(ways, wantWays) {
		t.Errorf("the messages are %q", ways)
	}
}

func TestAPartitionWaitsToBeHealed(t *testing.T) {
	split := after(t, Split)
	for i, scene := range split.Scenes {
		isLast := i == len(split.Scenes)-1
		if b := scene.Buttons; len(b) != 1 || b[0].Press != Heal || b[0].Early == isLast {
			t.Errorf("scene %d offers %+v", i+1, b)
		}
	}

	healed := after(t, Split, Heal)
	if !strings.Contains(healed.Link, fmt.Sprintf(";%d+heal", decode(t, split.Link).At)) {
		t.Errorf("the clock did not stop between %s and %s", split.Link, healed.Link)
	}
	if decode(t, split.Link).Plays || !decode(t, healed.Link).Plays {
		t.Error("the simulator should open paused during the partition, and only then")
	}
	if got := end(healed).Members[0].Log[shownEntries-1]; got.Text != "replicas=8" || got.Replaced != "replicas=6" {
		t.Errorf("the old leader's log ends with %+v", got)
	}
}

func decode(t *testing.T, fragment string) link.Run {
	t.Helper()
	l, err := player.Decode(fragment)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// Every press is tried in every state, because one that has waited for the engine may arrive in any.
func TestACrashDuringAPartitionLeavesBothSidesAloneWithTheirWrites(t *testing.T) {
	last := end(after(t, "split n3", "crash n1"))
	for _, m := range last.Members[1:] {
		if !m.Alone {
			t.Errorf("%s is not drawn as alone, and says %q", m.Name, m.Side)
		}
	}
	for _, c := range last.Clients {
		if c.Command == "" {
			t.Errorf("%s has lost its write", c.Title)
		}
	}
}

func TestExperimentsWorkInAnyOrder(t *testing.T) {
	presses := []string{Write, Crash, Split, Heal, Restart, "crash n2", "restart n1", "split n3"}
	var try func(from Episode, path []string)
	try = func(from Episode, path []string) {
		if len(path) == tier.Choose(2, 4) {
			return
		}
		for _, press := range presses {
			path := append(slices.Clip(path), press)
			e, err := Play(from.Link, press)
			if err != nil {
				t.Fatalf("%q: %v", path, err)
			}
			if last := end(e); last.Heading == "" || last.Caption == "" || len(last.Buttons) == 0 {
				t.Errorf("%q ends with %+v", path, last)
			}
			checkReplay(t, e.Link)
			try(e, path)
		}
	}
	try(after(t), nil)
}

// checkReplay fails unless the simulator opens the very run that the first screen has shown.
func checkReplay(t *testing.T, fragment string) {
	t.Helper()
	l, p := decode(t, fragment), player.New()
	if err := p.BeginLink(l); err != nil {
		t.Fatal(err)
	}
	p.Run.Advance(l.At, math.MaxInt32)
	if p.Digest() != l.Hash || p.Run.World().Missed() != nil {
		t.Errorf("%s does not replay", fragment)
	}
}

func TestBadInputIsRefused(t *testing.T) {
	start := after(t).Link
	for _, c := range []struct{ link, press, want string }{
		{start, "explode", `no experiment "explode"`},
		{start, "crash n7", `no member "n7"`},
		{start, "split c1", `no member "c1"`},
		{"#v=1&members=5", Write, "not that of the first screen"},
		{"#v=99", Write, "99"},
	} {
		if _, err := Play(c.link, c.press); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s after %s: got %v, want %s", c.press, c.link, err, c.want)
		}
	}
}
