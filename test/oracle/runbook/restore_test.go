//go:build runbook && linux

package runbook

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

var chosenRevision = regexp.MustCompile(`REVISION=\d+`)

// restoreValues returns the variables of the recipe's first two steps.
func (o *operator) restoreValues() string {
	o.Helper()
	out := o.expect(cp1, "sleep 1\n"+runbook.Join("choose-revision").Text, true, "")
	return chosenRevision.FindString(out) + "\n" + runbook.Join("restore-values").Text + "\n"
}

// backUp follows the recipe on cp-1, and copies the backup to every host.
func (o *operator) backUp() {
	o.Helper()
	o.follow(&runbook.Backup, func(p *progress) {
		out := p.paste("backup", "TOTAL KEYS", cp1)
		p.byHand("", func() { o.distribute(cp1, regexp.MustCompile(`Snapshot saved at (\S+)`).FindStringSubmatch(out)[1]) })
		o.variables[cp2] = "BACKUP=/root/backup.db\n"
		p.paste("check-backup", "The backup restores", cp2)
	})
}

// restore follows the recipe, with functions that stop and start Kubernetes.
func (o *operator) restore(stopKubernetes, startKubernetes func()) {
	o.Helper()
	o.follow(&runbook.Restore, func(p *progress) {
		o.expect(cp1, "sleep 1", true, "") // No person gets here twice in a second.
		revision := chosenRevision.FindString(p.paste("choose-revision", "", cp1))
		p.paste("restore-values", "", hosts...)
		for _, h := range hosts {
			o.variables[h] += revision + "\n"
		}
		p.paste("restore", "Restored as", hosts...)
		if o.real() != nil {
			p.paste("backup-keys", "^(Found no|k8s:enc:)", cp1)
		} else {
			p.next("backup-keys") // The simulator has no encryption.
		}
		p.byHand("stop-kubernetes", stopKubernetes)
		p.stopEtcd(hosts...)
		p.paste("use-restored", "is ready to start", hosts...)
		p.startEtcd(nil, hosts...)
		p.paste("check-restore", threeHealthy+`\n[1-9]\d*\n$`, cp2)
		p.byHand("", nothing)
		p.byHand("start-kubernetes", startKubernetes)
		p.byHand("", nothing)
		p.paste("list-old-data", "", hosts...)
		p.deleteOldData()
	})
}

// deleteOldData takes the last step in TestRepeat. The other tests put it off, as the recipe advises.
func (p *progress) deleteOldData() {
	p.Helper()
	if p.subject != &runbook.Restore {
		p.next("delete-old-data")
		return
	}
	p.expect(cp1, runbook.Join("delete-old-data").Text, false, "OLD")
	p.variables[cp1] += "OLD=" + p.expect(cp1, oldestData, true, `^\d+\n$`)
	p.paste("delete-old-data", "Deleted|There is no", cp1)
	p.expect(cp1, "ls /var/lib/etcd-old-$OLD", false, "No such file")
}

// oldestData prints the number in the name of a host's first old directory.
const oldestData = "ls -d /var/lib/etcd-old-* | head -n 1 | cut -d- -f3"

func TestUndoRestore(t *testing.T) {
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.backUp()
		o.write("/config/image", "v2")
		o.restore(nothing, nothing)
		o.expectOneCluster("v1", hosts...)
		before := o.status(cp1)

		o.expect(cp1, runbook.Join("undo-restore").Text, false, "OLD")
		o.expect(cp1, "OLD=1\n"+runbook.Join("undo-restore").Text, false, "(?i)no such file")
		o.undo("undo-restore", &runbook.Restore, cp1, "OLD=$("+oldestData+")", "Saved /root/undo.db")
		o.distribute(cp1, "undo.db")
		o.restore(nothing, nothing)
		o.expectOneCluster("v2", hosts...)
		o.expectNewCluster(before)
	})
}

