//go:build runbook && linux

package runbook

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

const threeHealthy = `(?s)(is healthy.*){3}`

func nothing() {}

func (o *operator) awaitAlarm(name string) {
	o.Helper()
	o.eventually(cp1, "etcdctl put /config/size "+strings.Repeat("x", 1000)+"; etcdctl alarm list | grep "+name)
}

// expectSmallFiles checks that every member has given back its space.
func (o *operator) expectSmallFiles(before int) {
	o.Helper()
	for _, h := range hosts {
		size := o.status(h).DBSize
		o.Logf("the file of %s went from %d bytes to %d", h.name(), before, size)
		if size > before/100 {
			o.Errorf("the file of %s did not shrink enough", h.name())
		}
	}
}

func (o *operator) expectLeaderLast(out string) {
	o.Helper()
	leader := "https://" + o.leader().address() + ":2379"
	order := regexp.MustCompile(`Finished defragmenting etcd member\[(.*)\]`).FindAllStringSubmatch(out, -1)
	if len(order) != 3 || order[2][1] != leader {
		o.Errorf("the leader, %s, should be the last of three:\n%s", leader, out)
	}
}

func TestNoSpace(t *testing.T) {
	rehearse(t, func(o *operator) {
		quota := o.fill()
		o.awaitAlarm("NOSPACE")
		before := o.status(cp1)
		if _, real := o.cluster.(*realCluster); real && (before.DBSize < quota || before.Header.Revision < 500_000) {
			o.Fatalf("the database is too small: %+v", before)
		}
		o.check(cp1, "alarms", "alarm:NOSPACE")
		o.check(cp1, "status", "alarm:NOSPACE")
		o.expect(cp1, "etcdctl put /config/image v2", false, "database space exceeded")
		o.follow(&runbook.NoSpace, func(p *progress) {
			p.paste("free-space", threeHealthy, cp2)
			p.paste("count-keys", `1 namespaces`, cp2)
		})
		o.expectSmallFiles(before.DBSize)
		o.expect(cp2, "etcdutl snapshot status before-compaction-*.db", true, fmt.Sprint(", ", before.Header.Revision, ", "))
		o.expect(cp2, runbook.Join("free-space").Text, true, threeHealthy) // It is safe to run again.
		o.write("/config/image", "v2")
		o.expectOneCluster("v2", hosts...)
	})
}

func TestDefragment(t *testing.T) {
	optional(t)
	rehearse(t, func(o *operator) {
		o.fill()
		before := o.status(cp1)
		o.eventually(cp1, fmt.Sprint("etcdctl compact --physical --command-timeout 10m ", before.Header.Revision))
		for _, h := range hosts {
			o.await("the compaction has finished", func() bool { return o.status(h).DBSizeInUse < before.DBSize/100 })
		}
		o.eventually(cp1, "etcdctl alarm disarm")
		o.follow(&runbook.Defragment, func(p *progress) { o.expectLeaderLast(p.paste("defragment", threeHealthy, cp1)) })
		o.expectSmallFiles(before.DBSize)
		o.expectOneCluster("v1", hosts...)
	})
}

func TestCompact(t *testing.T) {
	optional(t)
	rehearse(t, func(o *operator) {
		const threeCompacted = `(?s)(is compacted to revision.*){3}`
		o.fill()
		o.awaitAlarm("NOSPACE")
		o.expect(cp1, runbook.Join("compact").Text, false, "unhealthy cluster\n$")

		// The alarm stays off as long as nothing is written.
		o.eventually(cp1, "sleep 1; etcdctl alarm disarm && etcdctl endpoint health --cluster")
		before := o.status(cp1)
		readOld := fmt.Sprint("etcdctl get /config/image --rev ", before.Header.Revision-1)
		o.expect(cp1, readOld, true, "v1")
		o.follow(&runbook.Compact, func(p *progress) {
			p.paste("compact", threeCompacted, cp1)
			p.paste("defragment", threeHealthy, cp1)
		})
		o.expectSmallFiles(before.DBSize)
		o.expect(cp1, readOld, false, "has been compacted")
		o.expect(cp1, "etcdutl snapshot status before-compaction-*.db", true, fmt.Sprint(", ", before.Header.Revision, ", "))
		o.expect(cp1, runbook.Join("compact").Text, true, threeCompacted) // It is safe to run again.
		o.write("/config/image", "v2")
		o.expectOneCluster("v2", hosts...)
	})
}

