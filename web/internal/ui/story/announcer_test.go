package story_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/story"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestGoingBackReplacesWhatWasAnnounced(t *testing.T) {
	var a story.Announcer
	f := &wire.Frame{Story: wire.Story{Outcome: "Writes stopped for 1.1 s.", Stale: true}}
	f.Story.Verdict.Headline.Text = f.Story.Outcome
	if got := a.Sentence(5000, f, false); got != f.Story.Outcome {
		t.Fatalf("after the fault, it says %q", got)
	}

	f = &wire.Frame{Story: wire.Story{Outcome: "n3 is the leader, and the cluster can write."}}
	f.Story.Verdict.Headline.Text = f.Story.Outcome
	if got := a.Sentence(9000, f, false); got != f.Story.Outcome {
		t.Errorf("before the fault, it says %q", got)
	}
}
