package bolt

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// A read has a high fixed cost in a browser. One read therefore takes up to windowBytes, and bridges gaps of gapBytes.
const windowBytes, gapBytes = 4 << 20, 256 << 10

// Bucket is a tree. The zero Bucket is one whose root is lost.
type Bucket struct {
	root   uint64
	inline Node // the only leaf of a small bucket
}

// Bucket returns the bucket that an entry describes. It stays valid when the File reads again.
func (f *File) Bucket(e Entry) Bucket {
	const prefix = 16 // the root page and a sequence number
	if e.IsBucket && len(e.Value) >= prefix && order.Uint64(e.Value) != 0 {
		return Bucket{root: order.Uint64(e.Value)}
	}
	if e.IsBucket && len(e.Value) >= prefix+headerBytes { // Without a root page, the leaf follows in the value.
		n := Node{headerOf(e.Value[prefix:]), bytes.Clone(e.Value[prefix:]), e.Offset + int64(len(e.Key)) + prefix}
		if n.flags == leafFlag && n.used() > 0 && n.isSorted(nil, nil) {
			return Bucket{inline: n}
		}
	}
	f.Report(msg.New("Page %d has a damaged entry.", e.Offset/f.PageSize))
	return Bucket{}
}

// branch is a copy of a branch node, kept while its children are read.
type branch struct {
	Node
	high []byte
}

// pointer is a child that has yet to be read. A root has no parent.
type pointer struct {
	parent      *branch
	page, index uint32
}

func (p pointer) bounds() (low, high []byte) {
	switch i := int(p.index); {
	case p.parent == nil:
		return nil, nil
	case i+1 == p.parent.count:
		return p.parent.key(i), p.parent.high
	default:
		return p.parent.key(i), p.parent.key(i + 1)
	}
}

// Walk checks a bucket's tree and visits its leaves. It goes level by level and in the order of the file, not of the
// keys, so that it needs few and large reads. It reports whether it could read all branches: if not, there may be
// leaves that only Salvage can find.
func (f *File) Walk(b Bucket, visit func(*Node) error) (connected bool, err error) {
	if b.inline.data != nil {
		return true, visit(&b.inline)
	}
	if b.root == 0 {
		return false, nil
	}
	connected = true
	var n Node
	for level := []pointer{{page: uint32(min(b.root, math.MaxUint32))}}; len(level) > 0; {
		var branches []*branch
		lost := 0
		for i, p := range level {
			n, err = f.claim(uint64(p.page), func() int64 { return f.reach(level[i:]) })
			if err != nil {
				return false, err
			}
			low, high := p.bounds()
			switch used := n.used(); {
			case n.data == nil:
				lost++
			case used == 0, n.count == 0 && p.parent != nil: // Only a root may be empty.
				lost++
				f.reject(n, msg.New("Page %d has a damaged entry.", n.id))
			case !n.isSorted(low, high):
				lost++
				f.reject(n, msg.New("The keys on page %d are out of order.", n.id))
			case n.flags == branchFlag:
				n.data = bytes.Clone(n.data[:used])
				branches = append(branches, &branch{n, high})
			default:
				if err := visit(&n); err != nil {
					return false, err
				}
			}
		}
		// If the readable nodes of this level are all leaves, so are the lost ones, and they hide no other nodes.
		connected = connected && (lost == 0 || branches == nil && lost < len(level))
		level = children(branches)
	}
	return connected, nil
}

func children(branches []*branch) []pointer {
	count := 0
	for _, b := range branches {
		count += b.count
	}
	level := make([]pointer, 0, count)
	for _, b := range branches {
		for i := range b.count {
			level = append(level, pointer{b, uint32(min(b.child(i), math.MaxUint32)), uint32(i)})
		}
	}
	slices.SortFunc(level, func(a, b pointer) int { return cmp.Compare(a.page, b.page) })
	return level
}

// reach returns the end of one read that starts at the first of some pages.
func (f *File) reach(wanted []pointer) int64 {
	first := int64(wanted[0].page)
	last := first
	for _, p := range wanted[1:] {
		page := int64(p.page)
		if (page-last)*f.PageSize > gapBytes || (page-first)*f.PageSize >= windowBytes {
			break
		}
		last = page
	}
	return last + 1
}

// Salvage visits everything that looks like a leaf among the pages that no walk has reached. Those include old copies
// of leaves, which cannot be told from the ones that were in use.
func (f *File) Salvage(visit func(*Node) error) error {
	var candidate header // the last page that had its own number
	for id := int64(metaPages); id < int64(len(f.Uses)); id++ {
		if f.Uses[id] != Free {
			candidate = header{}
			continue
		}
		ahead := func() int64 { return id + windowBytes/f.PageSize }
		page, err := f.pages(id, 1, ahead)
		if err != nil {
			return err
		}
		if h := headerOf(page); h.id == uint64(id) {
			candidate = h
		}
		first := int64(candidate.id)
		if candidate.flags != leafFlag || first+candidate.span != id+1 || candidate.span*f.PageSize > maxNodeBytes {
			continue
		}
		n := Node{header: candidate, Offset: first * f.PageSize}
		n.data, err = f.pages(first, n.span, ahead)
		if err == nil && n.used() > 0 && n.isSorted(nil, nil) {
			err = visit(&n)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
