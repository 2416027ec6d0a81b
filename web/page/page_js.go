package page

import (
	"runtime/debug"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/internal/ui/planner"
	"github.com/etcdscope/etcdscope/web/internal/ui/remote"
	"github.com/etcdscope/etcdscope/web/internal/ui/shell"
	"github.com/etcdscope/etcdscope/web/internal/ui/sidebar"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Page is one page in a browser.
type Page struct{ shell *shell.Shell }

// Serve provides window.etcdscope.mount, with which static/simulator mounts pages. It does not return.
func Serve(panels []Panel) {
	debug.SetGCPercent(400) // The heap is small, so an occasional collection costs less than one every second.
	js.Global().Get("etcdscope").Set("mount", js.FuncOf(func(_ js.Value, args []js.Value) any {
		host := args[0]
		word := func(name string) string { return host.Get(name).String() }
		p := Mount(host, panels, Options{Name: word("name"), Run: word("run"), Home: word("home"), Embed: word("embed"),
			Session: host.Get("session").Int(), Address: host.Get("address").Bool(),
			Notices: host.Get("notices").Bool(), Storage: host.Get("storage").Bool(), Letters: host.Get("letters").Bool()})
		var unmount js.Func
		unmount = js.FuncOf(func(js.Value, []js.Value) any {
			unmount.Release()
			p.Unmount()
			return nil
		})
		return unmount
	}))
	select {}
}

// Planner returns a worker's handler for the messages of the capacity planner's page. Tick reaches an engine.
func Planner(tick func(wire.Tick) wire.Reply) func(request js.Value) {
	session := planner.Session{Tick: tick}
	page := remote.NewPage()
	return func(request js.Value) { session.Answer(page, request) }
}

// Mount takes over the markup in host.root. Host is the object that static/simulator provides.
func Mount(host js.Value, panels []Panel, o Options) *Page {
	list := make([]sidebar.Table, len(panels))
	for i, p := range panels {
		list[i] = sidebar.Table{ID: p.ID, Title: p.Title,
			Render: func(c *wire.Content, f *wire.Frame) []h.Node { return toInternal(p.Render(c, f)) }}
	}
	return &Page{shell.Mount(host, list, options.Options(o))}
}

// Unmount stops the page, whose element has left the document.
func (p *Page) Unmount() { p.shell.Unmount() }
