package bundle

import (
	"fmt"
	"io"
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
		if err := CheckCloudflare(site, io.Discard); err != nil {
			t.Errorf("at the limit: %v", err)
		}

		c.fill(site, c.limit+1)
		want := fmt.Sprintf("%d %s", c.limit+1, c.what)
		if err := CheckCloudflare(site, io.Discard); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error about %s", err, want)
		}
	}
}
