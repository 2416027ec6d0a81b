package narrate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/audit"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/present/experiment"
)

// visits are presses on the first screen that lead to each of its sentences.
var visits = []string{
	"write,crash,crash,write,crash n3,restart,split,heal",
	"split n2,heal,crash n3,crash n2,restart n3",
}

// auditVisit audits what the first screen says during some presses.
func (h *hearing) auditVisit(presses []string) {
	h.latest = ""
	from := ""
	for i, press := range append([]string{""}, presses...) {
		from = h.auditPress(from, press, fmt.Sprintf("%q", presses[:i]))
	}
}

// auditPress audits each scene of an experiment at its own instant, and returns the link to its end.
func (h *hearing) auditPress(from, press, name string) string {
	type worded struct {
		statement say.Statement
		text      string
	}
	var sentences []worded
	stop := say.Listen(func(s say.Statement, text string) { sentences = append(sentences, worded{s, text}) })
	defer stop()

	e, err := experiment.Observe(from, press, func(w *world.World) {
		auditor, err := audit.New(w.Config(), w.Tape())
		if err != nil {
			h.t.Fatal(err)
		}
		s := &sitting{hearing: h, trial: trial{name: name}, play: player.New(), auditor: auditor}
		if err := s.play.Begin(w.Config(), w.Tape()); err != nil {
			h.t.Fatal(err)
		}
		s.play.Run.Advance(w.Now(), 1<<30)
		for _, each := range sentences {
			s.evaluate(each.statement, each.text)
		}
		sentences = nil
	})
	if err != nil {
		h.t.Fatalf("%s: %v", name, err)
	}
	return e.Link
}

func TestTheFirstScreenIsTrueInAnyOrder(t *testing.T) {
	const pressesPerVisit = 7
	presses := strings.Split("write,write,crash,crash,split,split,heal,heal,restart,"+
		"crash n1,crash n2,crash n3,restart n1,restart n2,restart n3,split n1,split n2,split n3", ",")

	h := newHearing(t)
	for seed := range uint64(tier.Choose(3, 300)) {
		random := newRandom(seed)
		var visit []string
		for range pressesPerVisit {
			visit = append(visit, presses[random.IntN(len(presses))])
		}
		h.auditVisit(visit)
	}
	if h.evaluated == 0 {
		t.Error("nothing was said")
	}
	t.Logf("%d claims evaluated, %d kinds of sentence", h.evaluated, len(h.heard))
}
