package bundle

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// Cloudflare's limits for static assets on its free plan: https://developers.cloudflare.com/workers/platform/limits/.
const (
	maxFileBytes   = 25 << 20
	maxFiles       = 20_000
	maxHeaderRules = 100
	maxHeaderLine  = 2_000
)

// WorkerServed returns the patterns in the .assetsignore file of the module at root. `make deploy` does not upload the
// files that match them, because the worker serves those from their compressed copies.
func WorkerServed(root string) ([]string, error) {
	file := filepath.Join(root, "wasm", "edge", ".assetsignore")
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}

	var patterns []string
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		// Wrangler reads the file as a .gitignore, which only agrees with path.Match on patterns from the root.
		pattern, fromRoot := strings.CutPrefix(line, "/")
		if _, err := path.Match(pattern, ""); err != nil || !fromRoot {
			return nil, fmt.Errorf("%s: %q is not a pattern such as /app.*.wasm", file, line)
		}
		patterns = append(patterns, pattern)
	}
	return patterns, nil
}

func matchesAny(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matched, err := path.Match(pattern, name)
		return matched && err == nil
	})
}

func checkCompressedCopies(site fs.FS, name string) error {
	for _, suffix := range []string{".br", ".gz"} {
		if _, err := fs.Stat(site, name+suffix); err != nil {
			return fmt.Errorf("the worker serves %s from its compressed copies: %w", name, err)
		}
	}
	return nil
}

// CheckCloudflare reports how much of each of Cloudflare's limits a published site uses, and fails if it exceeds one.
// A file that matches workerServed is not uploaded, so the limits apply to its compressed copies, which must exist.
// Publish does not call it, because `etcdscope serve` and other hosts have no such limits.
func CheckCloudflare(site fs.FS, workerServed []string, report io.Writer) error {
	var files, largestSize int
	var largestName string
	err := fs.WalkDir(site, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if matchesAny(workerServed, name) {
			return checkCompressedCopies(site, name)
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		files++
		if size := int(info.Size()); size > largestSize {
			largestName = name
			largestSize = size
		}
		return nil
	})
	if err != nil {
		return err
	}

	headers, err := fs.ReadFile(site, "_headers")
	if err != nil {
		return err
	}
	var rules, longestLine int
	for line := range strings.SplitSeq(string(headers), "\n") {
		longestLine = max(longestLine, len(line))
		if strings.HasPrefix(line, "/") {
			rules++
		}
	}

	var problems []error
	for _, limit := range []struct {
		what          string
		used, allowed int
	}{
		{"bytes in " + largestName, largestSize, maxFileBytes},
		{"files", files, maxFiles},
		{"rules in _headers", rules, maxHeaderRules},
		{"characters in a line of _headers", longestLine, maxHeaderLine},
	} {
		percent := 100 * limit.used / limit.allowed
		_, _ = fmt.Fprintf(report, "  %3d%% of Cloudflare's limit: %d %s\n", percent, limit.used, limit.what)
		if limit.used > limit.allowed {
			problems = append(problems,
				fmt.Errorf("the site has %d %s, but Cloudflare allows %d", limit.used, limit.what, limit.allowed))
		}
	}
	return errors.Join(problems...)
}
