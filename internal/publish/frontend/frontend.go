// Package frontend bundles the scripts and style sheets of static/ with esbuild.
//
// The results all go into the site's root. When the site is published, a binary, font or style sheet gets a hash of
// its content in its name. Scripts refer to those and to each other, so they share one hash that covers everything.
// A script finds a file with fileURL in static/site/files.js, and a page with Bundle.Name.
package frontend

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/locale"
)

// Other sites load these scripts, so their names never have a hash.
const (
	Element = "etcd-scope.js" // defines <etcd-scope>
	Runner  = "etcd-run.js"   // adds Run to a page's code blocks
)

// Mode is what a bundle is for.
type Mode int

// The modes.
const (
	Development Mode = iota // readable, and without hashes
	Published
	SingleFile // no file refers to another by its URL
)

// Bundle is the result of Build.
type Bundle struct {
	Mode  Mode
	Files map[string][]byte // by their published names

	static  string
	names   map[string]string   // the published name of each file that has a hash
	sizes   map[string]int      // of the binaries
	imports map[string][]string // what each module imports statically
}

// Build bundles static/ of the module at root. Binaries are the compiler's results, by name; the development server
// passes none, because it serves them itself.
func Build(root string, mode Mode, binaries map[string][]byte) (*Bundle, error) {
	static, err := filepath.Abs(filepath.Join(root, "static"))
	if err != nil {
		return nil, err
	}
	b := &Bundle{Mode: mode, Files: map[string][]byte{}, static: static, names: map[string]string{},
		sizes: map[string]int{}, imports: map[string][]string{}}

	for name, content := range binaries {
		b.add(name, content)
		b.sizes[name] = len(content)
	}
	if err := b.addCopies(); err != nil {
		return nil, err
	}
	if err := b.addStyleSheets(); err != nil {
		return nil, err
	}
	return b, b.addScripts()
}

// Name returns the name under which a file is published.
func (b *Bundle) Name(file string) string { return cmp.Or(b.names[file], file) }

// Imports returns the published names of the files that a module needs before it can run.
func (b *Bundle) Imports(module string) []string { return b.imports[b.Name(module)] }

func (b *Bundle) addCopies() error {
	sources := maps.Clone(copies)
	for _, l := range locale.Languages[1:] {
		catalog := l.Code + ".po"
		sources[catalog] = catalog
	}

	for name, source := range sources {
		content, err := os.ReadFile(filepath.Join(b.static, source))
		if err != nil {
			return err
		}
		b.add(name, content)
	}
	return nil
}

func (b *Bundle) add(name string, content []byte) {
	if b.Mode == Published {
		b.names[name] = withHash(name, Hash(map[string][]byte{name: content}))
	}
	b.Files[b.Name(name)] = content
}

func withHash(name, hash string) string {
	extension := path.Ext(name)
	return strings.TrimSuffix(name, extension) + "." + hash + extension
}

// Hash returns ten hexadecimal digits that identify some files. Pages that are still open from an earlier release
// recognize a new build by that form.
func Hash(files map[string][]byte) string {
	var sums []byte
	for _, name := range slices.Sorted(maps.Keys(files)) {
		sums = fmt.Appendf(sums, "%s %x\n", name, sha256.Sum256(files[name]))
	}
	return fmt.Sprintf("%.5x", sha256.Sum256(sums))
}
