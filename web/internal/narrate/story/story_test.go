package story

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

func transcript(s *Story) (lines []string) {
	for _, stop := range s.Stops() {
		line := stop.Beat.Line(s.head)
		lines = append(lines, fmt.Sprint(stop.Position, stop.Beat.Title(), line.Text, line.Detail))
	}
	return lines
}

// A story that has followed a run through rewinds and branches equals the story of the final branch alone.
func TestStoryDependsOnlyOnTheRun(t *testing.T) {
	commands := []string{"put image v2", "get image", "crash n1", "restart n1", "crash n2", "restart n2", "timeout n3",
		"split n1 | n2,n3", "heal", "pause n3", "resume n3", "watch image", "load 20/s", "load off", "lease grant 2",
		"member add n4 --learner", "defrag", "drop append n1 > n3", "hold heartbeat n3 > n2"}
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 0))
		cfg, err := config.Parse([]config.Pair{{Key: "preset", Value: []string{"article", "raft"}[seed%2]}})
		if err != nil {
			t.Fatal(err)
		}
		r, _ := run.New(cfg, nil)

		var followed Story
		for range 30 {
			r.Seek(max(0, r.World().Now()+sim.Time(random.IntN(500_000)-150_000)), math.MaxInt32)
			followed.Read(r.Head())
			if c, err := script.Parse(commands[random.IntN(len(commands))]); err == nil {
				_ = r.Do(c) // Some do not apply.
			}
			followed.Read(r.Head())
		}

		again, _ := world.New(cfg, r.Head().Tape())
		again.Advance(r.Head().Now(), math.MaxInt32)
		r.Seek(again.Now(), math.MaxInt32)
		followed.Read(r.Head())
		var whole Story
		whole.Read(again)

		got, want := transcript(&followed), transcript(&whole)
		if len(want) < 5 || !slices.Equal(got, want) {
			t.Fatalf("seed %d tells\n%s\n\nwant\n%s", seed, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
		for _, b := range whole.Beats() {
			w := b.Line(again)
			if w.Text.IsZero() || strings.Contains(w.Text.And(w.Detail).String(), "%!") {
				t.Errorf("seed %d: a beat of kind %d reads %+v", seed, b.topic.kind, w)
			}
		}
	}
}

func TestTheStoryNamesAFailedHandshake(t *testing.T) {
	cfg, err := config.Parse([]config.Pair{{Key: "hosts", Value: "kubeadm"}})
	if err != nil {
		t.Fatal(err)
	}
	w, _ := world.New(cfg, []world.Timed{{At: 5 * sim.Second, Command: script.Shell{Text: "etcdctl get door"}}})
	w.Advance(11*sim.Second, math.MaxInt32)
	var s Story
	s.Read(w)
	if got := strings.Join(transcript(&s), "\n"); !strings.Contains(got, "TLS handshake failed") {
		t.Error(got)
	}
}

func TestTheSearchForABackgroundEventIsShort(t *testing.T) {
	cfg, _ := config.Parse([]config.Pair{{Key: "members", Value: "1"}})
	w, err := world.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	const start = 10 * sim.Second
	w.Advance(start, math.MaxInt32)
	background(w)
	if w.Now() != start+slowestLoad {
		t.Errorf("it searched until %v", w.Now())
	}
}
