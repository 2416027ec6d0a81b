package compat_test

import (
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/test/compat/internal/ledger"
)

// correctedRuns names the runs of model 0.1 that a correction in a later model has changed, and the correction.
var correctedRuns = map[string]string{
	"kube-namespace.etcd":   "admission's fields of a pod have no manager; replace --raw does not validate strictly",
	"kube-old-list.etcd":    "admission's fields of a pod have no manager",
	"kube-too-large.etcd":   "admission's fields of a pod have no manager",
	"disks.etcd":            "a slow disk delays backend commits",
	"two-snapshots.etcd":    "a slow disk delays a start and a received snapshot",
	"kube-restored.etcd":    "a restore's revision bump does not delay the start",
	"kube-two-leaders.etcd": "the leader election Lease is in kube-system",
	"wrong-address.etcd":    "a member with a wrong peer URL stays in sync",

	"api-server-compaction.etcd":     fastForward,
	"auto-compaction.etcd":           fastForward,
	"disaster-corrupt-start.etcd":    fastForward,
	"disaster-force.etcd":            fastForward,
	"disaster-wipe.etcd":             fastForward,
	"kube-restored-future.etcd":      fastForward,
	"membership.etcd":                fastForward,
	"restore.etcd":                   fastForward,
	"snapshot.etcd":                  fastForward,
	"elect.etcd":                     firstKeepAlive,
	"keep-alive.etcd":                firstKeepAlive,
	"lock.etcd":                      firstKeepAlive,
	"sleeping-client.etcd":           firstKeepAlive,
	"health.etcd":                    cancellation,
	"keep-alive-stalled-leader.etcd": cancellation,
	"kube-fallback.etcd":             cancellation,
	"kube-quiet-compaction.etcd":     cancellation,
	"kube-requests.etcd":             cancellation,
	"load.etcd":                      cancellation,
	"minority-reads.etcd":            cancellation,
	"nine-members.etcd":              cancellation,
	"latency.etcd":                   stalledStreams,
	"one-way-cut.etcd":               stalledStreams,
	"partition.etcd":                 stalledStreams,
	"restart-in-minority.etcd":       stalledStreams,
	"watch-minority.etcd":            stalledStreams,
	"kube-initial-events.etcd":       "a load's ConfigMaps have data",
	"kube-deployment.etcd":           fullControlPlane,
	"endpoints.etcd":                 oneEndpoint,
	"quota.etcd":                     oneEndpoint,
}

const (
	fastForward    = "a restarted member fast-forwards its election timer"
	firstKeepAlive = "a session waits three seconds for its first keep-alive"
	cancellation   = "a member stops working on a canceled request"
	stalledStreams = "a cut stalls the streams between members without closing them"
	oneEndpoint    = "a bare endpoint health reaches one member"

	fullControlPlane = "controllers elect a leader, kubelets register their Nodes, and Events are written"
)

// TestUncorrectedRunsKeepTheirHashes compares the current ledger with that of model 0.1. TestModelVersion replays the
// current ledger, so an identical line there proves that the old run still goes as it did.
func TestUncorrectedRunsKeepTheirHashes(t *testing.T) {
	old, err := ledger.Read(ledgerPath(firstModel))
	if err != nil {
		t.Fatal(err)
	}
	current := currentModelState(t).recorded
	for _, e := range old {
		changed := !slices.ContainsFunc(current, func(c ledger.Entry) bool {
			return c.Name == e.Name && c.Hashes == e.Hashes && c.Trail == e.Trail
		})
		if changed { // The script may have been edited since, so replay the run itself.
			changed, err = e.Changed(true)
			if err != nil {
				t.Fatalf("%s: %v", e.Name, err)
			}
		}
		switch reason, corrected := correctedRuns[e.Name]; {
		case changed && !corrected:
			t.Errorf("the model 0.1 run of %s has changed, and correctedRuns names no correction for it", e.Name)
		case corrected && !changed:
			t.Errorf("the model 0.1 run of %s is unchanged; remove it from correctedRuns (%s)", e.Name, reason)
		}
	}
}
