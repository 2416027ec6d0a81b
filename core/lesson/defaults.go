package lesson

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
)

// Pin returns a lesson's script file with the meaning that it had under the defaults that it was stored with.
func Pin(file string, stored script.Defaults) string {
	if stored == script.CurrentDefaults {
		return file
	}

	lines := strings.Split(file, "\n")
	start := slices.IndexFunc(lines, func(line string) bool {
		return slices.Equal(strings.Fields(line), []string{"--", "start", "--"})
	})
	first := slices.IndexFunc(lines[start+1:], func(line string) bool {
		line = strings.TrimSpace(line)
		return line != "" && !strings.HasPrefix(line, "#")
	})
	if start >= 0 && first >= 0 && !script.IsConfigLine(lines[start+1+first]) {
		lines = slices.Insert(lines, start+1, "config")
	}
	return stored.Pin(strings.Join(lines, "\n"))
}
