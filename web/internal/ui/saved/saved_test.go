package saved

import (
	"maps"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

func TestAKeptRunIsReadAsItWasWritten(t *testing.T) {
	want := run{"r1", 1_700_000_000_000, "two leaders?", "3 members, 1 command, 1.204 s", "#v=1&members=3"}
	if got, ok := parse(want.String()); !ok || got != want {
		t.Errorf("%+v was read as %+v, %v", want, got, ok)
	}
	earlier := "tab1\n1700000000000\ntwo leaders?\n3 members, 1 command, 1.204 s\n#v=1&members=3"
	if got, ok := parsePending("r1", earlier); !ok || got != want {
		t.Errorf("what an earlier version kept was read as %+v, %v", got, ok)
	}
	for _, text := range []string{"", "light", "a\nb\nc\nd\ne", "#v=1&members=3"} {
		if got, ok := parse(text); ok {
			t.Errorf("%q was read as %+v", text, got)
		}
	}
}

// TestTwoTabsDoNotOverwriteEachOther has a tab and its duplicate go on with one run: both lines are kept, and nothing
// that either of them has replaced.
func TestTwoTabsDoNotOverwriteEachOther(t *testing.T) {
	kept := map[string]string{}
	write := func(k *run, link string) {
		k.Link = link
		delete(kept, k.renew(strconv.Itoa(len(link)), 0))
		kept[k.ID] = k.Link
	}
	first := run{ID: "run"}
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
	page := h.HTML((&list{runs: []run{{At: 1}, {ID: "b", At: 2, Name: "<mine>"}}}).nodes(date))
	for _, want := range []string{"reopen b", "forget b", "&lt;mine&gt;", "current run", "Run of Monday"} {
		if !strings.Contains(page, want) {
			t.Errorf("the list does not say %q:\n%s", want, page)
		}
	}
	if strings.Count(page, "forget") != 1 || strings.Index(page, "name-b") > strings.Index(page, `name-"`) {
		t.Errorf("the run that is shown can be deleted, or is not the older:\n%s", page)
	}
	page = h.HTML((&list{deleted: &run{ID: "c"}}).nodes(date))
	if !strings.Contains(page, "no saved runs") ||
		!strings.Contains(page, "unforget") {
		t.Errorf("the empty list says\n%s", page)
	}
}
