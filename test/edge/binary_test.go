package edge

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"os"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"
)

const (
	binaryName = "app.0123456789.wasm"
	// cacheForever is the Cache-Control that other hosts send for a file with a hash in its name.
	cacheForever = "public, max-age=31536000, immutable"
)

// oversizedSite returns a site whose browser binary exceeds Cloudflare's limit. Like Wrangler, the runtime refuses to
// start with such a file unless .assetsignore lists it.
func oversizedSite(t *testing.T) fstest.MapFS {
	t.Helper()
	binary := bytes.Repeat([]byte("\x00asm, and more than 25 MiB of it."), 1<<20)

	var br, gz bytes.Buffer
	brWriter := brotli.NewWriterLevel(&br, 1)
	gzWriter := gzip.NewWriter(&gz)
	gzWriter.Name = binaryName // This tells the stored copy from one that the runtime has compressed itself.
	_, err := io.MultiWriter(brWriter, gzWriter).Write(binary)
	if err := errors.Join(err, brWriter.Close(), gzWriter.Close()); err != nil {
		t.Fatal(err)
	}

	ignore, err := os.ReadFile("../../wasm/edge/.assetsignore")
	if err != nil {
		t.Fatal(err)
	}
	return fstest.MapFS{
		".assetsignore":            {Data: ignore},
		binaryName:                 {Data: binary},
		binaryName + ".br":         {Data: br.Bytes()},
		binaryName + ".gz":         {Data: gz.Bytes()},
		"snapshot.0123456789.wasm": {Data: []byte("a smaller binary")},
	}
}

// download returns the body as it was sent, without decompressing it.
func download(t *testing.T, method, url, acceptEncoding string) (*http.Response, []byte) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	if acceptEncoding != "" {
		request.Header.Set("Accept-Encoding", acceptEncoding)
	}
	client := http.Client{Transport: &http.Transport{DisableCompression: true, DisableKeepAlives: true}}
	res, err := client.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(res.Body)
	if err := errors.Join(err, res.Body.Close()); err != nil {
		t.Fatal(err)
	}
	return res, body
}

func checkBinaryHeaders(t *testing.T, res *http.Response, encoding string) {
	t.Helper()
	if res.StatusCode != http.StatusOK {
		t.Fatalf("%s: status %d", res.Request.Method, res.StatusCode)
	}
	for name, want := range map[string]string{
		"Content-Type": "application/wasm", "Content-Encoding": encoding, "Vary": "Accept-Encoding",
		"Cache-Control": cacheForever, "Access-Control-Allow-Origin": "*", "X-Content-Type-Options": "nosniff",
	} {
		if got := res.Header.Get(name); got != want {
			t.Errorf("%s: %s is %q, want %q", res.Request.Method, name, got, want)
		}
	}
}

func TestOversizedBinaryIsServedFromItsCompressedCopies(t *testing.T) {
	site := oversizedSite(t)
	dir := t.TempDir()
	if err := os.CopyFS(dir, site); err != nil {
		t.Fatal(err)
	}
	home, _ := launch(t, "migrate", dir)

	// The local runtime recompresses a response with the first encoding that the client lists, so br comes first here.
	for _, c := range []struct{ accepted, encoding, suffix string }{
		{"br, gzip", "br", ".br"},
		{"gzip, deflate", "gzip", ".gz"},
		{"br;q=0, gzip;q=0.5", "gzip", ".gz"},
		{"identity", "", ""},
		{"", "", ""},
	} {
		t.Run("accepting "+c.accepted, func(t *testing.T) {
			want := site[binaryName+c.suffix].Data
			res, body := download(t, "GET", home+binaryName+"?from=test", c.accepted)
			checkBinaryHeaders(t, res, c.encoding)
			if !bytes.Equal(body, want) {
				t.Errorf("got %d bytes that differ from the %d of %s", len(body), len(want), binaryName+c.suffix)
			}
			// The page shows the length in its progress message.
			if c.encoding != "" && res.ContentLength != int64(len(want)) {
				t.Errorf("Content-Length is %d, want %d", res.ContentLength, len(want))
			}

			res, _ = download(t, "HEAD", home+binaryName, c.accepted)
			checkBinaryHeaders(t, res, c.encoding)
		})
	}

	for _, c := range []struct {
		what, method, name string
		status             int
	}{
		{"an earlier build's binary", "GET", "app.9876543210.wasm", http.StatusNotFound},
		{"a write", "PUT", binaryName, http.StatusMethodNotAllowed},
		{"another binary", "GET", "snapshot.0123456789.wasm", http.StatusOK},
	} {
		res, _ := download(t, c.method, home+c.name, "br")
		if res.StatusCode != c.status || res.Header.Get("Cache-Control") == cacheForever {
			t.Errorf("%s: got %d and %v, want %d without the binary's caching", c.what, res.StatusCode, res.Header, c.status)
		}
	}
}
