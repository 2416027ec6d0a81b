package page

import (
	"maps"
	"strconv"
	"strings"
	"testing"
)

func TestAKeptRunIsReadAsItWasWritten(t *testing.T) {
	run := keptRun{"r1", 1_700_000_000_000, "two leaders?", "3 members, 1 command, 1.204 s", "#v=1&members=3"}
	if got, ok := parseKept(run.String()); !ok || got != run {
		t.Errorf("%+v was read as %+v, %v", run, got, ok)
	}
	earlier := "tab1\n1700000000000\ntwo leaders?\n3 members, 1 command, 1.204 s\n#v=1&members=3"
	if got, ok := pendingKept("r1", earlier); !ok || got != run {
		t.Errorf("what an earlier version kept was read as %+v, %v", got, ok)
	}
	for _, text := range []string{"", "light", "a\nb\nc\nd\ne", "#v=1&members=3"} {
		if got, ok := parseKept(text); ok {
			t.Errorf("%q was read as %+v", text, got)
		}
	}
}

// TestTwoTabsDoNotOverwriteEachOther has a tab and its duplicate go on with one run: both lines are kept, and nothing
// that either of them has replaced.
func TestTwoTabsDoNotOverwriteEachOther(t *testing.T) {
	kept := map[string]string{}
	write := func(k *keptRun, link string) {
		k.Link = link
		delete(kept, k.renew(strconv.Itoa(len(link)), 0))
		kept[k.ID] = k.Link
	}
	first := keptRun{ID: "run"}
	write(&first, "1")
	second := first // as it was read from the database
	write(&second, "22")
	write(&first, "333")
	write(&first, "4444")
	write(&second, "55555")
	if want := map[string]string{"run-4": "4444", "run-5": "55555"}; !maps.Equal(kept, want) {
		t.Errorf("kept are %v, want %v", kept, want)
	}
}

func TestRunsAreListedWithWhatCanBeDone(t *testing.T) {
	date := func(int64) string { return "Monday" }
	page := html(runsForm([]keptRun{{At: 1}, {ID: "b", At: 2, Name: "<mine>"}}, nil, true, date))
	for _, want := range []string{"reopen b", "forget b", "&lt;mine&gt;", "shown now", "Run of Monday"} {
		if !strings.Contains(page, want) {
			t.Errorf("the list does not say %q:\n%s", want, page)
		}
	}
	if strings.Count(page, "forget") != 1 || strings.Index(page, "name-b") > strings.Index(page, `name-"`) {
		t.Errorf("the run that is shown can be deleted, or is not the older:\n%s", page)
	}
	if page = html(runsForm(nil, &keptRun{ID: "c"}, true, date)); !strings.Contains(page, emptyRuns) ||
		!strings.Contains(page, "unforget") {
		t.Errorf("the empty list says\n%s", page)
	}
}
