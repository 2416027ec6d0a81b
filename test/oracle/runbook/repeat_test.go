//go:build runbook && linux

package runbook

import (
	"fmt"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// A round is one of the ways in which each recipe is followed, one after another on the same cluster.
type round string

const (
	firstTime     round = "first" // which also compares the output with the guide's
	secondTime    round = "again"
	interrupted   round = "interrupted"
	authenticated round = "authenticated" // with root's password
	certified     round = "certified"     // with only the access that the recipe for authentication grants
)

// scenarios has a function for each recipe, which creates the need for it, follows it and checks the result.
var scenarios = map[*runbook.Recipe]func(*operator){
	&runbook.Backup:            backupScenario,
	&runbook.Defragment:        defragmentScenario,
	&runbook.Compact:           compactScenario,
	&runbook.NoSpace:           noSpaceScenario,
	&runbook.Replace:           replaceScenario,
	&runbook.Corrupt:           corruptScenario,
	&runbook.Survivor:          survivorScenario,
	&runbook.Restore:           restoreScenario,
	&runbook.RecoverObject:     recoverObjectScenario,
	&runbook.AddMember:         addMemberScenario,
	&runbook.ChangeAddress:     changeAddressScenario,
	&runbook.Upgrade:           upgradeScenario,
	&runbook.RenewCertificates: certificatesScenario,
	&runbook.EncryptSecrets:    encryptScenario,

	&runbook.EnableAuthentication: authenticationScenario,
}

func TestEveryRecipeHasAScenario(t *testing.T) {
	for _, r := range runbook.Recipes {
		if scenarios[r] == nil {
			t.Errorf("add %s to scenarios", r.ID)
		}
	}
}

func TestRepeat(t *testing.T) {
	t.Parallel()
	for _, r := range runbook.Recipes {
		t.Run(r.ID, func(t *testing.T) {
			if r != &runbook.Restore {
				optional(t)
			}
			rounds := []round{firstTime, secondTime, interrupted}
			// Kubernetes does not use etcd's authentication, and the recipe that turns it on has it the second time.
			if r.WithoutKubernetes() != nil && r != &runbook.EnableAuthentication {
				rounds = append(rounds, authenticated, certified)
			}
			onReal(t, func(t *testing.T, c *realCluster) {
				o := newOperator(t, c)
				for _, round := range rounds {
					o.playRound(r, round)
				}
				if o.interruptions == 0 {
					t.Error("nothing was interrupted")
				}
			})
		})
	}
}

func (o *operator) playRound(r *runbook.Recipe, round round) {
	o.Log("round:", round)
	o.subject = r
	o.round = round
	o.followed = nil
	switch round {
	case authenticated:
		o.enableAuthentication()
	case certified:
		o.expect(cp1, runbook.Join("backup-user").Text, true, "granted")
		o.login = ""
	}
	scenarios[r](o)
	if !slices.Contains(o.followed, r.ID) {
		o.Fatalf("the scenario followed only %v", o.followed)
	}
}

func (o *operator) enableAuthentication() {
	const password = `p a:s\s`
	o.expect(cp1, "etcdctl user add root --new-user-password '"+password+"' && etcdctl auth enable", true, "Enabled")
	o.expect(cp1, "etcdctl get /config/image", false, "permission denied")

	o.variables[cp1] = "exec <<<'" + password + "'\n"
	o.check(cp1, "authenticate", "^\n$")
	delete(o.variables, cp1)
	o.login = fmt.Sprintf("{\n%s\n} <<<'%s' >/dev/null\n", runbook.Join("authenticate").Text, password)
}

// useBackupCertificate logs in on cp-1 with a certificate, which unlike a password works without a quorum. What counts
// is its user's role, and not its name.
func (o *operator) useBackupCertificate() {
	const login = "ETCDCTL_CERT=/root/job.crt ETCDCTL_KEY=/root/job.key\n"
	o.expect(cp1, issueCertificate("/root/job", "/CN=backup-job"), true, "")
	o.expect(cp1, login+runbook.Join("backup-user").Text, true, "granted to user backup-job")
	o.login = login
}

// newImage writes a value that no earlier round has used.
func (o *operator) newImage() string {
	image := "image-" + string(o.round)
	o.write("/config/image", image)
	return image
}

// writeHistory makes about 10 MB of history, and returns the size of the database.
func (o *operator) writeHistory() int {
	o.expect(cp1, `for i in $(seq 10); do head -c 1000000 /dev/zero | etcdctl put /large; done
		etcdctl del /large`, true, "")
	o.await("the file has grown", func() bool { return o.status(cp1).DBSize > 6_000_000 })
	return o.status(cp1).DBSize
}

func backupScenario(o *operator) {
	o.newImage()
	o.backUp()
	o.expect(cp2, "etcdutl snapshot status backup.db", true, fmt.Sprint(`(?m)^\w+, `, o.status(cp1).Header.Revision, ", "))
}

func defragmentScenario(o *operator) {
	before := o.writeHistory()
	o.expect(cp1, runbook.Join("compact").Text, true, "")
	o.follow(&runbook.Defragment, func(p *progress) { o.expectLeaderLast(p.paste("defragment", threeHealthy, cp1)) })
	o.expectSmallFiles(before)
	o.expectOneCluster("v1", hosts...)
}

func compactScenario(o *operator) {
	before := o.writeHistory()
	o.follow(&runbook.Compact, func(p *progress) {
		p.paste("compact", "is compacted", cp1)
		p.paste("defragment", threeHealthy, cp1)
	})
	o.expectSmallFiles(before)
	o.expectOneCluster("v1", hosts...)
}

func noSpaceScenario(o *operator) {
	before := o.writeHistory()
	o.restartAll(fmt.Sprint("--quota-backend-bytes=", before/2))
	o.awaitAlarm("NOSPACE")
	o.follow(&runbook.NoSpace, func(p *progress) {
		o.expectLeaderLast(p.paste("free-space", threeHealthy, cp2))
		p.paste("count-keys", "1 namespaces", cp2)
	})
	o.expectSmallFiles(before)
	o.expectOneCluster(o.newImage(), hosts...)
	o.restartAll()
}

// restartAll restarts one member at a time.
func (o *operator) restartAll(flags ...string) {
	for _, h := range hosts {
		o.stop(h)
		o.start(h, flags...)
		o.awaitHealth()
	}
}

func replaceScenario(o *operator) {
	image := o.newImage()
	o.settle()
	if o.round != secondTime { // Then the recipe is repeated needlessly, on a member that works.
		o.wipe(cp3)
	}
	o.replace(cp3, threeHealthy)
	o.expectOneCluster(image, hosts...)
}

// upgradeScenario takes a cluster of 3.6 to 3.7 in the interrupted round. Otherwise it installs the same version
// again, which is how a patch release goes.
func upgradeScenario(o *operator) {
	c := o.real()
	if o.round == interrupted {
		c.version = "3.7"
	}
	image := o.newImage()
	o.follow(&runbook.Upgrade, func(p *progress) {
		p.paste("before-upgrade", "Snapshot saved", cp1)
		eachMember := p.left
		for _, h := range hosts {
			p.left = eachMember
			p.stopEtcd(h)
			c.install(h, c.version)
			p.startEtcd(nil, h)
			p.paste("await-members", threeHealthy, h)
		}
		p.byHand("", nothing)
		o.eventually(cp1, "{ "+runbook.Join("version").Text+"\n} | grep 'storage\":\""+c.version+"'")
		p.paste("version", `"etcdcluster":"`+c.version, cp1)
	})
	o.expectOneCluster(image, hosts...)
}

// encryptScenario has one API server. TestEncryptSecrets covers what can go wrong between two.
func encryptScenario(o *operator) {
	if o.round == firstTime {
		o.forKubernetes().startAPIServer()
		o.expect(cp1, "kubectl create secret generic database --from-literal password=hunter2", true, "created")
	}
	const keys = "cat " + encryptionFile + "* 2>/dev/null | grep -o 'key-[0-9]*' | sort -u"
	before := o.eventually(cp1, keys)
	o.encrypt(func() {
		o.stopAPIServer(cp1)
		o.startAPIServer("--encryption-provider-config=" + encryptionFile)
	}, cp1)
	o.expect(cp1, keys, true, "^"+before+`key-\d+\n$`) // There is one new key, and no old one is lost.
}
