// Package page is the entry point of the simulator page, which shows frames and turns the user's input into requests
// for the engine. It knows nothing of the simulator. The page's features are in the packages below web/internal/ui.
//
// A document may hold several pages. Mount makes one in an element that holds the markup of static/index.html, and
// Options say which parts of the document it takes for itself.
package page

import (
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/internal/ui/shell"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Options say which parts of the document a page takes for itself.
type Options options.Options

// Part is the HTML inside an element of the page.
type Part struct{ ID, HTML string }

// First returns the parts of the page for its first frame, except for the picture. No table is open at first.
func First(_ []Panel, f *wire.Frame) (parts []Part) {
	for _, p := range shell.First(f) {
		parts = append(parts, Part{p.ID, h.HTML(p.Nodes)})
	}
	return parts
}
