//go:build measure

package browser

import (
	"fmt"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// impatientVisitor takes each step as soon as the page allows it, and notes the time after the last one.
const impatientVisitor = `{
	const find = selector => [...document.querySelectorAll(selector)]
		.find(e => e.checkVisibility({ visibilityProperty: true }) && !e.closest('[inert]'));
	const pressable = '#app:is([data-early], [data-state=ready]), .first-screen';
	const press = selector => () => document.querySelector(pressable) &&
		find(selector) && !find(selector).click();
	const see = (selector, text) => () => find(selector)?.textContent.includes(text);
	const paste = (selector, text) => () => find(selector) &&
		Object.assign(find(selector), { value: text }).dispatchEvent(new Event('input', { bubbles: true }));
	let began = 0;
	const startClock = () => began = performance.now();
	const steps = [%s];
	(function next() {
		if (steps.length === 0) return window.answered = performance.now() - began;
		if (steps[0]()) steps.shift();
		requestAnimationFrame(next);
	})();
}`

// TestMeasureLoadToFirstUse measures from navigation to a first answer, with a cold cache, beside an older commit.
func TestMeasureLoadToFirstUse(t *testing.T) {
	if *baseline == "" {
		t.Skip("run make bench-load")
	}
	for _, c := range []struct {
		name, oldPath, path, steps string
		target                     float64
	}{
		{"lesson", "#lesson/S1", "lessons/S1/", `press('.options button'), see('.options [aria-pressed=true]', '')`, 0.15},
		{"diagnosis", "#diagnose", "diagnose/", `paste('#diagnose-text', 'etcdserver: mvcc: database space exceeded'), ` +
			`see('#diagnose-verdict', 'quota')`, 0.5},
	} {
		t.Run(c.name, func(t *testing.T) {
			var old, current []float64
			for range 3 {
				t.Run("", func(t *testing.T) { old = append(old, secondsToUse(t, *baseline, c.oldPath, c.steps)) })
				t.Run("", func(t *testing.T) { current = append(current, secondsToUse(t, "../../dist", c.path, c.steps)) })
			}
			ratio := quantile(current, 0.5) / quantile(old, 0.5)
			t.Logf("measure: %s: ratio %.2f (target %.2f); %.2f s against %.2f s", c.name, ratio, c.target, current, old)
			if ratio > c.target {
				t.Error("it misses its target")
			}
		})
	}
}

func secondsToUse(t *testing.T, dir, path, steps string) float64 {
	slow := &line{latency: 150 * time.Millisecond, rate: 1.6e6 / 8}
	server := httptest.NewServer(slow.slow(brotli(t, dir)))
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	setting := drive.Setting{Before: fmt.Sprintf(impatientVisitor, steps), RealTime: true, FirstVisit: true}
	page := chromium.Open(t, server.URL+"/"+path, setting)
	page.Wait("an answer", "window.answered > 0")
	return drive.Eval[float64](page, "answered") / 1000
}
