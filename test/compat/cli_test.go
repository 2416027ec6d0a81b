package compat_test

import (
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const smallScript = baseline + "scripts/small.etcd"

// flags.txt has a line for each command: its name, and its flags with their types.
func TestCommandsKeepTheirFlags(t *testing.T) {
	// How the help shows a flag of each type, and a value that a narrower type would refuse.
	kinds := map[string]struct{ shown, extreme string }{
		"": {"", "false"}, "string": {" VALUE", "any text"}, "int": {" N", "-2147483648"},
		"uint": {" N", "18446744073709551615"}, "URL": {" URL", "https://example.com/etcd/"},
		"IPS": {" IPS", "10.0.0.0/8,::1"}, "IP": {" IP", "::1"}, "PORT": {" PORT", "65000"},
	}
	for _, line := range linesOf(t, "flags.txt", baseline, second, third, fourth) {
		f := strings.Fields(line)
		_, stdout, stderr := runCLI(f[0], "-h")
		for _, flag := range f[1:] {
			name, kind, _ := strings.Cut(flag, "=")
			shown, value := " "+kind, "any text"
			if known, ok := kinds[kind]; ok {
				shown, value = known.shown, known.extreme
			}
			if !regexp.MustCompile(`(?m)^  -?` + name + shown + `(  |$)`).MatchString(stdout + stderr) {
				t.Errorf("etcdscope %s has lost %s", f[0], flag)
			}
			if _, out, errs := runCLI(f[0], name+"="+value, "-h"); out+errs != stdout+stderr {
				t.Errorf("etcdscope %s no longer accepts %s=%s: %.200s", f[0], name, value, errs)
			}
		}
	}
}

func TestCommandsStillWork(t *testing.T) {
	for _, c := range []struct {
		args string
		code int
		want string // a regular expression for the output
	}{
		{"version", 0, `^\d+\.\d+\S*\n$`},
		{"-version", 0, `^\d+\.\d+`},
		{"--version", 0, `^\d+\.\d+`},
		{"help", 0, `lease grant`},
		{"help put", 0, `--prev-kv`},
		{"-h", 0, `etcdscope`},
		{"--help", 0, `etcdscope`},
		{"run -v -only c1 " + smallScript, 0, `color`},
		{"hash " + smallScript, 0, `^journal [0-9a-f]{16}  state [0-9a-f]{16}  \S+\n$`},
		{"export -as mermaid -from 860ms -to 880ms " + smallScript, 0, `^sequenceDiagram\n`},
		{"export -as shiviz " + smallScript, 0, "^" + regexp.QuoteMeta(readLines(t, baseline+"output/small.shiviz")[0])},
		{"export -as porcupine " + smallScript, 0, `(?i)<html`},
		{"export -as svg -at 100ms,880ms " + smallScript, 0, `^<svg `},
		{"swarm -runs 1 -seed 2 -members 3 -preset etcd -for 1s -dir " + t.TempDir(), 0, `\b1\b`},
		// These two measure for many seconds, so the test only asks them for their usage.
		{"article -h", 2, `etcdscope article`},
		{"bench -h", 2, `etcdscope bench`},
	} {
		code, stdout, stderr := runCLI(strings.Fields(c.args)...)
		if c.code != 0 {
			stdout = stderr
		}
		if code != c.code || !regexp.MustCompile(c.want).MatchString(stdout) {
			t.Errorf("etcdscope %s: exit code %d, want %d and %s:\n%.300s%s", c.args, code, c.code, c.want, stdout, stderr)
		}
	}
}

// jsonKeys returns the path and type of every value in a stream of JSON documents.
func jsonKeys(t *testing.T, text string) []string {
	t.Helper()
	var keys []string
	var walk func(path string, v any)
	walk = func(path string, v any) {
		keys = append(keys, fmt.Sprintf("%s %T", path, v))
		switch v := v.(type) {
		case map[string]any:
			for key, child := range v {
				walk(path+"."+key, child)
			}
		case []any:
			for _, child := range v {
				walk(path+"[]", child)
			}
		}
	}
	for decoder := json.NewDecoder(strings.NewReader(text)); ; {
		var v any
		if err := decoder.Decode(&v); errors.Is(err, io.EOF) {
			return keys
		} else if err != nil {
			t.Fatal(err)
		}
		walk("", v)
	}
}

func matches(pattern string) func(*testing.T, string) []string {
	return func(_ *testing.T, text string) []string { return regexp.MustCompile(pattern).FindAllString(text, -1) }
}

// csvKeys returns the column names, and the unit of each row by its position.
func csvKeys(t *testing.T, text string) []string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	var keys []string
	for i, name := range rows[0] {
		keys = append(keys, fmt.Sprintf("column %d: %s", i, name))
	}
	for i, row := range rows[1:] {
		keys = append(keys, fmt.Sprintf("row %d: %s", i, row[slices.Index(rows[0], "unit")]))
	}
	return keys
}

func TestOutputKeepsItsKeys(t *testing.T) {
	for _, c := range []struct {
		args, file string
		keys       func(*testing.T, string) []string
	}{
		{"run -json " + smallScript, "trace.jsonl", jsonKeys},
		{"export -as trace " + smallScript, "trace.jsonl", jsonKeys},
		{"export -as perfetto " + smallScript, "output/small.perfetto", jsonKeys},
		{"export -as elle " + smallScript, "output/small.elle", matches(`:[a-z]+`)},
		{"run -metrics n1 " + smallScript, "output/metric-types.txt", matches(`# TYPE .*`)},
		{"plan -size small -csv", "output/plan.csv", csvKeys},
	} {
		code, stdout, stderr := runCLI(strings.Fields(c.args)...)
		if code != 0 {
			t.Fatalf("etcdscope %s: exit code %d: %s", c.args, code, stderr)
		}
		got, want := c.keys(t, stdout), c.keys(t, read(t, baseline+c.file))
		if len(want) == 0 {
			t.Errorf("%s has no keys", c.file)
		}
		for _, key := range slices.Compact(slices.Sorted(slices.Values(want))) {
			if !slices.Contains(got, key) {
				t.Errorf("etcdscope %s has lost %s", c.args, key)
			}
		}
	}
}
