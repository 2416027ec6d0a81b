package bolt

import (
	"errors"
	"io"
	"slices"
)

// maxPinnedBytes bounds the memory of Pin. Only a database with millions of leases reaches it.
const maxPinnedBytes = 64 << 20

var errPinnedEnough = errors.New("too many pages to pin")

// pinned is a file with some of its pages as they were at an earlier time.
type pinned struct {
	source   io.ReaderAt
	pageSize int64
	pages    map[int64][]byte
}

// Pin returns a view of a file that stays at the current transaction while another process goes on writing.
//
// bbolt writes a changed node to a new page, and reuses the old page two commits later, which in etcd is 200 ms. That
// is too short to read a large file. But one bucket has nearly all the data and only grows at its end, so Pin copies
// just the path to that bucket's last leaf, and the other buckets. A deletion from the growing bucket still disturbs
// the view, as does a commit during Pin itself, so the caller must be ready to try again.
func Pin(source io.ReaderAt, size int64, growing string) io.ReaderAt {
	f, err := Open(source, size)
	if err != nil {
		return source
	}
	metas := make([]byte, 2*f.PageSize)
	if n, _ := source.ReadAt(metas, 0); n < len(metas) {
		return source
	}
	view := &pinned{source: source, pageSize: f.PageSize, pages: map[int64][]byte{}}
	_ = view.copyTrees(metas, size, growing) // Whoever reads the view meets the same errors, and reports them.
	return view
}

func (p *pinned) copyTrees(metas []byte, size int64, growing string) error {
	if err := p.keep(0, metas); err != nil {
		return err
	}
	f, err := Open(p, size)
	if err != nil {
		return err
	}
	f.onClaim = p.keep

	var large Bucket
	var others []Bucket
	_, err = f.Walk(f.Root, func(n *Node) error {
		for i := range n.Len() {
			if e := n.Entry(i); string(e.Key) == growing {
				large = f.Bucket(e)
			} else if b := f.Bucket(e); b.root != 0 {
				others = append(others, b)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}

	if err := errors.Join(f.claimLastPath(large), f.CheckFreelist()); err != nil {
		return err
	}
	for _, b := range others {
		if _, err := f.Walk(b, func(*Node) error { return nil }); err != nil {
			return err
		}
	}
	return nil
}

// claimLastPath reads the nodes from a bucket's root to its last leaf.
func (f *File) claimLastPath(b Bucket) error {
	for page := b.root; page != 0; {
		n, err := f.claim(page, nil)
		if err != nil || n.flags != branchFlag || n.used() == 0 {
			return err
		}
		page = n.child(n.count - 1)
	}
	return nil
}

func (p *pinned) keep(first int64, data []byte) error {
	if int64(len(p.pages))*p.pageSize+int64(len(data)) > maxPinnedBytes {
		return errPinnedEnough
	}
	for page := range slices.Chunk(slices.Clone(data), int(p.pageSize)) {
		p.pages[first] = page
		first++
	}
	return nil
}

func (p *pinned) ReadAt(b []byte, offset int64) (int, error) {
	n, err := p.source.ReadAt(b, offset)
	for id := offset / p.pageSize; id*p.pageSize < offset+int64(n); id++ {
		if page := p.pages[id]; page != nil {
			start := id*p.pageSize - offset
			copy(b[max(start, 0):n], page[max(-start, 0):])
		}
	}
	return n, err
}
