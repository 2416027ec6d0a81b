package topic

import (
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// These sentences are the steps of a kubectl command. Each takes the record of the message that it is about.

// KubectlAsks is for kubectl's request. The label is its verb and its kind of object.
func KubectlAsks(record uint64, label string) say.Sentence {
	return say.That(claim.KubectlSent{Seq: record}, "kubectl sends the API server a request: %s.", label)
}

// ServerWrites is for the API server's request to etcd. The key follows it.
func ServerWrites(record uint64, key string) say.Sentence {
	return say.That(claim.Recorded{Seq: record, Kind: journal.Sent, Text: key},
		"The API server checks it and writes one key:")
}

// EtcdCommits is for etcd's response.
func EtcdCommits(record uint64, revision int64) say.Sentence {
	return say.That(claim.Recorded{Seq: record, Kind: journal.Sent, Numbers: []int64{revision}},
		"etcd commits the write as revision %d.", revision)
}

// ServerAccepts is for a response that reports success.
func ServerAccepts(record uint64, label string) say.Sentence {
	return say.That(claim.KubeSuccess{Seq: record}, "The API server tells kubectl that it worked (%s).", label)
}

// ServerRefuses is for any other response. The error follows it.
func ServerRefuses(record uint64, mayBeCommitted bool) say.Sentence {
	failed := claim.Not{Claim: claim.KubeSuccess{Seq: record}}
	if mayBeCommitted {
		return say.That(failed, "kubectl gets an error, though etcd may have committed the write:")
	}
	return say.That(failed, "The API server returns an error:")
}

// WatchDelivers is for the first watch event about the write at a revision.
func WatchDelivers(revision int64) say.Sentence {
	return say.That(claim.Not{Claim: claim.NotBroadcast{Revision: revision}},
		"A watch brings the change to the controllers.")
}

// Reaction is what one component has done about the write at a revision.
type Reaction struct {
	Since   int64
	Pods    int
	Deletes bool
}

func (r Reaction) claims(change claim.PodChange) claim.Claim {
	if r.Deletes {
		change = claim.PodDeleted
	}
	return claim.PodsChanged{Since: r.Since, Change: change, AtLeast: r.Pods}
}

// OfManager is for the controller manager.
func (r Reaction) OfManager(record uint64) say.Sentence {
	changed := r.claims(claim.PodCreated)
	switch {
	case r.Pods == 0:
		writes := claim.Recorded{Seq: record, Kind: journal.Sent, Numbers: []int64{int64(kubeapi.ReplicaSets)}}
		return say.That(writes, "The controller manager writes a ReplicaSet.")
	case r.Deletes:
		return say.Plural(changed, r.Pods, "The controller manager deletes %d pod.",
			"The controller manager deletes %d pods.", r.Pods)
	}
	return say.Plural(changed, r.Pods, "The controller manager creates %d pod.", "The controller manager creates %d pods.",
		r.Pods)
}

// OfScheduler is for the scheduler.
func (r Reaction) OfScheduler() say.Sentence {
	return say.Plural(r.claims(claim.PodScheduled), r.Pods, "The scheduler assigns %d pod to a node.",
		"The scheduler assigns %d pods to nodes.", r.Pods)
}

// OfKubelets is for all kubelets together.
func (r Reaction) OfKubelets() say.Sentence {
	changed := r.claims(claim.PodStarted)
	if r.Deletes {
		return say.Plural(changed, r.Pods, "A kubelet stops %d pod.", "The kubelets stop %d pods.", r.Pods)
	}
	return say.Plural(changed, r.Pods, "A kubelet starts %d pod.", "The kubelets start %d pods.", r.Pods)
}
