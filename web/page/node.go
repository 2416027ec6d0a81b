package page

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Node is an element or a text, as it should be on the page.
type Node struct {
	Tag   string
	Key   string // identifies the node among its siblings from one frame to the next
	Attrs []scene.Attr
	Kids  []Node
	Text  string

	action action.Action
	unique bool
}

// HTML appends the node's markup to b.
func (n *Node) HTML(b []byte, o *Options) []byte {
	return toInternal([]Node{*n})[0].HTML(b, (*options.Options)(o))
}

func toInternal(nodes []Node) []h.Node {
	list := make([]h.Node, len(nodes))
	for i, n := range nodes {
		list[i] = h.Node{Tag: n.Tag, Key: n.Key, Attrs: n.Attrs, Kids: toInternal(n.Kids), Text: n.Text, Action: n.action,
			Unique: n.unique}
	}
	return list
}

func toExported(nodes []h.Node) []Node {
	list := make([]Node, len(nodes))
	for i, n := range nodes {
		list[i] = Node{n.Tag, n.Key, n.Attrs, toExported(n.Kids), n.Text, n.Action, n.Unique}
	}
	return list
}
