package browser

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var scriptHash = regexp.MustCompile(`[0-9a-f]{10}\.js\b|[0-9a-f]{10}';`)

// reverseHashes renames every script, and the service worker's cache. Applying it twice restores the names.
func reverseHashes(text []byte) []byte {
	return scriptHash.ReplaceAllFunc(text, func(match []byte) []byte {
		renamed := bytes.Clone(match)
		slices.Reverse(renamed[:10])
		return renamed
	})
}

// replaceableSite serves the published site with the caching of GitHub Pages. After replace, it looks like another
// build: its scripts have new names, and the old ones are gone.
func replaceableSite(t *testing.T) (host *httptest.Server, replace func()) {
	t.Helper()
	dir, err := site.Published()
	if err != nil {
		t.Fatal(err)
	}
	var replaced atomic.Bool
	host = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := path.Clean(r.URL.Path)
		if strings.HasSuffix(r.URL.Path, "/") {
			name = path.Join(name, "index.html")
		}
		renaming := replaced.Load() && (path.Ext(name) == ".js" || path.Ext(name) == ".html")
		if renaming {
			name = string(reverseHashes([]byte(name)))
		}
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			http.NotFound(w, r)
			return
		}
		if renaming {
			content = reverseHashes(content)
		}
		w.Header().Set("Cache-Control", "max-age=600")
		w.Header().Set("Access-Control-Allow-Origin", "*")
		http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
	}))
	t.Cleanup(host.Close)
	return host, func() { replaced.Store(true) }
}

func TestCompatReloadGetsTheNewBuild(t *testing.T) {
	t.Parallel()
	const bootScript = `document.querySelector('script[src*=boot]').src`
	host, replace := replaceableSite(t)
	s := scope{chromium.Open(t, host.URL+"/"+three, drive.Setting{}), t}
	s.Wait("the service worker", "navigator.serviceWorker.ready.then(r => r.active.state === 'activated')")
	oldTab := scope{chromium.Open(t, host.URL+"/"+three, drive.Setting{Beside: s.Page}), t}
	oldTab.awaitCluster()
	oldBuild := drive.Eval[string](oldTab.Page, "window.firstWorker = navigator.serviceWorker.controller, "+bootScript)

	replace()
	s.Reload()
	if drive.Eval[string](s.Page, bootScript) == oldBuild {
		t.Fatal("a reload keeps the old build")
	}
	drive.Eval[bool](s.Page, "navigator.serviceWorker.ready.then(r => r.update()).then(() => true)")
	oldTab.Wait("the new service worker",
		"(worker => worker !== firstWorker && worker.state === 'activated')(navigator.serviceWorker.controller)")
	drive.Eval[bool](oldTab.Page, "document.dispatchEvent(new Event('visibilitychange'))")
	oldTab.See("#update", "A new version")
	oldTab.wants("class")
	oldTab.See("dialog[open] button", "Open a class")

	s.awaitCluster()
	s.goOffline(host)
	s.Reload()
	s.awaitCluster()
	if drive.Eval[string](s.Page, bootScript) == oldBuild {
		t.Error("the old build is back when there is no network")
	}
}

// Without a service worker, as under `etcdscope serve`, an old tab cannot get the scripts that it has not loaded yet.
func TestCompatOldTabOffersAReload(t *testing.T) {
	t.Parallel()
	host, replace := replaceableSite(t)
	setting := drive.Setting{Before: "delete Navigator.prototype.serviceWorker;"}
	s := scope{chromium.Open(t, host.URL+"/"+three+"&t=1000000", setting), t}
	s.Expect("404")
	s.Expect("MIME type") // of the error page
	s.awaitCluster()

	replace()
	for _, intent := range []string{"class", "extra quiz en", "extra edit"} {
		s.wants(intent)
		s.See("#banner", "reload the page and get the new version")
		s.Click("#banner button")
		s.Click("#update-later")
		s.Gone("#update", "")
	}

	s.wants("class")
	s.See("#banner", "reload the page")
	s.command("crash n2")
	s.becomes("n2", "down")
	s.Click("#update-reload")
	s.Wait("the reload", "performance.getEntriesByType('navigation')[0].type === 'reload'")
	s.awaitCluster()
	s.becomes("n2", "down")
	s.wants("class")
	s.See("dialog[open] button", "Open a class")
}

