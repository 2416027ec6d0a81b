package bundle

import (
	"bytes"
	"io"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
)

// published publishes a small site with the given browser binary, and returns its directory.
func published(t *testing.T, wasm string, more map[string]string) (dir string, err error) {
	t.Helper()
	files := fstest.MapFS{}
	for _, set := range []map[string]string{{
		"index.html":      `<meta charset="utf-8"><body data-offline=""><script src="boot.js" data-bytes=""></script>`,
		"boot.js":         `load('app.wasm', "embed.html")`,
		"app.wasm":        wasm,
		"embed.html":      `<meta charset="utf-8">`,
		"offline.js":      `const files = [], version = '';`,
		"guide/vi/a.html": `<script src="../../boot.js"></script><p title="boot.js">`,
		"guide/a.png":     "image",
		"snapshot.wasm":   "only for those who open one",
		"notices.txt":     "licenses",
		"sitemap.xml":     "<urlset/>",
		"lessons/S1.txt":  "lesson",
	}, more} {
		for name, text := range set {
			files[name] = &fstest.MapFile{Data: []byte(text)}
		}
	}
	dir = t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir, Publish(dir, 1)
}

func mustPublish(t *testing.T, wasm string) (dir string, read func(name string) string) {
	t.Helper()
	dir, err := published(t, wasm, nil)
	if err != nil {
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

func TestNamesChangeWithWhatAFileRefersTo(t *testing.T) {
	_, one := mustPublish(t, "one")
	_, two := mustPublish(t, "two")
	boot := bootName.FindString(one("index.html"))
	if boot == bootName.FindString(two("index.html")) || one("offline.js") == two("offline.js") {
		t.Error("a new browser binary did not rename the script that loads it, or renew the service worker")
	}
	if !regexp.MustCompile(`^load\("app\.[0-9a-f]{10}\.wasm","embed.html"\);\n$`).MatchString(one(boot)) {
		t.Errorf("the script is %s", one(boot))
	}
	if worker := one("offline.js"); !strings.Contains(worker, boot) || !strings.Contains(worker, "lessons/S1.txt") ||
		!strings.Contains(worker, "guide/vi/a.html") || strings.Contains(worker, ".png") ||
		strings.Contains(worker, "snapshot") {
		t.Errorf("the service worker is %s", worker)
	}
	if page := one("guide/vi/a.html"); page != `<script src="../../`+boot+`"></script><p title="boot.js">` {
		t.Errorf("a page in a directory is %s", page)
	}
	one("sitemap.xml") // Crawlers know this name.
	one("notices.txt") // The npm package and the manual know this one.
}

func TestFilesThatReferToEachOtherAreAnError(t *testing.T) {
	if _, err := published(t, "", map[string]string{"a.js": `'b.js'`, "b.js": `'a.js'`}); err == nil {
		t.Error("no error")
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
		"\n  Access-Control-Allow-Origin: *\n/\n  X-Frame-Options: SAMEORIGIN",
		bootName.FindString(read("index.html")) + "\n  Cache-Control: public, max-age=31536000, immutable"} {
		if !strings.Contains(headers, want) {
			t.Errorf("%q is missing from:\n%s", want, headers)
		}
	}
	if strings.Contains(headers, "embed") || strings.Contains(headers, "offline") {
		t.Errorf("embed.html must stay frameable, and the service worker must not be cached:\n%s", headers)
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
