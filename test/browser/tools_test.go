package browser

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// openTool opens Diagnose, the snapshot inspector or the planner, given a path such as "planner/#plan=size=small".
func openTool(t *testing.T, page string, setting drive.Setting) scope {
	t.Helper()
	return scope{chromium.Open(t, site.URL+page, setting), t}
}

// toolHost serves the site, records what it is asked for, and can delay or refuse the binaries.
type toolHost struct {
	url      string
	requests sync.Map
	refuses  atomic.Bool
	release  func() // lets the binaries through
}

func newToolHost(t *testing.T) *toolHost {
	released := make(chan struct{})
	host := &toolHost{release: sync.OnceFunc(func() { close(released) })}
	target, _ := url.Parse(site.URL)
	proxy := httputil.NewSingleHostReverseProxy(target)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		host.requests.Store(r.Method+" "+r.RequestURI, true)
		if path.Ext(r.URL.Path) == ".wasm" {
			<-released
			if host.refuses.Load() {
				w.WriteHeader(http.StatusServiceUnavailable)
				return
			}
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	t.Cleanup(host.release)
	host.url = server.URL + "/"
	return host
}

func (h *toolHost) binaries() string {
	var names []string
	for request := range h.requests.Range {
		if name := path.Base(request.(string)); path.Ext(name) == ".wasm" {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

// checkPrivate fails if secrets have reached the address, the history or storage, or if anything but the site's own
// files was requested.
func (h *toolHost) checkPrivate(s scope, secrets string) {
	s.t.Helper()
	kept := drive.Eval[string](s.Page, `indexedDB.databases().then(databases => JSON.stringify(
		[history.state, { ...localStorage }, { ...sessionStorage }, document.cookie, databases]))`)
	if kept != `[null,{},{},"",[]]` {
		s.t.Errorf("the page has stored %s", kept)
	}

	secret := regexp.MustCompile(secrets)
	if entry := drive.Eval[string](s.Page, "location.href + document.title + window.name"); secret.MatchString(entry) {
		s.t.Errorf("the history has %s", entry)
	}
	ownFile := regexp.MustCompile(`^GET /(\w+/|[\w.-]+\.(js|css|wasm|svg|woff2|html))$`)
	for request := range h.requests.Range {
		if !ownFile.MatchString(request.(string)) || secret.MatchString(request.(string)) {
			s.t.Errorf("an unexpected request: %s", request)
		}
	}
}

// travel presses Back or Forward, and waits for the other history entry. Only a wait survives the loss of its page.
func (s scope) travel(entries int) {
	s.t.Helper()
	drive.Eval[bool](s.Page, `window.leaving = 'soon',
		['popstate', 'pageshow'].forEach(type => addEventListener(type, () => { leaving = ''; })), true`)
	s.Wait("the other entry", `(window.leaving === 'soon' && (leaving = 'now', history.go(`+strconv.Itoa(entries)+`)),
		!window.leaving)`)
}

func (s scope) asksBeforeLeaving() bool {
	return drive.Eval[bool](s.Page, "!dispatchEvent(new Event('beforeunload', { cancelable: true }))")
}

// toolUses has a first use of each tool, and the answer to it.
var toolUses = []struct {
	page, binaries string
	use            func(scope)
	answer         string // a selector
	english        string
	vietnamese     string
}{
	{"diagnose", "diagnose.wasm", func(s scope) { s.ClickText(".samples button", "Requests are slow") },
		"#diagnose-verdict", "disk is too slow", "quá chậm"},
	{"snapshot", "snapshot-sha256.wasm snapshot.wasm", func(s scope) { s.Click("#snapshot-sample") },
		".snap-finding", "53% of this database", "chiếm 53%"},
	{"planner", "app.wasm", func(s scope) {
		s.ClickText("#plan-sizes button", "Small")
		s.Type("#plan-nodes", "2k\t")
	}, "#plan-result .recommended", "2,000 nodes, 40,000 pods", "40.000"},
}

func TestToolsAnswerInputThatCameBeforeTheirBinary(t *testing.T) {
	t.Parallel()
	for _, tool := range toolUses {
		t.Run(tool.page, func(t *testing.T) {
			host := newToolHost(t)
			s := scope{chromium.Open(t, host.url+tool.page+"/", drive.Setting{RealTime: true}), t}
			tool.use(s)
			s.See("#tool-progress", "Loading the")

			host.release()
			s.See(tool.answer, tool.english)
			s.Gone("#tool-progress", "")
			if got := host.binaries(); got != tool.binaries {
				t.Errorf("the page loaded %s, want %s", got, tool.binaries)
			}
		})
	}
}

func TestToolsKeepTheirInputAfterAFailedDownload(t *testing.T) {
	t.Parallel()
	for _, tool := range toolUses {
		t.Run(tool.page, func(t *testing.T) {
			host := newToolHost(t)
			host.refuses.Store(true)
			s := scope{chromium.Open(t, host.url+tool.page+"/", drive.Setting{RealTime: true}), t}
			s.Expect("503")
			tool.use(s)
			host.release()
			s.See("#tool-error", "Loading failed")

			host.refuses.Store(false)
			s.Click("#tool-retry")
			s.See(tool.answer, tool.english)
			s.Gone("#tool-error", "")
		})
	}
}

func TestToolsTranslateTheirAnswer(t *testing.T) {
	t.Parallel()
	for _, tool := range toolUses {
		t.Run(tool.page, func(t *testing.T) {
			s := openTool(t, tool.page+"/", drive.Setting{})
			tool.use(s)
			s.See(tool.answer, tool.english)
			for _, next := range [][2]string{{"vi", tool.vietnamese}, {"en", tool.english}} {
				s.Click(".site-language summary")
				s.Click(".site-language [data-language=" + next[0] + "]")
				s.See(tool.answer, next[1])
			}
		})
	}
}
