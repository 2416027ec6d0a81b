//go:build measure

package browser

import (
	"net/http/httptest"
	"os"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// impatientReader scrolls to a page's first figure, and presses a button of its script as soon as there is one.
const impatientReader = `const poll = setInterval(() => {
	const host = document.querySelector('etcd-scope'), root = host?.shadowRoot;
	host?.scrollIntoView({ behavior: 'instant' });
	const button = root?.querySelector('[data-press]:not([aria-disabled]), [name][aria-pressed=false], [data-spot]');
	if (!button) return;
	const before = root.querySelector('.etcd-figure').textContent;
	button.click();
	clearInterval(poll);
	const look = () => requestAnimationFrame(() => {
		if (root.querySelector('.ef-loading') || root.querySelector('.etcd-figure').textContent === before) look();
		else window.answered = performance.now();
	});
	look();
}, 20);`

// TestMeasureLoadToFirstPress measures from navigation to the answer to a first press, with a cold cache.
func TestMeasureLoadToFirstPress(t *testing.T) {
	dir, err := site.Dist(t.Context(), 11, false)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	if err != nil {
		t.Fatal(err)
	}
	for _, chapter := range []string{"index", "quorum", "leader-election", "compaction", "performance"} {
		var times []float64
		for range 3 {
			t.Run("", func(t *testing.T) {
				slow := &line{latency: 150 * time.Millisecond, rate: 1.6e6 / 8}
				server := httptest.NewServer(slow.slow(brotli(t, dir)))
				t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
				page := chromium.Open(t, server.URL+"/guide/"+chapter+".html",
					drive.Setting{Before: impatientReader, RealTime: true})
				page.Wait("an answer", "window.answered > 0")
				times = append(times, drive.Eval[float64](page, "answered"))
			})
		}
		t.Logf("measure: %s answers after %.2f s (target 2.5); rounds %.0f", chapter, quantile(times, 0.5)/1000, times)
	}
}
