package realtime

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

func TestParseFindsRepairLines(t *testing.T) {
	many := strings.Repeat("repair\n", 2*script.ErrorsMax)
	for text, want := range map[string]string{
		"heal\r\n  repair # all\r\nat 5s repair": "heal\nrepair\nat 5s repair\n",
		"cat <<END\nrepair\nEND\nrepair":         script.Shell{Text: "cat <<END\nrepair\nEND"}.String() + "\nrepair\n",
		many:                                     many,
	} {
		list, err := Parse(text)
		var got strings.Builder
		for _, s := range list {
			got.WriteString(s.String() + "\n")
		}
		if err != nil || got.String() != want {
			t.Errorf("%q became %q: %v", text, got.String(), err)
		}
	}

	for _, text := range []string{"repair n1", "at noon repair", "repair\ncrsh n1"} {
		if _, err := Parse(text); err == nil {
			t.Errorf("%q is accepted", text)
		}
	}
}
