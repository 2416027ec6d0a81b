package etcdconf

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const configFile = `name: infra1
heartbeat-interval: 250
election-timeout: 2500
client-transport-security:
  client-cert-auth: false
`

func TestInvalidYAMLNamesItsLine(t *testing.T) {
	tabbed := strings.Replace(configFile, "  ", "\t", 1)
	for text, want := range map[string]string{
		tabbed:                                    "Line 5 is indented with a tab",
		"```yaml\n" + tabbed + "```\n":            "Line 6 is indented with a tab",
		configFile + "---\n" + tabbed:             "Line 11 is indented with a tab",
		"apiVersion: v1\nspec:\n\tcontainers: []": "Line 3 is indented with a tab",

		"name: infra1\n  heartbeat-interval: 250\n":               "not valid YAML: yaml: line 2: mapping values",
		"# etcd\nname: 'infra1\nheartbeat-interval: 250\n":        "not valid YAML",
		"etcd --config-file e.yml\n\nname: 'a\ndata-dir: /data\n": "not valid YAML",
		"etcd --config-file e.yml\n\nname: a\n\tdata-dir: /data":  "Line 4 is indented with a tab",
	} {
		_, err := Read(text)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

func TestATabNeverChangesTheResultSilently(t *testing.T) {
	files, _ := filepath.Glob("testdata/*.yaml")
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		want, _ := Read(string(content))

		lines := strings.Split(string(content), "\n")
		for i, line := range lines {
			if !strings.HasPrefix(line, " ") {
				continue
			}
			changed := slices.Clone(lines)
			changed[i] = "\t" + strings.TrimLeft(line, " ")
			got, err := Read(strings.Join(changed, "\n"))
			if err == nil && got.Line() != want.Line() {
				t.Errorf("%s:%d: got %s, want %s", file, i+1, got.Line(), want.Line())
			}
			if err != nil && !strings.Contains(err.Error(), fmt.Sprintf("Line %d is indented with a tab", i+1)) {
				t.Errorf("%s:%d: %v", file, i+1, err)
			}
		}
	}
}

func TestAnExcerptWithATabIsStillRead(t *testing.T) {
	imp, err := Read("command:\n\t- etcd\n\t- --snapshot-count=500\n")
	if err != nil || imp.Flags["snapshot-count"] != "500" || !strings.Contains(fmt.Sprint(imp.Notes), "Line 2") {
		t.Errorf("got %+v, %v", imp, err)
	}
}
