package bundle

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

func TestCloudflareLimits(t *testing.T) {
	for _, c := range []struct {
		what  string
		limit int
		fill  func(site fstest.MapFS, n int)
	}{
		{"bytes in v/app.wasm", 26_214_400, func(site fstest.MapFS, n int) {
			site["v/app.wasm"] = &fstest.MapFile{Data: make([]byte, n)}
		}},
		{"files", 20_000, func(site fstest.MapFS, n int) {
			for len(site) < n {
				site[fmt.Sprint(len(site))] = &fstest.MapFile{}
			}
		}},
		{"rules", 100, func(site fstest.MapFS, n int) {
			site["_headers"].Data = []byte(strings.Repeat("/page\n  Name: value\n", n))
		}},
		{"characters", 2_000, func(site fstest.MapFS, n int) {
			site["_headers"].Data = fmt.Appendf(nil, "/*\n%*s\n", n, "Name: value")
		}},
	} {
		site := fstest.MapFS{"_headers": {}}
		c.fill(site, c.limit)
		if err := CheckCloudflare(site, nil, io.Discard); err != nil {
			t.Errorf("at the limit: %v", err)
		}

		c.fill(site, c.limit+1)
		want := fmt.Sprintf("%d %s", c.limit+1, c.what)
		if err := CheckCloudflare(site, nil, io.Discard); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error about %s", err, want)
		}
	}
}

func TestOnlyTheBrowserBinaryMayExceedCloudflaresLimit(t *testing.T) {
	workerServed, err := WorkerServed("../../..")
	if err != nil {
		t.Fatal(err)
	}
	published, _ := mustPublish(t, "wasm")
	for _, c := range []struct {
		what             string
		enlarge, remove  string // each is a glob, because the names contain hashes
		wantErrorToMatch string
	}{
		{what: "a large binary", enlarge: "app.*.wasm"},
		{"a large Brotli copy", "app.*.wasm.br", "", `26214401 bytes in app\.\w+\.wasm\.br`},
		{"a large gzip copy", "app.*.wasm.gz", "", `26214401 bytes in app\.\w+\.wasm\.gz`},
		{"another large binary", "snapshot.*.wasm", "", `26214401 bytes in snapshot\.\w+\.wasm`},
		{"no Brotli copy", "", "app.*.wasm.br", `compressed copies: .*\.br`},
		{"no gzip copy", "", "app.*.wasm.gz", `compressed copies: .*\.gz`},
	} {
		t.Run(c.what, func(t *testing.T) {
			dir := t.TempDir()
			err := os.CopyFS(dir, os.DirFS(published))
			if err != nil {
				t.Fatal(err)
			}
			if c.enlarge != "" {
				err = os.Truncate(mustFind(t, dir, c.enlarge), maxFileBytes+1)
			} else {
				err = os.Remove(mustFind(t, dir, c.remove))
			}
			if err != nil {
				t.Fatal(err)
			}

			err = CheckCloudflare(os.DirFS(dir), workerServed, io.Discard)
			if c.wantErrorToMatch == "" {
				if err != nil {
					t.Error(err)
				}
			} else if err == nil || !regexp.MustCompile(c.wantErrorToMatch).MatchString(err.Error()) {
				t.Errorf("got %v, want an error that matches %s", err, c.wantErrorToMatch)
			}
		})
	}
}

func mustFind(t *testing.T, dir, pattern string) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil || len(files) != 1 {
		t.Fatalf("%s matches %v: %v", pattern, files, err)
	}
	return files[0]
}

func TestIgnorePatternsThatWranglerReadsDifferentlyAreRefused(t *testing.T) {
	for _, line := range []string{"app.*.wasm", "!/app.*.wasm", "/app.[.wasm"} {
		root := t.TempDir()
		if err := os.CopyFS(root, fstest.MapFS{"wasm/edge/.assetsignore": {Data: []byte(line)}}); err != nil {
			t.Fatal(err)
		}
		if patterns, err := WorkerServed(root); err == nil || !strings.Contains(err.Error(), line) {
			t.Errorf("%s: got %q and %v, want an error that names the line", line, patterns, err)
		}
	}
}
