package snapshot

import (
	"cmp"
	"encoding/binary"
	"hash/maphash"
	"iter"
	"math"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/chunk"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/bolt"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/proto"
)

// Key is a key and the sum of its stored revisions. There may be millions, so it is kept small.
type Key struct {
	Name        string
	Revision    int64 // the latest
	StoredBytes int64 // of all its values
	offset      int64 // of the latest revision's entry in the file

	ID                    uint32 // its position in DB.Keys
	Revisions, Tombstones uint32 // the first includes the second
	Bytes                 uint32 // of the current value
	recordBytes           uint32 // of the latest revision's record
	sub                   uint32 // the latest revision's position in its transaction

	Deleted, HasLease bool
	Encrypted         bool // the current value, by Kubernetes
	HasPlaintext      bool // in any revision
	HadLease          bool // likewise
}

// History returns the size of the values that compaction would remove.
func (k *Key) History() int64 { return k.StoredBytes - int64(k.Bytes) }

// Record is one revision of a key, as etcd stores it.
type Record struct {
	Key, Value                        []byte
	Revision, Created, Version, Lease int64
	Deleted                           bool
}

// The numbers of the protobuf fields of a record.
const (
	keyField      = 1
	createdField  = 2
	modifiedField = 3
	versionField  = 4
	valueField    = 5
	leaseField    = 6
)

func parseRecord(e bolt.Entry) (r Record, valid bool) {
	r.Revision, valid = parseRevision(e.Key)
	if !valid {
		return r, false
	}
	var modified int64
	r.Deleted = len(e.Key) > revisionBytes
	valid = proto.Each(e.Value, func(f proto.Field) {
		switch f.Number {
		case keyField:
			r.Key = f.Bytes
		case createdField:
			r.Created = f.Int
		case modifiedField:
			modified = f.Int
		case versionField:
			r.Version = f.Int
		case valueField:
			r.Value = f.Bytes
		case leaseField:
			r.Lease = f.Int
		}
	})
	// `etcdutl snapshot restore --bump-revision` leaves an empty record.
	return r, len(e.Value) == 0 || valid && len(r.Key) > 0 && (r.Deleted || modified == r.Revision)
}

// subRevision returns a valid entry's position in its transaction.
func subRevision(e bolt.Entry) uint32 {
	const subAt = 9 // after the revision's number and "_"
	return uint32(binary.BigEndian.Uint64(e.Key[subAt:]))
}

// row is a stored revision. Its number is relative to its run's.
type row struct{ key, revision uint32 }

// run is some consecutive rows in one leaf. A leaf has more than one only if its revisions are very far apart.
type run struct {
	revision, offset   int64
	size, first, count uint32
	sub                uint32 // of the first row
}

// index says where each revision is.
type index struct {
	rows chunk.List[row]
	runs []*run // in the order of their revisions, once the file has been read

	// These are needed only while reading. A Go map and one allocation for each key would take twice the memory.
	slots     []slot // a hash table with linear probing
	seed      maphash.Seed
	names     *strings.Builder
	nameBytes int64
	spare     []Key
	seen      map[sighting]bool // nil unless salvaging
}

type slot struct{ hash, idPlusOne uint32 }

type sighting struct {
	key      uint32
	revision int64
}

const (
	initialSlots   = 64 // It must be a power of two, because a hash is masked to find its slot.
	nameChunkBytes = 64 << 10
	keysPerChunk   = 1024
)

func newIndex() index {
	return index{slots: make([]slot, initialSlots), seed: maphash.MakeSeed(), names: &strings.Builder{}}
}

func (x *index) finish() {
	slices.SortFunc(x.runs, func(a, b *run) int {
		return cmp.Or(cmp.Compare(a.revision, b.revision), cmp.Compare(a.sub, b.sub), cmp.Compare(a.offset, b.offset))
	})
	x.slots, x.seen = nil, nil
}

// all yields every stored revision, with the run that it is in.
func (x *index) all() iter.Seq2[sighting, *run] {
	return func(yield func(sighting, *run) bool) {
		for _, r := range x.runs {
			for i := range r.count {
				if row := x.rows.At(int(r.first + i)); !yield(sighting{row.key, r.revision + int64(row.revision)}, r) {
					return
				}
			}
		}
	}
}

