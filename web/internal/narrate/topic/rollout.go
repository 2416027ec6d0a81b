package topic

import (
	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// The sentences in this file follow a kubectl command through Kubernetes and etcd, one for each stage.

// AtAPIServer is for a kubectl command that is running, and whose write has not been sent to etcd.
func AtAPIServer() say.Line {
	running := claim.AtLeast(0, claim.KubectlsRunning, 1)
	return say.That(running, "kubectl is waiting for the API server.").Plain().
		With(say.That(running, "Only the API server talks to etcd."))
}

// Change is an API server's write to etcd.
type Change struct {
	Request  uint64
	Holder   sim.Host // the leader, if it has the write in its log
	Revision int64    // 0 until a member has applied it
}

func (c Change) is(what claim.Quantity) claim.Claim { return claim.Has(0, what).For(int64(c.Request)) }

// Unlogged is for a write that no leader has appended.
func (c Change) Unlogged() say.Line {
	unlogged := claim.All{claim.InLogs{Request: c.Request}, claim.Unapplied{Request: c.Request}}
	return say.That(unlogged, "The write has not reached etcd's leader yet.").Plain().
		With(say.That(unlogged, "The leader puts every write in order, in the Raft log."))
}

// Logged is for a write that a leader has appended, and that is not committed.
func (c Change) Logged(isDurable bool) say.Line {
	open := claim.Not{Claim: c.is(claim.CommittedRequest)}
	text := NotDurable()
	if c.Holder == 0 {
		text = say.That(claim.All{open, claim.Not{Claim: c.is(claim.LeaderHoldsRequest)}},
			"The leader that took the write lost its leadership before it could commit it.")
	} else if isDurable {
		text = say.That(claim.All{open, durable, c.is(claim.LeaderHoldsRequest)},
			"The write is in the leader's log, and has to reach a quorum of disks.")
	}
	return text.Plain().With(say.That(open, "kubectl gets its answer once etcd has committed the write."))
}

// Committed is for a write that is committed.
func (c Change) Committed() say.Line {
	return say.That(c.is(claim.CommittedRequest), "The write is committed. Each member now applies it to its store.").
		Plain()
}

// Applied is for a write that has a revision, of which no component has been told.
func (c Change) Applied() say.Line {
	unannounced := claim.All{c.is(claim.CommittedRequest), claim.NotBroadcast{Revision: c.Revision}}
	return say.That(unannounced, "A watch brings the change back to the API server's cache.").Plain().
		With(say.That(unannounced, "From there it goes to every component that watches it.")).
		With(say.That(unannounced, "Its revision, %d, is what Kubernetes calls the resourceVersion.", c.Revision))
}

// Unreconciled is for Deployments that have too many pods or too few.
func (p Pods) Unreconciled() say.Line {
	differs := claim.All{claim.Has(p.Member, claim.Up), claim.Not{Claim: claim.Is(p.Member, claim.PodShortfall, 0)}}
	return say.That(differs, "The controller manager has to make the number of pods match.").Plain().
		With(say.That(differs, "It updates the ReplicaSet and then the pods. Each is another write to etcd."))
}

// Unscheduled is for pods of which some have no node.
func (p Pods) Unscheduled() say.Line {
	waiting := claim.AtLeast(p.Member, claim.UnscheduledPods, 1)
	return say.That(waiting, "The scheduler has to pick a node for each new pod.").Plain().
		With(say.That(waiting, "The scheduler's choice is another write to etcd."))
}

// Unsettled is for pods of which some wait for a kubelet.
func (p Pods) Unsettled() say.Line {
	waiting := claim.AtLeast(p.Member, claim.UnsettledPods, 1)
	return say.That(waiting, "Each node's kubelet has to start or stop its pods.").Plain().
		With(say.That(waiting, "A pod's status changes once its kubelet's report is stored in etcd."))
}

// Obstacle is a fault that holds up a stage. The zero Obstacle is none.
type Obstacle struct {
	Label string // as the picture shows it
	cause claim.Claim
}

// LostQuorum is the obstacle of a cluster without a quorum.
func (q *Quorum) LostQuorum(label string) Obstacle { return Obstacle{label, q.isLost()} }

// NoLeader is the obstacle of a cluster without a leader.
func NoLeader(label string) Obstacle { return Obstacle{label, claim.Is(0, claim.Leader, 0)} }

// CutLink is the obstacle of two hosts that cannot exchange messages.
func CutLink(label string, a, b sim.Host) Obstacle { return Obstacle{label, claim.Severed(a, b)} }

// FaultyComponent is the obstacle of a controller that is missing, paused, slow or cut off.
func FaultyComponent(label string, kind actors.Kind) Obstacle {
	return Obstacle{label, claim.Any{claim.Is(0, claim.ControllersOf, 0).For(int64(kind)),
		claim.AtLeast(0, claim.TroubledControllers, 1).For(int64(kind))}}
}

// FaultyServer is the obstacle of an API server that cannot serve.
func FaultyServer(label string, server sim.Host) Obstacle {
	return Obstacle{label, claim.Any{claim.Lacks(server, claim.ServerUp), claim.Has(server, claim.Paused),
		claim.Has(server, claim.ServerStranded), claim.Has(server, claim.ServerUnready)}}
}

// FaultyDisks is the obstacle of members whose disks are slow, stalled or full.
func FaultyDisks(label string, members say.Hosts) Obstacle {
	return Obstacle{label, claim.Each(members.All(), func(h sim.Host) claim.Claim {
		return claim.Any{slowDisk(h), claim.Has(h, claim.DiskFull)}
	})}
}

// Sentence names the obstacle.
func (o Obstacle) Sentence() say.Sentence {
	return say.That(o.cause, "The change is held up (%s).", o.Label)
}

// NeedsEveryDisk is for a cluster that has lost some voters, and can lose no more.
func (q *Quorum) NeedsEveryDisk() say.Sentence {
	return say.That(claim.All{q.counted(), durable, claim.Is(q.Authority, claim.Quorum, q.Connected)},
		"With only %d of %d members, a quorum needs every remaining disk.", q.Connected, q.Voters)
}
