package etcdconf

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
)

func fromConfigFile(v json.Value) *member {
	m := newMember()
	m.readFile(v)
	return m
}

// readFile reads the file of --config-file. etcd wants numbers there without quotes, and durations in nanoseconds.
func (m *member) readFile(v json.Value) {
	for i, key := range v.Keys {
		value, kind := v.List[i], etcdflag.TypeOf(key)
		m.file[key] = strings.ReplaceAll(scalar(value), ", ", ",")
		n, isNumber := value.Number()
		switch {
		case kind == etcdflag.Duration && isNumber && n > 0:
			m.file[key] = strconv.FormatInt(n/1000, 10) + "us"
		case kind != etcdflag.String && value.Kind == json.IsString && !unresolved(value.Text),
			key == "auto-compaction-retention" && value.Kind == json.IsNumber:
			m.mistyped = append(m.mistyped, key)
		}
	}
}

// embeddedFile returns a config file that was pasted next to a unit or a command line.
func embeddedFile(d document) document {
	lines := strings.Split(d.text, "\n")
	for i, line := range lines {
		key, _, isPair := strings.Cut(line, ": ")
		if !isPair || !isConfigKey(strings.TrimLeft(key, "\t")) { // A setting after a tab is to be reported, not skipped.
			lines[i] = ""
		}
	}
	return parseDocument(strings.Join(lines, "\n"), d.linesBefore)
}
