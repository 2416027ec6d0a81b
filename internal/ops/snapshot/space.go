package snapshot

import "github.com/etcdscope/etcdscope/internal/ops/snapshot/bolt"

// Space says where a database's bytes are. The five parts add up to Database.
type Space struct {
	Database int64 `json:"database"` // what etcd reports as DB SIZE, and compares with the quota

	Current    int64 `json:"current"`  // values
	History    int64 `json:"history"`  // values that have been replaced or deleted
	Overhead   int64 `json:"overhead"` // key names, the tree, other buckets, and the unfilled part of used pages
	Free       int64 `json:"free"`
	Unreadable int64 `json:"unreadable"` // in a damaged file, this includes the free pages

	Compacted int64 `json:"afterCompactAndDefrag"` // a prediction; 0 if the file is incomplete
}

// Page is what a page of the file holds.
type Page uint8

// The kinds of page. A page with several kinds of content has the last that applies.
const (
	FreePage      Page = iota // or, in a damaged file, one that the tree no longer leads to
	StructurePage             // a meta page, a branch, or a bucket other than the keys
	HistoryPage
	CurrentPage
	DamagedPage
	PageKinds
)

func (db *DB) mark(offset, size int64, kind Page) {
	for page := offset / db.PageSize; page <= (offset+size-1)/db.PageSize; page++ {
		db.Pages[page] = max(db.Pages[page], kind)
	}
}

// measure classifies the pages and fills in Space.
func (db *DB) measure(otherPages int64) {
	for _, r := range db.index.runs {
		if last := (r.offset + int64(r.size) - 1) / db.PageSize; db.Pages[last] == FreePage ||
			db.Pages[r.offset/db.PageSize] == FreePage {
			db.mark(r.offset, int64(r.size), HistoryPage)
		}
	}
	packer, packed := bolt.Packer{PageSize: db.PageSize}, make([]bool, len(db.Keys))
	for s := range db.index.all() {
		k := db.Keys[s.key]
		if k.Revision != s.revision || packed[s.key] {
			continue
		}
		packed[s.key] = true
		if !k.Deleted {
			packer.Add(revisionBytes, int64(k.recordBytes))
			db.mark(k.offset, revisionBytes+int64(k.recordBytes), CurrentPage)
		} else if s.revision == db.Revision && db.ClusterVersion != "3.4.0" {
			// Compaction keeps the tombstones of the last revision, though most releases of 3.4 do not.
			packer.Add(revisionBytes+1, int64(k.recordBytes))
		}
	}
	var used int64
	for i, use := range db.file.Uses {
		if use == bolt.Damaged {
			db.Pages[i] = DamagedPage
		} else if use == bolt.Used || db.Pages[i] != FreePage {
			db.Pages[i], used = max(db.Pages[i], StructurePage), used+db.PageSize
		}
	}
	s, t := &db.Space, &db.Total
	*s = Space{Database: db.file.Pages * db.PageSize, Current: t.LiveValueBytes,
		History: t.StoredValueBytes - t.LiveValueBytes, Overhead: used - t.StoredValueBytes}
	if db.Incomplete {
		s.Unreadable = s.Database - used
		return
	}
	const newFile = 4 // two meta pages, and two pages that the first transaction frees
	s.Free, s.Compacted = s.Database-used, (newFile+otherPages+packer.Pages())*db.PageSize
}
