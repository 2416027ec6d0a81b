package etcd

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/internal/probe"
)

// The files of the write-ahead log (storage/wal). Each is allocated at its full size, and so is the next one while the
// process runs. Files that a snapshot has made unnecessary are deleted down to --max-wals.
const (
	walFileBytes = 64_000_000
	walFilesKept = 5
	snapBytes    = 8 << 10 // a .snap file holds only the membership
)

// Copy returns what a copy of the directory holds: everything that has been synced.
func (d *Data) Copy() Data {
	c := d.clone()
	c.wal.crash()
	return c
}

// Files lists the data directory, with paths below dir. running is the member whose process uses it, or nil.
func (d *Data) Files(dir string, running *Member) []probe.File {
	last, _ := d.wal.Synced()
	var needed, entries int64 // of the log after the snapshot
	for i := d.wal.snapshot.Index + 1; i <= last; i++ {
		if e, ok := d.wal.EntryAt(i); ok {
			needed, entries = needed+frame(e.Size()), entries+1
		}
	}
	written := needed
	if entries > 0 { // Older entries are gone, and are taken to have had the same average size.
		written = needed / entries * int64(last)
	}
	size := d.backend.Store.Size()
	if running != nil {
		size, written = running.Store().Size(), max(needed, running.process.disk.walBytes, written)
	}
	files := []probe.File{{Path: dir + "/member/snap/db", Size: size}}
	if s := d.wal.snapshot; s.Index > 0 {
		name := fmt.Sprintf("%s/member/snap/%016x-%016x.snap", dir, s.Term, s.Index)
		files = append(files, probe.File{Path: name, Size: snapBytes})
	}
	total := written/walFileBytes + 1
	for n := total - min(total, max(walFilesKept, needed/walFileBytes+1)); n < total; n++ {
		name := fmt.Sprintf("%s/member/wal/%016x-%016x.wal", dir, n, n*int64(last)/total)
		files = append(files, probe.File{Path: name, Size: walFileBytes})
	}
	if running != nil {
		files = append(files, probe.File{Path: dir + "/member/wal/0.tmp", Size: walFileBytes})
	}
	return files
}
