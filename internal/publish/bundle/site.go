package bundle

import (
	"context"
	"crypto/sha256"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/etcdscope/etcdscope/internal/publish/build"
)

// firstStartQuality is the Brotli level for a site built while someone waits.
const firstStartQuality = 6

// embedded holds the site in a release binary, and only a placeholder in any other build.
//
//go:embed all:site
var embedded embed.FS

// Site returns the site that belongs to this program. A release binary contains it. Any other build compiles it from
// its own sources on first use and keeps it in the user's cache directory.
func Site(ctx context.Context, progress io.Writer) (fs.FS, error) {
	if _, err := fs.Stat(embedded, "site/index.html"); err == nil {
		return fs.Sub(embedded, "site")
	}
	name, sources, err := ownSources()
	if err != nil {
		return nil, err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	dir := filepath.Join(cache, "etcdscope", name)
	if _, err := os.Stat(filepath.Join(dir, "index.html")); err == nil {
		return os.DirFS(dir), nil
	}
	if _, err := exec.LookPath("go"); err != nil {
		return nil, errors.New("this build compiles the simulator on its first start, but the go command is not on " +
			"PATH; install Go, or download a release binary, which needs no Go")
	}
	_, _ = fmt.Fprintln(progress, "Building the simulator. This happens once and takes about a minute.")
	root, err := sources(ctx)
	if err != nil {
		return nil, err
	}
	return os.DirFS(dir), buildAtomically(ctx, root, dir, progress)
}

// buildAtomically leaves either a complete site at dir or nothing.
func buildAtomically(ctx context.Context, root, dir string, progress io.Writer) error {
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	scratch, err := os.MkdirTemp(filepath.Dir(dir), "building-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(scratch) }()
	if err := Build(ctx, root, scratch, "", firstStartQuality, progress); err != nil {
		return err
	}
	if _, err := os.Stat(filepath.Join(dir, "index.html")); err == nil {
		return nil // Another process finished first.
	}
	return errors.Join(os.RemoveAll(dir), os.Rename(scratch, dir))
}

// ownSources returns a name that identifies this program's sources, and a function that finds their directory.
func ownSources() (name string, find func(context.Context) (string, error), err error) {
	// Only `go install PACKAGE@VERSION` records a checksum for the main module.
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Sum != "" {
		return fmt.Sprintf("%s-%.5x", info.Main.Version, sha256.Sum256([]byte(info.Main.Sum))),
			func(ctx context.Context) (string, error) { return moduleDir(ctx, info.Main) }, nil
	}
	_, thisFile, _, _ := runtime.Caller(0)
	root, err := build.FindRoot(filepath.Dir(thisFile))
	if err != nil { // The checkout has moved.
		root, err = build.FindRoot(".")
	}
	if err != nil {
		return "", nil, errors.New("this program was built from a checkout that it cannot find; " +
			"start it inside the checkout, or pass --site with the directory that `make dist` writes")
	}
	return "checkout-" + build.Fingerprint(root), func(context.Context) (string, error) { return root, nil }, nil
}

// moduleDir returns a module's directory in the module cache, downloading it if the cache was cleaned.
func moduleDir(ctx context.Context, m debug.Module) (string, error) {
	goCommand := func(args ...string) ([]byte, error) {
		cmd := exec.CommandContext(ctx, "go", args...)
		cmd.Dir, cmd.Env = os.TempDir(), append(os.Environ(), "GOWORK=off") // Stay clear of the user's modules.
		return cmd.Output()
	}
	// Looking there first works offline, and without the GOPRIVATE setting that the installation may have needed.
	if cache, err := goCommand("env", "GOMODCACHE"); err == nil {
		dir := filepath.Join(strings.TrimSpace(string(cache)), m.Path+"@"+m.Version)
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir, nil
		}
	}
	output, err := goCommand("mod", "download", "-json", m.Path+"@"+m.Version)
	var module struct{ Dir, Sum, Error string }
	err = errors.Join(err, json.Unmarshal(output, &module))
	if err != nil {
		return "", fmt.Errorf("cannot download the sources of %s: %s (%w)", m.Version, module.Error, err)
	}
	if module.Sum != m.Sum {
		return "", fmt.Errorf("the sources of %s have changed since this program was installed; install it again", m.Version)
	}
	return module.Dir, nil
}
