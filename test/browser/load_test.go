//go:build measure

package browser

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestMeasureLoad measures how long a visitor waits for the members on the stage, with a cold cache, over slow lines:
// with the binary that wasmstrip makes and with one that is only joined. It is what wasmstrip earns its place by
// (ARCHITECTURE.md).
func TestMeasureLoad(t *testing.T) {
	lines := []*line{
		{name: "10 Mbit/s and 40 ms", latency: 40 * time.Millisecond, rate: 10e6 / 8},
		{name: "1.6 Mbit/s and 150 ms", latency: 150 * time.Millisecond, rate: 1.6e6 / 8},
	}
	const rounds, hardest = 5, 11
	for _, name := range []string{"stripped", "joined"} {
		dir, err := site.Dist(t.Context(), hardest, name == "joined")
		if dir != "" {
			defer os.RemoveAll(dir)
		}
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range lines {
			server := httptest.NewServer(l.slow(brotli(t, dir)))
			defer server.Close()
			var figures, seen []float64
			for range rounds {
				t.Run("", func(t *testing.T) {
					s := scope{chromium.Open(t, server.URL+"/", drive.Setting{Before: probe, RealTime: true}), t}
					s.Wait("the first picture", "probe.first > 0")
					figures = append(figures, drive.Eval[float64](s.Page, "probe.first"))
					seen = append(seen, drive.Eval[float64](s.Page, "probe.seen"))
				})
			}
			t.Logf("measure: over %s, cold, %s: the cluster is seen after %.2f s, the page works after %.2f s, medians of %d",
				l.name, name, quantile(seen, 0.5)/1000, quantile(figures, 0.5)/1000, rounds)
		}
	}
}

// line is a slow connection. The server is slow rather than the browser, which would leave what a worker asks for as
// fast as it is.
type line struct {
	name    string
	latency time.Duration // from a request to its answer
	rate    float64       // bytes a second, of all answers together

	mu   sync.Mutex
	free time.Time // when all that was sent has gone through
}

func (l *line) slow(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		time.Sleep(l.latency)
		h.ServeHTTP(slowly{w, l}, r)
	})
}

type slowly struct {
	http.ResponseWriter
	line *line
}

func (s slowly) Write(b []byte) (sent int, err error) {
	for part := range slices.Chunk(b, 4096) {
		s.line.mu.Lock()
		if now := time.Now(); s.line.free.Before(now) {
			s.line.free = now
		}
		s.line.free = s.line.free.Add(time.Duration(float64(len(part)) / s.line.rate * float64(time.Second)))
		free := s.line.free
		s.line.mu.Unlock()
		time.Sleep(time.Until(free))
		n, err := s.ResponseWriter.Write(part)
		if sent += n; err != nil {
			return sent, err
		}
	}
	return sent, nil
}

// brotli serves what `make dist` makes, each file as the .br beside it.
func brotli(t *testing.T, dir string) http.Handler {
	types := map[string]string{".html": "text/html; charset=utf-8", ".js": "text/javascript", ".css": "text/css",
		".svg": "image/svg+xml", ".wasm": "application/wasm"}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := strings.TrimPrefix(r.URL.Path, "/")
		if strings.HasSuffix(r.URL.Path, "/") {
			name += "index.html"
		}
		if !strings.Contains(r.Header.Get("Accept-Encoding"), "br") {
			t.Errorf("%s is asked for without brotli", name)
		}
		file := filepath.Join(dir, name)
		if _, err := os.Stat(file + ".br"); err == nil { // Fonts are compressed already.
			file += ".br"
			w.Header().Set("Content-Encoding", "br")
		}
		w.Header().Set("Content-Type", types[filepath.Ext(name)])
		http.ServeFile(w, r, file)
	})
}
