package homework

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/exercise"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/scene"
)

func drawn(f *figure.Figure) string {
	p := f.Picture(figure.Wide)
	return scene.SVG(p.Shapes, p.Size, "")
}

// The runs' expect lines repeat the key, so this is a third route to it: the whole simulator, with disks and latency.
func TestEveryRunShowsWhatItsReasonSays(t *testing.T) {
	for seed := range tier.Choose(6, 200) {
		for _, q := range exercise.NewSet(seed).Questions() {
			p := problemOf(q)
			scripts := []string{pollScript(p, "A poll", "1.")}
			for option := range p.Options() {
				if p.Several() {
					scripts = append(scripts, runScript(p, option))
				}
			}
			for _, script := range scripts {
				if _, err := figure.Check(figure.Spec{Script: script}); err != nil {
					t.Errorf("set %d: %v\n%s", seed, err, script)
				}
			}
		}
		if t.Failed() {
			return
		}
	}
}

func TestARunOnAppendEntriesShowsItsRequestOnlyAfterTheQuestion(t *testing.T) {
	for _, q := range (exercise.Set{Seed: 1, Subjects: []exercise.Subject{exercise.Appends}, Count: 20}).Questions() {
		a := q.(*exercise.Append)
		f, err := figure.New(figure.Spec{Script: pollScript(problemOf(q), "A poll", "1.")})
		if err != nil {
			t.Fatal(err)
		}
		if asking := f.Picture(figure.Wide).Title; strings.Contains(asking, "AppendEntries") {
			t.Errorf("situation %d: the question's picture is about a message: %s", a.Situation, asking)
		}

		if err := f.Press(0); err != nil {
			t.Fatal(err)
		}
		if a.Situation == exercise.Delayed { // It changes nothing, so its cards are shown only while it is in flight.
			continue
		}
		if !strings.Contains(drawn(f), ">prevLogIndex<") {
			t.Errorf("situation %d: the request's card is not drawn", a.Situation)
		}
		shown := f.Picture(figure.Wide).Title
		for _, want := range []string{
			fmt.Sprintf("AppendEntries from %s to %s.", name(a.Leader), name(a.Follower)),
			fmt.Sprintf("prevLogIndex %d. prevLogTerm %d.", a.Request.Previous.Index, a.Request.Previous.Term),
		} {
			if !strings.Contains(shown, want) {
				t.Errorf("situation %d: the picture lacks %q: %s", a.Situation, want, shown)
			}
		}
	}
}

func TestNoTwoPollsOfASetAreAlike(t *testing.T) {
	asked := map[string]bool{}
	for _, script := range open(t, "#v=1&set=1&subjects=commitment&count=3").Polls() {
		_, rest, _ := strings.Cut(script, "\nask ")
		question, _, _ := strings.Cut(rest, "\n")
		asked[question] = true
	}
	if len(asked) != 3 { // A class would take the second for one that it has been asked already.
		t.Errorf("the questions are %v", asked)
	}
}

// Afterward, a follower may reject the winner's AppendEntries, and that looks like a refused vote.
func TestAWinnersRunEndsOnTheVotes(t *testing.T) {
	for _, q := range (exercise.Set{Seed: 452, Subjects: []exercise.Subject{exercise.Elections}, Count: 20}).Questions() {
		w, is := q.(*exercise.Winners)
		if !is {
			continue
		}
		option := w.Key().List()[0]
		f, err := figure.New(figure.Spec{Script: runScript(problemOf(q), option)})
		if err != nil {
			t.Fatal(err)
		}
		if err := f.Press(0); err != nil {
			t.Fatal(err)
		}

		winner := w.Up()[option]
		tags := strings.Count(drawn(f), ">voted "+name(winner)+"<")
		if want := len(supporters(&w.Election, winner)); tags != want {
			t.Errorf("with the logs %v, %d servers show their vote for %s, want %d", w.Logs, tags, name(winner), want)
		}
	}
}

func TestAPollsPictureShowsNoOldVotesAndNothingAsCommitted(t *testing.T) {
	f, err := figure.New(figure.Spec{Script: open(t, link).Polls()[0]})
	if err != nil {
		t.Fatal(err)
	}
	picture := drawn(f)
	for text, want := range map[string]bool{"commit": true, "uncommitted": true, "vote": false, "committed": false} {
		if strings.Contains(picture, ">"+text+"<") != want {
			t.Errorf("whether the picture says %q is not %v", text, want)
		}
	}
}
