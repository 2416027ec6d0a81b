package lessons

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestAQuestionThatTheRunDoesNotDecide(t *testing.T) {
	card := &wire.LessonCard{Step: wire.Explain, Options: make([]wire.LessonOption, 3)}
	for held := range card.Options {
		if page := h.HTML(new(Index).Card(card, false)); strings.Contains(page, "settle the question") == (held == 1) {
			t.Errorf("%d answers came true: %s", held, page)
		}
		card.Options[held].Held = true
	}
	card.Options, card.StopsAll = card.Options[:1], 1
	if page := h.HTML(new(Index).Card(card, false)); strings.Contains(page, "This happened") {
		t.Errorf("a run that has missed a stop decides: %s", page)
	}
}

// TestTheMapOfLessons offers the first lesson that is not done, and a lesson the first such behind itself.
func TestTheMapOfLessons(t *testing.T) {
	list := Index{Completed: []string{"S1", "D1"}}
	list.Read("S1 start 2 core One\nS2 start 2 core Two words\nD1 debug 3 deeper Three\nD2 debug 3 core Four\n")
	page := h.HTML(list.List())
	for _, want := range []string{"Start: Two words", "Start here</b> 1 of 2 done", "advanced · 3 min"} {
		if !strings.Contains(page, want) {
			t.Errorf("no %q in %s", want, page)
		}
	}
	if next := list.next("S2"); next.id != "D2" || list.next("D2") != nil {
		t.Errorf("behind S2 comes %+v", next)
	}
}
