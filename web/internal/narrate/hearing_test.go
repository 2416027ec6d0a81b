package narrate_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/audit"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
)

// hearing plays runs, listens to what the page says, and has each claim audited.
type hearing struct {
	t        *testing.T
	heard    map[string]int // by template
	reported map[string]int // likewise

	evaluated, inconclusive int

	sentences golden.Tally
	surfaces  map[string]string // a running digest of all that each one has shown
	latest    string            // the same for all that has been said and shown about the latest run
}

func newHearing(t *testing.T) *hearing {
	return &hearing{t: t, heard: map[string]int{}, reported: map[string]int{}, surfaces: map[string]string{}}
}

// shows notes what a surface has shown around its sentences, such as their order, their tones and their buttons.
func (h *hearing) shows(surface string, model any) {
	text, err := json.Marshal(model)
	if err != nil {
		h.t.Fatal(err)
	}
	digest := golden.Digest(string(text))
	h.surfaces[surface] = golden.Digest(h.surfaces[surface] + digest)
	h.latest = golden.Digest(h.latest + digest)
}

// record compares all that has been said and shown with the golden file.
func (h *hearing) record() {
	for _, surface := range slices.Sorted(maps.Keys(h.surfaces)) {
		golden.Record(h.t, golden.Layout(h.surfaces[surface]), surface)
	}
	golden.Record(h.t, &h.sentences)
}

// sitting is the hearing of one run.
type sitting struct {
	*hearing
	trial   trial
	play    *player.Player
	auditor *audit.Auditor
	random  *rand.Rand
	story   story.Story

	onScreen  map[string]int // the look at which each sentence was last seen
	looks     int
	nextEvent uint64 // the first record that readEvents has not seen
}

const (
	// closeLooks is how many eventful turns after a command are looked at one by one. Then the gaps grow.
	closeLooks = 25
	// One in so many looks opens every view and some Why cards, and evaluates the sentences that were there before.
	thoroughEvery = 12
)

func (h *hearing) audit(c trial) {
	h.latest = ""
	s := &sitting{hearing: h, trial: c, play: player.New(), random: newRandom(rng.Name(c.script())),
		onScreen: map[string]int{}}
	s.play.TellStory()
	var err error
	s.auditor, err = audit.New(c.cfg, c.tape)
	if err != nil {
		h.t.Fatal(err)
	}
	if err := s.play.Begin(c.cfg, c.tape); err != nil {
		h.t.Fatal(err)
	}

	for i := range len(c.tape) + 1 {
		until := c.end
		if i < len(c.tape) {
			until = c.tape[i].At - 1
		}
		if until >= s.play.Run.World().Now() {
			s.playTo(until)
		}
	}
	h.inconclusive += s.auditor.Inconclusive
}

// playTo looks at the run on the way to an instant: often at first, at every change of leader, and at the end.
func (s *sitting) playTo(until sim.Time) {
	r := s.play.Run
	eventful, due := 0, 1
	for there := false; !there && r.World().Broken() == nil; {
		from, leader := r.World().Journal().Next(), r.World().Leader()
		there = r.Advance(until, 1)
		s.story.Read(r.World())
		s.play.ReadStory()
		if !isEventful(r.World().Journal(), from) {
			continue
		}
		eventful++
		if eventful >= due || r.World().Leader() != leader {
			s.look(s.random.IntN(thoroughEvery) == 0)
			due = eventful + 1 + s.random.IntN(1+max(eventful-closeLooks, 0))
		}
	}
	s.look(true)
}

func isEventful(j *journal.Journal, from uint64) bool {
	for seq := from; seq < j.Next(); seq++ {
		if r := j.At(seq); r != nil && !r.Routine() && r.Kind != journal.Sent && r.Kind != journal.Received {
			return true
		}
	}
	return false
}

// look evaluates the sentences that are new on the page. A thorough look evaluates all of them.
func (s *sitting) look(thorough bool) {
	s.looks++
	stop := say.Listen(func(statement say.Statement, text string) {
		key := text + fmt.Sprint(statement.Claim)
		seenAt := s.onScreen[key]
		s.onScreen[key] = s.looks
		if seenAt == 0 || seenAt < s.looks-1 || thorough && seenAt < s.looks {
			s.evaluate(statement, text)
		}
	})
	defer stop()

	s.readPage(thorough)
	if thorough {
		s.readViews()
		s.readWhyCards()
		s.readSuggestions()
		s.readEvents()
	}
}

func (s *sitting) evaluate(statement say.Statement, text string) {
	w := s.play.Run.World()
	s.evaluated++
	s.sentences.Add(statement.Template, text)
	s.latest = golden.Digest(s.latest + text)
	undecided := s.auditor.Inconclusive
	err := audit.Covers(statement.Claim, statement.Args)
	if err == nil {
		err = s.auditor.Check(w.Turn(), w.Now(), statement.Claim)
	}
	if s.auditor.Inconclusive == undecided { // Or else a claim that can never be decided would pass.
		s.heard[statement.Template]++
	}
	if strings.Contains(text, "%!") {
		err = fmt.Errorf("its arguments do not fit %q", statement.Template)
	}
	if err != nil {
		s.fail(statement.Template, "%q is false: %v", text, err)
	}
}

// fail reports the first few failures of each kind.
func (s *sitting) fail(kind, format string, args ...any) {
	const maxReports = 2
	s.t.Fail()
	s.reported[kind]++
	if s.reported[kind] <= maxReports {
		s.t.Logf("at %v (%s): %s", s.play.Run.World().Now(), s.trial.name, fmt.Sprintf(format, args...))
	}
}
