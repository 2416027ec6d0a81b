//go:build runbook && linux

package runbook

import (
	"regexp"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

func TestReplaceKeepsAMemberThatAnswersAtAnyOfItsURLs(t *testing.T) {
	optional(t)
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.stop(cp3)
		o.start(cp3, "--advertise-client-urls=https://10.0.0.13:2379,https://10.0.0.13:4001,https://127.0.0.1:2379")
		o.eventually(cp1, "etcdctl member list | grep :4001 && sleep 6")

		addAgain := runbook.Join("member-values", "add-again").Text
		o.expect(cp1, addAgain, false, "is running")

		o.stop(cp3)
		o.eventually(cp1, "etcdctl get /config/image")
		mixedUp := "MEMBER=cp-2 PEER_URL=https://10.0.0.13:2380\n" + runbook.Join("add-again").Text
		o.expect(cp1, mixedUp, false, "different members")
		o.expect(cp1, addAgain, true, "added as learner") // The member that answers at 127.0.0.1 is another one.
	})
}

func TestFreeingSpaceExplainsALearner(t *testing.T) {
	optional(t)
	onReal(t, func(t *testing.T, c *realCluster) {
		const quota = "--quota-backend-bytes=2000000"
		o := newOperator(t, c, quota)
		o.settle()
		o.wipe(cp3)
		out := o.eventually(cp1, runbook.Join("member-values", "add-again").Text)
		members := regexp.MustCompile(`ETCD_INITIAL_CLUSTER="(.*)"`).FindStringSubmatch(out)[1]
		o.start(cp3, quota, "--initial-cluster="+members, "--initial-cluster-state=existing")
		o.eventually(cp1, "etcdctl member list | grep ', started, cp-3'")
		o.eventually(cp1, "seq 40000 | etcdctl put /large; etcdctl alarm list | grep NOSPACE")

		for _, block := range []string{"free-space", "compact", "defragment"} {
			o.expect(cp1, runbook.Join(block).Text, false, "cp-3.*\nPromote or remove this learner first")
		}
		o.eventually(cp1, "etcdctl member promote $(etcdctl member list | grep cp-3 | cut -d, -f1)")
		o.eventually(cp3, "etcdctl get /config/image")
		o.expect(cp1, runbook.Join("free-space").Text, true, threeHealthy)
		o.expectOneCluster("v1", hosts...)
	})
}

func TestASurvivorNeedsItsWAL(t *testing.T) {
	o := newOperator(t, newRealCluster(t, "3.7"))
	o.stop(cp1)
	o.expect(cp1, "rm -r /var/lib/etcd/member/wal\n"+runbook.Join("stored-revision").Text, false, "No such file")
}
