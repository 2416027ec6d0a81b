//go:build node

package strip

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

var (
	// goVersion names the toolchain that compiles testdata/program.
	goVersion string
	// compiled holds that toolchain's output, by the lines added to wasm/build.txt.
	compiled map[string][]byte
	// glue is that toolchain's wasm_exec.js.
	glue []byte
)

func TestMain(m *testing.M) {
	versions := build.Tested
	if !tier.Full() {
		toolchain, err := build.FindToolchain(context.Background(), ".", os.Stderr)
		if err != nil {
			log.Fatal(err)
		}
		versions = strings.Fields(toolchain.Version)[:1]
	}
	for _, goVersion = range versions {
		compiled = map[string][]byte{}
		if code := m.Run(); code != 0 {
			fmt.Println("The program was compiled with", goVersion)
			os.Exit(code)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// compile builds testdata/program with inlining, followed by any other -gcflags. The standard library gets the same
// flags as in the browser binary, so Go compiles it only once for both.
func compile(t *testing.T, gcflags ...string) []byte {
	t.Helper()
	added := strings.Join(append([]string{"./wasm="}, gcflags...), "\n")
	if compiled[added] == nil {
		root := t.TempDir()
		flags, err := os.ReadFile("../../../../wasm/build.txt")
		must(t, err)
		must(t, os.CopyFS(root+"/wasm", os.DirFS("testdata/program")))
		must(t, os.WriteFile(root+"/wasm/build.txt", append(flags, added...), 0o644))
		must(t, os.WriteFile(root+"/go.mod", []byte("module example.com/program\n\ngo 1.27\n"), 0o644))
		toolchain, err := build.GetToolchain(t.Context(), root, goVersion)
		must(t, err)
		must(t, toolchain.Compile(t.Context(), root))
		glue, err = os.ReadFile(root + "/wasm_exec.js")
		must(t, err)
		compiled[added], err = os.ReadFile(root + "/app.wasm")
		must(t, err)
	}
	return bytes.Clone(compiled[added])
}

// launcher runs the binary that its first argument names.
const launcher = `
const go = new Go();
go.argv = process.argv.slice(2);
go.exit = process.exit;
WebAssembly.instantiate(require('node:fs').readFileSync(go.argv[0]), go.importObject).then(r => go.run(r.instance));`

// execute runs a binary in Node.
func execute(t *testing.T, binary []byte, args ...string) (output string, code int) {
	t.Helper()
	dir := t.TempDir()
	script, file := filepath.Join(dir, "run.js"), filepath.Join(dir, "program.wasm")
	must(t, os.WriteFile(script, fmt.Append(nil, string(glue), launcher), 0o644))
	must(t, os.WriteFile(file, binary, 0o644))
	cmd := exec.Command("node", append([]string{"--stack-size=8192", script, file}, args...)...)
	text, err := cmd.CombinedOutput()
	if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) {
		t.Fatalf("this test needs Node: %v", err)
	}
	return string(text), cmd.ProcessState.ExitCode()
}