// keyNamed returns a key, and adds it if it is new.
func (db *DB) keyNamed(name []byte) *Key {
	x := &db.index
	if 3*len(db.Keys) > 2*len(x.slots) { // The table stays at most two thirds full.
		x.grow()
		db.Keys = append(make([]*Key, 0, 2*len(x.slots)/3+1), db.Keys...) // append alone would leave more garbage.
	}
	hash, mask := uint32(maphash.Bytes(x.seed, name)), uint32(len(x.slots)-1)
	at := hash & mask
	for ; x.slots[at].idPlusOne != 0; at = (at + 1) & mask {
		if s := x.slots[at]; s.hash == hash && db.Keys[s.idPlusOne-1].Name == string(name) {
			return db.Keys[s.idPlusOne-1]
		}
	}
	if x.names.Cap()-x.names.Len() < len(name) {
		x.names.Reset()
		x.names.Grow(max(len(name), nameChunkBytes))
	}
	if len(x.spare) == 0 {
		x.spare = make([]Key, keysPerChunk)
	}
	k := &x.spare[0]
	x.names.Write(name)
	k.Name, k.ID = x.names.String()[x.names.Len()-len(name):], uint32(len(db.Keys))
	x.spare, x.nameBytes, x.slots[at] = x.spare[1:], x.nameBytes+int64(len(name)), slot{hash, k.ID + 1}
	db.Keys = append(db.Keys, k)
	return k
}

func (x *index) grow() {
	old := x.slots
	x.slots = make([]slot, 2*len(old))
	mask := uint32(len(x.slots) - 1)
	for _, s := range old {
		if s.idPlusOne == 0 {
			continue
		}
		at := s.hash & mask
		for x.slots[at].idPlusOne != 0 {
			at = (at + 1) & mask
		}
		x.slots[at] = s
	}
}

// addLeaf indexes a leaf of the key bucket. Leaves come in any order.
func (db *DB) addLeaf(n *bolt.Node) error {
	x := &db.index
	var current *run
	for i := range n.Len() {
		e := n.Entry(i)
		r, valid := parseRecord(e)
		if !valid {
			if x.seen == nil { // A loose page may belong to another bucket.
				db.reportEntry(e)
			}
			continue
		}
		db.Revision = max(db.Revision, r.Revision)
		if len(r.Key) == 0 {
			continue
		}
		k := db.keyNamed(r.Key)
		if s := (sighting{k.ID, r.Revision}); x.seen != nil {
			if x.seen[s] {
				continue
			}
			x.seen[s], db.Salvaged = true, true
		}
		if current == nil || r.Revision-current.revision > math.MaxUint32 {
			current = &run{revision: r.Revision, offset: n.Offset, size: uint32(n.Size()), first: uint32(x.rows.Len()),
				sub: subRevision(e)}
			x.runs = append(x.runs, current)
		}
		current.count++
		x.rows.Append(row{k.ID, uint32(r.Revision - current.revision)})
		k.add(&r, e)
		db.Kubernetes = db.Kubernetes || object.IsKubernetes(r.Value)
	}
	if len(db.Keys) > maxKeys || x.rows.Len() > maxRevisions || x.nameBytes > maxNameBytes {
		return ErrTooLarge
	}
	return nil
}

func (k *Key) add(r *Record, e bolt.Entry) {
	encrypted := object.IsEncrypted(r.Value)
	k.Revisions++
	k.HadLease = k.HadLease || r.Lease != 0
	k.StoredBytes += int64(len(r.Value))
	if r.Deleted {
		k.Tombstones++
	} else if !encrypted {
		k.HasPlaintext = true
	}
	if sub := subRevision(e); r.Revision > k.Revision || r.Revision == k.Revision && sub >= k.sub {
		k.sub = sub
		k.Revision, k.offset, k.Bytes, k.recordBytes = r.Revision, e.Offset, uint32(len(r.Value)), uint32(len(e.Value))
		k.Deleted, k.HasLease, k.Encrypted = r.Deleted, r.Lease != 0, encrypted
	}
}

// salvage adds the revisions on pages that the tree no longer leads to. It takes much more memory for each revision
// than the index does, so it stops at a lower limit.
func (db *DB) salvage() error {
	const maxSalvaged = maxRevisions / 10
	x := &db.index
	if x.rows.Len() > maxSalvaged {
		return nil
	}
	x.seen = map[sighting]bool{}
	for s := range x.all() {
		x.seen[s] = true
	}
	return db.file.Salvage(func(n *bolt.Node) error {
		if len(x.seen) > maxSalvaged {
			return nil
		}
		return db.addLeaf(n)
	})
}
