// Package patch turns the difference between two lists of nodes into instructions for static/paint.js.
package patch

import (
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Tree is the children of one element as they were last painted.
type Tree struct {
	diff *Diff
	id   int
	svg  bool
	kids []*mounted
}

// NewDiff returns a Diff for a page. Apply carries out its instructions.
func NewDiff(page *options.Options, apply func(instructions string)) *Diff {
	return &Diff{page: page, do: apply}
}

// NewTree returns the tree of an empty element, and the number under which paint.js has to know that element.
func (p *Diff) NewTree(svg bool) (t *Tree, id int) {
	t = &Tree{diff: p, id: p.take(), svg: svg}
	return t, t.id
}

// Paint changes only what differs, so that the focus, a selection, a scroll position and half a click survive.
func (t *Tree) Paint(nodes []h.Node) {
	t.kids = t.diff.children(t.id, t.kids, nodes, t.svg)
	t.diff.Flush()
}

func (t *Tree) find(key string) *mounted {
	for _, k := range t.kids {
		if k.node.Key == key {
			return k
		}
	}
	return nil
}

// Number returns the number of the element with a key, or 0.
func (t *Tree) Number(key string) int {
	if m := t.find(key); m != nil {
		return m.id
	}
	return 0
}

// NumberOfPart returns the number of the first child with an attribute in the element with a key, or 0.
func (t *Tree) NumberOfPart(key, attribute string) int {
	m := t.find(key)
	if m == nil {
		return 0
	}
	t.diff.unfold(m)
	for _, k := range m.kids {
		if _, ok := k.node.Get(attribute); ok {
			return k.id
		}
	}
	return 0
}

// Route tells static/motion.js which element shows a message, and its path.
func (p *Diff) Route(message, element int, path scene.Path) {
	p.op('w', message, element)
	for _, v := range [...]float64{path.A.X, path.A.Y, path.C.X, path.C.Y, path.B.X, path.B.Y} {
		p.text(h.Px(v))
	}
}

// Forget tells it that a message is gone.
func (p *Diff) Forget(message int) { p.op('x', message) }

// Timer tells it which element shows a member's election timer. The element 0 is none.
func (p *Diff) Timer(member, element int) { p.op('y', member, element) }

// Flush carries out the instructions that have been written.
func (p *Diff) Flush() {
	if len(p.out) > 0 {
		p.do(string(p.out))
		p.out = p.out[:0]
	}
}
