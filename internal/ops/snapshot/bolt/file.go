// Package bolt reads a bbolt database through an io.ReaderAt. It never maps, locks or writes the file, and trusts
// nothing in it: damage is recorded, and reading goes on around it.
//
// A database is an array of pages. Pages 0 and 1 each describe a transaction, and the newer one points to a B+ tree
// of buckets, each of which is another tree. A node of a tree takes one page, or several in a row.
package bolt

import (
	"encoding/binary"
	"errors"
	"hash/fnv"
	"io"
	"math"
	"math/bits"

	"github.com/etcdscope/etcdscope/internal/msg"
)

const (
	magic       = 0xED0CDAED
	metaBytes   = headerBytes + 64
	minPageSize = 256
	maxPageSize = 16 << 20
	noFreelist  = math.MaxUint64

	formatVersion = 2
	metaPages     = 2 // at the start of the file
	pageIDBytes   = 8
)

// The offsets of a meta page's fields, counted from the end of its header. The magic number comes first.
const (
	metaVersionAt     = 4
	metaPageSizeAt    = 8
	metaRootAt        = 16
	metaFreelistAt    = 32
	metaPagesAt       = 40
	metaTransactionAt = 48
	metaChecksumAt    = 56 // It covers everything before it.
)

var order = binary.LittleEndian

// ErrNoHeader means that neither meta page is valid.
var ErrNoHeader = errors.New("no valid meta page")

// Use is what a page holds.
type Use uint8

// The uses. A page is Free until a walk reaches it.
const (
	Free Use = iota
	Used
	Damaged
)

// File is an open database. It is not safe for concurrent use.
type File struct {
	PageSize    int64
	Pages       int64 // that the database says it has; the file may be longer or shorter
	Transaction uint64
	Root        Bucket
	Uses        []Use // of the pages that are in the file

	Problems     []msg.Text // the first few
	ProblemCount int

	// Progress, if set, is told how many more bytes have been read. Its error ends the reading.
	Progress func(bytes int64) error

	source   io.ReaderAt
	onClaim  func(page int64, node []byte) error // may be nil
	freelist uint64
	window   []byte // the pages that were read last
	first    int64  // of those pages
}

type meta struct {
	pageSize                           int64
	root, freelist, pages, transaction uint64
}

func readMeta(source io.ReaderAt, offset int64) (m meta, valid bool, err error) {
	var page [metaBytes]byte
	if n, err := source.ReadAt(page[:], offset); n < len(page) && !errors.Is(err, io.EOF) {
		return m, false, err
	}
	b, sum := page[headerBytes:], fnv.New64a()
	_, _ = sum.Write(b[:metaChecksumAt]) // A hash never fails.
	if order.Uint32(b) != magic {
		return m, false, nil
	}

	m = meta{
		pageSize:    int64(order.Uint32(b[metaPageSizeAt:])),
		root:        order.Uint64(b[metaRootAt:]),
		freelist:    order.Uint64(b[metaFreelistAt:]),
		pages:       order.Uint64(b[metaPagesAt:]),
		transaction: order.Uint64(b[metaTransactionAt:]),
	}
	intact := order.Uint32(b[metaVersionAt:]) == formatVersion && order.Uint64(b[metaChecksumAt:]) == sum.Sum64()
	plausible := m.pageSize >= minPageSize && m.pageSize <= maxPageSize &&
		m.pages >= metaPages && m.pages <= math.MaxUint32
	return m, intact && plausible, nil
}

// Open reads the meta pages of a file.
func Open(source io.ReaderAt, size int64) (*File, error) {
	m, firstValid, err := readMeta(source, 0)
	var second meta
	var secondValid bool
	if firstValid {
		second, secondValid, err = readMeta(source, m.pageSize)
		secondValid = secondValid && second.pageSize == m.pageSize
	}
	// Without the first meta page the page size is unknown, so look for the second one at each possible size.
	for at := int64(minPageSize); !firstValid && !secondValid && err == nil && at <= min(size, maxPageSize); at *= 2 {
		second, secondValid, err = readMeta(source, at)
		secondValid = secondValid && second.pageSize == at
	}
	f := &File{source: source}
	switch {
	case err != nil:
		return nil, err
	case secondValid && (!firstValid || second.transaction > m.transaction):
		m = second
	case !firstValid: // The page size is enough for Salvage.
		m = meta{pageSize: guessPageSize(source, size), freelist: noFreelist}
		if m.pageSize == 0 {
			return nil, ErrNoHeader
		}
		m.pages = uint64(size / m.pageSize)
		f.Report(msg.New("Both meta pages at the start of the file are damaged."))
	}
	f.PageSize, f.Pages, f.Transaction, f.freelist = m.pageSize, int64(m.pages), m.transaction, m.freelist
	f.Root, f.Uses = Bucket{root: m.root}, make([]Use, min(f.Pages, size/m.pageSize))
	for i, valid := range []bool{firstValid, secondValid}[:min(metaPages, len(f.Uses))] {
		f.Uses[i] = Used
		if !valid {
			f.Uses[i] = Damaged
		}
		if !valid && (firstValid || secondValid) {
			f.Report(msg.New("Meta page %d is damaged, so the last transaction may be missing.", i))
		}
	}
	return f, nil
}

