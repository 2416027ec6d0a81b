package messages

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/test/oracle/release"
)

// TestEveryAPIErrorIsKnown gives Diagnose each error in etcd's rpctypes, as etcdctl and other clients print it.
func TestEveryAPIErrorIsKnown(t *testing.T) {
	dir, err := exec.Command("go", "list", "-modfile=../"+release.ModFile, "-f", "{{.Dir}}",
		"go.etcd.io/etcd/api/v3/v3rpc/rpctypes").Output()
	if err != nil {
		t.Fatal(err)
	}
	code, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), "error.go"))
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile(`status\.\w+\(codes\.(\w+), "(.+?)"\)`).FindAllStringSubmatch(string(code), -1)
	declared := regexp.MustCompile(`ErrGRPC\w+ += status`).FindAll(code, -1)
	if len(found) == 0 || len(found) != len(declared) {
		t.Fatalf("found the texts of %d errors, but %d are declared", len(found), len(declared))
	}
	t.Logf("checking %d errors", len(found))

	for _, match := range found {
		text := match[2]
		status := "rpc error: code = " + match[1] + " desc = " + text
		for _, line := range []string{text, "Error: " + text, "E0302 09:14:07.120000 1 store.go:71] " + status,
			`{"level":"warn","ts":1,"msg":"retrying of unary invoker failed","error":"` + status + `"}`,
			`{"level":"error","ts":1,"msg":"could not save the order","error":"` + text + `"}`,
			`{"error":"` + text + `","code":3,"message":"` + text + `"}`} {
			analysis := diagnose.New()
			if err := analysis.Read("error", strings.NewReader(line)); err != nil {
				t.Fatal(err)
			}
			r := analysis.Report()
			if len(r.Findings) == 0 && (len(r.Remarks) == 0 || r.Remarks[0].Meaning == nil) {
				t.Errorf("add a rule, or a row in internal/ops/diagnose/messages/api.go, for: %s", line)
			}
		}
	}
}
