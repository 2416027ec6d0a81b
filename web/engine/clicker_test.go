package engine

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

var (
	pageDown = wire.Action{Kind: wire.Click, N: 1}
	pageUp   = wire.Action{Kind: wire.Click, N: -1}
)

// lecturer presents the home page.
type lecturer struct {
	t      *testing.T
	engine *Engine
	reply  wire.Reply
}

func newLecturer(t *testing.T, first ...wire.Action) *lecturer {
	l := &lecturer{t: t, engine: New(panels.Views())}
	l.does(first...)
	l.does(wire.Action{Kind: wire.Present, On: true})
	return l
}

// does returns the frame at which the run comes to rest, unless it is playing.
func (l *lecturer) does(actions ...wire.Action) *wire.Frame {
	l.t.Helper()
	tick := wire.Tick{Version: wire.Version, Page: true, Full: true, NoTables: true, Actions: actions}
	l.reply, _ = l.engine.Tick(tick)
	if said := errorsOf(l.reply); said != "" {
		l.t.Fatal(said)
	}
	for l.engine.busy() && !l.engine.play.Playing {
		l.engine.pass(100 * time.Millisecond)
	}
	tick.Actions = nil
	r, _ := l.engine.Tick(tick)
	return r.Frame
}

func gives(command string) wire.Action {
	return wire.Action{Kind: wire.Do, Text: command, Then: wire.KeepPlaying}
}

func currentBeat(f *wire.Frame) string {
	var texts []string
	for _, b := range f.Story.Beats {
		if b.State == wire.Current {
			texts = append(texts, b.Text)
		}
	}
	return strings.Join(texts, " + ")
}

// slideOf is everything that Back has to restore.
func slideOf(f *wire.Frame) string {
	playing := f.Card != nil && f.Card.Directed.Playing
	return fmt.Sprintf("page %d %v, %d µs, turn %d, %s, %d branches: %s", f.Lesson.Page, playing, f.Playback.Now,
		f.Playback.Turn, f.Playback.Hash, len(f.Branches), currentBeat(f))
}

// tells presses Next until only the background is left, and returns the beats.
func (l *lecturer) tells(command string) (told []string) {
	l.t.Helper()
	for f := l.does(gives(command)); f.Story.Beats[len(f.Story.Beats)-1].After >= 0; f = l.does(pageDown) {
		told = append(told, currentBeat(f))
		if len(told) > 40 {
			l.t.Fatalf("the story does not end: %q", told)
		}
	}
	return told
}

func (l *lecturer) wantsStory(command string, want ...string) {
	l.t.Helper()
	if got := l.tells(command); !slices.Equal(got, want) {
		l.t.Errorf("%s tells\n%q, want\n%q", command, got, want)
	}
}

func TestStoryOfACrashedLeader(t *testing.T) {
	l := newLecturer(t)
	l.wantsStory("crash n3", "n3 crashes", "n2 times out and asks for votes", "n1 votes for n2",
		"n2 wins, and leads term 3", "n2 commits entry 15")

	l.does(pageUp)
	story := l.does(wire.Action{Kind: wire.Present}).Story
	if story.Title != "You crashed the leader" || len(story.Beats) != 5 ||
		!strings.Contains(story.Outcome, "Writes stopped for") {
		t.Fatalf("the story is %+v", story)
	}
	for _, i := range []int{2, 0, 4} {
		f := l.does(wire.Action{Kind: wire.ReplayBeat, N: int64(story.Beats[i].Seq)})
		if currentBeat(f) != story.Beats[i].Text || len(f.Story.Beats) != 5 || f.Playback.Playing {
			t.Errorf("replaying %q leads to %+v", story.Beats[i].Text, f.Story)
		}
	}
}

func TestNextInAnIdleCluster(t *testing.T) {
	l := newLecturer(t)
	for _, subject := range []string{"background request", "sends heartbeats"} {
		for range 3 {
			before := l.does().Playback.Now
			f := l.does(pageDown)
			passed := sim.Time(f.Playback.Now - before)
			if passed <= 0 || passed > 2*sim.Second || !strings.Contains(currentBeat(f), subject) {
				t.Errorf("Next lets %v pass, and says %q", passed, currentBeat(f))
			}
		}
		l.tells("get image") // It stops the example's load.
	}
}

func TestStoryOfADroppedAppend(t *testing.T) {
	l := newLecturer(t, wire.Action{Kind: wire.Fresh, Text: "preset=raft"})
	l.tells("timeout n1")
	l.does(gives("put image v2"), pageDown)
	l.wantsStory("drop append n1 > n3", "A message from n1 to n3 is dropped", "n2 accepts entry 2 from n1",
		"n1 commits entry 2", "The write image=v2 succeeds", "n2 learns that entry 2 is committed", "n3 rejects n1's append",
		"n1 goes back to entry 2 for n3", "n3 accepts entry 2 from n1", "n3 has caught up")
}

