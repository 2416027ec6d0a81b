//go:build runbook && linux

package runbook

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/retry"
)

var all = flag.Bool("all", false, "run every block, and not only those for emergencies")

// modules has the module file that each version of etcd is built from.
var modules = map[string]string{"3.6": "go.mod", "3.7": "etcd37.mod"}

// releasedWith is the version of Go in etcd's releases. Built with Go 1.27, etcd reports a bad config file or bad
// cipher suites differently.
const releasedWith = "go1.26.12"

// insideVariable is set in the process that runs in the namespaces.
const insideVariable = "RUNBOOK_INSIDE"

func TestMain(m *testing.M) {
	// The tests mostly wait, so more of them can run than there are CPUs. The command line can override this.
	_ = flag.Set("test.parallel", "4") // The flag exists.
	flag.Parse()
	if os.Getenv(insideVariable) != "" {
		os.Exit(retry.Main(m))
	}
	if err := buildPrograms(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	inside := exec.Command("unshare", append([]string{"--map-root-user", "--net", "--pid", "--mount-proc", "--kill-child"},
		os.Args...)...)
	inside.Env = append(os.Environ(), insideVariable+"=1")
	inside.Stdout, inside.Stderr = os.Stdout, os.Stderr
	inside.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := inside.Run(); err != nil {
		fmt.Fprintf(os.Stderr, "%v. CONTRIBUTING.md lists what these tests need.\n", err)
		os.Exit(1)
	}
}

// inRepository returns the absolute path of a file in the repository.
func inRepository(name ...string) string {
	root, _ := filepath.Abs("../../..") // Tests have a working directory.
	return filepath.Join(root, filepath.Join(name...))
}

// programs returns the directory with the programs of a version of etcd, of "kubernetes" or of "etcdscope".
func programs(version string) string { return inRepository("build/runbook", version) }

func buildPrograms() error {
	build := func(module string, args ...string) error {
		cmd := exec.Command("go", append([]string{"build"}, args...)...)
		cmd.Dir, cmd.Stderr = inRepository(module), os.Stderr
		if module == "test/released" {
			cmd.Env = append(os.Environ(), "GOTOOLCHAIN="+releasedWith)
		}
		return cmd.Run()
	}
	for version, file := range modules {
		for program, module := range map[string]string{"etcd": "server", "etcdctl": "etcdctl", "etcdutl": "etcdutl"} {
			if err := build("test/released", "-modfile", file, "-o", filepath.Join(programs(version), program),
				"go.etcd.io/etcd/"+module+"/v3"); err != nil {
				return err
			}
		}
	}
	if err := build(".", "-o", programs("etcdscope")+"/", "./cmd/etcdscope"); err != nil {
		return err
	}
	if !*all {
		return nil
	}
	return build("test/kubectl", "-o", programs("kubernetes")+"/",
		"k8s.io/kubernetes/cmd/kube-apiserver", "k8s.io/kubernetes/cmd/kubectl", "k8s.io/kubernetes/cmd/kubeadm")
}

func optional(t *testing.T) {
	t.Helper()
	if !*all {
		t.Skip("runs with -all")
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
