package homework

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/exercise"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

const link = "#v=1&set=4821&subjects=elections,append&count=3"

func open(t testing.TB, fragment string) *Session {
	t.Helper()
	s, err := Open(fragment, 1)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func do(s *Session, lines ...string) string {
	for _, line := range lines {
		verb, argument, _ := strings.Cut(line, " ")
		s.Do(verb, argument)
	}
	return h.HTML(s.Nodes())
}

func answer(s *Session, options exercise.Choice) string {
	for _, option := range options.List() {
		do(s, command("pick", option))
	}
	return do(s, "check")
}

func TestOneCorrectOptionOfSeveralIsNotEnough(t *testing.T) {
	s := open(t, link)
	correct := s.problems[0].Key().List()
	page := answer(s, exercise.Choose(correct[0]))
	if !strings.Contains(page, "Not quite.") || strings.Count(page, " missed<") != len(correct)-1 {
		t.Errorf("the page is %s", page)
	}
	if want := s.problems[0].reason(correct[1]); !strings.Contains(s.Announcement(), want) {
		t.Errorf("it explains %q, want the missed option: %q", s.Announcement(), want)
	}
}

func TestTheAddressHoldsThePlace(t *testing.T) {
	s := open(t, link)
	answer(s, s.problems[0].Key())
	do(s, "go 2")
	answer(s, s.problems[2].Key()^1|2)
	page := do(s, "explain 3", "show run")

	again := open(t, s.Fragment())
	if do(again) != page || again.Script() != s.Script() || s.Script() == "" {
		t.Errorf("%s opens as %s", s.Fragment(), again.Fragment())
	}
	if summary := do(again, "show", "go 3"); !strings.Contains(summary, "You got 1 of 3 right") ||
		strings.Count(summary, " skipped<") != 1 {
		t.Errorf("the summary is %s", summary)
	}
}

func TestADamagedPlaceKeepsTheSet(t *testing.T) {
	for _, place := range []string{"&at=-4&why=9&show=run", "&answers=255.3.x.1.1.1&show=<b>", "&at=x&answers=...."} {
		if got := open(t, link+place).Fragment(); got != link {
			t.Errorf("%s opens as %s", place, got)
		}
	}
}

func TestAnAnswerCannotBeChangedOrLeftEmpty(t *testing.T) {
	s := open(t, link)
	do(s, "check", "pick 9", "check", "explain 0", "show run")
	if s.Fragment() != link {
		t.Errorf("nothing was chosen, but the address is %s", s.Fragment())
	}
	do(s, "pick 0", "check", "pick 1", "check")
	if s.answers[0] != exercise.Choose(0) {
		t.Errorf("the answer is %v", s.answers[0].List())
	}
}

func TestNeitherAQuestionNorItsSheetGivesTheAnswerAway(t *testing.T) {
	s := open(t, "")
	pages := []string{h.HTML(s.sheet()[:1])}
	for i := range s.problems {
		pages = append(pages, do(s, command("go", i), "pick 0"))
	}
	for _, page := range pages {
		for _, mark := range []string{"hw-good", "hw-bad", "hw-vote", "hw-subject", "hw-marked", "hw-reason", "Revision<"} {
			if strings.Contains(page, mark) {
				t.Errorf("%s is in %s", mark, page)
			}
		}
	}
}

// The golden file is there to be read: a reason can agree with its key and still explain nothing.
func TestWording(t *testing.T) {
	for i, p := range open(t, "#v=1&set=1&subjects=elections,commitment,append,quorums,revisions&count=20").problems {
		golden.Record(t, i+1, p.situation(), p.prompt())
		golden.Record(t, " ", golden.Markup(h.HTML(h.List(p.picture(trickiest(p))))))
		for option := range p.Options() {
			golden.Record(t, " ", when(p.Key().Has(option), "✓ ")+p.label(option), "—", p.reason(option))
		}
	}
}

func TestRetryingAsksOnlyWhatWasWrongOrSkipped(t *testing.T) {
	s := open(t, link)
	answer(s, exercise.Choose(s.problems[0].Key().List()[0]))
	do(s, "go 1")
	answer(s, s.problems[1].Key())

	do(s, "go 3", "retry")
	if s.at != 0 || s.isChecked() || !s.isRight(1) {
		t.Fatalf("a retry starts at %s", s.Fragment())
	}
	if page := answer(s, s.problems[0].Key()); !strings.Contains(page, `"go 2"`) || strings.Contains(page, `"go 1"`) {
		t.Errorf("the next question is not the skipped one: %s", page)
	}

	do(s, "go 2")
	answer(s, s.problems[2].Key())
	if summary := do(s, "go 3"); !strings.Contains(summary, "3 of 3") || strings.Contains(summary, "Retry") {
		t.Errorf("the summary is %s", summary)
	}
}

func TestACorrectAnswerIsExplainedByAnOptionThatItChose(t *testing.T) {
	s := open(t, "#v=1&set=452&subjects=elections,commitment&count=12")
	for i, p := range s.problems {
		do(s, command("go", i))
		answer(s, p.Key())
		if !p.Key().Has(s.explained) {
			t.Errorf("question %d: %s", i+1, s.Announcement())
		}
	}
}