func TestStoryOfASplitVote(t *testing.T) {
	l := newLecturer(t, wire.Action{Kind: wire.Fresh, Text: "preset=raft members=5"})
	told := l.tells("timers align")
	if !strings.HasSuffix(told[1], "time out and ask for votes") || !strings.HasSuffix(told[2], "have already voted") ||
		!strings.Contains(told[3], "for votes") {
		t.Errorf("the story is %q", told)
	}
}

func TestStoryOfAnEntryFromAnEarlierTerm(t *testing.T) {
	const beat = "A quorum has entry 2, but n1 does not commit it yet"
	for rules, want := range map[string]bool{"": true, " off=current-term-commit": false} {
		l := newLecturer(t, wire.Action{Kind: wire.Fresh, Text: "preset=raft n1.log=1,1 n2.log=1 n3.log=1" + rules})
		if told := l.tells("timeout n1"); slices.Contains(told, beat) != want {
			t.Errorf("with %q, the story is %q", rules, told)
		}
	}
}

func TestStoryGivesEveryReasonForARefusal(t *testing.T) {
	l := newLecturer(t, wire.Action{Kind: wire.Fresh,
		Text: "preset=raft n1.log=1 n1.term=1 n2.log=1,1 n2.term=1 n3.log=1 n3.term=2 n3.vote=n3"})
	votes := l.does(gives("timeout n1"), pageDown).Story.Beats[1]
	for _, want := range []string{"n2 and n3 refuse", "n2 has a more up-to-date log", "n3 has already voted in term 2"} {
		if !strings.Contains(votes.Text+votes.Detail, want) {
			t.Errorf("%+v does not say %q", votes, want)
		}
	}
}

func TestStoryTellsOnlyKubernetesWritesThatSucceed(t *testing.T) {
	for outage, want := range map[string]bool{"": true, "crash n1\ncrash n2": false} {
		l := newLecturer(t, wire.Action{Kind: wire.Do, Text: "controlplane start\nrun 3s"})
		f := l.does(gives("kubectl create deployment web --image=nginx"))
		for i := 0; i < 20 && !strings.Contains(currentBeat(f), "scheduler"); i++ {
			f = l.does(pageDown)
		}
		if told := l.tells(outage); slices.Contains(told, "A kubelet updates a pod's status") != want {
			t.Errorf("after %q, the story is %q", outage, told)
		}
	}
}

func TestStoryTellsKubectlsReadFromItsWrite(t *testing.T) {
	const setup = "controlplane start\nrun 3s\nkubectl create deployment web --image=nginx\nrun 5s"
	l := newLecturer(t, wire.Action{Kind: wire.Do, Text: setup})
	told := strings.Join(l.tells("kubectl scale deployment web --replicas=2"), "; ")
	const want = "kubectl asks a1 to patch the deployment; a1 reports success (status 200); The controller manager"
	if !strings.Contains(strings.ReplaceAll(told, " + ", "; "), want) {
		t.Errorf("the story is %q, want it to have %q", told, want)
	}
}

func TestStoryTitles(t *testing.T) {
	for script, want := range map[string]string{
		"load 50/s\nrun 1s\nload off\nrun 1s":             "You started a load",
		"crash n1\ncrash n2":                              "You crashed n1 and n2",
		"put image v2":                                    "You sent the write image=v2",
		"cut c3 - n1\ncut c3 - n2\ncut c3 - n3":           "You disconnected c3 from n1, n2 and n3",
		"crash n1\ncut n2 - n3\nrun 1s\nheal\nrestart n1": "You healed the network and started n1",
	} {
		if got := newLecturer(t).does(gives(script)).Story.Title; got != want {
			t.Errorf("%q has the title %q, want %q", script, got, want)
		}
	}
}

