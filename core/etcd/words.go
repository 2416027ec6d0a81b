package etcd

import (
	"fmt"
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Verb names what happened in a word or two, Detail gives the rest: "applied", "entry 11: revision 7".
func (e *Event) Verb() string {
	switch e.Kind {
	case RaftEvent:
		verb, _ := e.Raft.Words()
		return verb
	case WatchEvent:
		return e.Watch.Verb()
	}
	return verbs[e.Kind]
}

var verbs = [...]string{
	Started: "started", Crashed: "crashed", Paused: "paused", Resumed: "resumed",
	AwaitsLeader: "waits for a leader", Proposed: "proposed", Refused: "refused",
	SyncStarted: "writes to disk", SyncDone: "synced", Applied: "applied", Configured: "configured",
	Reconfigured: "already has",
	ReadStarted:  "asks for the read index", ReadConfirmed: "read index known", Served: "served",
	Expired: "gave up", BackendCommit: "backend commit",
	SnapshotSaved: "saved a snapshot", SnapshotInstalled: "installed a snapshot",
	DiskChanged: "disk", LeaseExpired: "lease expired", LeasesPromoted: "keeps the leases' time",
	Compacted: "compacted", CompactionDone: "compaction done", AutoCompaction: "compacts",
	DefragStarted: "defragments", DefragDone: "defragmented", AlarmRaised: "alarm",
	AlarmCleared: "alarm cleared",
	Ready:        "serves clients", NotStarted: "did not start", DirectoryChanged: "disk",
	HashesCompared: "compared hashes", HashesDiffer: "hashes differ", DefragFailed: "failed to defragment",
}

// Detail returns what follows the Verb.
func (e *Event) Detail() string {
	switch e.Kind {
	case RaftEvent:
		_, rest := e.Raft.Words()
		return rest
	case WatchEvent:
		return e.Watch.Detail()
	case Started:
		return "with " + api.Count(e.Count, "entry") + " from its disk"
	case DiskChanged, NotStarted, DirectoryChanged, HashesDiffer, DefragFailed:
		return e.Text
	case HashesCompared:
		return fmt.Sprintf("at revision %d: the same at %s", e.Revision, api.Count(e.Count, "other member"))
	case Crashed:
		if e.Text != "" {
			return e.Text
		}
		return "and lost " + api.Count(e.Count, "unsynced entry")
	case LeaseExpired:
		return fmt.Sprintf("%016x", e.Request)
	case LeasesPromoted:
		return api.Count(e.Count, "lease") + " anew"
	case Compacted, CompactionDone, AutoCompaction:
		return "to revision " + strconv.FormatInt(e.Revision, 10)
	case DefragStarted, DefragDone:
		return api.Count(e.Count, "byte")
	case AlarmRaised, AlarmCleared:
		return e.Text
	case Ready:
		return "with " + api.Count(e.Count, "request") + " waiting"
	case Resumed:
		return "with " + api.Count(e.Count, "thing") + " waiting"
	case AwaitsLeader, Proposed:
		if e.Text != "" {
			return e.Text
		}
		return requestText(e.Request)
	case Refused, Expired:
		return requestText(e.Request) + ": " + e.Text
	case SyncStarted, SyncDone:
		return e.syncText()
	case Applied:
		return e.appliedText()
	case Configured, Reconfigured:
		return fmt.Sprintf("entry %d: %s", e.Index, e.Text)
	case ReadStarted:
		return "for " + api.Count(e.Count, "read")
	case ReadConfirmed:
		return fmt.Sprintf("%d: reads may be served once it is applied", e.Index)
	case Served:
		return fmt.Sprintf("request %d: %s at revision %d", e.Request, api.Count(e.Count, "key"), e.Revision)
	case BackendCommit, SnapshotSaved, SnapshotInstalled:
		return fmt.Sprintf("up to entry %d, revision %d", e.Index, e.Revision)
	}
	return ""
}

func (e *Event) appliedText() string {
	if e.Text != "" {
		return fmt.Sprintf("entry %d: refused: %s", e.Index, e.Text)
	}
	return fmt.Sprintf("entry %d: revision %d", e.Index, e.Revision)
}

func (e *Event) syncText() string {
	switch {
	case e.Kind == SyncDone:
		return e.Written()
	case e.Until == 0:
		return e.Written() + "; the disk has stalled"
	}
	return fmt.Sprintf("%s; fsync until %v", e.Written(), e.Until)
}

// Written says what an fsync is for: "entries 4–7".
func (e *Event) Written() string {
	switch {
	case e.Index == 0:
		return "its term and vote"
	case e.Index == e.Last:
		return "entry " + strconv.FormatUint(uint64(e.Index), 10)
	}
	return fmt.Sprintf("entries %d–%d", e.Index, e.Last)
}

// requestText names a request.
func requestText(id uint64) string {
	if OwnID(id) {
		return "its own proposal"
	}
	return "request " + strconv.FormatUint(id, 10)
}

// ownText says what a member proposes of its own accord; nothing if the proposal is a client's.
func ownText(req *Request) string {
	switch req.Call.(type) {
	case api.Publish:
		return "its own name"
	default:
		if !OwnID(req.ID) {
			return ""
		}
		return "its own " + CallText(req.Call)
	}
}

// Label names the message in a few characters, for transcripts.
func (m *ClientMessage) Label() string {
	switch {
	case m.Open:
		return "watch"
	case m.End:
		return "end"
	case m.Request != nil && m.Request.Kind == watch.Progress:
		return "progress?"
	}
	return "watch…"
}

// Label names the message in a few characters, for transcripts.
func (m *ServerMessage) Label() string {
	switch {
	case len(m.More) > 0:
		one := *m
		one.More = nil
		return fmt.Sprintf("%s ×%d", one.Label(), len(m.More)+1)
	case m.Closed:
		return "closed"
	case m.Message.Created:
		return "watching"
	case m.Message.Canceled:
		return "canceled"
	case m.Message.IsProgress():
		return fmt.Sprintf("progress %d", m.Message.Revision)
	case len(m.Message.Events) == 1:
		return fmt.Sprintf("event %d", m.Message.Events[0].Revision.Main)
	}
	return fmt.Sprintf("%d events", len(m.Message.Events))
}

// CallText says what a request asks for, as a command would: "put /pods/pod1 data1".
func CallText(call api.Call) string {
	name := api.RowOf(call).Name
	switch c := call.(type) {
	case api.MemberAdd:
		return "member add " + member(c.Member)
	case api.MemberRemove:
		return "member remove " + member(c.Member)
	case api.MemberUpdate:
		return "member update " + member(c.Member) + " " + c.PeerURL
	case api.MemberPromote:
		return "member promote " + member(c.Member)
	case api.MoveLeader:
		return "move-leader " + member(c.Target)
	case api.Snapshot:
		return "snapshot save " + c.File
	case api.Put:
		return name + " " + api.Shorten(c.Key) + " " + api.Shorten(c.Value)
	case api.Compaction:
		return name + " " + strconv.FormatInt(c.Revision, 10)
	case api.LeaseGrant:
		return name + " " + strconv.FormatInt(c.TTL, 10)
	case api.LeaseRevoke:
		return fmt.Sprintf("%s %016x", name, uint64(c.ID))
	case api.LeaseKeepAlive:
		return fmt.Sprintf("%s %016x", name, uint64(c.ID))
	case api.LeaseTimeToLive:
		return fmt.Sprintf("%s %016x", name, uint64(c.ID))
	case api.Txn:
		return fmt.Sprintf("txn of %d compares, %d and %d operations", len(c.Compare), len(c.Success), len(c.Failure))
	case api.DeleteRange:
		return name + " " + api.KeyRange(c.Key, c.End)
	case api.Range:
		return name + " " + api.KeyRange(c.Key, c.End)
	}
	return name
}

func member(m api.Member) string { return raft.ID(m).String() }
