package snapshot

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot/bolt"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/proto"
)

// Version is the place of one of a key's revisions.
type Version struct {
	Revision int64
	run      *run
	skip     int // earlier changes to the key in the same revision and leaf
}

// Versions returns the stored revisions of a key, oldest first.
func (db *DB) Versions(k *Key) []Version {
	list := make([]Version, 0, k.Revisions)
	for s, r := range db.index.all() {
		if s.key == k.ID {
			v := Version{Revision: s.revision, run: r}
			if n := len(list); n > 0 && list[n-1].Revision == v.Revision && list[n-1].run == r {
				v.skip = list[n-1].skip + 1
			}
			list = append(list, v)
		}
	}
	if db.Salvaged { // Loose pages can overlap.
		slices.SortFunc(list, func(a, b Version) int { return cmp.Compare(a.Revision, b.Revision) })
	}
	return list
}

// Value reads a revision of a key from the file.
func (db *DB) Value(k *Key, v Version) (Record, error) {
	leaf, err := db.file.Leaf(v.run.offset, int64(v.run.size))
	if err != nil {
		return Record{}, err
	}
	for i := range leaf.Len() {
		if r, valid := parseRecord(leaf.Entry(i)); valid && r.Revision == v.Revision && string(r.Key) == k.Name {
			v.skip--
			if v.skip >= 0 {
				continue
			}
			r.Key, r.Value = bytes.Clone(r.Key), bytes.Clone(r.Value)
			return r, nil
		}
	}
	return Record{}, bolt.ErrChanged
}

// Latest decodes the current value of a key. The result is empty if the key is deleted or cannot be read.
func (db *DB) Latest(k *Key) object.Object {
	record := make([]byte, k.recordBytes)
	if n, _ := db.source.ReadAt(record, k.offset+revisionBytes); k.Deleted || n < len(record) {
		return object.Object{}
	}
	return object.Decode(k.Name, proto.Get(record, valueField).Bytes)
}

// Sample counts a key's writes since the last compaction, and decodes about ten that are evenly spaced, including the
// first and the last.
func (db *DB) Sample(k *Key) (sample []object.Object, writes int64) {
	const intervals = 9
	stride := int64(k.Revisions)/intervals | 1 // An even one could miss one of two writers that take turns.
	for s, leaf := range db.index.all() {
		if s.key != k.ID || s.revision <= db.CompactRevision {
			continue
		}
		if writes%stride == 0 && s.revision < k.Revision {
			r, _ := db.Value(k, Version{Revision: s.revision, run: leaf}) // An unreadable one has no manager and no time.
			sample = append(sample, object.Decode(k.Name, r.Value))
		}
		writes++
	}
	return append(sample, db.Latest(k)), writes
}

// Activity divides the revisions since the last compaction into equal parts, and counts each key's writes in them.
func (db *DB) Activity(keys []*Key, parts int) [][]int {
	counts := make([][]int, len(keys))
	for i := range keys {
		counts[i] = make([]int, parts)
	}
	for s := range db.index.all() {
		for i, k := range keys {
			if k.ID == s.key && s.revision > db.CompactRevision {
				share := float64(s.revision-db.CompactRevision-1) / float64(db.Revision-db.CompactRevision)
				counts[i][min(int(share*float64(parts)), parts-1)]++
			}
		}
	}
	return counts
}

// ranking keeps the first few of many things.
type ranking[T any] struct {
	most    int
	compare func(a, b T) int
	list    []T
}

func (r *ranking[T]) add(x T) {
	if len(r.list) < r.most || r.compare(x, r.list[r.most-1]) < 0 {
		at, _ := slices.BinarySearchFunc(r.list, x, r.compare)
		r.list = slices.Insert(r.list[:min(len(r.list), r.most-1)], at, x)
	}
}

func byScore(most int, score func(*Key) int64) ranking[*Key] {
	return ranking[*Key]{most: most, compare: func(a, b *Key) int {
		if c := cmp.Compare(score(b), score(a)); c != 0 {
			return c
		}
		return strings.Compare(a.Name, b.Name)
	}}
}

// Top returns the keys with the highest positive scores, and those with equal scores by name.
func (db *DB) Top(most int, score func(*Key) int64) []*Key {
	top, least := byScore(most, score), int64(1)
	for _, k := range db.Keys {
		if score(k) >= least {
			top.add(k)
			if len(top.list) == most {
				least = score(top.list[most-1])
			}
		}
	}
	return top.list
}

// MostWritten returns the keys with the most stored revisions, of those that have more than one.
func (db *DB) MostWritten(most int) []*Key {
	return db.Top(most, func(k *Key) int64 { return int64(k.Revisions) - 1 })
}

// Largest returns the keys with the largest current values.
func (db *DB) Largest(most int) []*Key {
	return db.Top(most, func(k *Key) int64 { return int64(k.Bytes) })
}

// Search returns the keys whose names, as they are shown, have all the words of a query in any case, and how many
// there are. An exact match comes first, followed by the keys that store the most. Deleted keys also match
// the word "deleted".
func (db *DB) Search(query string, most int) (found []*Key, count int) {
	query = strings.TrimSpace(query)
	words, escaped := strings.Fields(strings.ToLower(query)), strings.Contains(query, `\`)
	top := byScore(most, func(k *Key) int64 {
		if k.Name == query {
			return MaxBytes // No key can store more.
		}
		return k.StoredBytes
	})
	for _, k := range db.Keys {
		name := k.Name
		if escaped {
			name = object.Escape(name)
		}
		name = strings.ToLower(name)
		if k.Deleted && slices.Contains(words, "deleted") {
			name += " deleted"
		}
		if !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(name, word) }) {
			count++
			top.add(k)
		}
	}
	return top.list, count
}
