package audit

import (
	"fmt"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

func madeRevisionIn(m *moment, c claim.MadeRevision) error {
	isSame := func(r *journal.Record) bool { return madeRevision(r) && r.Member.Revision == c.Revision }
	if !slices.ContainsFunc(applications(m.World, c.Request), isSame) {
		return fmt.Errorf("request %d has not made revision %d", c.Request, c.Revision)
	}
	if err := m.check(claim.AtLeast(c.Member, claim.Revision, c.Revision)); err != nil || !c.Deletes {
		return err
	}
	for change := range m.Members()[c.Member.Number()-1].Store().Changes(c.Revision) {
		if change.Revision.Main == c.Revision && change.Deleted {
			return nil
		}
	}
	return fmt.Errorf("%v has no tombstone at revision %d", c.Member, c.Revision)
}

func readsAt(m *moment, c claim.ReadsAt) error {
	op, err := operation(m.World, c.Request)
	if err != nil {
		return err
	}
	read, _ := op.Request.Call.(api.Range)
	return unless(read.Revision == c.Revision, "request %d is %s", c.Request, etcd.CallText(op.Request.Call))
}

// compactedCopy returns a copy of a store that has finished a compaction.
func compactedCopy(store *mvcc.Store, revision int64) *mvcc.Store {
	store = store.Clone()
	_ = store.Compact(revision) // It fails if the store is already compacted that far.
	for store.FinishedCompactRevision() < store.CompactRevision() {
		store.CompactBatch(math.MaxInt32)
	}
	return store
}

func defragmentedSize(store *mvcc.Store) int64 {
	store = store.Clone()
	store.Defragment()
	return store.Size()
}

func compactsCleanly(s subject) int64 {
	before := s.Store()
	if s.at <= before.CompactRevision() || s.at > before.Revision() {
		return 0
	}
	after := compactedCopy(before, s.at)
	read := func(store *mvcc.Store) []mvcc.KeyValue {
		return slices.Collect(store.All(mvcc.FromKey, mvcc.FromKey, s.at))
	}
	kept := read(after)
	for kv := range after.Versions(0) {
		if kv.ModRevision < s.at && !slices.Contains(kept, *kv) {
			return 0
		}
	}
	return bit(slices.Equal(read(before), kept))
}

// agreesThrough takes an entry that either member has dropped to be the same, because it was committed.
func agreesThrough(s subject) int64 {
	other := s.w.Members()[s.at-1]
	agreed := min(lastIndex(s.Member), lastIndex(other))
	for ; agreed > 0; agreed-- {
		own, hasOwn := entryAt(s.Member, agreed)
		theirs, hasTheirs := entryAt(other, agreed)
		if !hasOwn || !hasTheirs || own.Term == theirs.Term {
			break
		}
	}
	return int64(agreed)
}

func disksWithEntry(s subject) (n int64) {
	index := raft.Index(s.at)
	term, _ := s.Node().TermAt(index)
	for _, id := range s.Conf().Voters {
		voter := s.w.Members()[id.Machine()-1]
		entry, _ := voter.Directory().WAL().EntryAt(index)
		n += bit(synced(voter) >= index && entry.Term == term)
	}
	return n
}

// eventsAt calls a function with the events of a kind at a member, or with host 0 at any member.
func eventsAt(w *world.World, host sim.Host, kind etcd.EventKind, visit func(*journal.Record)) {
	records(w, func(r *journal.Record) {
		if r.Kind == journal.AtMember && r.Member.Kind == kind && (host == 0 || r.Where == host) {
			visit(r)
		}
	})
}

func measureLogs() {
	ofProcess[claim.Uncommitted] = func(s subject) int64 { return int64(s.Node().LastIndex() - s.Node().Commit()) }
	ofProcess[claim.DisksWithEntry] = disksWithEntry
	ofMachine[claim.AgreesThrough] = agreesThrough
	ofMachine[claim.SavedIndex] = func(s subject) int64 { return int64(s.Directory().ConsistentIndex()) }
	ofProcess[claim.EntryInherited] = func(s subject) int64 {
		term, _ := s.Node().TermAt(raft.Index(s.at))
		return bit(term < s.Node().Term())
	}
	ofRun[claim.EntryRefused] = func(s subject) (refused int64) {
		eventsAt(s.w, 0, etcd.Applied, func(r *journal.Record) {
			if int64(r.Member.Index) == s.at {
				refused = bit(r.Member.Text != "")
			}
		})
		return refused
	}
	ofMachine[claim.SnapshotsSince] = func(s subject) (n int64) {
		eventsAt(s.w, s.host, etcd.SnapshotInstalled, func(r *journal.Record) { n += bit(int64(r.At) >= s.at) })
		return n
	}
	ofMachine[claim.LongestFsync] = func(s subject) (longest int64) {
		eventsAt(s.w, s.host, etcd.SyncStarted, func(r *journal.Record) {
			longest = max(longest, int64(max(r.Until, r.Member.Until)-r.At))
		})
		return longest
	}
	ofMachine[claim.ListedBy] = func(s subject) int64 {
		lister := s.w.Members()[s.at-1]
		return bit(slices.ContainsFunc(lister.Roster(), func(info api.MemberInfo) bool {
			return lister.HostOf(raft.ID(info.Member)) == s.host
		}))
	}
}

func measureFiles() {
	ofProcess[claim.FreeBytes] = func(s subject) int64 { return s.Store().Size() - s.Store().SizeInUse() }
	ofProcess[claim.OldVersions] = func(s subject) int64 { return int64(s.Store().Rows() - s.Store().Len()) }
	ofProcess[claim.WrittenAfter] = func(s subject) (bytes int64) {
		for change := range s.Store().Changes(0) {
			if change.Revision.Main > s.at {
				bytes += int64(len(change.KV.Key) + len(change.KV.Value))
			}
		}
		return bytes
	}
	ofProcess[claim.AlarmCount] = func(s subject) int64 { return int64(len(s.Alarms())) }
	ofProcess[claim.CompactsCleanly] = compactsCleanly
	ofProcess[claim.SizeAfterDefrag] = func(s subject) int64 { return defragmentedSize(s.Store()) }
	ofProcess[claim.SizeAfterBoth] = func(s subject) int64 {
		return defragmentedSize(compactedCopy(s.Store(), s.Store().Revision()))
	}
	ofProcess[claim.IsCompacting] = func(s subject) int64 {
		return bit(s.Store().FinishedCompactRevision() < s.Store().CompactRevision())
	}
}

func init() {
	register(madeRevisionIn)
	register(readsAt)
	measureLogs()
	measureFiles()
}
