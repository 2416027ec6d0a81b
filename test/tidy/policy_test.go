package tidy

import (
	"cmp"
	"slices"
	"strings"
	"testing"
)

// These rules name directions and not single imports, so a new package normally needs no change here. A pattern
// "x/..." covers x and everything below it. Tests may import anything.

// layers are the top directories, from the bottom up.
var layers = []string{"internal/base", "core", "internal/ops", "internal/headless", "internal/live", "web", "wasm",
	"internal/publish", "internal/testkit", "cmd", "test"}

// belongsTo places the packages that are not in their layer's folder.
var belongsTo = map[string]string{
	// Their types appear in public signatures, so their import paths cannot change.
	"internal/msg":     "internal/base",
	"internal/etcdlog": "core",
	// They are shared by core/ and a higher layer, and must not become public.
	"internal/steps":       "core",
	"internal/lockservice": "core",
	// Only packages below web/ may import pictures.
	"web/internal/draw/picture/picturetest": "internal/testkit",
}

// coreLayers are the layers of core/ in ARCHITECTURE.md, from the bottom up. Helpers in core/internal have none.
var coreLayers = []string{
	"sim rng chunk tree rule pb json yaml text cobra mark version",
	"raft mvcc watch lease compact api kubeapi check",
	"script ctl shell",
	"etcd client workload kube rest reflector informer actors kubectl",
	"config journal judge monitor observer",
	"console port files world",
	"run fact executor lesson compare export plan",
}

// separations are imports that the layers would allow, but the design does not.
var separations = []struct{ importers, imports, why string }{
	{"core/raft/...", "core/sim core/mvcc", "Raft knows neither the simulation nor the store"},
	{"core/mvcc", "core/sim core/raft/...", "the store knows neither the simulation nor Raft"},
	{"core/check", "core/raft/... core/mvcc core/watch core/lease core/api",
		"checkers share no types with the code that they check"},
	{"core/kube/...", "core/client core/etcd", "the API server knows only etcd's API"},
	{"core/world", "core/ctl core/shell core/cobra core/workload", "the console runs the programs"},
	{"web/page web/internal/ui/...", "core/world core/run web/engine web/internal/playback/player",
		"the page never sees a run"},
	{"web/scene web/view web/internal/draw/views/... web/internal/draw/picture web/internal/playback/player",
		"web/page web/engine web/figure web/internal/ui/... web/internal/present/...",
		"views and the player know nothing about what wraps them"},
	{"web/internal/narrate/internal/audit",
		"web/internal/narrate/say web/internal/narrate/status web/internal/playback/readings web/view web/pace core/fact",
		"the audit shares no logic with the narrator"},
	{"web/internal/narrate/...", "web/view web/internal/draw/views/... web/internal/playback/player",
		"the narrator knows no surface"},
	{"web/internal/narrate/tr web/internal/narrate/cmdtext web/internal/narrate/membernames",
		"web/internal/narrate/internal/claim", "they supply words, and say nothing about a run"},
	{"internal/headless/exercise/trial", "internal/base/paper", "a key's two routes share no logic"},
	{"internal/ops/diagnose/...", "core/world core/run", "pasted text never reaches a run"},
}

// browserAccess lists the only packages that may use each of the browser's APIs.
var browserAccess = map[string]string{
	"honnef.co/go/js/dom/v2": "web/internal/ui/dom",
	"syscall/js": "web/internal/ui/... web/internal/present/inspector/worker web/internal/present/homework/worker " +
		"web/page wasm",
}

// browser are the packages that end up in the binary for the page and the worker.
var browser = []string{"wasm", "web/page", "web/engine", "web/view", "web/scene", "web/wire", "web/link",
	"web/panels", "web/class"}

