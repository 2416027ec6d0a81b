package audit

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

func kubectlSent(m *moment, c claim.KubectlSent) error {
	r := m.record(c.Seq)
	if _, isRequest := r.Packet.Payload.(*kubeapi.Request); !isRequest {
		return fmt.Errorf("the message is: %s", r.Packet.Label())
	}
	runs := m.auditor.after(r.Turn).Console().Programs(r.Packet.From)
	isKubectl := func(p console.Program) bool { return strings.Contains(p.Name, "kubectl") }
	return unless(slices.ContainsFunc(runs, isKubectl), "kubectl was not running on %v", r.Packet.From)
}

func kubeSuccess(m *moment, c claim.KubeSuccess) error {
	response := m.record(c.Seq).Packet.Payload.(*kubeapi.Response)
	return unless(response.Code/100 == 2, "its status is %d", response.Code)
}

// podsChanged asks every member that has the whole history, because any of them may be behind.
func podsChanged(m *moment, c claim.PodsChanged) error {
	result := errUndecidable
	for _, member := range m.Members() {
		if !member.Up() || member.Store().CompactRevision() > c.Since {
			continue
		}
		n := changedPods(member.Store(), c)
		if n >= c.AtLeast {
			return unless(c.AtLeast > 0, "it is about no pod")
		}
		result = fmt.Errorf("%d pods were %s", n, c.Change)
	}
	// The only members that have applied the changes may be down.
	if slices.ContainsFunc(m.Members(), func(member *etcd.Member) bool { return !member.Up() }) {
		return errUndecidable
	}
	return result
}

func changedPods(store *mvcc.Store, c claim.PodsChanged) int {
	changed := map[string]bool{}
	for change := range store.Changes(c.Since + 1) {
		kv := change.KV
		if !strings.HasPrefix(kv.Key, kubeapi.Pods.Prefix()) {
			continue
		}
		before, _, _ := store.Get(kv.Key, kv.ModRevision-1)
		if !podIs(before, c.Change) && podIs(kv, c.Change) || change.Deleted && c.Change == claim.PodDeleted {
			changed[kv.Key] = true
		}
	}
	return len(changed)
}

// podIs reports whether a version of a pod has been through a change.
func podIs(kv mvcc.KeyValue, change claim.PodChange) bool {
	pod, err := kubeapi.ReadObject(kubeapi.Pods, kv.Value, kv.ModRevision)
	if err != nil {
		return false
	}
	return map[claim.PodChange]bool{claim.PodCreated: true, claim.PodScheduled: pod.Node != "",
		claim.PodStarted: pod.Phase == "Running", claim.PodDeleted: pod.Deleting}[change]
}

func init() {
	register(kubectlSent)
	register(kubeSuccess)
	register(podsChanged)
}
