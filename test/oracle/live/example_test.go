//go:build programs && linux

package live

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// manualBlock returns the code block of docs/cluster.md that starts with some text.
func manualBlock(start string) string {
	page := string(must(os.ReadFile(filepath.Join(must(Root()), "docs", "cluster.md"))))
	return regexp.MustCompile("(?s)```\\w+\n(" + regexp.QuoteMeta(start) + ".*?)```").FindStringSubmatch(page)[1]
}

// TestTheManualsExample runs the program, the script and the fix that docs/cluster.md prints.
func TestTheManualsExample(t *testing.T) {
	var removed, added string
	for line := range strings.Lines(manualBlock("-\t")) {
		if line[0] == '-' {
			removed += line[1:]
		} else {
			added += line[1:]
		}
	}
	source := manualBlock("package main")
	faulty, fixed := compile(t, source), compile(t, strings.Replace(source, removed, added, 1))
	script := filepath.Join(t.TempDir(), "faults.etcd")
	check(t, os.WriteFile(script, []byte(manualBlock("run until c2")), 0o600))
	_, complaint, _ := strings.Cut(manualBlock("$ etcdscope cluster --script"), "\n")

	for name, c := range map[string]struct {
		args []string
		code int
		says string
	}{
		"without faults, the bug is hidden": {[]string{"--", faulty}, 0, ""},
		"the script exposes it":             {[]string{"--script", script, "--", faulty}, 1, complaint},
		"the fix survives the script":       {[]string{"--script", script, "--", fixed}, 0, ""},
	} {
		run := exec.Command(etcdscope(), append([]string{"cluster", "--port", "0"}, c.args...)...)
		output, _ := run.CombinedOutput() // The exit code is checked.
		if code := run.ProcessState.ExitCode(); code != c.code || !strings.Contains(string(output), c.says) {
			t.Errorf("%s: exit code %d, want %d and %q:\n%s", name, code, c.code, c.says, output)
		}
	}
}

// compile builds a program with this module's version of etcd's client.
func compile(t *testing.T, source string) string {
	file := filepath.Join(t.TempDir(), "main.go")
	check(t, os.WriteFile(file, []byte(source), 0o600))
	program := strings.TrimSuffix(file, ".go")
	if output, err := exec.Command("go", "build", "-o", program, file).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return program
}
