// Package live starts `etcdscope cluster`, and real members beside it, as separate processes on loopback ports. Its
// tests run real clients against both.
package live

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/etcdscope/etcdscope/test/oracle/release"
)

// Root returns the repository's directory.
func Root() (string, error) {
	out, err := exec.Command("git", "rev-parse", "--show-toplevel").Output()
	return strings.TrimSpace(string(out)), err
}

// Build compiles etcdscope, etcd or etcdctl into build/live, and returns the path. The last two have the version that
// this package was compiled for.
func Build(program string) (string, error) {
	root, err := Root()
	if err != nil {
		return "", err
	}
	oracle := filepath.Join(root, "test", "oracle")
	path := filepath.Join(root, "build", "live", release.Version.Traits().Cluster, program)

	// Several packages' tests may build at once, and one may already be running the program.
	scratch := fmt.Sprintf("%s.%d", path, os.Getpid())
	build := exec.Command("go", "build", "-o", scratch)
	build.Dir = oracle
	switch program {
	case "etcdscope":
		build.Dir = root
		build.Args = append(build.Args, "./cmd/etcdscope")
	case "etcd":
		build.Args = append(build.Args, "-modfile", release.ModFile, "go.etcd.io/etcd/server/v3")
	default:
		build.Args = append(build.Args, "-modfile", release.ModFile, "go.etcd.io/etcd/"+program+"/v3")
	}
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building %s: %w\n%s", program, err, out)
	}
	return path, os.Rename(scratch, path)
}
