package browser

import (
	"errors"
	"io/fs"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestDevelopmentServerReloadsAndShowsBuildErrors(t *testing.T) {
	t.Parallel()
	static := t.TempDir()
	write := func(text string) {
		t.Helper()
		page := `<!doctype html><link rel="icon" href="data:,"><body><p>` + text + `</p></body>`
		if err := os.WriteFile(filepath.Join(static, "index.html"), []byte(page), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write("one")
	status := assets.NewStatus()
	read := os.DirFS(static).(fs.ReadFileFS).ReadFile
	server := httptest.NewServer(assets.New(assets.Config{File: read, Build: t.TempDir(), Status: status,
		Reload: true}))
	t.Cleanup(server.CloseClientConnections) // the page's stream of events would keep Close waiting
	p := chromium.Open(t, server.URL, drive.Setting{})
	p.See("p", "one")

	write("two")
	status.Touch()
	p.See("p", "two")

	status.Begin()
	status.Progress("Linking")
	p.See("#dev-build", "Linking")
	status.End(errors.New("x.go:1:2: undefined: y"))
	p.See("#dev-build", "undefined: y")
	p.See("p", "two")

	write("three")
	status.Begin()
	status.End(nil)
	p.See("p", "three")
	p.Gone("#dev-build", "")
}
