package plan

import "github.com/etcdscope/etcdscope/core/mvcc"

// Simulated is the simulator's store as one that is filled. Values are as long as is said, and empty.
type Simulated struct {
	*mvcc.Store
	batch int // of a compaction
}

// NewStore returns the store of a filling that has one object in so many, and so of a compaction's batch, too.
func NewStore(share int64) Simulated {
	const least = 10 // a commit for each row would take most of the time
	return Simulated{mvcc.New(), max(mvcc.CompactionBatch/int(share), least)}
}

func (s Simulated) Put(key string, size int) {
	tx := s.Write()
	tx.PutAs(size, key, "", 0)
	tx.End()
}

func (s Simulated) Delete(key string) {
	tx := s.Write()
	tx.DeleteRange(key, "")
	tx.End()
}

// Compact does the whole compaction at once, in batches as etcd does.
func (s Simulated) Compact(rev int64) {
	if s.Store.Compact(rev) != nil {
		return // nothing was written since the last one
	}
	for done := false; !done; {
		_, done = s.CompactBatch(s.batch)
		s.Commit()
	}
}

func (s Simulated) Size() (file, inUse int64) { return s.Store.Size(), s.SizeInUse() }
