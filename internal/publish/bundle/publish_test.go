package bundle

import (
	"bytes"
	"io"
	"io/fs"
	"maps"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/pages"
)

// mustPublish publishes the home page, the embed and stand-ins for the rest, with the given browser binary.
func mustPublish(t *testing.T, wasm string) (dir string, read func(name string) string) {
	t.Helper()
	const root = "../../.."
	b, err := frontend.Build(root, frontend.Published, map[string][]byte{"app.wasm": []byte(wasm), "snapshot.wasm": {1}})
	if err != nil {
		t.Fatal(err)
	}
	site, err := pages.New(os.DirFS(root), b)
	if err != nil {
		t.Fatal(err)
	}
	d := &Draft{bundle: b, files: maps.Clone(b.Files)}
	for _, name := range []string{"guide/vi/a.html", "guide/a.png", "en.previews.json", "snapshot/index.html",
		"editor/index.html", "play/index.html", "play/frame.html", "exercises/index.html", "exercises/frame.html"} {
		d.files[name] = []byte("content")
	}
	for _, name := range []string{"index.html", "embed.html", "lessons/S1.txt"} {
		d.files[name], err = site.File(name)
		if err != nil {
			t.Fatal(err)
		}
	}
	dir = t.TempDir()
	if err := d.Publish(dir, "", 1); err != nil {
		t.Fatal(err)
	}
	return dir, func(name string) string {
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		return string(data)
	}
}

var bootName = regexp.MustCompile(`boot\.[0-9a-f]{10}\.js`)

func TestTheServiceWorkerListsWhatIsNeededOffline(t *testing.T) {
	_, one := mustPublish(t, "one")
	_, two := mustPublish(t, "two")
	worker := one("offline.js")
	if worker == two("offline.js") {
		t.Error("a new browser binary did not renew the service worker")
	}
	for pattern, want := range map[string]bool{
		bootName.FindString(one("index.html")): true, "lessons/S1.txt": true, "guide/vi/a.html": true,
		"snapshot/index.html": true, `\.png`: false, `previews\.json`: false, `snapshot\.\w+\.wasm`: false,
	} {
		if got := regexp.MustCompile(pattern).MatchString(worker); got != want {
			t.Errorf("%s is listed: %t", pattern, got)
		}
	}
}

func TestAFileIsKeptOfflineOnlyForItsReaders(t *testing.T) {
	for name, want := range map[string]string{
		"vi.0123456789.po": "vi", "guide/vi/quorum.html": "vi", "guide/vi/search.json": "vi", "lessons/vi/S1.txt": "vi",
		"guide/quorum.html": "en", "guide/errors/index.html": "en", "lessons/en/S1.txt": "en",
		"lessons/S1.txt": "", "lessons/S1/index.html": "", "lessons/quiz/key.txt": "", "docs/using.html": "",
		"guide.0123456789.js": "", "index.html": "",
	} {
		if got := languageOf(name); got != want {
			t.Errorf("%s is for the readers of %q, want %q", name, got, want)
		}
	}
}

func TestStaticHostsGetThePolicy(t *testing.T) {
	_, read := mustPublish(t, "wasm")
	for _, page := range []string{"index.html", "embed.html"} {
		if !strings.Contains(read(page), `<meta http-equiv="Content-Security-Policy" content="default-src 'self'`) {
			t.Errorf("%s has no policy: %s", page, read(page))
		}
	}
	headers := read("_headers")
	for _, want := range []string{"/*\n  Content-Security-Policy: default-src 'self'",
		"\n  Access-Control-Allow-Origin: *\n/\n  X-Frame-Options: SAMEORIGIN"} {
		if !strings.Contains(headers, want) {
			t.Errorf("%q is missing from:\n%s", want, headers)
		}
	}
	if strings.Contains(headers, "/embed\n") || strings.Contains(headers, "/embed.html") ||
		strings.Contains(headers, "offline") {
		t.Errorf("embed.html must stay frameable, and the service worker must not be cached:\n%s", headers)
	}
}

// rulesFor returns the lines of a _headers file that apply to a path.
func rulesFor(headers, path string) (lines string) {
	wildcards := strings.NewReplacer(`\*`, ".*", ":id", "[^/]+")
	applies := false
	for line := range strings.Lines(headers) {
		if pattern := strings.TrimSpace(line); line[0] == '/' {
			applies = regexp.MustCompile("^" + wildcards.Replace(regexp.QuoteMeta(pattern)) + "$").MatchString(path)
		} else if applies {
			lines += line
		}
	}
	return lines
}

func TestStaticHostsFrameAndCacheAsOurServerDoes(t *testing.T) {
	dir, read := mustPublish(t, "wasm")
	headers := read("_headers")
	if rules := strings.Count("\n"+headers, "\n/"); rules > maxHeaderRules/2 {
		t.Errorf("%d rules leave too little room below Cloudflare's limit", rules)
	}

	files := os.DirFS(dir)
	names, _ := fs.Glob(files, "*")
	nested, _ := fs.Glob(files, "*/*.html")
	for _, name := range append(names, nested...) {
		if extension := filepath.Ext(name); extension == "" || extension == ".br" || extension == ".gz" {
			continue
		}
		path := "/" + strings.TrimSuffix(name, "index.html")
		w := httptest.NewRecorder()
		assets.Files(files, nil).ServeHTTP(w, httptest.NewRequest("GET", path, nil))
		rules := rulesFor(headers, path)

		isImmutable := w.Header().Get("Cache-Control") == assets.CacheForever
		if times := strings.Count(rules, assets.CacheForever); times > 1 || (times == 1) != isImmutable {
			t.Errorf("%s is immutable: %t, but has:\n%s", path, isImmutable, rules)
		}
		isFrameable := strings.Contains(w.Header().Get("Content-Security-Policy"), "frame-ancestors *")
		if assets.IsPage(name) && strings.Contains(rules, "X-Frame-Options") == isFrameable {
			t.Errorf("%s may be framed: %t, but has:\n%s", path, isFrameable, rules)
		}
	}
}

func TestPublishedSiteIsServedCompressedAndCached(t *testing.T) {
	dir, read := mustPublish(t, "wasm")
	boot := bootName.FindString(read("index.html"))
	get := func(name, accepted string) *httptest.ResponseRecorder {
		r, w := httptest.NewRequest("GET", "/"+name, nil), httptest.NewRecorder()
		r.Header.Set("Accept-Encoding", accepted)
		assets.Files(os.DirFS(dir), nil).ServeHTTP(w, r)
		return w
	}
	for accepted, want := range map[string]string{
		"gzip, br": "br", "gzip, deflate": "gzip", "br;q=0, gzip;q=0.5": "gzip", "": "",
	} {
		if h := get(boot, accepted).Header(); h.Get("Content-Encoding") != want || h.Get("Content-Length") == "" ||
			h.Get("Cache-Control") != assets.CacheForever {
			t.Errorf("Accept-Encoding %q: %v", accepted, h)
		}
	}
	if got, err := io.ReadAll(brotli.NewReader(get(boot, "br").Body)); !bytes.Equal(got, []byte(read(boot))) {
		t.Errorf("the Brotli copy holds %q: %v", got, err)
	}
	if h := get("offline.js", "").Header(); h.Get("Cache-Control") != "no-cache" {
		t.Errorf("a file without a hash in its name: %v", h)
	}
}
