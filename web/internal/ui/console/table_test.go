package console

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

const statusTable = `before
+----+--------+
| ID | ERRORS |
+----+--------+
| n1 |     no |
|    | leader |
| n2 |    <b> |
+----+--------+
after`

func TestAWideTableIsTurned(t *testing.T) {
	const want = "before\n" + `<table class="turned"><tbody><tr><th scope="row">ID</th><td>n1</td><td>n2</td></tr>` +
		`<tr><th scope="row">ERRORS</th><td>no leader</td><td>&lt;b&gt;</td></tr></tbody></table>after`
	for _, table := range []string{statusTable, strings.NewReplacer("+", "┼", "-", "─", "|", "│").Replace(statusTable)} {
		if got := h.HTML(fitted(table, 14)); got != want {
			t.Errorf("%s\nbecomes %s", table, got)
		}
		if got := fitted(table, 15); len(got) != 1 || got[0].Text != table {
			t.Errorf("a table that fits becomes %s", h.HTML(got))
		}
	}
	alarm := strings.Repeat("alarm:NOSPACE ", 3)
	if got := h.HTML(turned([]string{"ERRORS"}, [][]string{{alarm}, {alarm}}, 14)); strings.Count(got, alarm) != 1 {
		t.Errorf("a long value that all members share is repeated: %s", got)
	}
	many := strings.Replace(statusTable, "| n2", "| n3 | |\n| n4 | |\n| n2", 1)
	if got := h.HTML(fitted(many, 14)); strings.Count(got, "<table") != 2 {
		t.Errorf("four members are not divided between two tables: %s", got)
	}
}

func TestWhatIsNoWholeTableStaysAsItIs(t *testing.T) {
	outputs := []string{strings.Replace(statusTable, "<b>", "a|b", 1)}
	for end := range strings.LastIndex(statusTable, "\n+") {
		outputs = append(outputs, statusTable[:end+1])
	}
	for _, output := range outputs {
		if got := fitted(output, 1); len(got) != 1 || got[0].Text != output {
			t.Errorf("%q becomes %s", output, h.HTML(got))
		}
	}
}
