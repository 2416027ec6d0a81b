package auth

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
)

// A reversed range, such as [e, a), has no keys, but etcd still checks it. It searches a red-black tree of the user's
// permissions for one that contains the range's key (pkg/adt, visit), and gives up at any node that lies entirely
// between the range's end and its key. So the result depends on the shape of the tree, which this file rebuilds.
//
// With permissions on b and on [d, f), granted in that order, b is the root. The search for [e, a) stops there, and
// the request is denied. The search for [e, c) goes on to [d, f), and the request is permitted.

func isReversed(p api.Permission) bool { return p.End != "" && p.End != mvcc.FromKey && p.End < p.Key }

// coversReversed checks a reversed range against permissions in the order in which etcd inserts them.
func coversReversed(granted []api.Permission, want api.Permission, byEnd bool) bool {
	var root *node
	for _, p := range granted {
		if p.Type.Includes(want.Type) {
			root = root.insert(p, byEnd)
			root.red = false
		}
	}
	return root.finds(want)
}

// node is part of a red-black tree that is ordered by the first key of each permission.
type node struct {
	permission api.Permission
	children   [2]*node
	red        bool
}

const left, right = 0, 1

func (n *node) isRed() bool { return n != nil && n.red }

// insert returns the new root of the subtree.
func (n *node) insert(p api.Permission, byEnd bool) *node {
	if n == nil {
		return &node{permission: p, red: true}
	}
	side := right
	if p.Key < n.permission.Key || byEnd && p.Key == n.permission.Key && endsBefore(p, n.permission) {
		side = left
	}
	n.children[side] = n.children[side].insert(p, byEnd)
	return n.rebalance(side)
}

func endsBefore(a, b api.Permission) bool {
	return a.End != mvcc.FromKey && (b.End == mvcc.FromKey || endOf(a) < endOf(b))
}

// rebalance repairs a red child that has a red child of its own.
func (n *node) rebalance(side int) *node {
	other := left + right - side
	child := n.children[side]
	if !child.red || !child.children[left].isRed() && !child.children[right].isRed() {
		return n
	}

	n.red = true
	if sibling := n.children[other]; sibling.isRed() {
		child.red = false
		sibling.red = false
		return n
	}
	if child.children[other].isRed() {
		n.children[side] = child.lift(other)
	}
	top := n.lift(side)
	top.red = false
	return top
}

// lift rotates a child into its parent's place, and returns it.
func (n *node) lift(side int) *node {
	other := left + right - side
	child := n.children[side]
	n.children[side] = child.children[other]
	child.children[other] = n
	return child
}

func (n *node) finds(want api.Permission) bool {
	switch {
	case n == nil:
		return false
	case want.Key < n.permission.Key:
		return n.children[left].finds(want)
	case n.permission.End == mvcc.FromKey || want.Key < endOf(n.permission):
		return true
	case n.permission.Key >= want.End:
		return false
	}
	return n.children[left].finds(want) || n.children[right].finds(want)
}
