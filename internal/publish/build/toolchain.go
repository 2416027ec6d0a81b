package build

import (
	"bytes"
	"context"
	"fmt"
	"go/version"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// Tested names one toolchain for each version of Go that the browser binary is tested with, oldest first. Other patch
// releases of these versions count as tested too. ARCHITECTURE.md says how to add a version.
var Tested = []string{"go1.27.5"}

// Toolchain is a Go toolchain that builds the module at a given root.
type Toolchain struct {
	Version string // such as "go1.27.5"

	root   string
	goroot string
	env    []string // selects the toolchain, if it is not the default one
}

// FindToolchain returns the default toolchain for the module at root if it is tested. Otherwise it has the go command
// fetch the newest tested one, and falls back to the default with a warning if that fails.
func FindToolchain(ctx context.Context, root string, warnings io.Writer) (Toolchain, error) {
	installed, err := askToolchain(ctx, root)
	if err != nil || slices.ContainsFunc(Tested, installed.matches) {
		return installed, err
	}
	newest := Tested[len(Tested)-1]
	_, _ = fmt.Fprintf(warnings, "The simulator is not tested with %s, so it will be built with %s.\n",
		installed.Version, newest)
	tested, err := GetToolchain(ctx, root, newest)
	if err == nil || ctx.Err() != nil { // A canceled build must not go on with the fallback.
		return tested, err
	}
	_, _ = fmt.Fprintf(warnings, "Warning: %v\nUsing %s instead. The simulator will be larger and slower.\n",
		err, installed.Version)
	return installed, nil
}

// GetToolchain returns a toolchain of the same Go version as name, such as "go1.27.5". That is the default toolchain if
// it qualifies, and otherwise the named one, which the go command downloads if it has to.
func GetToolchain(ctx context.Context, root, name string) (Toolchain, error) {
	t, err := askToolchain(ctx, root)
	if err != nil || t.matches(name) {
		return t, err
	}
	t, err = askToolchain(ctx, root, "GOTOOLCHAIN="+name)
	if err != nil {
		return t, fmt.Errorf("cannot get %s: %w", name, err)
	}
	if !t.matches(name) {
		return t, fmt.Errorf("cannot get %s: the go command ignores GOTOOLCHAIN", name)
	}
	return t, nil
}

// askToolchain asks in the module's directory, because go.mod can select a toolchain other than the one on PATH.
func askToolchain(ctx context.Context, root string, env ...string) (Toolchain, error) {
	t := Toolchain{root: root, env: env}
	output, err := t.run(ctx, "env", "GOVERSION", "GOROOT")
	t.Version, t.goroot, _ = strings.Cut(strings.TrimSpace(string(output)), "\n")
	return t, err
}

// matches reports whether t and the named toolchain are releases of the same Go version.
func (t Toolchain) matches(name string) bool {
	release, _, _ := strings.Cut(t.Version, " ") // Experiments can follow the release's name.
	return version.Lang(release) == version.Lang(name)
}

// command prepares the go command for the browser's platform, unless t.env selects another.
func (t Toolchain) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = t.root
	cmd.Env = slices.Concat(os.Environ(), []string{"GOOS=js", "GOARCH=wasm", "GOWORK=off"}, t.env)
	return cmd
}

// run runs the go command. If it fails, the error holds what it printed.
func (t Toolchain) run(ctx context.Context, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := t.command(ctx, args...)
	cmd.Stderr = &stderr
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go %s failed:\n%s", args[0], indent(stderr.Bytes(), err))
	}
	return output, nil
}

// Setting returns the environment variable that selects t, such as "GOTOOLCHAIN=go1.27.5", or "" for the default.
func (t Toolchain) Setting() string { return strings.Join(t.env, " ") }
