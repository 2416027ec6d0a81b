package build

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Precompile compiles the packages of the binaries into Go's build cache, and calls progress as it starts each one that
// is not there yet. Compile does not depend on it, but is silent for minutes if the cache is empty.
func (t Toolchain) Precompile(ctx context.Context, progress func(started, total int)) error {
	flags, err := t.arguments()
	if err != nil {
		return err
	}
	args := slices.Concat(flags, t.packages())

	// A main package always counts as stale, because it is not installed.
	const staleLibraries = `{{if and .Stale (ne .Name "main")}}{{.ImportPath}}{{end}}`
	output, err := t.run(ctx, append([]string{"list", "-deps", "-f", staleLibraries}, args...)...)
	if err != nil {
		return err
	}
	stale := strings.Fields(string(output))
	if len(stale) == 0 {
		return nil
	}

	cmd := t.command(ctx, append([]string{"list", "-export", "-v"}, args...)...)
	stderr, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	messages, readErr := countPackages(stderr, stale, progress)
	if err := errors.Join(readErr, cmd.Wait()); err != nil {
		return fmt.Errorf("compilation failed:\n%s", indent(messages, err))
	}
	return nil
}

// countPackages reads what the go command prints with -v. It reports each line that names one of the packages, and
// returns the other lines, which are the compiler's messages.
func countPackages(output io.Reader, packages []string, progress func(started, total int)) ([]byte, error) {
	var messages []byte
	started := 0
	lines := bufio.NewReader(output)
	for {
		line, err := lines.ReadString('\n')
		if slices.Contains(packages, strings.TrimSpace(line)) {
			started++
			progress(started, len(packages))
		} else {
			messages = append(messages, line...)
		}

		if errors.Is(err, io.EOF) {
			return messages, nil
		}
		if err != nil {
			return messages, err
		}
	}
}
