package h

import "github.com/etcdscope/etcdscope/web/internal/draw/action"

// ActionAt returns the action of the element at a path. Each step is a position among siblings that are elements.
func ActionAt(nodes []Node, path []int) action.Action {
	for i := range nodes {
		switch {
		case nodes[i].Tag == "":
		case path[0] > 0:
			path[0]--
		case len(path) == 1:
			return nodes[i].Action
		default:
			return ActionAt(nodes[i].Kids, path[1:])
		}
	}
	return nil
}

// Allowed returns a copy of nodes without the controls whose actions are not allowed.
func Allowed(nodes []Node, allows func(action.Action) bool) []Node {
	var parent Node
	for _, n := range nodes {
		if n.Action == nil || allows(n.Action) {
			n.Kids = Allowed(n.Kids, allows)
			parent.Add(n)
		}
	}
	return parent.Kids
}
