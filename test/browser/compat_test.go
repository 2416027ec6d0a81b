package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// compatCorpus holds what the page of the baseline commit wrote: see test/compat/README.md.
const compatCorpus = "../compat/testdata/9bb85aa4/"

func compatFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(compatCorpus + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// compatOpen opens the page in a profile whose storage is filled from a dump in the format of storage.json.
func compatOpen(t *testing.T, dump, fragment string, setting drive.Setting) scope {
	t.Helper()
	// The page makes the database if it does not exist, so the dump goes in from the embed, which has no storage.
	s := scope{chromium.Open(t, site.URL+"embed.html", setting), t}
	s.awaitCluster()
	drive.Eval[bool](s.Page, fmt.Sprintf(`new Promise((done) => {
		const dump = %s, { name, version, store, records } = dump.indexedDB;
		Object.assign(localStorage, dump.localStorage);
		const request = indexedDB.open(name, version);
		request.onupgradeneeded = () => {
			const made = request.result.createObjectStore(store);
			for (const [key, value] of Object.entries(records)) made.put(value, key);
		};
		request.onsuccess = () => { request.result.close(); done(true); };
	})`, dump))
	s.Go(site.URL + fragment)
	s.awaitCluster()
	return s
}

func TestCompatStorageOpens(t *testing.T) {
	t.Parallel()
	s := compatOpen(t, compatFile(t, "storage.json"), "", drive.Setting{})
	s.Wait("the dark theme", `document.documentElement.dataset.theme === 'dark'`)
	s.choose("run", "runs")
	const rows = `[...document.querySelectorAll('#dlg-runs li')]`
	s.Wait("all four runs", rows+`.length === 4`)
	s.wants(drive.Eval[string](s.Page,
		rows+`.find((li) => li.querySelector('input').value === 'My first write').querySelector('button').dataset.a`))
	s.See("#transport .time", "1.500")
	s.See("#app[data-view=keys] #scene", "/config/color")
	s.view("cluster")
	s.becomes("n2", "down")

	s.navigate("lessons/")
	s.See(doneCard, "How long is etcd down when the leader crashes?") // S2 was merged into it.
	s.followLink("My results")
	s.See(".scores", "7 of 12")
	s.Press(kb.Escape)
	s.wants("take S4")
	s.See("#transport .time", "0.900")
	s.See("#banner", "This lesson has been rewritten")
	s.Wait("the stored partition", `history.state.etcdscope.includes('split+n1,c1')`)
	s.wants("take S4")
	s.See("#app[data-directed=true] .question", "")
	s.wants("take " + strings.TrimSpace(drive.Eval[string](s.Page, `localStorage['etcdscope.own']`)))
	s.See(".lesson h2", "Who leads next?")
}

func TestCompatLinksToPagesOpen(t *testing.T) {
	t.Parallel()
	want := map[string][2]string{
		"results": {".scores", "7 of 12"}, "lesson": {"#drawer .question", ""},
		"plan": {"#plan-result", "For 50 nodes"}, "own": {".lesson h2", "Who leads next?"},
	}
	for line := range strings.Lines(compatFile(t, "pages.txt")) {
		kind, fragment, _ := strings.Cut(strings.TrimSpace(line), " ")
		t.Run(kind, func(t *testing.T) {
			s := scope{chromium.Open(t, site.URL+fragment, drive.Setting{}), t}
			s.See(want[kind][0], want[kind][1])
			if kind == "plan" && s.value("plan-nodes") != "50" {
				t.Errorf("the plan has %s nodes", s.value("plan-nodes"))
			}
		})
	}
}

// TestCompatEmbeddingPage runs the steps of host.js. The page shares an origin with the site, so that it can look into
// the frames; embed_test.go covers other origins.
func TestCompatEmbeddingPage(t *testing.T) {
	t.Parallel()
	target, err := url.Parse(site.URL)
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle("/", &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }})

	for _, name := range []string{"/host.html", "/host.js", "/scenarios.json"} {
		mux.Handle(name, http.FileServer(http.Dir(compatCorpus)))
	}
	host := httptest.NewServer(mux)
	t.Cleanup(host.Close)
	p := chromium.Open(t, host.URL+"/host.html", drive.Setting{})
	for _, step := range []string{"attributes", "methods", "events", "playback", "lesson", "plainFrame"} {
		drive.Eval[bool](p, fmt.Sprintf(`(window.outcome = '',
			steps.%s().then(() => 'ok', (e) => e.message).then((text) => { window.outcome = text; }), true)`, step))
		p.Wait("the step "+step, `(document.body.firstChild.data = 'waiting for ' + window.waitingFor, outcome)`)
		if outcome := drive.Eval[string](p, "outcome"); outcome != "ok" {
			t.Fatalf("%s: %s", step, outcome)
		}
	}
}
