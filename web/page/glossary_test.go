package page

import (
	"strings"
	"testing"
)

func TestWordsAreExplainedOnce(t *testing.T) {
	got := html(explained("Two members have the entries: a <majority>, as members do."))
	for want, n := range map[string]int{"a few members": 0, "one etcd process": 1, "one line of the log": 1,
		"more than half": 0, "&lt;majority&gt;": 1, `tabindex="0"`: 2} {
		if strings.Count(got, want) != n {
			t.Errorf("%q should be there %d times: %s", want, n, got)
		}
	}
}
