package optimized

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/publish/build"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, file, text string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(file), 0o755))
	must(t, os.WriteFile(file, []byte(text), 0o755))
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	must(t, err)
	return string(text)
}

// isolate gives the test an empty cache, and a go command that runs script. In the script, $REAL_GO is the real one.
// The returned function lists the GOTOOLCHAIN of each `go build` so far.
func isolate(t *testing.T, script string) (builds func() []string) {
	t.Helper()
	realGo, err := exec.LookPath("go")
	must(t, err)
	goCache, err := exec.Command(realGo, "env", "GOCACHE").Output()
	must(t, err)
	config, err := os.UserConfigDir() // The go command keeps its settings and counters there.
	must(t, err)
	dir := t.TempDir()
	write(t, dir+"/builds", "")
	write(t, dir+"/go", "#!/bin/sh\n"+`[ "$1" != build ] || echo "$GOTOOLCHAIN" >>"$HOME/builds"`+"\n"+script)
	for name, value := range map[string]string{
		"HOME": dir, "XDG_CACHE_HOME": dir, "XDG_CONFIG_HOME": config,
		"GOCACHE": strings.TrimSpace(string(goCache)), "GOTOOLCHAIN": "local",
		"REAL_GO": realGo, "PATH": dir + string(os.PathListSeparator) + os.Getenv("PATH"),
	} {
		t.Setenv(name, value)
	}
	return func() []string { return strings.Fields(read(t, dir+"/builds")) }
}

func TestBuildsOnceForEachStateOfTheSources(t *testing.T) {
	builds := isolate(t, `exec "$REAL_GO" "$@"`)
	root := t.TempDir()
	// With the real flags, the runtime is compiled once for this test and the browser binary.
	flags := read(t, "../../../../wasm/build.txt")
	write(t, root+"/wasm/build.txt", flags)
	write(t, root+"/go.mod", "module example.com/page\n\ngo 1.27\n")
	write(t, root+"/wasm/main.go", `package main; import "example.com/page/text"; func main() { println(text.Get()) }`)
	setText := func(text string) {
		write(t, root+"/text/text.go", fmt.Sprintf("package text; func Get() string { return %q }", text))
	}
	expect := func(text string, count int) {
		t.Helper()
		outs := []string{t.TempDir(), t.TempDir()}
		var together sync.WaitGroup
		for _, out := range outs {
			together.Go(func() {
				if err := Build(t.Context(), root, out, os.Stderr); err != nil {
					t.Error(err)
				}
			})
		}
		together.Wait()
		for _, out := range outs {
			if binary := read(t, out+"/app.wasm"); !strings.Contains(binary, text) {
				t.Errorf("the binary lacks %q", text)
			} else if strings.Contains(binary, "text/text.go") {
				t.Error("the binary still has its file names, so it was not stripped")
			}
		}
		if got := len(builds()); got != count {
			t.Errorf("%d builds so far, want %d", got, count)
		}
	}
	setText("version one")
	expect("version one", 1)
	expect("version one", 1)
	setText("version two")
	expect("version two", 2)
	write(t, root+"/wasm/build.txt", flags+"./text=-N\n")
	expect("version two", 3)
}

// futureGo pretends to be Go 1.99. It can switch to another toolchain unless OFFLINE is set, and its compiler writes
// $HOME/module.
const futureGo = `
version=go1.99.0
if [ "$GOTOOLCHAIN" != local ]; then
	[ -z "$OFFLINE" ] || { echo "toolchain not available" >&2; exit 1; }
	version=$GOTOOLCHAIN
fi
case $1 in
env) printf '%s\n' "$version" "$HOME/$version" ;;
list) cat "$HOME/sources" ;;
build) cp "$HOME/module" "$3"; [ -z "$EDIT" ] || echo edited >>"$HOME/sources" ;;
esac
`

// futureModule is the least that the linker of Go 1.99 could write: its name, and two adjacent data segments.
const futureModule = "\x00asm\x01\x00\x00\x00" + "\x00\x21\x09producers\x01\x08language\x01\x02Go\x08go1.99.0" +
	"\x0b\x0d\x02\x00\x41\x01\x0b\x01x\x00\x41\x02\x0b\x01y"

func useFutureGo(t *testing.T) (builds func() []string) {
	t.Helper()
	builds = isolate(t, futureGo)
	home := os.Getenv("HOME")
	write(t, home+"/module", futureModule)
	write(t, home+"/sources", "")
	for _, version := range append([]string{"go1.99.0"}, build.Tested...) {
		write(t, home+"/"+version+"/lib/wasm/wasm_exec.js", version)
	}
	return builds
}

func TestFutureGoSwitchesToTestedToolchain(t *testing.T) {
	builds, out, newest := useFutureGo(t), t.TempDir(), build.Tested[len(build.Tested)-1]
	var messages bytes.Buffer
	must(t, Build(t.Context(), t.TempDir(), out, &messages))
	if got := builds(); len(got) != 1 || got[0] != newest || read(t, out+"/wasm_exec.js") != newest {
		t.Errorf("built with %v and the wasm_exec.js of %s, want %s", got, read(t, out+"/wasm_exec.js"), newest)
	}
	if strings.Contains(messages.String(), "Warning") {
		t.Errorf("nothing went wrong, but it printed:\n%s", &messages)
	}
}

func TestFutureGoIsTheFallback(t *testing.T) {
	builds, out := useFutureGo(t), t.TempDir()
	t.Setenv("OFFLINE", "1")
	var messages bytes.Buffer
	must(t, Build(t.Context(), t.TempDir(), out, &messages))
	if got := builds(); len(got) != 1 || got[0] != "local" || read(t, out+"/wasm_exec.js") != "go1.99.0" {
		t.Errorf("built with %v and the wasm_exec.js of %s, want the installed Go", got, read(t, out+"/wasm_exec.js"))
	}
	if !strings.HasSuffix(read(t, out+"/app.wasm"), "xy") {
		t.Error("the data segments were not merged")
	}
	for _, want := range []string{"Warning", "toolchain not available", "Using go1.99.0"} {
		if !strings.Contains(messages.String(), want) {
			t.Errorf("the warning lacks %q:\n%s", want, &messages)
		}
	}
}

func TestEditDuringBuildIsNotCached(t *testing.T) {
	useFutureGo(t)
	t.Setenv("EDIT", "1")
	err := Build(t.Context(), t.TempDir(), t.TempDir(), new(bytes.Buffer))
	if err == nil || !strings.Contains(err.Error(), "the sources changed") {
		t.Errorf("got %v, want an error about the sources", err)
	}
}

func TestEvictsLeastRecentlyUsed(t *testing.T) {
	cache := t.TempDir()
	entry := func(age int) string { return filepath.Join(cache, fmt.Sprint(age)) }
	for age := range cacheEntries + 1 {
		write(t, entry(age)+"/app.wasm", "")
		must(t, os.Chtimes(entry(age), time.Time{}, time.Unix(1e9-int64(age), 0)))
	}
	must(t, evict(cache))
	for age := range cacheEntries + 1 {
		if _, err := os.Stat(entry(age)); (err == nil) != (age < cacheEntries) {
			t.Errorf("entry %d of %d: %v", age+1, cacheEntries, err)
		}
	}
}
