//go:build measure

package browser

import (
	"bytes"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// impatientReader scrolls to a page's first figure, and uses one of its controls as soon as it can.
const impatientReader = `const poll = setInterval(() => {
	const host = document.querySelector('etcd-scope'), root = host?.shadowRoot;
	host?.scrollIntoView({ behavior: 'instant' });
	const control = root?.querySelector(':enabled:is([data-press]:not([aria-disabled]), [name][aria-pressed=false], ' +
		'[data-spot], .ef-request button, [name][type=range])');
	if (!control) return;
	const before = root.querySelector('.etcd-figure').textContent;
	if (control.type !== 'range') control.click();
	else {
		control.value = control.value === '0' ? 1 : 0;
		control.dispatchEvent(new Event('input', { bubbles: true }));
	}
	clearInterval(poll);
	const look = () => requestAnimationFrame(() => {
		if (root.querySelector('.ef-loading') || root.querySelector('.etcd-figure').textContent === before) look();
		else window.answered = performance.now();
	});
	look();
}, 20);`

// TestMeasureLoadToFirstPress measures from navigation to the answer to a first press, with a cold cache.
func TestMeasureLoadToFirstPress(t *testing.T) {
	const dir = "../../dist"
	chapters, _ := filepath.Glob(dir + "/guide/*.html") // The pattern is valid.
	if len(chapters) == 0 {
		t.Fatal("run make dist first")
	}
	for _, file := range chapters {
		if html, err := os.ReadFile(file); err != nil || !bytes.Contains(html, []byte("<etcd-scope ")) {
			continue
		}
		chapter := filepath.Base(file)
		var times []float64
		for range 3 {
			t.Run("", func(t *testing.T) {
				slow := &line{latency: 150 * time.Millisecond, rate: 1.6e6 / 8}
				server := httptest.NewServer(slow.slow(brotli(t, dir)))
				t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
				page := chromium.Open(t, server.URL+"/guide/"+chapter, drive.Setting{Before: impatientReader, RealTime: true})
				page.WaitFor(30*time.Second, "an answer", "window.answered > 0")
				times = append(times, drive.Eval[float64](page, "answered"))
			})
		}
		t.Logf("measure: %s answers after %.2f s (target 2.5); rounds %.0f", chapter, quantile(times, 0.5)/1000, times)
	}
}
