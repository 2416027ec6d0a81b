package script_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

// Each input here breaks one limit and is otherwise valid.
func TestEachLimitHoldsByItself(t *testing.T) {
	for name, text := range map[string]string{
		"script size":    strings.Repeat("# "+strings.Repeat("a", 1000)+"\n", 1100),
		"line size":      "heal" + strings.Repeat(" ", script.LineBytesMax) + "# a comment",
		"canonical size": "expect value color == '" + strings.Repeat("\t", script.LineBytesMax*3/4) + "'",
		"number":         "unwatch 9223372036854775808",
	} {
		if _, err := script.ParseScript(text); err == nil {
			t.Errorf("the limit on %s is not enforced", name)
		}
	}
	for size, refused := range map[string]bool{"2097152": false, "2097153": true} {
		if _, refusal := script.Args([]string{"etcdctl", "put", "big", "--size", size}); (refusal != nil) != refused {
			t.Errorf("a value of %s bytes: refusal %+v", size, refusal)
		}
	}
}
