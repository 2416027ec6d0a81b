package panels_test

import (
	"fmt"

	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// One entry of All is a panel on both sides: the engine makes what it shows, the page makes nodes of that.
func ExamplePages() {
	r, _ := engine.New(panels.Views()).Tick(wire.Tick{Version: wire.Version, Full: true,
		Actions: []wire.Action{{Kind: wire.Panel, Text: "leases"}}})
	for _, p := range panels.Pages() {
		if p.ID == r.Frame.Panel {
			nodes := p.Render(r.Frame.Content, r.Frame)
			fmt.Println(p.Title+":", nodes[len(nodes)-1].Kids[0].Text)
		}
	}
	// Output:
	// Leases: There are no leases.
}
