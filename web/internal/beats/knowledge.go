package beats

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// knowledge is what the story has learned from the records so far. Each part has a copy, from which reading resumes
// when the run branches there, so its slices are never changed in place.
type knowledge struct {
	chapter  *Chapter
	commands int // with which it began
	turn     turnKnowledge

	leader       sim.Host
	term         raft.Term  // of the newest leader
	electedAt    sim.Time   // likewise
	lastIndex    raft.Index // of its log
	noop         raft.Index // its first entry
	commit       raft.Index // as its last append had it
	reconfigured bool       // the membership has changed, so an acknowledgment may not be from a voter
	quorum       int
	match        [sim.MaxMembers + 1]raft.Index

	votes     [sim.MaxMembers + 1]vote // the last that each member has granted
	down      sim.Set
	starting  script.Name                    // the member that is being restarted
	splits    int                            // since the network was last healed
	preVoting sim.Set                        // the members that have timed out, and keep trying
	behind    [sim.MaxMembers + 1]raft.Index // the entry at which a member that has missed something is up to date again

	asked      int          // requests in this chapter
	requests   []uint64     // the latest that are followed
	entries    []raft.Index // those that are followed and not committed
	unlogged   bool         // the last write that is followed is in no log yet
	revision   int64        // of the last write that was followed
	loadUntil  sim.Time
	reading    bool               // the last request that is followed is a read, and has no response yet
	askedAt    sim.Time           // when a real program last sent a request of its own
	wroteAt    sim.Time           // and a write
	apiServers sim.Set            // the client machines that have a real one
	leases     []uint64           // the latest that real programs have attached their own keys to
	kubectl    *kubeapi.Request   // the user's latest request to an API server
	kubeWrites []*kubeapi.Request // the latest
}

// turnKnowledge is what has caused the current turn.
type turnKnowledge struct {
	number   uint64
	received *journal.Packet
	followed bool // it handles a request that is followed
}

// remember returns the end of a list, with one more item.
func remember[T any](list []T, item T) []T {
	const most = 16
	return append(slices.Clip(list[max(0, len(list)-most):]), item)
}

func (k *knowledge) follows(request uint64) bool { return slices.Contains(k.requests, request) }

func (k *knowledge) followsEntries(first, last raft.Index) bool {
	return slices.ContainsFunc(k.entries, func(i raft.Index) bool { return first <= i && i <= last })
}

// unlessLoaded returns a detail that tells parts apart. Under load it returns 0, so that only the first part is told.
func (k *knowledge) unlessLoaded(r *journal.Record, detail uint64) uint64 {
	if r.At < k.loadUntil {
		return 0
	}
	return detail
}
