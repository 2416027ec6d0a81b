package narrate_test

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// readPage makes the frame of the simulator's page, which has the header, the story, the verdict and the caption.
func (s *sitting) readPage(thorough bool) {
	f := s.play.Frame(&view.Lens{Story: true})
	s.play.Story(&f.Story, -1, 0)
	s.readHeader(f)
	if thorough {
		s.shows("the story", f.Story)
		s.shows("the header and the caption", []any{f.Health, f.Caption})
	}
}

// readHeader audits the header, which has a few words instead of sentences.
func (s *sitting) readHeader(f *wire.Frame) {
	w := s.play.Run.World()
	for _, fact := range f.Health {
		var stated claim.Claim
		switch {
		case w.Broken() != nil:
		case fact.ID == "writes" && fact.Tone == wire.Good:
			stated = claim.Writable{}
		case fact.ID == "writes" && fact.Tone != wire.Warn && !s.isStarting():
			stated = claim.Not{Claim: claim.Writable{}}
		case fact.ID == "leader":
			leader, _ := sim.ParseHost(fact.Value)
			stated = claim.Is(0, claim.Leader, leader)
		}

		key := fmt.Sprint("header: ", fact.ID, " ", fact.Value, " ", fact.Rest)
		if stated == nil || s.onScreen[key] == s.looks-1 && s.looks > 1 {
			s.onScreen[key] = s.looks
			continue
		}
		s.onScreen[key] = s.looks
		if err := s.auditor.Check(w.Turn(), w.Now(), stated); err != nil {
			s.fail("header "+fact.ID, "%q is false: %v", key, err)
		}
	}
}

// isStarting reports whether a member is about to come up, so that a write which waits for a quorum may get one.
func (s *sitting) isStarting() bool {
	w := s.play.Run.World()
	for i := range w.Members() {
		if s.auditor.Check(w.Turn(), w.Now(), claim.Has(sim.Member(i+1), claim.NotServing)) == nil {
			return true
		}
	}
	return false
}

// readEvents words the latest records one by one, as the list of events does.
func (s *sitting) readEvents() {
	const reach = 200
	w := s.play.Run.World()
	for seq := max(s.nextEvent, w.Journal().Next()-min(w.Journal().Next(), reach)); seq < w.Journal().Next(); seq++ {
		if r := w.Journal().At(seq); r != nil && story.IsDescribed(r) {
			_ = story.Describe(r).Brief(w).String()
		}
	}
	s.nextEvent = w.Journal().Next()
}

// readSuggestions makes the caption that the editor would suggest for a step that ends here, and the beat that a
// clicker would go on to.
func (s *sitting) readSuggestions() {
	w := s.play.Run.World()
	s.story.Read(w)
	beats := s.story.Beats()
	first := len(beats)
	for first > 0 && beats[first-1].Chapter() == beats[len(beats)-1].Chapter() {
		first--
	}
	s.shows("the editor's suggestions", story.Summary(beats[first:], w))

	if len(w.Commanded()) == len(w.Tape()) && w.Now() == s.trial.end && w.Broken() == nil {
		stop, _ := s.story.Upcoming(s.play.Run)
		line := stop.Beat.Line(w)
		_ = line.Text.And(line.Detail).String()
	}
}
