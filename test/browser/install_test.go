//go:build install

package browser

import (
	"encoding/json"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/build/optimized"
	"github.com/etcdscope/etcdscope/test/browser/drive"
)

const modulePath = "github.com/etcdscope/etcdscope"

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// execute runs a command in dir with additional environment variables, and returns its output.
func execute(t *testing.T, dir string, env []string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", args, err, out)
	}
	return strings.TrimSpace(string(out))
}

// useServer starts a program outside the checkout with only the given environment, and opens its page and a lesson.
func useServer(t *testing.T, program string, env []string) (printed string) {
	t.Helper()
	cmd := exec.Command(program, "serve", "--listen", "127.0.0.1:0")
	cmd.Dir, cmd.Env = t.TempDir(), env
	printed, kill := startProgram(t, cmd)
	defer kill()
	home := "http://" + loopbackAddress.FindString(printed) + "/"
	s := scope{chromium.Open(t, home, drive.Setting{}), t}
	s.awaitCluster()
	s.untilLed()
	s.Go("about:blank")
	s.Go(home + "#lesson/S4")
	s.See("#drawer .question", "")
	s.Go("about:blank")
	return printed
}

// TestInstall installs etcdscope in each of the ways that the README offers. The first one builds the site that the
// others package.
func TestInstall(t *testing.T) {
	root, err := build.FindRoot(".")
	must(t, err)
	home := t.TempDir()
	if !t.Run("go install", func(t *testing.T) { installWithGo(t, root, home) }) {
		return
	}
	built, err := filepath.Glob(home + "/cache/etcdscope/v" + version.Current + "-*")
	if err != nil || len(built) != 1 {
		t.Fatalf("the cache holds %v: %v", built, err)
	}
	t.Run("release binary", func(t *testing.T) { installRelease(t, root, built[0]) })
	t.Run("npm", func(t *testing.T) { installWithNPM(t, root, built[0]) })
}

