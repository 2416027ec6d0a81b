package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestFiguresSayWhyTheyCannotLoad(t *testing.T) {
	t.Parallel()
	const (
		script = "script-src HOST 'wasm-unsafe-eval'"
		figure = `<etcd-scope id="one" view="keys">put a 1</etcd-scope>`
	)
	for name, c := range map[string]struct {
		policy, missing, element, want string
		noCORS                         bool
	}{
		"no CORS": {noCORS: true, element: figure, want: "HOST must send this CORS header"},
		"no CORS, with a fallback": {noCORS: true, want: "Access-Control-Allow-Origin",
			element: `<etcd-scope id="one" view="keys" script="put a 1"><p>A picture</p></etcd-scope>`},
		"no worker":      {policy: script + "; worker-src 'self'", element: figure, want: "default-src.\nworker-src blob:"},
		"no WebAssembly": {policy: "script-src HOST; worker-src blob:", element: figure, want: "default-src.\n" + script},
		"no requests": {policy: script + "; default-src 'none'", element: figure,
			want: "default-src.\nconnect-src HOST;\nworker-src blob:;\nfont-src HOST"},
		"no frame": {policy: script + "; frame-src 'none'", element: `<etcd-scope id="one"></etcd-scope>`,
			want: "default-src.\nframe-src HOST"},
		"Trusted Types": {policy: "require-trusted-types-for 'script'", element: figure,
			want: "requires Trusted Types"},
		"no engine": {missing: "app.wasm", element: figure, want: "app.wasm: the server answered 404"},
		"no module": {missing: "figure.js", element: figure, want: "figure.js responded with 404"},
	} {
		t.Run(name, func(t *testing.T) {
			target, err := url.Parse(site.URL)
			if err != nil {
				t.Fatal(err)
			}
			proxy := httputil.NewSingleHostReverseProxy(target)
			proxy.ModifyResponse = func(r *http.Response) error {
				if c.noCORS {
					r.Header.Del("Access-Control-Allow-Origin")
				}
				if path.Base(r.Request.URL.Path) == c.missing {
					r.StatusCode = http.StatusNotFound
				}
				return nil
			}
			files := httptest.NewServer(proxy)
			t.Cleanup(files.Close)
			page := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Security-Policy", strings.ReplaceAll(c.policy, "HOST", files.URL))
				_, _ = fmt.Fprintf(w, `<!doctype html><script src="%s/etcd-scope.js" defer></script>%s`, files.URL, c.element)
			}))
			t.Cleanup(page.Close)

			p := chromium.Blank(t, drive.Setting{Before: figureHelpers})
			p.Expect("") // The browser logs the same failures.
			p.Go(page.URL)
			if name == "Trusted Types" && !drive.Eval[bool](p, "'trustedTypes' in window") {
				t.Skip("this browser has no Trusted Types")
			}
			p.Wait("an error event", "events.some(e => e.kind === 'error')")
			p.Wait("a visible message", "part(one, '[role=alert]')?.offsetHeight > 20")
			got := drive.Eval[string](p, "part(one, '[role=alert]').textContent")
			if want := strings.ReplaceAll(c.want, "HOST", files.URL); !strings.Contains(got, want) {
				t.Errorf("the box says %q, want %q", got, want)
			}
		})
	}
}