// A member's snap/db has no checksum. This covers what the recipes say about such a file.
func TestRestoreAMembersFile(t *testing.T) {
	optional(t)
	withoutHash := strings.NewReplacer("etcdutl snapshot restore", "etcdutl snapshot restore --skip-hash-check")
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.backUp()
		o.write("/config/image", "v2")
		o.restore(nothing, nothing)
		o.expectOneCluster("v1", hosts...)
		before := o.status(cp1)

		o.expect(cp1, "cp /var/lib/etcd-old-*/snap/db old.db", true, "")
		o.distribute(cp1, "old.db")
		read := runbook.Join("plain/object-values", "read-object").Text
		o.expect(cp1, read, false, "missing hash")
		o.expect(cp1, withoutHash.Replace(read), true, "Found")

		values := o.restoreValues()
		restore := values + runbook.Join("restore", "use-restored").Text
		for _, h := range hosts {
			o.stop(h)
			o.expect(h, restore, false, "missing hash")
			o.expect(h, withoutHash.Replace(restore), true, "ready")
		}
		o.expect(cp1, "OLD=$("+oldestData+")\n"+runbook.Join("delete-old-data").Text, false, "Error")
		for _, h := range hosts {
			o.start(h)
		}
		o.expectOneCluster("v2", hosts...)
		o.expectNewCluster(before)
	})
}

func TestRestore(t *testing.T) {
	rehearse(t, func(o *operator) {
		o.backUp()
		o.write("/config/image", "v2")
		o.write("/config/owner", "web")
		before := o.status(cp1)
		values, restore := o.restoreValues(), runbook.Join("restore").Text
		o.expect(cp1, values+runbook.Join("check-restore").Text, false, "not the restored data")
		o.loseQuorum()

		o.expect(cp1, values+runbook.Join("use-restored").Text, false, "still running")
		o.stop(cp1)
		o.expect(cp1, values+runbook.Join("use-restored").Text, false, "Run step 3")
		o.expect(cp1, values+"NAME=master-1\n"+restore, false, "master-1 is not in CLUSTER")
		o.expect(cp1, values+"BACKUP=/root/typo.db\n"+restore, false, "No such file")
		const elsewhere = "/var/lib/etcd/default"
		if _, real := o.cluster.(*realCluster); real { // The simulator does not nest data directories.
			o.expect(cp1, "mkdir -p "+elsewhere+"/member\n"+values+restore, false, "is not /var/lib/etcd")
			o.expect(cp1, "rm -r "+elsewhere, true, "")
		}
		o.expect(cp1, "ls /var/lib/etcd/member/snap", true, "db") // Nothing has been moved.

		o.restore(nothing, nothing)
		o.expectOneCluster("v1", hosts...)
		o.expectNewCluster(before)
		o.expect(cp1, fmt.Sprint("etcdctl get /config/image --rev ", before.Header.Revision), false, "has been compacted")
		o.expect(cp1, "ls /var/lib/etcd-old-*/snap", true, "db")
		o.check(cp1, "list-old-data", "(?s)^/var/lib/etcd-old-.*REVISION")
		o.expect(cp1, "OLD=$("+oldestData+")\n"+runbook.Join("delete-old-data").Text, true, "Deleted")
		o.write("/config/image", "v3")
		o.expectOneCluster("v3", hosts...)
		o.restoreAgain("v1")
	})
}

// A backup keeps the alarms that were on when it was taken.
func TestRestoreWithAnAlarm(t *testing.T) {
	optional(t)
	rehearse(t, func(o *operator) {
		o.write("/config/image", "healthy")
		o.corrupt(cp3, "/config/image", "healthy", "damaged")
		o.eventually(cp1, "etcdctl alarm list | grep CORRUPT")
		o.backUp()
		values := o.restoreValues()
		for _, h := range hosts {
			o.stop(h)
			o.expect(h, values+runbook.Join("restore", "use-restored").Text, true, "ready")
		}
		for _, h := range hosts {
			o.start(h)
		}
		check := values + runbook.Join("check-restore").Text
		for _, h := range hosts {
			o.status(h)
		}
		o.expect(cp1, check, false, `Active Alarm\(s\)`)
		o.expect(cp1, "etcdctl alarm disarm\n"+check, true, threeHealthy)
		o.expectOneCluster("healthy", hosts...)
	})
}

// If each host lists only itself, there are three clusters, and all are healthy. The check has to notice.
func TestRestoreAsThreeClusters(t *testing.T) {
	optional(t)
	rehearse(t, func(o *operator) {
		o.backUp()
		values := o.restoreValues()
		for _, h := range hosts {
			o.stop(h)
			alone := fmt.Sprintf("CLUSTER=%s=https://%s:2380\n", h.name(), h.address())
			o.expect(h, values+alone+runbook.Join("restore", "use-restored").Text, true, "ready")
		}
		for _, h := range hosts {
			o.start(h)
			o.eventually(h, "etcdctl endpoint health --cluster")
			o.expect(h, values+runbook.Join("check-restore").Text, false, "Expected 3 members")
		}
	})
}

