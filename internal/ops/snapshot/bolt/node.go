package bolt

import (
	"bytes"

	"github.com/etcdscope/etcdscope/internal/msg"
)

const (
	headerBytes  = 16
	elementBytes = 16
	// maxNodeBytes bounds one allocation. etcd's values are at most 1.5 MiB by default, and a node has only a few.
	maxNodeBytes = 256 << 20

	branchFlag, leafFlag, freelistFlag = 0x01, 0x02, 0x10

	bucketEntryFlag = 0x01 // in the flags of a leaf's element
)

// The offsets of the fields in a page's header, after the page's ID.
const headerFlagsAt, headerCountAt, headerOverflowAt = 8, 10, 12

// The offsets of the fields in an element. In a branch it has the key's position, the key's size and the child's page.
// In a leaf it has flags, the key's position, the key's size and the value's size.
const (
	keySizeAt       = 4 // counted from the key's position
	branchChildAt   = 8
	leafKeyAt       = 4
	leafValueSizeAt = 12
)

type header struct {
	id    uint64
	flags uint16
	count int
	span  int64 // in pages
}

func headerOf(b []byte) header {
	return header{
		id:    order.Uint64(b),
		flags: order.Uint16(b[headerFlagsAt:]),
		count: int(order.Uint16(b[headerCountAt:])),
		span:  int64(order.Uint32(b[headerOverflowAt:])) + 1,
	}
}

// Node is a node of a tree. Its bytes are valid until the File reads again.
type Node struct {
	header
	data   []byte
	Offset int64 // in the file
}

// Entry is a key and its value in a leaf.
type Entry struct {
	Key, Value []byte
	Offset     int64 // of the key in the file; the value follows it
	IsBucket   bool
}

// Len returns the number of entries.
func (n *Node) Len() int { return n.count }

// Size returns how many bytes of the file the node takes.
func (n *Node) Size() int64 { return int64(len(n.data)) }

// extent returns where the key of an element starts and ends, and where its value ends.
func (n *Node) extent(i int) (start, middle, end int64) {
	at := headerBytes + i*elementBytes
	e := n.data[at : at+elementBytes]
	if n.flags == leafFlag {
		e, end = e[leafKeyAt:], int64(order.Uint32(e[leafValueSizeAt:]))
	}
	start = int64(at) + int64(order.Uint32(e))
	middle = start + int64(order.Uint32(e[keySizeAt:]))
	return start, middle, middle + end
}

// Entry returns an entry of a leaf.
func (n *Node) Entry(i int) Entry {
	start, middle, end := n.extent(i)
	isBucket := n.data[headerBytes+i*elementBytes]&bucketEntryFlag != 0
	return Entry{n.data[start:middle], n.data[middle:end], n.Offset + start, isBucket}
}

func (n *Node) key(i int) []byte {
	start, end, _ := n.extent(i)
	return n.data[start:end]
}

func (n *Node) child(i int) uint64 {
	return order.Uint64(n.data[headerBytes+i*elementBytes+branchChildAt:])
}

// used returns how many of the node's bytes are filled, or 0 if it is not a well-formed branch or leaf. bbolt writes
// entries back to back. Checking that exposes a wrong count, and keeps the work in proportion to the file's size.
func (n *Node) used() int64 {
	used := int64(headerBytes + n.count*elementBytes)
	if n.flags != leafFlag && (n.flags != branchFlag || n.count == 0) || used > n.Size() {
		return 0
	}
	for i := range n.count {
		start, middle, end := n.extent(i)
		if start != used || start == middle || end > n.Size() {
			return 0
		}
		used = end
	}
	return used
}

// isSorted reports whether the keys ascend from low to below high. A nil bound is none.
func (n *Node) isSorted(low, high []byte) bool {
	for i := range n.count {
		key := n.key(i)
		if c := bytes.Compare(low, key); c > 0 || c == 0 && i > 0 { // Only the first key may equal the bound.
			return false
		}
		low = key
	}
	return high == nil || n.count == 0 || bytes.Compare(low, high) < 0
}

// overreaches reports, from a node's first page, whether it claims pages that its entries do not need. Those pages
// belong to other nodes. Older versions of bbolt can allocate one page too many.
func (n *Node) overreaches() bool {
	end := int64(headerBytes + n.count*elementBytes)
	if n.flags == freelistFlag || end > n.Size() {
		return false
	} else if n.count > 0 {
		_, _, end = n.extent(n.count - 1)
	}
	const extraPages = 2 // one that is partly filled, and the one too many
	return n.span > end/n.Size()+extraPages
}

// claim reads the node at a page and marks its pages as used. A node without data is damaged or cut off.
func (f *File) claim(id uint64, ahead func() int64) (Node, error) {
	switch {
	case id < metaPages || id >= uint64(f.Pages):
		f.Report(msg.New("The tree points to page %d, which cannot be part of it.", id))
		return Node{}, nil
	case id >= uint64(len(f.Uses)): // The caller knows that the file is truncated.
		return Node{}, nil
	case f.Uses[id] != Free:
		f.Report(msg.New("Page %d is used twice.", id))
		return Node{}, nil
	}
	first := int64(id)
	data, err := f.pages(first, 1, ahead)
	if err != nil {
		return Node{}, err
	}
	n := Node{header: headerOf(data), data: data, Offset: first * f.PageSize}
	f.Uses[id] = Damaged
	switch {
	case n.header == header{span: 1}:
		f.Report(msg.New("Page %d has been overwritten with zeros.", id))
		return Node{}, nil
	case n.id != id || first+n.span > f.Pages || n.span*f.PageSize > maxNodeBytes || n.overreaches():
		f.Report(msg.New("Page %d has a damaged header.", id))
		return Node{}, nil
	case first+n.span > int64(len(f.Uses)):
		return Node{}, nil
	}
	for page := first + 1; page < first+n.span; page++ {
		if f.Uses[page] != Free {
			f.Report(msg.New("Page %d is used twice.", page))
			return Node{}, nil
		}
		f.Uses[page] = Used
	}
	f.Uses[id] = Used
	n.data, err = f.pages(first, n.span, ahead)
	if err == nil && f.onClaim != nil {
		err = f.onClaim(first, n.data)
	}
	return n, err
}

func (f *File) reject(n Node, problem msg.Text) {
	f.Report(problem)
	for i := range n.span {
		f.Uses[int64(n.id)+i] = Damaged
	}
}

// ErrChanged means that the file no longer has what it had when it was walked.
var ErrChanged = msg.Errorf("the file has changed since it was opened. Open it again, or open a snapshot")

// Leaf reads a leaf again, given the Offset and the Size that it had in a walk.
func (f *File) Leaf(offset, size int64) (*Node, error) {
	skip := offset % f.PageSize // A small bucket's leaf is inside its parent.
	data, err := f.pages(offset/f.PageSize, (skip+size+f.PageSize-1)/f.PageSize, nil)
	if err != nil {
		return nil, err
	}
	n := &Node{headerOf(data[skip:]), data[skip:][:size], offset}
	if n.flags != leafFlag || n.used() == 0 {
		return nil, ErrChanged
	}
	return n, nil
}