// guessPageSize returns the size at which a leaf near the start of the file has its own number, or 0.
func guessPageSize(source io.ReaderAt, size int64) int64 {
	const maxSearchedBytes = 1 << 20
	start := make([]byte, min(size, maxSearchedBytes))
	n, _ := source.ReadAt(start, 0) // What could not be read gives no evidence.
	for at := metaPages * minPageSize; at+headerBytes <= n; at += minPageSize {
		h := headerOf(start[at:])
		if h.id >= metaPages && h.flags == leafFlag && uint64(at)%h.id == 0 {
			if guess := uint64(at) / h.id; guess >= minPageSize && bits.OnesCount64(guess) == 1 {
				return int64(guess)
			}
		}
	}
	return 0
}

// Report records damage.
func (f *File) Report(problem msg.Text) {
	const listed = 5
	if len(f.Problems) > 0 && len(f.Problems) < listed && f.Problems[len(f.Problems)-1].String() == problem.String() {
		return
	}
	f.ProblemCount++
	if len(f.Problems) < listed {
		f.Problems = append(f.Problems, problem)
	}
}

// pages returns count pages, which must be in the file. If it has to read, it reads ahead up to the page that ahead
// returns. The result is valid until the next call.
func (f *File) pages(first, count int64, ahead func() int64) ([]byte, error) {
	if first < f.first || (first+count-f.first)*f.PageSize > int64(len(f.window)) {
		end := first + count
		if ahead != nil {
			end = max(end, min(ahead(), int64(len(f.Uses))))
		}
		length := (end - first) * f.PageSize
		var kept []byte // so that reading only ever goes forward, which a browser does much faster
		if first >= f.first {
			kept = f.window[min((first-f.first)*f.PageSize, int64(len(f.window))):]
		}
		if int64(cap(f.window)) < length {
			f.window = make([]byte, length, length+length/2)
		}
		f.first, f.window = first, f.window[:length]
		rest := f.window[copy(f.window, kept):]
		if n, err := f.source.ReadAt(rest, first*f.PageSize+int64(len(kept))); n < len(rest) {
			f.window = nil
			return nil, err
		}
		if f.Progress != nil {
			if err := f.Progress(int64(len(rest))); err != nil {
				return nil, err
			}
		}
	}
	return f.window[(first-f.first)*f.PageSize:][:count*f.PageSize], nil
}

// CheckFreelist compares the stored list of free pages with what the walks have reached. By default etcd stores none.
func (f *File) CheckFreelist() error {
	if f.freelist == noFreelist {
		return nil
	}
	n, err := f.claim(f.freelist, nil)
	if n.data == nil {
		return err
	}
	count, list := uint64(n.count), n.data[headerBytes:]
	if count == math.MaxUint16 { // The count does not fit in the header, so it takes the place of the first ID.
		count, list = order.Uint64(list), list[pageIDBytes:]
	}
	if n.flags != freelistFlag || count > uint64(len(list)/pageIDBytes) {
		f.reject(n, msg.New("Page %d should list the free pages, but does not.", n.id))
		return nil
	}
	listed := make([]bool, len(f.Uses))
	for i := range count {
		switch id := order.Uint64(list[pageIDBytes*i:]); {
		case id >= uint64(len(listed)):
		case listed[id] || f.Uses[id] != Free:
			f.Report(msg.New("Page %d is listed as free, but is in use or listed twice.", id))
		default:
			listed[id] = true
		}
	}
	// In a damaged or truncated file, a page may be in use although no walk has reached it.
	for id := 0; id < len(listed) && f.ProblemCount == 0 && int64(len(listed)) == f.Pages; id++ {
		if f.Uses[id] == Free && !listed[id] {
			f.Report(msg.New("Page %d is neither in use nor listed as free.", id))
		}
	}
	return nil
}