// restoreAgain follows the recipe on a running cluster, and checks that no client can mistake the result for it.
func (o *operator) restoreAgain(image string) {
	o.Helper()
	o.write("/config/image", "lost")
	before := o.status(cp1)
	o.expect(cp1, o.restoreValues()+runbook.Join("check-restore").Text, false, "not the restored data")

	o.restore(nothing, nothing)
	o.expectOneCluster(image, hosts...)
	o.expectNewCluster(before)

	// If the revision had gone backward, this watch would wait in silence, and miss the write.
	o.write("/config/image", "new")
	o.expect(cp1, fmt.Sprint("timeout 60 etcdctl watch /config/image --rev ", before.Header.Revision+1), false,
		"required revision has been compacted")

	// The shell still has this restore's variables, which must not serve for another.
	o.expect(cp1, runbook.Join("restore").Text, false, "has been used")
}

func restoreScenario(o *operator) {
	switch o.round {
	case firstTime:
		o.write("/registry/secrets/default/db", "k8s:enc:secretbox:v1:key-1:data")
		o.backUp()
		o.expect(cp1, "BACKUP=typo.db\n"+runbook.Join("backup-keys").Text, false, "No such file or directory\n$")
		o.expect(cp1, "cp backup.db older.db", true, "")
		o.write("/config/image", "v2")
		o.backUp()
		o.restoreAgain("v2")
	case secondTime:
		o.restoreAgain("v2")
	case interrupted:
		o.distribute(cp1, "older.db")
		o.restoreAgain("v1")
	case authenticated, certified:
		image := o.newImage()
		o.backUp()
		o.restoreAgain(image)
	}
}

func TestRestoreAfterMistakes(t *testing.T) {
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.write("/config/image", "healthy")
		o.backUp()
		restore, use := runbook.Join("restore").Text+"\n", runbook.Join("use-restored").Text

		// One changed byte passes snapshot status. The recipe has to notice while the cluster still runs.
		o.expect(cp1, "sed s/healthy/wealthy/ backup.db >damaged.db && etcdutl snapshot status damaged.db", true, "")
		values := o.restoreValues()
		o.expect(cp1, values+"BACKUP=damaged.db\n"+restore, false, "expected sha256")
		o.expect(cp1, "BACKUP=damaged.db\n"+runbook.Join("check-backup").Text, false, "expected sha256")
		o.expectOneCluster("healthy", hosts...)

		// The operator gives up with one host restored, and later starts over.
		o.stop(cp1)
		o.expect(cp1, values+use, false, "Run step 3")
		o.expect(cp1, values+restore+use, true, "ready")
		o.start(cp1)
		o.expect(cp2, values+strings.ReplaceAll(runbook.Join("check-restore").Text, " 1m", " 5s"), false, "Failed to get")
		o.restore(nothing, nothing)
		o.write("/config/image", "v2")
		before := o.status(cp1)

		// A clock that is behind gives too low a revision, which a running member and a stopped one both reveal.
		behind := values + "REVISION=$((REVISION - 1))\n"
		o.expect(cp1, behind+restore, false, "must be well above")
		o.stop(cp1)
		o.expect(cp1, behind+restore+use, false, "Start over with a REVISION")

		// Repeating only the later steps, with the last restore's variables, must not look like a restore.
		o.expect(cp1, use, false, "Start over")

		// With every disk gone, nothing is left that knows the last revision.
		for _, h := range hosts {
			o.wipe(h)
			o.expect(h, use, false, "has been used")
			o.expect(h, "rm -r /var/lib/etcd-*", true, "")
		}
		o.restore(nothing, nothing)
		o.expectOneCluster("healthy", hosts...)
		o.expectNewCluster(before)
	})
}

// expectNewCluster checks that a restore has moved the revision forward and changed the cluster ID.
func (o *operator) expectNewCluster(old status) {
	o.Helper()
	before, after := old.Header, o.status(cp1).Header
	if after.Revision <= before.Revision || after.ClusterID == before.ClusterID {
		o.Errorf("want a new cluster ID and a higher revision than %+v, got %+v", before, after)
	}
}