// installWithGo tags the working tree in a scratch repository and has Go fetch the module from there. Dependencies
// come from this machine's module cache, which the scratch module cache uses as its proxy.
func installWithGo(t *testing.T, root, home string) {
	repo, tag := t.TempDir(), "v"+version.Current
	execute(t, repo, nil, "git", "init", "--quiet", "--bare")
	for _, args := range [][]string{{"add", "--all"}, {"commit", "--quiet", "--message", "Release"}, {"tag", tag}} {
		execute(t, root, []string{"GIT_DIR=" + repo, "GIT_WORK_TREE=" + root, "GIT_CONFIG_GLOBAL=" + os.DevNull},
			append([]string{"git", "-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
	}
	execute(t, root, nil, "go", "mod", "download")
	goEnv := func(name string) string { return execute(t, root, nil, "go", "env", name) }
	env := []string{"HOME=" + home, "XDG_CACHE_HOME=" + home + "/cache", "GOBIN=" + home, "GOCACHE=" + goEnv("GOCACHE"),
		"PATH=" + goEnv("GOROOT") + "/bin:" + os.Getenv("PATH"), "GOMODCACHE=" + t.TempDir(),
		"GOFLAGS=-modcacherw " + os.Getenv("GOFLAGS"), // With the same compiler flags, Go's cache has most packages.
		"GOPROXY=file://" + goEnv("GOMODCACHE") + "/cache/download", "GOSUMDB=off", "GOTOOLCHAIN=local"}
	execute(t, t.TempDir(), append(env, "GOPRIVATE="+modulePath, "GIT_ALLOW_PROTOCOL=file", "GIT_CONFIG_COUNT=1",
		"GIT_CONFIG_KEY_0=url.file://"+repo+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+modulePath),
		"go", "install", modulePath+"/cmd/etcdscope@"+tag)

	// The browser binary is cached by its inputs, so the installed program reuses the one that the other tests ran only
	// if the published module has the same sources.
	binaries, err := optimized.CacheDir()
	must(t, err)
	must(t, os.MkdirAll(home+"/cache/etcdscope", 0o755))
	must(t, os.Symlink(binaries, home+"/cache/etcdscope/"+filepath.Base(binaries)))

	if printed := useServer(t, home+"/etcdscope", env); !strings.Contains(printed, "] Compiling") {
		t.Errorf("the first start showed no progress:\n%s", printed)
	}
	// The second start uses the cache, so it needs no Go.
	useServer(t, home+"/etcdscope", env[:2])
}

// installRelease builds the program with the site in it, as `make release` does, and runs it
// with nothing on PATH.
func installRelease(t *testing.T, root, built string) {
	dir, overlay := t.TempDir(), map[string]string{}
	must(t, fs.WalkDir(os.DirFS(built), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			overlay[filepath.Join(root, "internal/publish/bundle/site", name)] = filepath.Join(built, name)
		}
		return err
	}))
	text, err := json.Marshal(map[string]any{"Replace": overlay})
	must(t, err)
	must(t, os.WriteFile(dir+"/overlay.json", text, 0o644))
	execute(t, root, nil, "go", "build", "-overlay", dir+"/overlay.json", "-o", dir, "./cmd/etcdscope")
	useServer(t, dir+"/etcdscope", []string{"HOME=" + dir})
}

func installWithNPM(t *testing.T, root, built string) {
	project := t.TempDir()
	execute(t, root, nil, ".ci/pack-npm.sh", version.Current, built, project)
	for name, text := range map[string]string{
		"package.json": `{"private": true, "type": "module"}`,
		"index.html": `<!doctype html><link rel="icon" href="data:,">
			<script type="importmap">{"imports": {"etcdscope": "./node_modules/etcdscope/index.js"}}</script>
			<script type="module" src="main.js"></script><etcd-scope scenario="leader-crash" load="eager"></etcd-scope>
			<etcd-scope id="figure" view="keys">put color red</etcd-scope><pre>etcdctl get tea</pre>`,
		"main.ts": `import { addRunButtons, define } from 'etcdscope';
			const demo = document.querySelector('etcd-scope')!;
			demo.addEventListener('etcdscope:ready', async () => {
				await demo.seek('1s');
				document.title = 'members: ' + (await demo.getState()).members.length;
			});
			demo.addEventListener('etcdscope:elected', e => e.detail.where.trim());
			// @ts-expect-error: there is no such theme
			export const wrong = () => demo.setTheme('pink');
			await addRunButtons('/public/etcdscope', { setup: 'etcdctl put tea green' });
			await define('/public/etcdscope');`,
	} {
		must(t, os.WriteFile(filepath.Join(project, name), []byte(text), 0o644))
	}
	execute(t, project, nil, "npm", "install", "--no-audit", "--no-fund", "./etcdscope-"+version.Current+".tgz",
		"typescript@7.1.2")
	execute(t, project, nil, "node_modules/.bin/tsc", "--strict", "--module", "nodenext", "--target", "es2022", "main.ts")
	execute(t, project, nil, "node_modules/.bin/etcdscope-copy", "public/etcdscope")
	if exec.Command(project+"/node_modules/.bin/etcdscope-copy", project).Run() == nil {
		t.Error("etcdscope-copy wrote over the project's own index.html")
	}

	host := httptest.NewServer(http.FileServer(http.Dir(project)))
	defer host.Close()
	p := chromium.Open(t, host.URL, drive.Setting{Before: tutorialHelpers})
	p.Wait("the element to answer", `/^members: [1-9]$/.test(document.title)`)

	p.Wait("the figure to answer", `figure.do('get color').then(output => output === 'color\nred')`)

	runnable := tutorial{Page: p, t: t}
	runnable.press(0, ".run")
	runnable.prints(0, "green")

	// The declarations must name every method that the embedding guide does.
	guide, err := os.ReadFile(root + "/docs/embedding.md")
	must(t, err)
	types, err := os.ReadFile(project + "/node_modules/etcdscope/index.d.ts")
	must(t, err)
	methods := drive.Eval[[]string](p, `Object.getOwnPropertyNames(customElements.get('etcd-scope').prototype)`)
	for _, match := range regexp.MustCompile("`(\\w+)\\(").FindAllStringSubmatch(string(guide), -1) {
		if slices.Contains(methods, match[1]) && !strings.Contains(string(types), "\n  "+match[1]+"(") {
			t.Errorf("index.d.ts does not declare %s", match[1])
		}
	}
}
