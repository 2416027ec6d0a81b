package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// guideFigure is the nth figure of a guide page. A negative n counts from the end.
func guideFigure(n int) string {
	return fmt.Sprintf("[...document.querySelectorAll('etcd-scope')].at(%d)", n)
}

func figureIsAlive(n int) string {
	return "Boolean(" + guideFigure(n) + ".shadowRoot?.querySelector('[data-reset]:enabled'))"
}

// awaitFigure scrolls to a figure and waits until it has come alive.
func (s scope) awaitFigure(n int) {
	s.t.Helper()
	drive.Eval[bool](s.Page, "("+guideFigure(n)+".scrollIntoView({block: 'center'}), true)")
	s.Wait("the figure to come alive", figureIsAlive(n))
}

func TestGuideFiguresComeAliveInPlace(t *testing.T) {
	t.Parallel()
	for page, setting := range map[string]drive.Setting{"quorum.html": {}, "vi/errors/no-leader.html": {Phone: true}} {
		t.Run(page, func(t *testing.T) {
			// Figures start when they come into view, so nothing is in view until the test says so.
			setting.Before = `const observe = IntersectionObserver.prototype.observe, held = [];
				IntersectionObserver.prototype.observe = function (target) { held.push([this, target]); };
				window.release = () => {
					IntersectionObserver.prototype.observe = observe;
					return held.map(([observer, target]) => observer.observe(target)).length;
				};`
			s := scope{chromium.Open(t, site.URL+"guide/"+page, setting), t}
			const boxes = `document.fonts.ready.then(() => [...document.querySelectorAll('etcd-scope, h2')].map(e => {
				const box = e.getBoundingClientRect();
				return [box.left, box.top + scrollY, box.width, box.height].map(Math.round);
			}).join(' '))`
			s.See("etcd-scope .etcd-figure", "")
			s.Wait("the whole page to be laid out", "!document.querySelector('.g-arriving .g-text > :not(.g-arrived)')")
			before := drive.Eval[string](s.Page, boxes)
			if drive.Eval[bool](s.Page, figureIsAlive(0)) {
				t.Fatal("the figure came alive before it was measured")
			}
			for n := range drive.Eval[int](s.Page, "release()") {
				s.awaitFigure(n)
			}
			if after := drive.Eval[string](s.Page, boxes); after != before {
				t.Errorf("the figures and headings moved from\n%s to\n%s", before, after)
			}
		})
	}
}

func TestGuideKeepsAPressFromBeforeItsPreviews(t *testing.T) {
	t.Parallel()
	p := chromium.Open(t, site.URL+"guide/errors/member-permanently-removed.html", drive.Setting{Before: `
		AbortSignal.timeout = () => new AbortController().signal;
		const released = new Promise(done => { window.release = done; }), get = fetch;
		window.fetch = (url, ...rest) => Promise.resolve(/previews/.test(url) && released).then(() => get(url, ...rest));`})
	p.Wait("the prerendered button", "document.querySelector('[data-step]:enabled')")
	drive.Eval[bool](p, "(document.querySelector('[data-step]').focus(), true)")
	p.Press(kb.Enter)
	p.Wait("the button to wait", "document.querySelector('[data-step][aria-busy]')")
	drive.Eval[bool](p, "(release(), true)")
	p.Wait("the live figure to have the press and the focus", `(root => !root.querySelector('.ef-preview') &&
		root.querySelector('.ef-done:focus') && root.textContent.includes('n3 has a new ID'))(`+guideFigure(0)+".shadowRoot)")
}

func TestGuideSearchAndLinks(t *testing.T) {
	t.Parallel()
	s := scope{chromium.Open(t, site.URL+"guide/vi/errors/", drive.Setting{}), t}
	const indexLoaded = "performance.getEntriesByType('resource').some(r => r.name.includes('search'))"
	s.See("h1", "Khắc phục")
	if drive.Eval[bool](s.Page, indexLoaded) {
		t.Error("search was loaded before anyone asked for it")
	}
	s.Press("/")
	s.Press("DONG HO lech") // no diacritics, and d for đ
	s.See("#search li:first-child b", "Đồng hồ")
	s.Press(kb.Escape)
	s.Press("/")
	s.Press("rpc error: code = Unavailable desc = etcdserver: leader changed")
	s.See("#search li:first-child b", "etcdserver: leader changed")
	s.Press(kb.ArrowDown + kb.Enter)
	s.See("h1", "etcdserver: leader changed")

	s.Click(".site-language summary")
	s.ClickText(".site-language a", "English")
	s.ClickText(".site-links a", "Lessons")
	s.See(".course", "Which side of a network partition")
	s.ClickText(".site-links a", "Guide")
	s.See("h1", "How etcd works")
}

func TestGuideForwardsToARecipe(t *testing.T) {
	t.Parallel()
	s := scope{chromium.Open(t, site.URL+"guide/recipes.html#restore", drive.Setting{Phone: true}), t}
	s.See("h1", "Restore from a backup")
	s.See("#step-1", "On one host only")
	s.See(".g-output", "REVISION=")
	if drive.Eval[bool](s.Page, "document.documentElement.scrollWidth > document.documentElement.clientWidth") {
		t.Error("the page scrolls sideways")
	}
	s.ClickText("main a", "Set up etcdctl first.")
	s.See("#setup", "Before you start")
}

func TestGuideFiguresFitAPhone(t *testing.T) {
	t.Parallel()
	// The prerendered figures are the same size as the live ones, so none has to start.
	setting := drive.Setting{Phone: true, Before: "IntersectionObserver.prototype.observe = () => {};"}
	for _, dir := range []string{"guide/", "guide/vi/"} {
		s := scope{chromium.Open(t, site.URL+dir+"errors/", setting), t}
		s.See("main", "no leader")
		pages := drive.Eval[[]string](s.Page, `[...new Set([...document.querySelectorAll('#contents a, main a')]
			.filter(a => !a.closest('.site-header') && a.href.startsWith(new URL('..', location))).map(a => a.pathname))]`)
		if len(pages) < 60 {
			t.Fatalf("chapters or error pages are missing from %v", pages)
		}
		for _, page := range pages {
			tooTall := drive.Eval[[]string](s.Page, fmt.Sprintf(`fetch(%q).then(r => r.text()).then(async html => {
				const main = document.querySelector('main'), box = e => e.getBoundingClientRect();
				main.innerHTML = new DOMParser().parseFromString(html, 'text/html').querySelector('main').innerHTML;
				await document.fonts.ready;
				const room = innerHeight - box(document.querySelector('.site-header')).height;
				return [...main.querySelectorAll('.g-figure')]
					.filter(f => box(f.querySelector('.ef-bar')).bottom - box(f).top > room)
					.map(f => f.id);
			})`, page))
			if len(tooTall) > 0 {
				t.Errorf("%s: the picture and the controls of %v do not fit on the screen together", page, tooTall)
			}
		}
	}
}

func TestGuideOpensOnARunningCluster(t *testing.T) {
	t.Parallel()
	s := scope{chromium.Open(t, site.URL+"guide/", drive.Setting{}), t}
	s.awaitFigure(0)
	s.Wait("the figure to scale by itself", guideFigure(0)+".shadowRoot.textContent.includes('--replicas=3')")
}