// heavy are packages that this binary must not contain, not even through others. One importer is let through:
// porcupine writes JSON in a function that only the terminal calls, and the linker drops it (measured: 2 KB remain).
var heavy = []struct{ pattern, except, why string }{
	{"net/http", "", "it adds a megabyte; the page asks the browser to fetch"},
	{"crypto/...", "", "certificates and passwords are only simulated; see core/internal/pki"},
	{"golang.org/x/crypto/...", "", "certificates and passwords are only simulated; see core/internal/pki"},
	{"text/template", "", "it makes the linker keep every method of every type; concatenate strings"},
	{"html/template", "", "it makes the linker keep every method of every type; set text content"},
	{"encoding/json", "github.com/anishathalye/porcupine github.com/itchyny/gojq " + module + "core/internal/jq",
		"the page and the engine speak msgpack"},
	{"google.golang.org/protobuf/...", "", "it makes the linker keep every method of every type; speak msgpack"},
	{"github.com/golang/protobuf/...", "", "it makes the linker keep every method of every type; speak msgpack"},
	{"github.com/gogo/protobuf/...", "", "it makes the linker keep every method of every type; speak msgpack"},
}

// matches reports whether one of the patterns covers the package.
func matches(patterns []string, pkg string) bool {
	return slices.ContainsFunc(patterns, func(p string) bool {
		above, tree := strings.CutSuffix(p, "/...")
		return pkg == above || (tree && strings.HasPrefix(pkg, above+"/"))
	})
}

// layerOf returns the index of a package's layer, or -1.
func layerOf(pkg string) int {
	pkg = cmp.Or(belongsTo[pkg], pkg)
	return slices.IndexFunc(layers, func(top string) bool { return matches([]string{top + "/..."}, pkg) })
}

// coreLayerOf returns the index of a package's layer within core/, or -1.
func coreLayerOf(pkg string) int {
	below, inCore := strings.CutPrefix(pkg, "core/")
	name, _, _ := strings.Cut(below, "/")
	return slices.IndexFunc(coreLayers, func(names string) bool {
		return inCore && slices.Contains(strings.Fields(names), name)
	})
}

// objection returns why a package may not import a path, or "" if it may.
func objection(importer, path string) string {
	if users, limited := browserAccess[path]; limited && !matches(strings.Fields(users), importer) {
		return "only " + users + " may"
	}
	imported, ours := strings.CutPrefix(path, module)
	if !ours {
		return ""
	}

	if layerOf(imported) > layerOf(importer) {
		return "it is in a higher layer"
	}
	if own := coreLayerOf(importer); own >= 0 && coreLayerOf(imported) > own {
		return "it is in a higher layer of core/"
	}
	for _, s := range separations {
		if matches(strings.Fields(s.importers), importer) && matches(strings.Fields(s.imports), imported) {
			return s.why
		}
	}
	return ""
}

func checkImports(r *room) []finding {
	var found []finding
	for _, f := range r.sources() {
		if layerOf(r.path) < 0 {
			found = append(found, r.finding(f.File, r.path+" is in none of the layers"))
		}
		for i, path := range importsOf(f) {
			if why := objection(r.path, path); why != "" {
				message := r.path + " may not import " + strings.TrimPrefix(path, module) + ": " + why
				found = append(found, r.finding(f.Imports[i], message))
			}
		}
	}
	return found
}

func TestImportPolicy(t *testing.T) {
	for _, r := range rooms(t) {
		report(t, checkImports(r))
	}
}

// checkBrowser looks through dependencies, each a line of a package and what it imports.
func checkBrowser(deps []string) []string {
	var found []string
	for _, line := range deps {
		list := strings.Fields(line)
		for _, h := range heavy {
			for _, name := range list[1:] {
				if matches([]string{h.pattern}, name) && !slices.Contains(strings.Fields(h.except), list[0]) {
					found = append(found, "the browser binary contains "+name+", which "+list[0]+" imports: "+h.why)
				}
			}
		}
	}
	return found
}

func TestBrowserDependencies(t *testing.T) {
	args := []string{"-deps", "-f", "{{.ImportPath}} {{join .Imports \" \"}}"}
	for _, r := range rooms(t) {
		if slices.Contains(browser, r.path) && len(r.sources()) > 0 {
			args = append(args, "./"+r.path)
		}
	}
	out, err := goList([]string{"GOOS=js", "GOARCH=wasm"}, args...)
	if err != nil {
		t.Fatal(err)
	}
	for _, msg := range checkBrowser(strings.Split(strings.TrimSpace(out), "\n")) {
		t.Error(msg)
	}
}
