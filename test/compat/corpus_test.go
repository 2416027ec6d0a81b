package compat_test

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/cmd/etcdscope/cli"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
)

// The corpus has one directory for each commit whose programs made the files in it.
const (
	oldest   = "testdata/8be34ec/"
	baseline = "testdata/9bb85aa4/"
	second   = "testdata/e9c03cfa/"
	third    = "testdata/f3611e96/"
	fourth   = "testdata/a45cf07f/"
	released = "testdata/7680981b/" // the last commit that left preset, version and tcp-backoff out of what it stored
)

// laterBaselines have the same kinds of files: values as well as names, and work that was left halfway.
var laterBaselines = []string{second, third, fourth}

func forLaterBaselines(t *testing.T, check func(t *testing.T, dir string)) {
	for _, dir := range laterBaselines {
		t.Run(filepath.Base(dir), func(t *testing.T) { check(t, dir) })
	}
}

// linesOf returns the distinct lines that a file has in some directories.
func linesOf(t *testing.T, name string, dirs ...string) (lines []string) {
	t.Helper()
	for _, dir := range dirs {
		lines = append(lines, readLines(t, dir+name)...)
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// mustReplay reports whether a run of the baseline must still replay exactly. A corrected run must open, and either
// replay exactly or be flagged.
func mustReplay(name string) bool { return correctedRuns[name] == "" }

// correctedLater names the runs of the later baselines that a correction has changed, and the correction.
var correctedLater = map[string]string{
	"static-pod-manifest":      "a member that is stopped cleanly waits for its API server's watches",
	"expired-peer-certificate": fullControlPlane,
	"kube-deployment":          fullControlPlane,
	"kube-events":              fullControlPlane,
}

func isCorrected(name string) bool { return correctedLater[strings.TrimSuffix(name, ".etcd")] != "" }

func read(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func readLines(t *testing.T, path string) []string {
	t.Helper()
	return strings.Split(strings.TrimSuffix(read(t, path), "\n"), "\n")
}

// upgraded returns the path of a copy of an old script that has had the changelog's upgrade step, which is to name the
// former defaults on its config line.
func upgraded(t *testing.T, path string) string {
	t.Helper()
	copied := filepath.Join(t.TempDir(), filepath.Base(path))
	if err := os.WriteFile(copied, []byte(walkthrough.Pin(read(t, path), script.FormerDefaults)), 0o600); err != nil {
		t.Fatal(err)
	}
	return copied
}

// oldLink is a line of a links.txt.
type oldLink struct {
	name     string
	commands int
	fragment string
}

func readLinks(t *testing.T, dir string) []oldLink {
	t.Helper()
	var links []oldLink
	for _, line := range readLines(t, dir+"links.txt") {
		f := strings.Fields(line)
		commands, err := strconv.Atoi(f[1])
		if err != nil {
			t.Fatal(err)
		}
		links = append(links, oldLink{f[0], commands, f[2]})
	}
	return links
}

func runCLI(args ...string) (code int, stdout, stderr string) {
	var out, errs strings.Builder
	code = cli.Main(args, cli.Streams{In: strings.NewReader(""), Out: &out, Err: &errs})
	return code, out.String(), errs.String()
}
