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

func TestTheOrderOfLessons(t *testing.T) {
	list := Index{Completed: []string{"F7", "D1"}}
	list.Read(strings.ReplaceAll(`S1|main|2|quorum|F7||One|disk
S2|main|2|watches|||Two|gap
D1|other|3|watches|||Three|disk
D2|other|3|quorum|||Four|vote
`, "|", "\t"))
	if next := list.next("S2"); next.id != "D2" || list.next("D2") != nil {
		t.Errorf("after S2 comes %+v", next)
	}
	if list.FileOf("F7") != "S1" || list.FileOf("own-1") != "own-1" {
		t.Errorf("a merged lesson is in %s", list.FileOf("F7"))
	}
}

func TestACatalogWithCRLF(t *testing.T) {
	var list Index
	list.Read("S1\tmain\t2\tquorum\t\t\tOne\tdisk\r\n")
	if got := list.find("S1"); got == nil || got.title != "One" {
		t.Errorf("got %+v", got)
	}
}
