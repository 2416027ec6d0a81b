package bundle

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
)

// Cloudflare's limits for static assets on its free plan: https://developers.cloudflare.com/workers/platform/limits/.
const (
	maxFileBytes   = 25 << 20
	maxFiles       = 20_000
	maxHeaderRules = 100
	maxHeaderLine  = 2_000
)

// CheckCloudflare reports how much of each of Cloudflare's limits a published site uses, and fails if it exceeds one.
// Publish does not call it, because `etcdscope serve` and other hosts have no such limits.
func CheckCloudflare(site fs.FS, report io.Writer) error {
	var files, largestSize int
	var largestName string
	err := fs.WalkDir(site, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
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
