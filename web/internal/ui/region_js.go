package ui

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/patch"
)

// Region is an element whose children are painted from nodes.
type Region struct {
	*patch.Tree
	env     *Env
	root    dom.Element
	nodes   []h.Node
	painted bool
}

// regionProperty is set on a region's element to its position in Env.regions.
const regionProperty = "etcdscopeRegion"

// NewRegion makes a region of an element.
func (e *Env) NewRegion(root dom.Element) *Region {
	tree, id := e.Diff.NewTree(root.Closest("svg").Exists())
	e.painter.Call("root", id, root.Value)
	root.Set(regionProperty, len(e.regions))
	r := &Region{Tree: tree, env: e, root: root}
	e.regions = append(e.regions, r)
	return r
}

// Names returns the names of the current run's members.
func (e *Env) Names() membernames.Names {
	if e.Frame == nil {
		return nil
	}
	return e.Frame.Names
}

// Paint paints the children of an element of index.html, with the members' names.
func (e *Env) Paint(name string, nodes []h.Node) { e.PaintUnnamed(name, h.Named(nodes, e.Names())) }

// PaintUnnamed is Paint for what is not about the current run.
func (e *Env) PaintUnnamed(name string, nodes []h.Node) {
	if e.named[name] == nil {
		e.named[name] = e.NewRegion(e.El(name))
	}
	if e.Allows != nil {
		nodes = h.Allowed(nodes, e.Allows)
	}
	e.named[name].Paint(nodes)
}

// Paint replaces the region's children. The first call removes what was prerendered.
func (r *Region) Paint(nodes []h.Node) {
	if !r.painted {
		r.painted = true
		r.root.SetTextContent("")
	}
	r.nodes = nodes
	r.Tree.Paint(nodes)
}

// Element returns the child with a key.
func (r *Region) Element(key string) dom.Element {
	return dom.Wrap(r.env.painter.Call("get", r.Number(key)))
}

// ActionOf returns the action of an element that was painted from a node. It returns nil for any other element.
func (e *Env) ActionOf(el dom.Element) action.Action {
	var path []int
	for ; el.Exists() && !el.Is(e.Root); el = el.Parent() {
		if index := el.Get(regionProperty); !index.IsUndefined() && path != nil {
			slices.Reverse(path)
			return h.ActionAt(e.regions[index.Int()].nodes, path)
		}
		path = append(path, el.Position())
	}
	return nil
}
