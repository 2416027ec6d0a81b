package etcd

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Verb names what happened in a word or two, Detail gives the rest: "applied", "entry 11: revision 7".
func (e *Event) Verb() string { return e.Phrase().Verb() }

// Detail returns what follows the Verb.
func (e *Event) Detail() string { return e.Phrase().Detail() }

// Phrase is Verb and Detail for translation, with a "|" between them.
func (e *Event) Phrase() msg.Text {
	switch e.Kind {
	case RaftEvent:
		return e.Raft.Phrase()
	case WatchEvent:
		return e.Watch.Phrase()
	}
	for _, phrase := range [...]func() msg.Text{e.processText, e.requestText, e.diskText} {
		if text := phrase(); !text.IsZero() {
			return text
		}
	}
	return e.storeText()
}

func (e *Event) processText() msg.Text {
	switch e.Kind {
	case Started:
		return msg.Plural(e.Count, "started|with %d entry from its disk", "started|with %d entries from its disk", e.Count)
	case NotStarted:
		return msg.New("did not start|%s", e.Text)
	case Ready:
		return msg.Plural(e.Count, "serves clients|with %d request waiting", "serves clients|with %d requests waiting",
			e.Count)
	case Crashed:
		if WasStopped(e.Text) {
			return msg.New("shut down|")
		}
		if e.Text != "" {
			return msg.New("crashed|%s", e.Text)
		}
		return msg.Plural(e.Count, "crashed|and lost %d unsynced entry", "crashed|and lost %d unsynced entries", e.Count)
	case Paused:
		return msg.New("paused|")
	case Resumed:
		return msg.Plural(e.Count, "resumed|with %d input queued", "resumed|with %d inputs queued", e.Count)
	}
	return msg.Text{}
}

func (e *Event) requestText() msg.Text {
	switch e.Kind {
	case AwaitsLeader:
		return msg.New("waits for a leader|to propose %v", e.request(e.Text))
	case Proposed:
		return msg.New("proposed|%v", e.request(e.Text))
	case Refused:
		return msg.New("rejected|%v: %s", e.request(""), e.Text)
	case Withdrawn:
		return msg.New("dropped|%v, because its client gave up before it was proposed", e.request(""))
	case Abandoned:
		return msg.New("stopped waiting|for %v, because its client gave up", e.request(""))
	case Expired:
		return msg.New("gave up|on %v: %s", e.request(""), e.Text)
	case Applied:
		if e.Text != "" {
			return msg.New("applied|entry %d, which failed: %s", e.Index, e.Text)
		}
		return msg.New("applied|entry %d: revision %d", e.Index, e.Revision)
	case Configured:
		return msg.New("applied|membership entry %d: %s", e.Index, e.Text)
	case Reconfigured:
		return msg.New("replayed|membership entry %d: %s", e.Index, e.Text)
	case ReadStarted:
		return msg.Plural(e.Count, "requested|the read index for %d read", "requested|the read index for %d reads", e.Count)
	case ReadConfirmed:
		return msg.New("got read index|%d, and serves the reads once that entry is applied", e.Index)
	case Served:
		return msg.Plural(e.Count, "served|request %d: %d key at revision %d", "served|request %d: %d keys at revision %d",
			e.Request, e.Count, e.Revision)
	}
	return msg.Text{}
}

// request names the event's request. own is what the member proposes of its own accord, if that is known.
func (e *Event) request(own string) msg.Text {
	switch {
	case own != "":
		return msg.New("its own %s", own)
	case OwnID(e.Request):
		return msg.New("its own proposal")
	}
	return msg.New("request %d", e.Request)
}

func (e *Event) diskText() msg.Text {
	switch e.Kind {
	case SyncStarted:
		if e.Until == 0 {
			return msg.New("is writing|%v to a stalled disk", e.WrittenText())
		}
		return msg.New("is writing|%v to disk until %v", e.WrittenText(), e.Until)
	case SyncDone:
		return msg.New("synced|%v", e.WrittenText())
	case DiskChanged:
		return msg.New("disk|%v", msg.Marked(e.Text))
	case DirectoryChanged:
		return msg.New("disk|%v", e.Text)
	case BackendCommit:
		return msg.New("backend commit|through entry %d, revision %d", e.Index, e.Revision)
	case SnapshotSaved:
		return msg.New("saved a snapshot|through entry %d, revision %d", e.Index, e.Revision)
	case SnapshotInstalled:
		return msg.New("installed a snapshot|through entry %d, revision %d", e.Index, e.Revision)
	case DefragStarted:
		return msg.New("defragmenting|its database (%d bytes)", e.Count)
	case DefragDone:
		return msg.New("defragmented|its database (%d bytes)", e.Count)
	case DefragFailed:
		return msg.New("failed to defragment|%s", e.Text)
	}
	return msg.Text{}
}

func (e *Event) storeText() msg.Text {
	switch e.Kind {
	case LeaseExpired:
		return msg.New("lease expired|%016x", e.Request)
	case LeasesPromoted:
		return msg.Plural(e.Count, "took over|%d lease and reset its TTL", "took over|%d leases and reset their TTLs",
			e.Count)
	case Compacted:
		return msg.New("compacted|to revision %d", e.Revision)
	case CompactionDone:
		return msg.New("finished compacting|to revision %d", e.Revision)
	case AutoCompaction:
		return msg.New("auto-compacting|to revision %d", e.Revision)
	case AlarmRaised:
		return msg.New("alarm|%s", e.Text)
	case AlarmCleared:
		return msg.New("alarm cleared|%s", e.Text)
	case HashesCompared:
		return msg.Plural(e.Count, "compared hashes|at revision %d: %d other member matches",
			"compared hashes|at revision %d: %d other members match", e.Revision, e.Count)
	case HashesDiffer:
		return msg.New("hashes differ|%s", e.Text)
	}
	return msg.Text{}
}

// Written says what an fsync is for: "entries 4–7".
func (e *Event) Written() string { return e.WrittenText().String() }

// WrittenText is Written for translation.
func (e *Event) WrittenText() msg.Text {
	switch {
	case e.Index == 0:
		return msg.New("its term and vote")
	case e.Index == e.Last:
		return msg.New("entry %d", e.Index)
	}
	return msg.New("entries %d–%d", e.Index, e.Last)
}

// ownText says what a member proposes of its own accord; nothing if the proposal is a client's.
func ownText(req *Request) string {
	switch req.Call.(type) {
	case api.Publish:
		return "publish"
	default:
		if !OwnID(req.ID) {
			return ""
		}
		return CallText(req.Call)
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
	case api.Auth:
		return name + authArguments(c)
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
		return fmt.Sprintf("txn (%d if, %d then, %d else)", len(c.Compare), len(c.Success), len(c.Failure))
	case api.DeleteRange:
		return name + " " + api.KeyRange(c.Key, c.End)
	case api.Range:
		return name + " " + api.KeyRange(c.Key, c.End)
	}
	return name
}

// authArguments never includes a password.
func authArguments(c api.Auth) (text string) {
	for _, name := range [...]string{c.User, c.Role} {
		if name != "" {
			text += " " + api.Shorten(name)
		}
	}
	if c.Op == api.RoleGrantPermission {
		text += " " + strings.ToLower(c.Permission.Type.String())
	}
	if c.Permission.Key != "" {
		text += " " + api.KeyRange(c.Permission.Key, c.Permission.End)
	}
	return text
}

func member(m api.Member) string { return raft.ID(m).String() }
