package bundle

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/andybalholm/brotli"
	"golang.org/x/sync/errgroup"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
)

// Publish writes the site into dir, for any static host and any path. It adds the service worker, a _headers file, and
// a .br and a .gz copy of each file. If home is "", `etcdscope serve` can fill in the site's URL later.
func (d *Draft) Publish(dir, home string, quality int) error {
	for name, content := range d.files {
		if home != "" && assets.IsPage(name) {
			d.files[name] = assets.SetHome(content, home)
		}
	}
	if err := d.addServiceWorker(); err != nil {
		return err
	}
	if err := d.write(dir, quality); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, "_headers"), d.headers(home), 0o644)
}

// headers returns the _headers file for Cloudflare and Netlify. Cloudflare joins the values when two rules set the
// same header, so no two rules here do.
func (d *Draft) headers(home string) []byte {
	text := "/*\n  Content-Security-Policy: " + assets.PolicyAt(home) +
		"\n  X-Content-Type-Options: nosniff\n  Referrer-Policy: no-referrer\n  Access-Control-Allow-Origin: *\n"
	for _, pattern := range d.unframeable() {
		text += pattern + "\n  X-Frame-Options: SAMEORIGIN\n"
	}
	for _, pattern := range d.immutable() {
		text += pattern + "\n  Cache-Control: " + assets.CacheForever + "\n"
	}
	return []byte(text)
}

// unframeable returns patterns for the pages that other sites may not frame. Cloudflare serves NAME.html as /NAME.
func (d *Draft) unframeable() []string {
	patterns := []string{"/", "/index.html", "/gallery", "/gallery.html", "/guide/*", "/docs/*", "/lessons/:id/*",
		"/drills/:id/*"}
	for _, name := range d.names() {
		dir, file, _ := strings.Cut(name, "/")
		if file == "index.html" && !assets.IsFrameable(dir) && !slices.Contains(patterns, "/"+dir+"/*") {
			patterns = append(patterns, "/"+dir+"/", "/"+name) // A wildcard would cover its frame.html too.
		}
	}
	return patterns
}

// immutable returns patterns for the files that have a hash in their names. Cloudflare allows only 100 rules, so the
// scripts, which all end in the same hash, share one.
func (d *Draft) immutable() []string {
	byEnding := map[string][]string{}
	for name := range d.bundle.Files {
		if name != frontend.Element && name != frontend.Runner {
			extension := path.Ext(name)
			ending := path.Ext(strings.TrimSuffix(name, extension)) + extension
			byEnding[ending] = append(byEnding[ending], name)
		}
	}

	var patterns []string
	for ending, names := range byEnding {
		if len(names) > 1 {
			patterns = append(patterns, "/*"+ending)
		} else {
			patterns = append(patterns, "/"+names[0])
		}
	}
	slices.Sort(patterns)
	return patterns
}

// write compresses on all CPUs. The browser binary takes as long as everything else, so it goes first.
func (d *Draft) write(dir string, quality int) error {
	names := slices.SortedFunc(maps.Keys(d.files), func(a, b string) int { return len(d.files[b]) - len(d.files[a]) })
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, name := range names {
		group.Go(func() error { return writeCompressed(filepath.Join(dir, name), d.files[name], quality) })
	}
	return group.Wait()
}

func writeCompressed(file string, content []byte, quality int) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	if filepath.Ext(file) == ".png" { // It is compressed already.
		return os.WriteFile(file, content, 0o644)
	}
	var gz, br bytes.Buffer
	gzWriter, err := gzip.NewWriterLevel(&gz, min(quality, gzip.BestCompression))
	if err != nil {
		return err
	}
	window := 18 // A large window costs time and memory, and only the browser binary benefits from one.
	if len(content) > 1<<window {
		window = 24
	}
	brWriter := brotli.NewWriterOptions(&br, brotli.WriterOptions{Quality: quality, LGWin: window})
	_, err = io.MultiWriter(gzWriter, brWriter).Write(content)
	return errors.Join(err, gzWriter.Close(), brWriter.Close(), os.WriteFile(file, content, 0o644),
		os.WriteFile(file+".gz", gz.Bytes(), 0o644), os.WriteFile(file+".br", br.Bytes(), 0o644))
}
