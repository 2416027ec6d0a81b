package drive

import (
	"context"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/build/optimized"
	"github.com/etcdscope/etcdscope/internal/publish/bundle"
	generator "github.com/etcdscope/etcdscope/internal/publish/pages"
)

// OpenEnded is the path, below Site.URL, of the same site with the lessons of core/lesson/testdata. They have hints,
// checkpoints and a goal instead of steps, like the lessons that users write.
const OpenEnded = "open-ended/"

// Site is the page, built from the sources and served on a free port.
type Site struct {
	URL    string // with a slash at the end
	server *http.Server
	built  string

	publish, compile       sync.Once
	published, program     string
	publishErr, compileErr error
}

// Serve builds the site as visitors get it into a folder of its own and serves it. Call Close.
func Serve(ctx context.Context) (*Site, error) {
	root, err := build.FindRoot(".")
	if err != nil {
		return nil, err
	}
	// The folder of this module has a go.mod, too, but no wasm/: FindRoot has gone up to the product's.
	built, err := os.MkdirTemp("", "etcdscope-build-")
	if err != nil {
		return nil, err
	}
	s := &Site{built: built}
	if err := optimized.Build(ctx, root, built, os.Stderr); err != nil {
		s.Close()
		return nil, err
	}
	listener, err := assets.Listen("127.0.0.1:0")
	if err != nil {
		s.Close()
		return nil, err
	}
	handler := http.NewServeMux()
	status := assets.NewStatus()
	generate := generator.Develop(root, os.DirFS(root), status)
	serve := func(file func(string) ([]byte, error)) http.Handler {
		return assets.New(assets.Config{File: file, Build: built, Status: status})
	}
	handler.Handle("/", serve(generate))

	openEnded := os.DirFS(filepath.Join(root, "core", "lesson", "testdata"))
	withOpenEnded := serve(func(name string) ([]byte, error) {
		if lesson, ok := strings.CutPrefix(name, "lessons/"); ok && strings.HasSuffix(name, ".txt") {
			return fs.ReadFile(openEnded, lesson)
		}
		if strings.HasPrefix(name, "lessons/S") { // Some of them have no page on the real site.
			return generate("lessons/S1/" + path.Base(name))
		}
		return generate(name)
	})
	handler.Handle("/"+OpenEnded, http.StripPrefix("/"+strings.TrimSuffix(OpenEnded, "/"), withOpenEnded))
	handler.Handle("/"+OpenEnded+"lessons/{language}/catalog.txt", catalogOf(openEnded))
	for _, name := range []string{"pair.html", "pair.css"} { // a document with two pages, under the same rules
		handler.Handle("/"+name, assets.Files(os.DirFS(filepath.Join(root, "test", "browser", "testdata")), nil))
	}
	s.URL = fmt.Sprintf("http://%s/", listener.Addr())
	s.server = &http.Server{Handler: handler, ReadHeaderTimeout: 5 * time.Second}
	go s.server.Serve(listener) // returns at Close
	return s, nil
}

// catalogOf lists the open-ended lessons, all on the main path.
func catalogOf(lessons fs.FS) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var catalog []byte
		for _, id := range []string{"S1", "S2", "S3", "S4", "C2", "D8", "D17", "F6"} {
			prose, err := fs.ReadFile(lessons, r.PathValue("language")+"/"+id+".txt")
			if err != nil {
				http.NotFound(w, r)
				return
			}
			title, _, _ := strings.Cut(string(prose), "\n")
			catalog = fmt.Appendf(catalog, "%s\tmain\t2\t\t\t\t%s\t\n", id, title)
		}
		_, _ = w.Write(catalog) // The page may have been closed.
	}
}

func wasmstrip(ctx context.Context, root, name string, flags ...string) error {
	cmd := exec.CommandContext(ctx, "go", append(append([]string{"run", "."}, flags...), "-o", name, name)...)
	cmd.Dir = filepath.Join(root, "internal", "publish", "wasmstrip")
	if text, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("wasmstrip: %w\n%s", err, text)
	}
	return nil
}

// Dist makes of the site what `make dist` makes, compressed with an effort of 1 to 11, and returns the folder. Joined
// leaves the binary as one gets it whose Go wasmstrip does not know. The caller removes the folder.
func (s *Site) Dist(ctx context.Context, effort int, joined bool) (string, error) {
	root, err := build.FindRoot(".")
	if err != nil {
		return "", err
	}
	dir, err := os.MkdirTemp("", "etcdscope-dist-")
	if err != nil {
		return "", err
	}
	binaries := s.built
	if joined {
		binaries = filepath.Join(dir, "joined")
		defer os.RemoveAll(binaries)
		if err := build.Compile(ctx, root, binaries); err != nil {
			return dir, err
		}
		if err := wasmstrip(ctx, root, filepath.Join(binaries, "app.wasm"), "-join"); err != nil {
			return dir, err
		}
	}
	draft, err := bundle.NewDraft(root, binaries)
	if err != nil {
		return dir, err
	}
	return dir, draft.Publish(dir, "", effort)
}

// Published returns a folder with the site as `make dist` makes it, but without the guide. Tests share it.
func (s *Site) Published() (string, error) {
	s.publish.Do(func() { s.published, s.publishErr = s.Dist(context.Background(), 1, false) })
	return s.published, s.publishErr
}

// Program returns the etcdscope program and the published site for its --site flag. Tests share both.
func (s *Site) Program() (program, dir string, err error) {
	if dir, err = s.Published(); err != nil {
		return "", "", err
	}
	s.compile.Do(func() {
		if s.program, s.compileErr = os.MkdirTemp("", "etcdscope-program-"); s.compileErr != nil {
			return
		}
		cmd := exec.Command("go", "build", "-o", s.program, "./cmd/etcdscope")
		cmd.Dir, _ = build.FindRoot(".") // Serve has found it.
		if text, err := cmd.CombinedOutput(); err != nil {
			s.compileErr = fmt.Errorf("%w\n%s", err, text)
		}
	})
	return filepath.Join(s.program, "etcdscope"), dir, s.compileErr
}

// Single makes of the site what `make single` makes: one file, in a folder that the caller removes.
func (s *Site) Single(ctx context.Context) (string, error) {
	root, err := build.FindRoot(".")
	if err != nil {
		return "", err
	}
	page, err := bundle.Single(root, s.built)
	if err != nil {
		return "", err
	}
	dir, err := os.MkdirTemp("", "etcdscope-single-")
	if err != nil {
		return "", err
	}
	return dir, os.WriteFile(filepath.Join(dir, "single.html"), page, 0o644)
}

// Close stops serving and removes what was built.
func (s *Site) Close() {
	if s.server != nil {
		s.server.Close()
	}
	for _, dir := range []string{s.built, s.published, s.program} {
		_ = os.RemoveAll(dir) // a leftover in the folder for temporary files harms nobody
	}
}
