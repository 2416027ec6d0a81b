//go:build measure

package browser

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestTheExampleBesideRaftscope compares the CPU time of the two pages while they run untouched for 30 s.
func TestTheExampleBesideRaftscope(t *testing.T) {
	if *raftscope == "" {
		t.Skip("run make bench-idle RAFTSCOPE=DIR")
	}
	dir, err := site.Dist(t.Context(), 5, false)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	if err != nil {
		t.Fatal(err)
	}
	var seconds [2][]float64
	for range 3 {
		for i, h := range []http.Handler{zipped(*raftscope), brotli(t, dir)} {
			t.Run("", func(t *testing.T) {
				server := httptest.NewServer(h)
				t.Cleanup(server.Close)
				p := chromium.Open(t, server.URL+"/", drive.Setting{RealTime: true})
				if i == 0 {
					p.Expect("favicon.ico") // It has none.
				}
				seconds[i] = append(seconds[i], cpuWhileIdle(p))
			})
		}
	}
	ratio := quantile(seconds[1], 0.5) / quantile(seconds[0], 0.5)
	t.Logf("measure: %.1f s of CPU time against raftscope's %.1f s, ratio %.2f", seconds[1], seconds[0], ratio)
	if ratio > 0.5 {
		t.Error("the target is 0.5")
	}
}

// idleCPU leaves a build's home page running.
func idleCPU(t *testing.T, dir string) float64 {
	server := httptest.NewServer(brotli(t, dir))
	t.Cleanup(server.Close)
	return 1000 * cpuWhileIdle(chromium.Open(t, server.URL+"/", drive.Setting{RealTime: true}))
}

// cpuWhileIdle returns the CPU seconds that the browser uses in half a minute, once a page shows its cluster.
func cpuWhileIdle(p *drive.Page) (seconds float64) {
	p.Wait("the cluster", `document.querySelector('#servers .server, #app[data-state=ready]') ||
		document.querySelector('.first-screen[data-live]') && window.etcdscope?.mount`)
	time.Sleep(playedFor)
	before := browserCPU()
	time.Sleep(30 * time.Second)
	for process, now := range browserCPU() {
		seconds += now - before[process]
	}
	return seconds
}

// browserCPU returns the CPU seconds of each of the browser's processes, with all of its threads.
func browserCPU() map[string]float64 {
	seconds := map[string]float64{}
	processes, _ := filepath.Glob("/proc/[0-9]*") // The pattern is valid.
	for _, p := range processes {
		stat, _ := os.ReadFile(p + "/stat") // It may have ended.
		_, rest, _ := strings.Cut(string(stat), ") ")
		if f := strings.Fields(rest); len(f) > 12 && isOurs(f[1]) {
			user, _ := strconv.ParseFloat(f[11], 64)
			system, _ := strconv.ParseFloat(f[12], 64)
			seconds[p] = (user + system) / 100
		}
	}
	return seconds
}
