package glossary

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

func TestWordsAreExplainedOnce(t *testing.T) {
	got := h.HTML(Annotate("Two members have the entries: a <majority>, as members do."))
	for want, n := range map[string]int{"a few members": 0, "One etcd process": 1, "One change in the log": 1,
		"more than half": 0, "&lt;majority&gt;": 1, `tabindex="0"`: 2} {
		if strings.Count(got, want) != n {
			t.Errorf("%q should be there %d times: %s", want, n, got)
		}
	}
}
