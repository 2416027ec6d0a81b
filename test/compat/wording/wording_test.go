//go:build full

package wording_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/test/compat/internal/ledger"
)

// verbatim lists the files whose phrases are not ours to reword, by the start of their path below core.
var verbatim = []string{
	"script/", "cobra/", "kubectl/", "internal/certtool/kubeadm.go", // the syntax of commands
	"export/trace.go",        // the syntax of a trace
	"internal/jq/prelude.go", // a jq program
	// The names and contents of files on a node.
	"internal/kubeadm/kubeadm.go", "internal/kubeadm/manifests.go", "internal/kubeadm/kubeconfig.go",
	"internal/kubeadm/credentials.go",
	// The errors and status conditions that etcd and Kubernetes send, to the letter. They are payload: their size
	// decides how long they travel, and clients act on them. Changing one corrects the model.
	"api/error.go", "api/auth.go", "mvcc/range.go", "kubeapi/status.go", "kube/", "rest/", "actors/",
	"yaml/", "internal/gojson/", // the errors of the parsers that kubectl and the API server use
}

// isVerbatim reports whether a file is on that list. kube/words.go has our own sentences.
func isVerbatim(name string) bool {
	return name != "kube/words.go" &&
		slices.ContainsFunc(verbatim, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

// twoWords finds the space inside a phrase. A literal without one is a name, a key or a flag.
var twoWords = regexp.MustCompile(`([a-z,:]) ([a-zA-Z%]|$)|^ ([a-z])`)

// reword changes the length and content of every phrase in a Go file, and returns how many it changed.
func reword(path string) (source []byte, changed int, err error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, nil, parser.ParseComments)
	if err != nil {
		return nil, 0, err
	}
	ast.Inspect(file, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok && strings.HasPrefix(types.ExprString(call.Fun), "rng.New") {
			return false // The name of a random stream is a seed, not a message.
		}
		if lit, ok := n.(*ast.BasicLit); ok && lit.Kind == token.STRING {
			if text, _ := strconv.Unquote(lit.Value); twoWords.MatchString(text) {
				lit.Value = strconv.Quote(twoWords.ReplaceAllString(text, "$1 reworded $2$3"))
				changed++
			}
		}
		return true
	})
	var out bytes.Buffer
	err = format.Node(&out, files, file)
	return out.Bytes(), changed, err
}

// rewordCore writes an overlay for the go command in which core is reworded, and returns its path.
func rewordCore(t *testing.T) string {
	t.Helper()
	core, err := filepath.Abs("../../../core")
	if err != nil {
		t.Fatal(err)
	}
	dir, replace, phrases := t.TempDir(), map[string]string{}, 0
	err = fs.WalkDir(os.DirFS(core), ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") || isVerbatim(name) {
			return err
		}
		path := filepath.Join(core, name)
		source, changed, err := reword(path)
		if err != nil {
			return err
		}
		phrases += changed
		replace[path] = filepath.Join(dir, fmt.Sprint(len(replace), ".go"))
		return os.WriteFile(replace[path], source, 0o644)
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%d phrases are reworded", phrases)
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "overlay.json")
	if err := os.WriteFile(path, overlay, 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestRewordingChangesNoRun(t *testing.T) {
	w, err := ledger.Replay("#v=1&members=3&preset=article&seed=7&t=4000000&a=1000000+put+color+red;1100000+crash+n1;" +
		"1200000+get+color+--endpoint+n1;1300000+drop+m1;1400000+split+n2+%7C+n3")
	if err != nil {
		t.Fatal(err)
	}
	var trace, reworded, changed bytes.Buffer
	if err := export.Trace(&trace, export.Of(w)); err != nil {
		t.Fatal(err)
	}
	probe := exec.Command("go", "run", "-overlay", rewordCore(t), "./testdata/probe",
		"../testdata/models/"+version.Model+".txt")
	probe.Stdin, probe.Stdout, probe.Stderr = &trace, &changed, &reworded
	if err := probe.Run(); err != nil {
		t.Errorf("with reworded messages: %v\n%.2000s", err, &reworded)
	}
	if changed.Len() > 0 {
		t.Errorf("the wording of a message is part of a hash:\n%s", &changed)
	}
	if !strings.Contains(reworded.String(), " reworded ") {
		t.Error("the probe wrote its trace in the original wording, so the test has proved nothing")
	}
}
