// Package snapshot reads an etcd snapshot, or a member's database file, and adds up what is in it.
//
// Read goes through the file once and keeps the names of the keys and 8 bytes for each revision. Values stay in the
// file until Value asks for one. Start with snapshot.go and index.go; the subpackage advice draws the conclusions.
package snapshot

import (
	"crypto/sha256"
	"errors"
	"io"
	"slices"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/bolt"
)

// DB is a database that has been read. It is not safe for concurrent use.
type DB struct {
	FileBytes, PageSize int64
	Archive             *Archive // that it was unpacked from, or nil
	Live                bool     // etcd wrote to the file while it was being read
	Checksum            Checksum
	Damage              []msg.Text
	Incomplete          bool // part of the tree is unreadable, so the totals are not those of the whole database
	Salvaged            bool // some revisions come from loose pages, and may have been compacted or deleted since

	Revision, CompactRevision int64 // as a server restored from the file would report them; 0 if never compacted
	Cluster

	Keys       []*Key // including those that are deleted but not yet compacted, in no particular order
	Total      Totals
	ByResource map[string]*Totals
	Kubernetes bool // it has keys of a Kubernetes API server
	OpenShift  bool
	Rancher    bool // k3s or RKE2
	Compactor  *Key // that the API server writes before each compaction; may be nil
	Space      Space
	Pages      []Page // as far as they are in the file

	finishedCompaction int64

	source io.ReaderAt
	file   *bolt.File
	index  index
	roots  []string // the prefixes of Kubernetes' keys
	whole  Group    // with top, the result of Split for all keys
	top    []Group
}

// Options are the optional arguments of Read.
type Options struct {
	Archive *Archive // from Unpack

	// Progress is told about how much of the file has been read. Its error ends the reading.
	Progress func(done int64) error
}

// Read reads a database. A damaged one is not an error: the result has whatever could be read, and lists the damage.
// The file must stay open for Value.
func Read(file io.ReaderAt, size int64, o Options) (*DB, error) {
	if size > MaxBytes {
		return nil, ErrTooLarge
	}
	if HasChecksum(size) || o.Archive != nil {
		return readOnce(file, size, o)
	}
	return readLive(file, size, o)
}

func readOnce(file io.ReaderAt, size int64, o Options) (*DB, error) {
	f, err := bolt.Open(file, size)
	if errors.Is(err, bolt.ErrNoHeader) {
		err = notADatabase(typeOf(file), size)
	}
	if err != nil {
		return nil, err
	}
	if done := int64(0); o.Progress != nil {
		f.Progress = func(bytes int64) error {
			done += bytes
			return o.Progress(min(done, size))
		}
	}
	db := &DB{FileBytes: size, PageSize: f.PageSize, Checksum: Absent, Revision: 1, file: f, index: newIndex(),
		Archive: o.Archive, source: file, Pages: make([]Page, len(f.Uses))}
	otherPages, err := db.readBuckets()
	f.Progress = nil
	if err != nil {
		return nil, err
	}
	db.Revision = max(db.Revision, db.CompactRevision)
	db.index.finish()
	db.checkRevisions()
	db.listDamage()
	db.addUp()
	db.measure(otherPages)
	return db, nil
}

const keyBucket = "key"

var errWrongRoot = errors.New("the root page belongs to another tree")

