package claim

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// AheadOf holds if a member's log is more up to date than one with some last entry.
type AheadOf struct {
	Member    sim.Host
	LastIndex raft.Index
	LastTerm  raft.Term
}

// NoWinner holds if no member has become the leader in some terms, since the cluster was last restored.
type NoWinner struct{ First, Last raft.Term }

func (AheadOf) isClaim()  {}
func (NoWinner) isClaim() {}

// The quantities of a member's machine.
const (
	Up          Quantity = "up"
	Paused      Quantity = "paused" // also of a client or an API server
	Starting    Quantity = "starting"
	NotServing  Quantity = "starting, or started a moment ago"
	Stopping    Quantity = "shutting down"
	Serves      Quantity = "is a running API server"
	DiskStalled Quantity = "disk stalled"
	DiskFull    Quantity = "disk full"
	DiskFactor  Quantity = "disk slowdown" // 1 if it is normal
	AwaitsDisk  Quantity = "has an fsync running on a slow or stalled disk"
	Joined      Quantity = "has taken part since it was last added"
	Outside     Quantity = "in another cluster"
)

// The quantities of its Raft state. Most need a running member.
const (
	Leads         Quantity = "considers itself the leader"
	Role          Quantity = "role" // a raft.Role
	Term          Quantity = "term"
	Vote          Quantity = "vote"   // a sim.Host, or 0
	Follows       Quantity = "leader" // likewise
	Votes         Quantity = "votes received, with its own"
	Commit        Quantity = "commit index"
	FirstIndex    Quantity = "first index"
	LastIndex     Quantity = "last index"
	Synced        Quantity = "last index on disk"
	Applied       Quantity = "applied index"
	EntryTerm     Quantity = "term of the entry at"     // 0 if it has none there
	Match         Quantity = "match index of the host"  // as a leader knows it
	Confirmed     Quantity = "voters with the entry at" // likewise
	SeesUpToDate  Quantity = "knows that every committed or inherited entry is on the host"
	QuorumHas     Quantity = "a quorum has acknowledged the entry at"
	Logs          Quantity = "has in its log the request"
	Voters        Quantity = "voters" // in the membership that it knows, like the next three
	Learners      Quantity = "learners"
	Quorum        Quantity = "quorum"
	IsVoter       Quantity = "counts as a voter the host"
	Outdated      Quantity = "is in an earlier term than another member"
	RunningVoters Quantity = "voters that are up and not paused"
	Connected     Quantity = "voters that it can exchange messages with, itself included"
)

// The quantities of its store.
const (
	Revision  Quantity = "revision"
	Compacted Quantity = "compacted revision"
	Keys      Quantity = "keys"
	FileSize  Quantity = "file size"
	InUse     Quantity = "bytes in use"
	Quota     Quantity = "quota"
	Alarm     Quantity = "alarm of the type" // an api.AlarmType
	HasLease  Quantity = "has the lease"
)

// The quantities of the whole run.
const (
	Leader        Quantity = "leader of the latest term, unless it is paused" // a sim.Host, or 0
	Running       Quantity = "running members"
	BestConnected Quantity = "most voters that any one can exchange messages with"
	Elections     Quantity = "elections won"
	Violated      Quantity = "broken rule" // a rule.ID, or 0
	StalledDisks  Quantity = "stalled disks"
	Sides         Quantity = "sides of the partition"
	BlockedLinks  Quantity = "blocked links"
)

// The quantities of any machine.
const (
	Reaches        Quantity = "can send to the host"
	Loaded         Quantity = "runs a load"
	MembersReached Quantity = "members that it can exchange messages with"
)

// Severed claims that the link between two machines is blocked in at least one direction.
func Severed(a, b sim.Host) Claim {
	return Any{Lacks(a, Reaches).For(int64(b)), Lacks(b, Reaches).For(int64(a))}
}

// Diverged holds if a member has committed an entry that another does not have.
type Diverged struct{ Member, From sim.Host }

// Conflicting holds if the first of some last entries of a member's log differs from one that has been committed.
type Conflicting struct {
	Member  sim.Host
	Entries int
}

// Spare holds if the voters that are connected and have working disks outnumber the quorum by some members, which may
// be negative. They are counted from the leader, or else from whichever member reaches the most.
type Spare struct {
	Authority, Leader sim.Host
	Members           int
}

// Shortfall holds if the running voters are some members short of the quorum.
type Shortfall struct {
	Authority sim.Host
	Members   int
}

func (Conflicting) isClaim() {}
func (Diverged) isClaim()    {}
func (Spare) isClaim()       {}
func (Shortfall) isClaim()   {}