// Every lesson can be given with Next alone, Back retraces it exactly, and a what-if at any point leaves no trace.
func TestClickerInLessons(t *testing.T) {
	files, _ := filepath.Glob(builtIn + "*.txt") // The pattern is valid.
	for _, file := range tier.Every(7, files) {
		asked := lessonIn(t, builtIn, strings.TrimSuffix(filepath.Base(file), ".txt"))
		if !strings.Contains(asked.Logic, "-- step --") {
			continue
		}
		t.Run(asked.ID, func(t *testing.T) {
			l := newLecturer(t, wire.Action{Kind: wire.Learn, Lesson: asked})
			var slides []string
			for f := l.does(); l.reply.Leaves == 0; f = l.does(pageDown) {
				if slices.Contains(slides, slideOf(f)) {
					t.Fatalf("Next shows this again: %s", slideOf(f))
				}
				slides = append(slides, slideOf(f))
				if len(slides)%5 == 3 && f.Playback.Stopped == "" {
					l.triesAndReturns(f)
				}
			}
			if card := l.does().Card; card.Step != wire.Explain {
				t.Errorf("the lesson ends at %v", card.Step)
			}

			for _, want := range slices.Backward(slides[:len(slides)-1]) {
				if got := slideOf(l.does(pageUp)); got != want {
					t.Fatalf("Back leads to\n%s, want\n%s", got, want)
				}
			}
			l.does(pageUp)
			if l.reply.Leaves != -1 {
				t.Error("Back at the question does not leave the lesson")
			}
		})
	}
}

func (l *lecturer) triesAndReturns(from *wire.Frame) {
	l.t.Helper()
	tried := l.does(gives("latency all 3ms"), pageDown, gives("latency all 7ms"), pageDown)
	if tried.Story.WhatIf != "latency all 7ms" || tried.Playback.Now <= from.Playback.Now {
		l.t.Errorf("the what-if %q has led to %s", tried.Story.WhatIf, slideOf(tried))
	}
	if got := slideOf(l.does(wire.Action{Kind: wire.Return})); got != slideOf(from) {
		l.t.Fatalf("Return leads to\n%s, want\n%s", got, slideOf(from))
	}
}

// In free play and in every view, Back undoes exactly one Next or one command, also in a run that has a future.
func TestBackUndoesEachMove(t *testing.T) {
	commands := []string{"put image v9", "split n2 | n1,n3", "split n3 | n1,n2", "latency all 5ms", "get image"}
	for seed, v := range registry.All {
		l := newLecturer(t, wire.Action{Kind: wire.Panel, Text: v.ID})
		if start := l.does().Playback.Now; seed%2 == 1 {
			l.does(wire.Action{Kind: wire.Present}, wire.Action{Kind: wire.Do, Text: "run 1s\ncrash n2\nrun 3s"})
			l.does(wire.Action{Kind: wire.Seek, N: start}, wire.Action{Kind: wire.Present, On: true})
		}
		first := l.does()
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		slides := []string{slideOf(first)}
		for i := 0; i < 30 || len(slides) > 1; i++ {
			switch choice := random.IntN(10); {
			case (choice < 3 || i >= 30) && len(slides) > 1:
				slides = slides[:len(slides)-1]
				if got, want := slideOf(l.does(pageUp)), slides[len(slides)-1]; got != want {
					t.Fatalf("%s: Back leads to\n%s, want\n%s", v.ID, got, want)
				}
			case choice < 5:
				slides = append(slides, slideOf(l.does(gives(commands[random.IntN(len(commands))]))))
			default:
				slides = append(slides, slideOf(l.does(pageDown)))
			}
		}
		if end := l.does().Playback.End; end != first.Playback.End {
			t.Errorf("%s: the run ends at %d, want %d", v.ID, end, first.Playback.End)
		}
	}
}

func TestControllersStartInOneBeat(t *testing.T) {
	f := newLecturer(t).does(gives("apiserver add\nrun 1s\ncontroller add scheduler\ncontroller add kubelet"))
	if beats := f.Story.Beats; len(beats) != 1 || beats[0].Text != "Kubernetes controllers start" {
		t.Errorf("the story is %+v", beats)
	}
}

// Lessons in the first format have no steps, and teachers' own files may still use it.
func TestClickerInALessonWithoutSteps(t *testing.T) {
	lesson := lessonIn(t, "../../test/compat/testdata/9bb85aa4/lessons/", "S4")
	l := newLecturer(t, wire.Action{Kind: wire.Learn, Lesson: lesson})
	if f := l.does(pageDown); f.Card.Step != wire.Act {
		t.Fatalf("Next at the question leads to %v", f.Card.Step)
	}

	before := l.does(gives("put image v2"))
	after := l.does(pageDown)
	if after.Card.Step != wire.Act || after.Playback.Turn <= before.Playback.Turn {
		t.Errorf("Next during the task leads to %v, from turn %d to %d", after.Card.Step, before.Playback.Turn,
			after.Playback.Turn)
	}

	for presses := 0; l.reply.Leaves == 0; presses++ {
		if presses == 20 {
			t.Fatal("Back never leaves the lesson")
		}
		after = l.does(pageUp)
	}
	if after.Card.Step != wire.Predict || l.reply.Leaves != -1 {
		t.Errorf("Back leaves the lesson at %v, in the direction %d", after.Card.Step, l.reply.Leaves)
	}
}
