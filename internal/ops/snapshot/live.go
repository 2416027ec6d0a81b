package snapshot

import (
	"io"
	"io/fs"
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/bolt"
)

// ErrBusy means that a running member changed its file too much during every attempt to read it.
var ErrBusy = msg.Errorf("etcd keeps rewriting it, as it does during a compaction. Try again in a minute, or inspect " +
	"a snapshot from `etcdctl snapshot save`")

// readLive reads a file that etcd may be writing to. A page that etcd reuses meanwhile looks like damage, but in a
// different place each time. So damage counts only if the file held still, or if every attempt finds the same.
func readLive(file io.ReaderAt, size int64, o Options) (*DB, error) {
	const attempts = 4
	var lasting []string
	for attempt := 1; ; attempt++ {
		before := transaction(file, size)
		db, err := readOnce(bolt.Pin(file, size, keyBucket), size, o)
		if err != nil {
			return nil, err
		}

		newSize := currentSize(file, size)
		changed := newSize != size || transaction(file, size) != before
		db.Live = changed || attempt > 1
		if db.Damage == nil || !changed {
			return db, nil
		}

		found := msg.Strings(db.file.Problems)
		if attempt == 1 {
			lasting = slices.Clone(found)
		}
		lasting = slices.DeleteFunc(lasting, func(problem string) bool { return !slices.Contains(found, problem) })
		switch {
		case attempt < attempts:
			size = newSize
		case len(lasting) > 0:
			return db, nil
		default:
			return nil, ErrBusy
		}
	}
}

// transaction returns the number of a file's last commit, or 0 if it cannot be read.
func transaction(file io.ReaderAt, size int64) uint64 {
	f, err := bolt.Open(file, size)
	if err != nil {
		return 0
	}
	return f.Transaction
}

// currentSize returns the size that a file has grown to, if it is of a kind that can tell.
func currentSize(file io.ReaderAt, known int64) int64 {
	if f, ok := file.(fs.File); ok {
		if info, err := f.Stat(); err == nil {
			return min(info.Size(), MaxBytes)
		}
	}
	return known
}

// MayBeTorn reports whether copying the file while etcd was writing to it could explain all of its damage.
func (db *DB) MayBeTorn() bool {
	isWhole := db.FileBytes%sector == 0 && db.FileBytes >= db.file.Pages*db.PageSize
	return db.Incomplete && isWhole && (db.Archive == nil || !db.Archive.Broken)
}