// replace follows the recipe for replacing a member, from cp-1.
func (o *operator) replace(h host, healthy string) {
	o.Helper()
	o.follow(&runbook.Replace, func(p *progress) {
		p.stopEtcd(h)
		o.eventually(cp1, "etcdctl get /config/image") // It may have been the leader.
		p.paste("member-values", "", cp1)
		if h != cp3 { // The example's values are those of cp-3.
			o.variables[cp1] = fmt.Sprintf("MEMBER=%s PEER_URL=https://%s:2380\n", h.name(), h.address())
		}
		out := p.paste("add-again", "added as learner", cp1)
		p.paste("set-data-aside", "ready", h)
		members := regexp.MustCompile(`ETCD_INITIAL_CLUSTER="(.*)"`).FindStringSubmatch(out)[1]
		p.startEtcd([]string{"--initial-cluster=" + members, "--initial-cluster-state=existing"}, h)
		p.paste("promote", healthy, cp1)
	})
}

// settle waits out the five seconds for which etcd refuses membership changes after members have connected.
func (o *operator) settle() {
	o.awaitHealth()
	o.expect(cp1, "sleep 6", true, "")
}

func TestWipedMember(t *testing.T) {
	rehearse(t, func(o *operator) {
		o.settle()
		o.wipe(cp3)
		o.eventually(cp1, "etcdctl put /config/image v2")
		o.check(cp1, "members", `(?s)(started.*){3}`)
		o.check(cp1, "health", `10.0.0.13:2379 is unhealthy`)
		o.check(cp3, "data-files", "No such file")
		o.expect(cp1, runbook.Join("add-again").Text, false, "MEMBER")
		o.expect(cp2, runbook.Join("set-data-aside").Text, false, "still running")
		o.expect(cp1, runbook.Join("defragment").Text, false, "unhealthy cluster\n$")
		o.expect(cp1, "MEMBER=cp-2 PEER_URL=https://10.0.0.12:2380\n"+runbook.Join("add-again").Text, false, "is running")

		// A first attempt, in which the new member never starts, must not look like a success.
		o.expect(cp1, runbook.Join("member-values", "add-again").Text, true, "added as learner")
		impatient := strings.Replace(runbook.Join("member-values", "promote").Text, "seq 120", "seq 1", 1)
		o.expect(cp1, impatient, false, "still a learner")
		o.replace(cp3, threeHealthy)
		o.expectOneCluster("v2", hosts...)
	})
}

func (o *operator) expectOnlyLastHashDiffers(out string) {
	o.Helper()
	hash := func(h host) string {
		return regexp.MustCompile(h.address() + `:2379 [|│] +(\d+)`).FindStringSubmatch(out)[1]
	}
	if hash(cp1) != hash(cp2) || hash(cp1) == hash(cp3) {
		o.Fatalf("only cp-3 should differ:\n%s", out)
	}
}

func (o *operator) loseQuorum() {
	o.wipe(cp2)
	o.wipe(cp3)
	o.eventually(cp1, "etcdctl endpoint status | grep 'no leader'")
}

// The hosts have no kubelet, but the blocks must at least move the right manifests, also when they are pasted twice.
func TestStaticPodManifests(t *testing.T) {
	c := newRealCluster(t, "3.7")
	o := &operator{T: t, cluster: c}
	const list = "\nls /etc/kubernetes/manifests | xargs"
	o.expect(cp1, "mkdir /etc/kubernetes/manifests && cd /etc/kubernetes/manifests && "+
		"touch etcd.yaml kube-{apiserver,controller-manager,scheduler,vip}.yaml", true, "")
	stop := runbook.Join("stop-kubernetes", "stop-etcd").Text
	o.expect(cp1, "set -e\n"+stop+"\n"+stop+list, true, "Stopped.\nkube-vip.yaml\n$")
	o.expect(cp1, "set -e\n"+runbook.Join("start-etcd", "start-etcd", "start-kubernetes", "start-kubernetes").Text+
		list, true,
		"^If .* restart the kubelet.\n"+
			"etcd.yaml kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml kube-vip.yaml\n$")

	// With no kubelet, moving the manifest stops nothing, and the block has to say so.
	c.start(cp1)
	o.eventually(cp1, "pgrep -x etcd")
	o.expect(cp1, strings.Replace(runbook.Join("stop-etcd").Text, "seq 90", "seq 1", 1), false, "crictl stop")
}

