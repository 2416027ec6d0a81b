package figure_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/figure"
)

func TestScriptAtEachLimit(t *testing.T) {
	for _, c := range []struct {
		name    string
		limit   int
		script  func(n int) string
		refusal string
	}{
		{"bytes", 1_048_576, func(n int) string { return strings.Repeat("\n", n-len("put k v")) + "put k v" }, "at most"},
		{"buttons", 20, func(n int) string { return strings.Repeat("button Write\nput k v\n", n) }, "20 controls"},
		{"buttons and a slider", 20, func(n int) string {
			return "slider $n Value: 1 2\n" + strings.Repeat("button Write\nput k $n\n", n-1)
		}, "20 controls"},
		{"values of a range", 100, func(n int) string { return fmt.Sprintf("slider $n Value: 1..%d\nput k $n", n) },
			"2 to 100 values"},
		{"values of a list", 100, func(n int) string { return "choice $n Value:" + strings.Repeat(" v", n) + "\nput k $n" },
			"2 to 100 values"},
	} {
		if _, err := figure.New(figure.Spec{View: "keys", Script: c.script(c.limit)}); err != nil {
			t.Errorf("%s: %d is refused: %.200v", c.name, c.limit, err)
		}
		_, err := figure.New(figure.Spec{View: "keys", Script: c.script(c.limit + 1)})
		if err == nil || !strings.Contains(err.Error(), c.refusal) {
			t.Errorf("%s: %d gives %.200v", c.name, c.limit+1, err)
		}
	}
}
