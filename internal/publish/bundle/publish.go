package bundle

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/andybalholm/brotli"
	"golang.org/x/sync/errgroup"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/styles"
)

const serviceWorker = "offline.js"

var (
	// reference matches a file name in quotes or in CSS's url(), which is how the site's files refer to each other.
	reference = regexp.MustCompile(`"(\.\./)*[\w.-]+"|'(\./)?[\w.-]+'|\([\w.-]+\.woff2\)`)
	// onlineOnly matches the files that the service worker leaves out: what crawlers read, the example runs, the
	// license notices, the snapshot inspector, and the figures' previews, which are of no use once the engine is cached.
	onlineOnly = regexp.MustCompile(`^(gallery|notices|scenarios|sitemap|snapshot)[.-]|\.(png|previews\.json)$`)
)

// Publish prepares the files in dir for any static host, at any path. It puts a content hash into every name that
// only the site itself refers to, so those files can be cached forever, and adds the security policy, the service
// worker's file list, a _headers file, and a .br and a .gz copy of each file.
func Publish(dir string, quality int) error {
	p := publisher{source: map[string][]byte{}, names: map[string]string{}, output: map[string][]byte{}}
	files := os.DirFS(dir)
	err := fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		if p.source[name], err = fs.ReadFile(files, name); err != nil {
			return err
		}
		return os.Remove(filepath.Join(dir, name))
	})
	if err != nil {
		return err
	}
	for name := range p.source {
		if _, err := p.publish(name, nil); err != nil {
			return err
		}
	}
	if err := p.listFilesInServiceWorker(); err != nil {
		return err
	}
	if err := p.write(dir, quality); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, "_headers"), p.headers(), 0o644)
}

type publisher struct {
	source map[string][]byte // content by original name
	names  map[string]string // published name by original name
	output map[string][]byte // content by published name
}

// keepsName reports whether something outside the site knows the name, or the page computes it, as for lessons.
func keepsName(name string) bool {
	return assets.IsPage(name) || name == "etcd-scope.js" || name == serviceWorker || name == build.NoticesFile ||
		strings.Contains(name, "/")
}

// publish returns the published name of a file. The files it refers to are published first, because their names are
// part of its content.
func (p *publisher) publish(name string, referrers []string) (published string, err error) {
	if published, done := p.names[name]; done {
		return published, nil
	}
	if slices.Contains(referrers, name) {
		return "", fmt.Errorf("%s refers to itself through %s", name, strings.Join(referrers, ", "))
	}
	content, ext := p.source[name], path.Ext(name)
	if slices.Contains([]string{".html", ".js", ".css", ".svg"}, ext) {
		content = reference.ReplaceAllFunc(content, func(quoted []byte) []byte {
			up, base := path.Split(string(quoted[1 : len(quoted)-1]))
			other := path.Join(path.Dir(name), up, base)
			if _, exists := p.source[other]; !exists || other == name || keepsName(other) {
				return quoted
			}
			renamed, otherErr := p.publish(other, append(referrers, name))
			err = errors.Join(err, otherErr)
			return slices.Concat(quoted[:1], []byte(up+renamed), quoted[len(quoted)-1:])
		})
	}
	if name == "boot.js" && err == nil { // The first picture has to wait for it.
		content, err = styles.MinifyScript(name, content)
	}
	if ext == ".html" {
		content = []byte(strings.NewReplacer(
			`data-bytes=""`, fmt.Sprintf(`data-bytes="%d"`, len(p.source["app.wasm"])),
			`data-offline=""`, `data-offline="`+serviceWorker+`"`,
			`<meta charset="utf-8">`, `<meta charset="utf-8">`+"\n"+metaPolicy,
		).Replace(string(content)))
	}
	published = name
	if !keepsName(name) {
		published = strings.TrimSuffix(name, ext) + "." + shortHash(content) + ext
	}
	p.names[name], p.output[published] = published, content
	return published, err
}

// metaPolicy protects the pages on hosts that cannot send headers, such as GitHub Pages.
const metaPolicy = `<meta http-equiv="Content-Security-Policy" content="` + assets.ContentPolicy + `">
<meta name="referrer" content="no-referrer">`

func shortHash(content []byte) string {
	sum := sha256.Sum256(content)
	return fmt.Sprintf("%x", sum[:5])
}

func (p *publisher) listFilesInServiceWorker() error {
	list, hashes := []string{"./"}, ""
	for _, name := range slices.Sorted(maps.Keys(p.output)) {
		if name != serviceWorker && !onlineOnly.MatchString(name) {
			list, hashes = append(list, name), hashes+name+shortHash(p.output[name])
		}
	}
	text, err := json.Marshal(list)
	if err != nil {
		return err
	}
	const placeholder = "files = [], version = ''"
	if !bytes.Contains(p.output[serviceWorker], []byte(placeholder)) {
		return fmt.Errorf("%s does not contain %q", serviceWorker, placeholder)
	}
	p.output[serviceWorker] = bytes.Replace(p.output[serviceWorker], []byte(placeholder),
		fmt.Appendf(nil, "files = %s, version = '%s'", text, shortHash([]byte(hashes))), 1)
	return nil
}

// headers returns the _headers file for Cloudflare and Netlify. Cloudflare joins the values when two rules set the
// same header, so no two rules here do.
func (p *publisher) headers() []byte {
	text := "/*\n  Content-Security-Policy: " + assets.ContentPolicy +
		"\n  X-Content-Type-Options: nosniff\n  Referrer-Policy: no-referrer\n  Access-Control-Allow-Origin: *\n"
	// Only embed.html may be framed by other sites. Cloudflare serves NAME.html as /NAME.
	for _, page := range []string{"/", "/index.html", "/gallery", "/gallery.html", "/guide/*"} {
		text += page + "\n  X-Frame-Options: SAMEORIGIN\n"
	}
	for _, name := range slices.Sorted(maps.Keys(p.names)) {
		if !keepsName(name) {
			text += "/" + p.names[name] + "\n  Cache-Control: " + assets.CacheForever + "\n"
		}
	}
	return []byte(text)
}

// write compresses on all CPUs. The browser binary takes as long as everything else, so it goes first.
func (p *publisher) write(dir string, quality int) error {
	names := slices.SortedFunc(maps.Keys(p.output), func(a, b string) int { return len(p.output[b]) - len(p.output[a]) })
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, name := range names {
		group.Go(func() error { return writeCompressed(filepath.Join(dir, name), p.output[name], quality) })
	}
	return group.Wait()
}

func writeCompressed(file string, content []byte, quality int) error {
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