func TestCompatOldGuideSearchOffersAReload(t *testing.T) {
	t.Parallel()
	p := chromium.Open(t, site.URL+"guide/errors/", drive.Setting{})
	p.Expect("404")

	drive.Eval[bool](p, "(window.fetch = fetch.bind(window, 'of-an-old-build.json'), true)")
	p.Press("/")
	p.ClickText("#search [role=status] button", "Reload")
	p.Wait("the reload", "performance.getEntriesByType('navigation')[0].type === 'reload'")
	p.Wait("the scripts", "document.readyState === 'complete'")
	p.Press("/")
	p.Press("etcdserver: leader changed")
	p.See("#search li:first-child b", "etcdserver: leader changed")
}

func TestCompatOldFigureOffersAReload(t *testing.T) {
	t.Parallel()
	host, replace := replaceableSite(t)
	article := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, `<!doctype html><script src="%s/etcd-scope.js" defer></script>
			<etcd-scope id="one" view="keys" load="click">put color red</etcd-scope>`, host.URL)
	}))
	t.Cleanup(article.Close)
	p := chromium.Open(t, article.URL, drive.Setting{Before: figureHelpers})
	p.Expect("") // The browser logs each missing file.
	p.Wait("the element", "one.shadowRoot")

	replace()
	drive.Eval[bool](p, "part(one, 'button').click(), true")
	p.Wait("the offer", "part(one, '.failure button')?.textContent === 'Reload the page'")

	p.Reload()
	p.Wait("the element", "one.shadowRoot")
	drive.Eval[bool](p, "part(one, 'button').click(), true")
	p.Wait("the figure", "part(one, '.etcd-figure')")
}

func TestCompatRewrittenDrillsOpenTheirRuns(t *testing.T) {
	t.Parallel()
	s := compatOpen(t, compatFile(t, "../e9c03cfa/storage.json"), three, drive.Setting{})
	for _, id := range []string{"O1", "O3"} {
		s.wants("take " + id)
		s.See("#banner", "This lesson has been rewritten")
		s.Wait("the run that was left", `history.state.etcdscope.includes('/app/note') && !/lesson|drills/.test(location)`)
		s.Gone("#drawer", "")

		// The drill now starts afresh. Interrupting its setup replaces it before it is ever painted, whatever the timing.
		s.wants("take " + id)
		s.See("#drawer", "Setting up the cluster")
		s.Gone("#banner", "rewritten")
		s.wants("open " + three)
		s.Gone("#drawer", "")
	}
}

func TestCompatAnswersStayWithTheirQuestions(t *testing.T) {
	t.Parallel()
	s := compatOpen(t, compatFile(t, "../e9c03cfa/storage.json"), three, drive.Setting{})
	for merged, into := range map[string]string{"D15": "D3", "F13": "F9", "T1": "T2", "T9": "F2"} {
		stored := "localStorage['etcdscope.lesson." + into + "']"
		drive.Eval[bool](s.Page, "delete "+stored)
		s.wants("take " + merged)
		s.See("#app[data-taking="+into+"] .question", "")
		s.Gone(".options [aria-pressed=true]", "")

		s.wants("lesson choose 1")
		s.wants("lesson on")
		s.Wait("the page to be stored", stored+" === '1 0'")
	}

	s.Reload()
	s.See(".where", "Step 1")
}

func TestCompatUnfinishedWorkContinues(t *testing.T) {
	t.Parallel()
	s := compatOpen(t, compatFile(t, "../f3611e96/storage.json"), "#lesson/O1", drive.Setting{})
	s.See("#app[data-drill=working] .where", "1 command")
	s.wants("extra quiz en")
	s.See("dialog[open]", "Question 4 of")
	s.Press(kb.Escape)
	s.wants("extra edit")
	s.Wait("the draft", `document.querySelectorAll('dialog[open] textarea')[1]?.value === 'An unfinished lesson'`)
	s.Press(kb.Escape)

	// Another seed stands for a level whose start has changed since it was left.
	drive.Eval[string](s.Page, `localStorage['etcdscope.lesson.G1'] =
		localStorage['etcdscope.lesson.G1'].replace('seed=5', 'seed=6')`)
	s.wants("take G1")
	s.See("#banner", "This lesson has been rewritten")
	s.Wait("the run that was left", `/seed=6.*crash.n1/.test(history.state.etcdscope)`)
}
