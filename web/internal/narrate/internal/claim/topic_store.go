package claim

import "github.com/etcdscope/etcdscope/core/sim"

// The quantities of a member's log and database that the views talk about.
const (
	Uncommitted     Quantity = "entries after the commit index"
	DisksWithEntry  Quantity = "voters whose disks have its entry at"
	EntryRefused    Quantity = "got an error from applying the entry at"
	EntryInherited  Quantity = "has from an earlier term the entry at"
	AgreesThrough   Quantity = "last index at which its log agrees with that of the member numbered"
	SnapshotsSince  Quantity = "snapshots installed since"
	SavedIndex      Quantity = "last index in the database file"
	ListedBy        Quantity = "is in the member list of the member numbered"
	LongestFsync    Quantity = "longest fsync"
	FreeBytes       Quantity = "bytes of free pages"
	OldVersions     Quantity = "versions of keys that are not current"
	WrittenAfter    Quantity = "bytes of keys and values written after revision"
	IsCompacting    Quantity = "is removing compacted versions"
	AlarmCount      Quantity = "alarms"
	SizeAfterDefrag Quantity = "file size if it were defragmented"
	SizeAfterBoth   Quantity = "file size if it were compacted and defragmented"
	// CompactsCleanly is 1 if a compaction would leave no replaced version, and change no read from there on.
	CompactsCleanly Quantity = "can be compacted at"
)

// MadeRevision holds if a request has created a revision in a member's store. With Deletes, that has a tombstone.
type MadeRevision struct {
	Request  uint64
	Member   sim.Host
	Revision int64
	Deletes  bool
}

// ReadsAt holds if a request is a read of a past revision.
type ReadsAt struct {
	Request  uint64
	Revision int64
}

func (MadeRevision) isClaim() {}
func (ReadsAt) isClaim()      {}
