package story

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Describe returns a record as a beat of its own, or nil if it is too small for a sentence. That is for whoever follows
// a run event by event, so it includes steps that a story leaves out, such as an fsync.
func Describe(r *journal.Record) *Beat {
	what, isTold := kindOf(r)
	if !isTold {
		return nil
	}
	subject := r.Where
	switch what {
	case backedUp, snapshotSent:
		subject = peerOf(&r.Member.Raft)
	case unreached:
		subject = r.Packet.To
	}
	return &Beat{topic: topic{kind: what}, parts: []part{{Record: *r, subject: subject}}, chapter: &Chapter{}}
}

// IsDescribed reports whether Describe has a beat for a record.
func IsDescribed(r *journal.Record) bool {
	_, isTold := kindOf(r)
	return isTold
}

// IsPersons reports whether a person asked for an operation, and not a load, a session or an API server.
func IsPersons(op *client.Operation) bool {
	if op.Purpose.External { // An API server's lease grants and health checks have no key.
		return readings.IsProgramsOwn(op) && readings.FirstKey(op.Request.Call) != ""
	}
	return op.Request.Load == 0 && !op.Purpose.Routine() && !op.Request.Client.IsServer()
}

func kindOf(r *journal.Record) (kind, bool) {
	switch r.Kind {
	case journal.Commanded, journal.Ineffective:
		return commanded, true
	case journal.Held:
		return messageFault, true
	case journal.Lost:
		if r.Rule == rule.MessageFault {
			return messageFault, true
		}
		m := r.Packet.Raft()
		return unreached, r.Rule == rule.LinkCut && m != nil && (m.Type == raft.MsgProp || len(m.Entries) > 0)
	case journal.Sent:
		return kubernetesKind(r.Packet)
	case journal.AtClient:
		return clientKind(r.Client)
	case journal.AtMember:
		return memberKind(&r.Member)
	}
	return 0, false
}

func kubernetesKind(p *journal.Packet) (kind, bool) {
	switch x := p.Payload.(type) {
	case *kubeapi.Request:
		return kubeRequested, !isControllers(x) || isNotableWrite(x)
	case *kubeapi.Response:
		return kubeAnswered, x.Code >= gone
	case *kubeapi.Frame:
		return kubeNotified, len(x.Events) > 0 && (x.Events[0].Type == kubeapi.Error || x.Clients > 1)
	}
	return 0, false
}

func clientKind(e *client.Event) (kind, bool) {
	switch e.Kind {
	case client.Called:
		return requested, IsPersons(&e.Operation)
	case client.Returned:
		return answered, IsPersons(&e.Operation)
	case client.WatchReceived:
		return notified, e.Message != nil && len(e.Message.Events) > 0
	}
	return notified, e.Kind == client.WatchBroken
}

func memberKind(e *etcd.Event) (kind, bool) {
	switch e.Kind {
	case etcd.RaftEvent:
		return raftKind(&e.Raft)
	case etcd.SyncDone:
		return atMember, e.Index != 0
	case etcd.Applied:
		return atMember, e.Rule == rule.RevisionPerWrite
	case etcd.AwaitsLeader:
		return atMember, !etcd.OwnID(e.Request)
	case etcd.ReadStarted, etcd.ReadConfirmed, etcd.Withdrawn, etcd.Expired, etcd.Crashed, etcd.Started, etcd.Paused,
		etcd.Resumed, etcd.Compacted, etcd.LeaseExpired, etcd.AlarmRaised:
		return atMember, true
	}
	return 0, false
}

func raftKind(e *raft.Event) (kind, bool) {
	switch e.Kind {
	case raft.BecamePreCandidate, raft.BecameCandidate:
		return campaigned, true
	case raft.VoteGranted, raft.VoteRefused:
		return voted, true
	case raft.BecameLeader:
		return elected, true
	case raft.SteppedDown:
		return steppedDown, true
	case raft.ProposalForwarded:
		return forwarded, true
	case raft.ProposalAppended:
		return proposed, e.Rule != rule.LeaderAppendsNoop // That it leads is said instead.
	case raft.Appended:
		return appended, true
	case raft.EntriesCommitted:
		return committed, e.Why != raft.WhyLeaderCommitted
	case raft.AppendRefused:
		return rejected, true
	case raft.BackedUp:
		return backedUp, true
	case raft.Truncated:
		return truncated, true
	case raft.SnapshotSent:
		return snapshotSent, true
	case raft.SnapshotRestored:
		return snapshotRestored, true
	case raft.TransferStarted:
		return handingOver, true
	}
	return 0, false
}