// readBuckets reads every tree. It returns how many pages all but the keys would take after defragmentation.
func (db *DB) readBuckets() (pages int64, err error) {
	const maxBuckets = 1000 // etcd has ten.
	f, root := db.file, bolt.Packer{PageSize: db.PageSize}
	var names []string
	var buckets []bolt.Bucket
	whole, err := f.Walk(f.Root, func(n *bolt.Node) error {
		if n.Len() > 0 && !n.Entry(0).IsBucket && !n.Entry(n.Len()-1).IsBucket {
			db.reportEntry(n.Entry(0))
			return errWrongRoot
		}
		if len(names)+n.Len() > maxBuckets {
			return errNotEtcd
		}
		for i := range n.Len() {
			e := n.Entry(i)
			names, buckets = append(names, string(e.Key)), append(buckets, f.Bucket(e))
			root.Add(int64(len(e.Key)), int64(len(e.Value)))
		}
		return nil
	})
	if errors.Is(err, errWrongRoot) { // The rest of that tree is left for salvage.
		err = nil
	}
	if err == nil && whole && f.ProblemCount == 0 && !slices.Contains(names, keyBucket) {
		if !slices.Contains(names, "members_removed") { // With another of etcd's buckets, it is etcd's but damaged.
			return 0, errNotEtcd
		}
		f.Report(msg.New("The bucket that holds the keys is missing."))
	}
	keysConnected := false
	for i := 0; i < len(names) && err == nil; i++ {
		if names[i] == keyBucket {
			keysConnected, err = f.Walk(buckets[i], db.addLeaf)
			continue
		}
		packer := bolt.Packer{PageSize: db.PageSize}
		_, err = f.Walk(buckets[i], func(n *bolt.Node) error {
			if names[i] == "lease" {
				db.LeaseBytes += int64(n.Size())
			}
			for k := range n.Len() {
				e := n.Entry(k)
				packer.Add(int64(len(e.Key)), int64(len(e.Value)))
				if !db.addFact(names[i], e) {
					db.reportEntry(e)
				}
			}
			return nil
		})
		pages += packer.Pages()
	}
	if err == nil {
		err = f.CheckFreelist()
	}
	if err == nil && (!keysConnected || db.isTorn()) {
		if keysConnected { // Salvage may fill the gaps that checkRevisions would find.
			f.Report(msg.New("The tree leads to only a small part of the file."))
		}
		err = db.salvage()
	}
	db.sortMembers()
	return pages + max(root.Pages(), 1), err
}

// isTorn reports whether the tree is faulty and leads to hardly any of the file. That happens in a copy of a running
// member's file, where the page of the keys' root has been reused for another node.
func (db *DB) isTorn() bool {
	lacksRevisions := int64(db.index.rows.Len()) < db.Revision-max(db.CompactRevision, 1)
	if HasChecksum(db.FileBytes) || db.file.ProblemCount == 0 && !lacksRevisions {
		return false
	}
	var reached int64
	for _, r := range db.index.runs {
		reached += int64(r.size)
	}
	return 10*reached < int64(len(db.Pages))*db.PageSize // less than a tenth
}

func (db *DB) reportEntry(e bolt.Entry) {
	db.file.Report(msg.New("Page %d has a damaged entry.", e.Offset/db.PageSize))
	db.Pages[e.Offset/db.PageSize] = DamagedPage
}

// checkRevisions looks for gaps, as a lost write to the disk leaves in a tree that is otherwise consistent. Every
// revision changes at least one key, and only compaction removes revisions.
func (db *DB) checkRevisions() {
	last := max(db.CompactRevision, 1)
	missing := db.Revision - last
	for s := range db.index.all() {
		if s.revision > last {
			last, missing = s.revision, missing-1
		}
	}
	if f := db.file; missing > 0 && f.ProblemCount == 0 && f.Pages == int64(len(f.Uses)) {
		f.Report(msg.Plural(missing, "%d revision is missing, although it was not compacted.",
			"%d revisions are missing, although they were not compacted.", missing))
	}
}

func (db *DB) listDamage() {
	f, add := db.file, func(t ...msg.Text) { db.Damage = append(db.Damage, t...) }
	if db.Archive != nil && db.Archive.Broken {
		add(msg.New("The archive is cut off or damaged."))
	}
	extra := db.FileBytes - f.Pages*f.PageSize
	switch {
	case extra < 0:
		add(msg.New("The file is cut off: the last %s of %s are missing.", msg.Number(text.Size(-extra)),
			msg.Number(text.Size(f.Pages*f.PageSize))))
	case HasChecksum(db.FileBytes):
		db.Checksum = Unchecked
	case extra > 0 && extra < sha256.Size:
		add(msg.New("The file is cut off in the middle of its checksum."))
	case extra > 0 && db.FileBytes%sector != 0:
		add(msg.New("The file has stray bytes at its end. Something may have been appended, or it was copied as text."))
	}
	add(f.Problems...)
	if more := f.ProblemCount - len(f.Problems); more > 0 {
		add(msg.Plural(more, "There is %d more problem in the tree.", "There are %d more problems in the tree.", more))
	}
	db.Incomplete = extra < 0 || f.ProblemCount > 0
}
