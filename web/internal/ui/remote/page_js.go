package remote

import (
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/internal/ui/patch"
)

// Message is an object that is sent to the page.
type Message = map[string]any

// Post sends a message that paints nothing.
func Post(m Message) { js.Global().Call("postMessage", m) }

// Serve handles each of the page's requests in a goroutine, in the page's language. It never returns.
func Serve(handle func(request js.Value)) {
	js.Global().Call("addEventListener", "message", js.FuncOf(func(_ js.Value, args []js.Value) any {
		request := args[0].Get("data")
		UseLanguage(request)
		go handle(request)
		return nil
	}))
	select {}
}

// UseLanguage selects the catalog in a request. The page only sends one when its language has changed.
func UseLanguage(request js.Value) {
	if po := request.Get("catalog"); !po.IsUndefined() {
		catalog, _ := tr.Parse(po.String()) // The page has reported any error, and nil is English.
		tr.Use(catalog)
	}
}

// Page collects changes to the page's elements until they are sent.
type Page struct {
	diff  *patch.Diff
	trees map[string]*patch.Tree // by the ID of their element

	roots Message // the numbers of the trees that the page has yet to learn, by ID
	patch string
}

// NewPage returns a page on which nothing has been painted.
func NewPage() *Page {
	p := &Page{trees: map[string]*patch.Tree{}, roots: Message{}}
	p.diff = patch.NewDiff(&options.Options{}, func(instructions string) { p.patch += instructions })
	return p
}

// Paint replaces the children of an element. The first call removes what was prerendered.
func (p *Page) Paint(id string, nodes []h.Node) {
	if p.trees[id] == nil {
		p.trees[id], p.roots[id] = p.diff.NewTree(false)
	}
	p.trees[id].Paint(nodes)
}

// Send posts a message, along with what has been painted since the last one.
func (p *Page) Send(m Message) {
	m["roots"] = p.roots
	m["patch"] = p.patch
	Post(m)

	p.roots = Message{}
	p.patch = ""
}
