//go:build unix

package cli

import (
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func modeOf(t *testing.T, name string) fs.FileMode {
	t.Helper()
	info, err := os.Stat(name)
	if err != nil {
		t.Fatal(err)
	}
	return info.Mode().Perm()
}

func TestAClusterThatDoesNotStartTouchesNoFile(t *testing.T) {
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = busy.Close() }()
	_, port, _ := net.SplitHostPort(busy.Addr().String())

	t.Chdir(t.TempDir())
	files := map[string]string{
		"faults.etcd":  "crash n1\n",
		"package.json": `{"version": "1.0.0"}`,
		"earlier.json": `{"version": 1, "runs": [{"seed": 7}]}`,
	}
	for name, text := range files {
		writeFile(t, name, text)
	}
	for args, want := range map[string]string{
		"--script faults.etcd --report-json faults.etcd":  "is not a report",
		"--report-json package.json":                      "is not a report",
		"--report-json .":                                 "is a directory",
		"--report-json new --record ./new":                "the same file",
		"--report-json missing/new --record new":          "cannot write missing/new",
		"--report-json earlier.json --record faults.etcd": "already exists",
		"--report-json earlier.json --record missing/new": "missing/new",
		"--report-json earlier.json --port " + port:       "Is etcd running?",
		"--report-json new --port " + port:                "Is etcd running?",
	} {
		code, _, stderr := runClusterWith(t, "quit\n", strings.Fields(args)...)
		if left, _ := filepath.Glob("*"); code == ok || !strings.Contains(stderr, want) || len(left) != len(files) {
			t.Errorf("%s: exit code %d with %q, and the files are %v", args, code, stderr, left)
		}
		for name, text := range files {
			if contentsOf(t, name) != text {
				t.Fatalf("%s has changed %s", args, name)
			}
		}
	}
}

func TestARecordingIsPrivateInAFileThatExisted(t *testing.T) {
	name := filepath.Join(t.TempDir(), "run.rec")
	writeFile(t, name, "")
	if code, _, stderr := runClusterWith(t, "quit\n", "--record", name); code != ok || modeOf(t, name) != 0o600 {
		t.Errorf("exit code %d and mode %v:\n%s", code, modeOf(t, name), stderr)
	}
}

func TestRenderReplacesOnlyItsOwnKindOfFile(t *testing.T) {
	const script = "step Write\nput a b\n"
	t.Chdir(t.TempDir())
	for output, written := range map[string]string{
		"a.svg": "a.svg", "a.png": "a.png", "a.gif": "a.gif", "a.json": "a.json", "b.svg --steps": "b-01.svg",
	} {
		args := strings.Fields("render --view keys --width 280 - -o " + output)
		for range 2 {
			if code, _, stderr := terminal(script, args...); code != ok {
				t.Fatalf("%s: exit code %d: %s", output, code, stderr)
			}
		}

		const other = `{"name": "shop", "version": "1.0.0"}`
		writeFile(t, written, other)
		code, _, stderr := terminal(script, args...)
		if code == ok || !strings.Contains(stderr, written+" already exists") || contentsOf(t, written) != other {
			t.Errorf("%s: exit code %d: %s", output, code, stderr)
		}
	}
}
