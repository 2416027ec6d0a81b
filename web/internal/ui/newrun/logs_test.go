package newrun

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/link"
)

func TestExamplesHaveThePapersTerms(t *testing.T) {
	for i, want := range []struct{ members, term int }{{7, 8}, {5, 4}, {3, 0}} {
		state, err := Example(i).state()
		if err != nil || len(state) != want.members || int(state[0].HardState.Term) != want.term {
			t.Errorf("%s starts as %v, %v", examples[i].name, state, err)
		}
	}
}

func TestPastedLogsSurviveAMistakeAndASmallerCluster(t *testing.T) {
	l := NewLogs()
	l.Paste("n1.log", "S1: 1 2\r\nS2:\t2\t1\r\nS3:\r\nS4: 1\r\n")
	_, row, _ := strings.Cut(h.HTML(l.Form()), `aria-label="S2"`)
	row, _, _ = strings.Cut(row, `aria-label="S3"`)
	if !strings.Contains(row, "never decrease") || !strings.Contains(row, `value="2 1"`) {
		t.Errorf("n2's row is %s", row)
	}

	l.Set("members", "1")
	if got, err := l.Settings(); err != nil || !strings.HasSuffix(got, "n1.log=1,2") {
		t.Errorf("one member has %q, %v", got, err)
	}
	l.Set("members", "4")
	l.Set("n2.log", "1 1")
	if got, err := l.Settings(); err != nil || !strings.HasSuffix(got, "n1.log=1,2 n2.log=1,1 n4.log=1") {
		t.Errorf("four members have %q, %v", got, err)
	}
}

func TestTheLargestFormFitsInAScriptAndALink(t *testing.T) {
	l := NewLogs()
	l.Paste("n1.log", strings.Repeat(strings.Repeat("999 ", 60)+"\n", sim.MaxMembers))
	settings, err := l.Settings()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := script.ParseScript("config " + settings); err != nil {
		t.Error(err)
	}
	run, err := link.Decode("v=1&"+strings.ReplaceAll(settings, " ", "&"), nil)
	if err != nil || len(run.Config) != len(strings.Fields(settings)) {
		t.Errorf("the link has %v, %v", run.Config, err)
	}
}

func TestTheFormIsFilledFromARunsSettings(t *testing.T) {
	for i := range examples {
		want, _ := Example(i).Settings()
		if got, err := logsOf(want).Settings(); err != nil || got != want {
			t.Errorf("%q comes back as %q, %v", want, got, err)
		}
	}
}

func TestACrashedLeaderKeepsTheTermsAndVotes(t *testing.T) {
	l := Example(0)
	before, _ := l.state()
	l.Set("n1.down", "true")
	after, err := l.state()
	if err != nil {
		t.Fatal(err)
	}
	for i := range after {
		if after[i].HardState != before[i].HardState || after[i].ElectedBy != nil {
			t.Errorf("n%d starts as %+v", i+1, after[i])
		}
	}
}

func TestTheFormNamesTheTermsThatItImplies(t *testing.T) {
	l := NewLogs()
	l.Set("n1.term", "50")
	if form := h.HTML(l.Form()); !strings.Contains(form, ": n2=50, n3=50.") {
		t.Errorf("the form is %s", form)
	}
}

func TestOnlyAPasteIntoTheFirstLogReplacesTheExercise(t *testing.T) {
	used, fresh := Example(1), NewLogs()
	used.Paste("n2.log", "1\n1")
	if used.members != 5 || !used.isDown("n5") {
		t.Errorf("two rows leave %+v", used)
	}

	used.Set("n1.down", "true")
	used.Paste("n1.log", "3\n3 3 4\n3 3 5")
	fresh.Paste("n1.log", "3\n3 3 4\n3 3 5")
	if h.HTML(used.Form()) != h.HTML(fresh.Form()) {
		t.Errorf("a new exercise leaves %+v", used)
	}
}

func TestNumberedEntries(t *testing.T) {
	for typed, want := range map[string]string{
		"3.1 5.1 5.2": "n1.log=3,5,5", "1.1, 1.2": "n1.log=1,1", "1.1": "n1.log=1",
		"1.1 2.1": "type 3", "3.1 3.3": "type 3", "3.1 4": "type 3", "3.1, , 3.2": "holes",
	} {
		l := NewLogs()
		l.Set("n1.log", typed)
		got, err := l.Settings()
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%q gives %q, want %q", typed, got, want)
		}
	}
}

func TestTheFormSaysWhyItStartsInALaterTerm(t *testing.T) {
	for pasted, isLater := range map[string]bool{"1 1 2 2\n1 1 2\n1 1 3\n1 1 2 2\n1 1 2 2": true, "1 2\n1 2\n1": false} {
		l := NewLogs()
		l.Paste("n1.log", pasted)
		if form := h.HTML(l.Form()); strings.Contains(form, "start in term 4, because") != isLater {
			t.Errorf("for %q, the form is %s", pasted, form)
		}
	}
}