func TestIsolatedMember(t *testing.T) {
	rehearse(t, func(o *operator) {
		o.isolate(cp3)
		o.eventually(cp3, "etcdctl endpoint status | grep 'no leader'")
		o.eventually(cp1, "etcdctl put /config/image v2")
		o.check(cp3, "own-status", "etcdserver: no leader")
		o.check(cp1, "own-status", `[|│] +[|│] +[|│] +false [|│]\n`) // no errors
		o.expect(cp3, "etcdctl endpoint status --endpoints https://10.0.0.11:2379", false, "deadline exceeded")
		o.check(cp3, "both-reads", `(?s)/registry/namespaces/default\n.*Error: `)
		o.variables[cp1] = "PEER=10.0.0.12\n"
		o.check(cp1, "reach-peer", `"etcdserver":"3\.`)
		o.variables[cp1] = "PEER=10.0.0.13\n"
		o.check(cp1, "reach-peer", `curl: \((7|28)\)`)
	})
}

func TestCorruptMember(t *testing.T) { rehearse(t, corruptScenario) }

func corruptScenario(o *operator) {
	o.write("/config/image", "healthy")
	o.corrupt(cp3, "/config/image", "healthy", "damaged")
	o.eventually(cp1, "etcdctl alarm list | grep CORRUPT")
	o.expect(cp1, "sleep 6; etcdctl put /config/image v3", false, "corrupt cluster")
	o.expect(cp3, "etcdctl get /config/image", true, "damaged")
	o.expect(cp1, runbook.Join("free-space").Text, false, "CORRUPT ?\n$")
	o.expect(cp3, runbook.Join("backup").Text, true, "WARNING: a CORRUPT alarm")
	o.follow(&runbook.Corrupt, func(p *progress) {
		o.expectOnlyLastHashDiffers(p.paste("hashes", "", cp1))
		p.stopEtcd(cp3)
		// Let a corruption check that has already heard from cp-3 finish, and an election if cp-3 was the leader.
		o.eventually(cp1, "sleep 3; etcdctl get /config/image")
		p.paste("disarm", "OK", cp1)
		p.byHand("", func() { o.replace(cp3, threeHealthy) })
	})
	o.expectOneCluster("healthy", hosts...)
	o.expect(cp3, "ls /var/lib/etcd-old-*/snap", true, "db")
}

func TestSurvivor(t *testing.T) { rehearse(t, survivorScenario) }

func survivorScenario(o *operator) {
	o.write("/config/image", "v2")
	revision := o.status(cp1).Header.Revision
	login := o.login
	if login != "" {
		o.useBackupCertificate()
	}
	o.loseQuorum()
	if login != "" { // The certificate does not help while the password is exported.
		o.expect(cp1, login+runbook.Join("backup").Text, false, "deadline exceeded")
		o.expect(cp1, login+"unset ETCDCTL_USER\n"+runbook.Join("backup").Text, true, "may be stale")
	}
	o.check(cp1, "own-members", `(?s)(started.*){3}`)
	o.check(cp1, "own-status", "etcdserver: no leader")
	o.expect(cp1, runbook.Join("backup").Text, true, "(?s)TOTAL KEYS.*may be stale")
	o.login = login

	// After a restart, as after a power cut, the survivor no longer answers.
	o.stop(cp1)
	o.start(cp1)
	o.expect(cp1, "sleep 3\n"+runbook.Join("own-status").Text, false, "deadline exceeded")
	o.expect(cp1, runbook.Join("backup").Text, false, "deadline exceeded")
	o.follow(&runbook.Survivor, func(p *progress) {
		p.byHand("stop-kubernetes", nothing)
		p.stopEtcd(cp1)
		p.paste("stored-revision", fmt.Sprintf(`(?s)REVISION.*[|│] +%d [|│]`, revision), cp1)
		p.paste("copy-data", "/var/lib/etcd-copy", cp1)
		p.startEtcd([]string{"--force-new-cluster"}, cp1)
		p.paste("check-survivor", "(?s)is healthy.*\n2\n$", cp1)
		o.expectOneCluster("v2", cp1)
		p.stopEtcd(cp1)
		p.startEtcd(nil, cp1)
		p.byHand("start-kubernetes", nothing)
		p.byHand("", func() {
			o.awaitHealth()
			o.replace(cp2, "is healthy")
			o.settle()
			o.replace(cp3, threeHealthy)
		})
	})
	o.expectOneCluster("v2", hosts...)
}
