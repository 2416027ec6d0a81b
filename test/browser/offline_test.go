package browser

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

const isKept = "navigator.serviceWorker.ready.then(r => r.active.state === 'activated')"

// servePublished serves the published site. Asked reports whether any request so far had a text in its path.
func servePublished(t *testing.T) (host *httptest.Server, asked func(part string) bool) {
	t.Helper()
	dir, err := site.Published()
	if err != nil {
		t.Fatal(err)
	}
	var paths sync.Map
	files := http.FileServer(http.Dir(dir))
	host = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		paths.Store(r.URL.Path, true)
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(host.Close)

	return host, func(part string) bool {
		for path := range paths.Range {
			if strings.Contains(path.(string), part) {
				return true
			}
		}
		return false
	}
}

func TestOnlyTheReadersLanguageIsKeptOffline(t *testing.T) {
	t.Parallel()
	host, asked := servePublished(t)
	s := firstVisit(t, host.URL+"/", drive.Setting{})
	s.Wait("the site to be kept", isKept)
	if !asked("/lessons/en/S1.txt") || asked("/vi/") || asked(".po") {
		t.Errorf("English is fetched: %t; Vietnamese: %t", asked("/lessons/en/S1.txt"), asked("/vi/") || asked(".po"))
	}

	s.speak("vi", "vi")
	s.Wait("the translation to be kept", `navigator.serviceWorker.ready.then(({ active }) =>
		active.scriptURL.endsWith('=vi') && active.state === 'activated')`)
	s.goOffline(host)
	s.Reload()
	s.See(".fs-buttons", "Chia mạng")
	s.experiment("write")
	s.See(".fs-heading", "an toàn khi đa số")
}

func TestAVietnameseReaderNeedsNoEnglishOffline(t *testing.T) {
	t.Parallel()
	host, asked := servePublished(t)
	s := firstVisit(t, host.URL+"/", drive.Setting{Before: "localStorage['etcdscope.language'] = 'vi';"})
	s.Wait("the site to be kept", isKept)
	if asked("/lessons/en/") {
		t.Error("the English lessons were fetched")
	}

	s.goOffline(host)
	s.Expect("/embed.html") // A lesson asks the host whether there is a newer build.
	s.Go(host.URL + "/lessons/S1/")
	s.awaitCluster()
	s.See(".options button", "thành viên")
}

func TestNothingIsFetchedAheadForAReaderWhoSavesData(t *testing.T) {
	t.Parallel()
	host, asked := servePublished(t)
	s := firstVisit(t, host.URL+"/", drive.Setting{
		Before: "Object.defineProperty(navigator, 'connection', { value: { saveData: true } });"})
	s.experiment("write")
	if drive.Eval[bool](s.Page, "'etcdscopeModule' in window") {
		t.Error("the engine is fetched before anything needs it")
	}

	s.Click("[data-do=controls]")
	s.awaitCluster()
	if drive.Eval[int](s.Page, "navigator.serviceWorker.getRegistrations().then(all => all.length)") > 0 ||
		asked("offline.js") {
		t.Error("the service worker was started")
	}
}
