//go:build measure

package browser

import (
	"bytes"
	"compress/gzip"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var raftscope = flag.String("raftscope", "", "a checkout of github.com/ongardie/raftscope with its submodules")

// figures returns a document with so many figures, which are all started. The three at its top are in view and play.
func figures(n int) string {
	page := `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><title>ours</title>
<style>etcd-scope{width:800px}</style><script src="/etcd-scope.js"></script>
<script>let ready = 0, seen = 0;
addEventListener('etcdscope:ready', () => { ready++; seen ||= performance.now(); });</script>`
	views := []string{"keys", "quorum", "watches", "disk", "latency", "sequence"}
	for i := range n {
		view := `"cluster" autoplay`
		if i >= 3 {
			view = views[i%len(views)]
		}
		page += fmt.Sprintf(`<etcd-scope load="eager" controls="put crash" view=%s>
			config members=5 seed=%d
			watch color --client c2
			put color red
			put color blue</etcd-scope>`, view, i+1)
	}
	return page
}

// theirThree is a document with three of the simulators that raft.github.io shows.
const (
	theirThree = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><title>theirs</title>
<style>iframe{width:800px;height:580px;border:0;display:block}</style>
<script>let ready = 0, seen = 0; const loaded = () => { ready++; seen ||= performance.now(); };</script>
<iframe src="/index.html?1" onload="loaded()"></iframe><iframe src="/index.html?2" onload="loaded()"></iframe>
<iframe src="/index.html?3" onload="loaded()"></iframe>`
)

// TestEmbedsBesideRaftscope compares a document with three or thirty figures to one with three of raft.github.io's:
// both are served by this process, compressed, and play for some seconds.
func TestEmbedsBesideRaftscope(t *testing.T) {
	if *raftscope == "" {
		t.Fatal("make bench-embed RAFTSCOPE=DIR compares with github.com/ongardie/raftscope")
	}
	dir, err := site.Dist(t.Context(), 11, false)
	if dir != "" {
		defer os.RemoveAll(dir)
	}
	if err != nil {
		t.Fatal(err)
	}
	const rounds = 5
	var medians []float64 // of the memory
	for _, c := range []struct {
		name    string
		count   int
		handler http.Handler
	}{
		{"three of raftscope", 3, with(theirThree, zipped(*raftscope))},
		{"three figures", 3, with(figures(3), brotli(t, dir))}, {"thirty figures", 30, with(figures(30), brotli(t, dir))},
	} {
		name, h := c.name, c.handler
		var seen, all, busy, memory, sent []float64
		for range rounds {
			var bytes atomic.Int64
			server := httptest.NewServer(counting(h, &bytes))
			t.Run("", func(t *testing.T) {
				before := renderers(t)
				p := chromium.Open(t, server.URL+"/three", drive.Setting{Size: drive.Size{W: 1000, H: 1800},
					RealTime: true})
				p.Wait("all of them", fmt.Sprint("ready === ", c.count))
				seen = append(seen, drive.Eval[float64](p, "seen"))
				all = append(all, drive.Eval[float64](p, "performance.now()"))
				time.Sleep(playedFor)
				after := renderers(t)
				busy = append(busy, after.busy-before.busy)
				memory = append(memory, after.memory-before.memory)
				sent = append(sent, float64(bytes.Load())/1e3)
			})
			server.Close()
		}
		t.Logf("measure: %s: the first is seen after %.0f ms, all after %.0f ms; %.0f KB sent; %.0f MB; the main threads "+
			"work %.0f ms in all, loaded and played for %v; medians of %d", name, quantile(seen, 0.5), quantile(all, 0.5),
			quantile(sent, 0.5), quantile(memory, 0.5), quantile(busy, 0.5), playedFor, rounds)
		medians = append(medians, quantile(memory, 0.5))
	}
	t.Logf("measure: memory: three figures take %.2f times as much as three of raftscope (the target is 1), and thirty "+
		"take %.2f times as much as three (the target is 1.5)", medians[1]/medians[0], medians[2]/medians[1])
}

const playedFor = 5 * time.Second

// with adds a document to a site.
func with(document string, h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/three" {
			h.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/html")
		fmt.Fprint(w, document)
	})
}

// counting counts what is sent.
func counting(h http.Handler, sum *atomic.Int64) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { h.ServeHTTP(counted{w, sum}, r) })
}

type counted struct {
	http.ResponseWriter
	sum *atomic.Int64
}

func (c counted) Write(b []byte) (int, error) {
	c.sum.Add(int64(len(b)))
	return c.ResponseWriter.Write(b)
}

// zipped serves a folder as GitHub Pages does: compressed by gzip.
func zipped(dir string) http.Handler {
	files := http.FileServer(http.Dir(dir))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := filepath.Join(dir, filepath.Clean("/"+r.URL.Path))
		data, err := os.ReadFile(name)
		if err != nil {
			files.ServeHTTP(w, r)
			return
		}
		var small bytes.Buffer
		z := gzip.NewWriter(&small)
		_, _ = z.Write(data) // into memory
		_ = z.Close()
		w.Header().Set("Content-Encoding", "gzip")
		http.ServeContent(w, r, filepath.Base(name), time.Time{}, bytes.NewReader(small.Bytes()))
	})
}

// load is what the browser's renderers have taken so far.
type load struct {
	busy   float64 // ms of a processor, of their main threads
	memory float64 // MB, shared pages by their share
	data   float64 // MB, resident and not backed by a file. Unlike memory, it does not depend on other browsers.
}

// renderers adds up the processes that show documents, as Linux counts them.
func renderers(t *testing.T) (sum load) {
	t.Helper()
	processes, err := filepath.Glob("/proc/[0-9]*")
	if err != nil || len(processes) == 0 {
		t.Fatal("this measure needs Linux: it reads /proc")
	}
	for _, p := range processes {
		line, err := os.ReadFile(p + "/cmdline")
		if err != nil || !bytes.Contains(line, []byte("--type=renderer")) || !isOurs(filepath.Base(p)) {
			continue
		}
		sum.memory += megabytes(p+"/smaps_rollup", "Pss")
		sum.data += megabytes(p+"/status", "RssAnon") + megabytes(p+"/status", "RssShmem")
		thread, _ := os.ReadFile(p + "/task/" + filepath.Base(p) + "/stat")
		_, rest, _ := strings.Cut(string(thread), ") ")
		if f := strings.Fields(rest); len(f) > 12 {
			user, _ := strconv.ParseFloat(f[11], 64)
			system, _ := strconv.ParseFloat(f[12], 64)
			sum.busy += 10 * (user + system) // of 10 ms each
		}
	}
	return sum
}

// megabytes reads a size from a file in /proc. It returns 0 if the process has ended.
func megabytes(file, field string) float64 {
	text, _ := os.ReadFile(file)
	_, rest, _ := strings.Cut(string(text), "\n"+field+":")
	number, _, _ := strings.Cut(rest, "kB")
	kb, _ := strconv.ParseFloat(strings.TrimSpace(number), 64)
	return kb / 1e3
}

// isOurs reports whether a process descends from this one, and not from another browser on the machine.
func isOurs(pid string) bool {
	for pid != "" && pid != strconv.Itoa(os.Getpid()) {
		status, _ := os.ReadFile("/proc/" + pid + "/status") // it may have ended meanwhile
		_, rest, _ := strings.Cut(string(status), "\nPPid:\t")
		pid, _, _ = strings.Cut(rest, "\n")
	}
	return pid != ""
}
