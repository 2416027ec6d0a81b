package h

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
)

// Named returns nodes with the members' names in all that is shown or spoken, except code. It copies what it changes.
func Named(nodes []Node, names membernames.Names) []Node {
	named, _ := renamed(nodes, names)
	return named
}

func renamed(nodes []Node, names membernames.Names) (_ []Node, changed bool) {
	for i := range nodes {
		n := nodes[i]
		if !n.rename(names) {
			continue
		}
		if !changed {
			nodes = slices.Clone(nodes)
			changed = true
		}
		nodes[i] = n
	}
	return nodes, changed
}

func (n *Node) rename(names membernames.Names) (changed bool) {
	if n.Tag == "" {
		before := n.Text
		n.Text = names.Show(before)
		return n.Text != before
	}
	if _, isShape := n.Get("data-id"); isShape && n.Tag == "g" { // A picture has its names already.
		return false
	}
	if n.Tag == "code" || n.Tag == "pre" || n.Tag == "textarea" {
		names = nil
	}

	n.Kids, changed = renamed(n.Kids, names)
	for i, a := range n.Attrs {
		if a.Name != "title" && a.Name != "aria-label" && a.Name != "aria-valuetext" {
			continue
		}
		if shown := names.Show(a.Value); shown != a.Value {
			n.Attrs = slices.Clone(n.Attrs)
			n.Attrs[i].Value = shown
			changed = true
		}
	}
	return changed
}
