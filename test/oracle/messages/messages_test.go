package messages

import (
	"flag"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/oracle/release"
)

var source = flag.String("source", "", "comma-separated directories to check instead of the selected modules")

const tablePath = "internal/ops/diagnose/messages/messages.txt"

// vague is the formats that the table leaves out, because any program could have printed them.
var vague = []string{
	"%s", "%v", "%s. details: %v.", "assertion failed: %v", "proxy: %v", "json marshal error: %v", "check fail: %v",
	"unexpected error (%v)", "unexpected error: %v", "flag %v is not supported", "unknown color %d", "unknown level %q",
	"unknown log level: %q", "not implemented", "STUB", "unexpected state", "unhandled", "unreachable",
	"failed to %s %s on %s (%s)", // The table has a line for each of its actions.
}

// directories returns the source directories to check.
func directories(t *testing.T) []string {
	t.Helper()
	if *source != "" {
		return strings.Split(*source, ",")
	}
	out, err := exec.Command("go", "list", "-modfile=../"+release.ModFile, "-m", "-f", "{{.Dir}}",
		"go.etcd.io/etcd/server/v3", "go.etcd.io/etcd/pkg/v3", "go.etcd.io/etcd/client/pkg/v3", "go.etcd.io/raft/v3",
		"go.etcd.io/bbolt").Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSuffix(string(out), "\n"), "\n")
}

// TestTableIsComplete wants each format verbatim, so that a broad pattern cannot give a new message a wrong meaning.
func TestTableIsComplete(t *testing.T) {
	table, err := os.ReadFile("../../../" + tablePath)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(table), "\n")
	seen := map[string]bool{}
	var missing strings.Builder
	for _, dir := range directories(t) {
		list, err := extract(dir)
		if err != nil || len(list) == 0 {
			t.Fatalf("found no messages in %q (%v); if a module is missing, run go mod download", dir, err)
		}
		for _, m := range list {
			if seen[m.format] || slices.Contains(vague, m.format) {
				continue
			}
			seen[m.format] = true
			if !slices.Contains(lines, m.format) {
				missing.WriteString(m.format + "\n\t" + m.at.String() + "\n")
			}
		}
	}
	t.Logf("checked %d messages", len(seen))
	if missing.Len() > 0 {
		t.Errorf("add each of these messages to the group with its meaning in %s:\n%s", tablePath, &missing)
	}
}
