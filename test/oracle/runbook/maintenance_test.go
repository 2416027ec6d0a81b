//go:build runbook && linux

package runbook

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// install puts a version of etcd first in a host's path.
func (c *realCluster) install(h host, version string) {
	c.t.Helper()
	m, directory := c.machines[h], "/var/lib/bin/"+version
	must(c.t, os.RemoveAll(m.file(directory)))
	must(c.t, os.CopyFS(m.file(directory), os.DirFS(programs(version))))
	m.path = directory + ":" + m.path
}

func TestUpgrade(t *testing.T) {
	t.Parallel()
	c := newRealCluster(t, "3.6")
	o, wait := newOperator(t, c), runbook.Join("await-members").Text
	awaitVersion := func(h host, pattern string) {
		o.eventually(h, "{ "+runbook.Join("version").Text+"\n} | grep '"+pattern+"'")
	}
	change := func(h host, version string) {
		o.stop(h)
		c.install(h, version)
		o.start(h)
		o.expect(h, wait, true, threeHealthy)
	}
	awaitVersion(cp1, `cluster":"3.6`)
	last := o.leader()
	first, second := last%3+1, (last+1)%3+1
	o.follow(&runbook.Upgrade, func(p *progress) {
		p.paste("before-upgrade", "(?s)Snapshot saved.*IS LEADER", cp1)
		p.stopEtcd(first)
		o.expect(last, runbook.Join("before-upgrade").Text, false, "unhealthy cluster\n$")
		o.expect(last, strings.NewReplacer("seq 60", "seq 1", "sleep 5", "").Replace(wait), false, "Do not stop")
		o.eventually(last, "etcdctl put /config/image v2")
		c.install(first, "3.7")
		o.expect(first, "etcd --experimental-initial-corrupt-check", false, "flag provided but not defined")
		p.startEtcd(nil, first)
		p.paste("await-members", threeHealthy+` 3\.7\.`, first)
		p.byHand("", func() {
			change(second, "3.7")
			awaitVersion(second, `server":"3.7.*cluster":"3.6`)
			change(second, "3.6") // There is still a way back.
			change(second, "3.7")
			change(last, "3.7")
		})
		awaitVersion(cp1, `storage":"3.7`)
		p.paste("version", `"etcdserver":"3\.7.*"etcdcluster":"3\.7`, cp1)
	})
	o.expectOneCluster("v2", hosts...)
	o.stop(cp1)
	c.install(cp1, "3.6")
	o.expect(cp1, "etcd --data-dir /var/lib/etcd", false, `3\.7\.0\S* is not supported`)
}

// reissue gives some hosts server and client certificates that expire at the start of a year.
func (c *realCluster) reissue(year int, on ...host) {
	c.t.Helper()
	for _, h := range on {
		pki := c.machines[h].file("/etc/kubernetes/pki/etcd/")
		ca, err := tls.LoadX509KeyPair(pki+"ca.crt", pki+"ca.key")
		must(c.t, err)
		for _, path := range []string{pki + "server", pki + "healthcheck-client"} {
			old, err := tls.LoadX509KeyPair(path+".crt", path+".key")
			must(c.t, err)
			old.Leaf.NotBefore, old.Leaf.NotAfter = time.Unix(0, 0), time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC)
			der, err := x509.CreateCertificate(rand.Reader, old.Leaf, ca.Leaf, old.Leaf.PublicKey, ca.PrivateKey)
			must(c.t, err)
			must(c.t, os.WriteFile(path+".crt", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600))
		}
	}
}

// With no kubelet, functions stand in for the API server. The manifests must be back however the block ends.
func TestRestartKubernetes(t *testing.T) {
	o := &operator{T: t, cluster: newRealCluster(t, "3.7")}
	const manifests = "/etc/kubernetes/manifests"
	o.expect(cp1, "mkdir "+manifests+" && touch "+manifests+"/{etcd,kube-apiserver,kube-scheduler}.yaml", true, "")
	for standIn, want := range map[string]string{
		"pgrep() { ls " + manifests + "/kube-*; }; curl() { printf ok; }": "ok\n",
		"pgrep() { true; }": "did not stop",
		"curl() { false; }": "not ready",
	} {
		o.expect(cp1, "sleep() { :; }; "+standIn+"\n"+runbook.Join("restart-kubernetes").Text, want == "ok\n", want)
		o.expect(cp1, "ls "+manifests+" | xargs", true, "^etcd.yaml kube-apiserver.yaml kube-scheduler.yaml\n$")
	}
}

// The API server may be between crashes while the controllers keep running with their old caches and certificates.
func TestStoppingKubernetesWaitsForTheControllers(t *testing.T) {
	o := &operator{T: t, cluster: newRealCluster(t, "3.7")}
	o.expect(cp1, "mkdir /etc/kubernetes/manifests", true, "")
	for program, stops := range map[string]bool{"kube-controller-manager": false, "kube-scheduler": false,
		"/usr/bin/kube-controllers": true} { // Calico's
		for _, block := range []string{"stop-kubernetes", "restart-kubernetes"} {
			o.expect(cp1, fmt.Sprintf(`touch /etc/kubernetes/manifests/kube-scheduler.yaml
				(exec -a %[1]s sleep 600) >/dev/null 2>&1 &
				trap "kill $!; wait $!" EXIT
				until pgrep -f '^%[1]s 600'; do :; done
				sleep() { :; }; curl() { printf ok; }
				%[2]s`, program, runbook.Join(block).Text), stops, "")
		}
	}
}

const encryptionFile = "/etc/kubernetes/pki/encryption.json"

// encrypt follows the recipe for API servers on cp-1 and perhaps cp-2, with a function that restarts them.
func (o *operator) encrypt(restart func(), nodes ...host) {
	o.Helper()
	last := nodes[len(nodes)-1]
	machines, retire := o.cluster.(*realCluster).machines, runbook.Join("retire-encryption-key").Text
	o.follow(&runbook.EncryptSecrets, func(p *progress) {
		p.paste("new-encryption-key", "new key is", cp1)
		o.expect(cp1, runbook.Join("new-encryption-key").Text, true, "already there")
		keys, err := os.ReadFile(machines[cp1].file(encryptionFile))
		must(o.T, err)
		must(o.T, os.WriteFile(machines[last].file(encryptionFile), keys, 0o600))
		p.byHand("restart-kubernetes", restart)
		o.check(last, "compare-encryption-keys", p.paste("compare-encryption-keys", `json\n\w{64} `, cp1))
		o.expect(cp1, retire, false, "not first")
		p.paste("use-encryption-key", "is first", nodes...)
		p.byHand("restart-kubernetes", restart)
		o.expect(cp1, retire, false, "(?s)default/database.*do not use the new key")
		p.paste("rewrite-secrets", "secret/database ", cp1)
		p.paste("retire-encryption-key", "All Secrets use key-", nodes...)
		p.byHand("restart-kubernetes", restart)
		p.paste("compact", "is compacted", cp1)
		p.paste("defragment", threeHealthy, cp1)
		p.paste("backup", "TOTAL KEYS", cp1)
	})
	o.check(cp1, "secret-encryption", `^ +\d+ k8s:enc:secretbox:v1:key-\d+\n$`)
	o.expect(cp1, "stat -c %a "+encryptionFile+"*", true, "^(600\n)+$")
	o.expect(last, "kubectl get secret database -o jsonpath={.data.password} | base64 -d", true, "^hunter2$")
}

// This starts an API server 14 times, so it runs on only one version of etcd.
func TestEncryptSecrets(t *testing.T) {
	optional(t)
	t.Parallel()
	c := newRealCluster(t, "3.7")
	const keepHistory = "--etcd-compaction-interval=0"
	o, written := newOperator(t, c).forKubernetes(), 0
	stop := map[host]func(){cp1: o.startAPIServer(keepHistory), cp2: o.startAPIServerOn(cp2, keepHistory)}
	// After every restart, each API server must be able to read what the other writes.
	restart := func() {
		for _, h := range []host{cp1, cp2} {
			stop[h]()
			stop[h] = o.startAPIServerOn(h, keepHistory, "--encryption-provider-config="+encryptionFile)
			for writer, reader := range map[host]host{cp1: cp2, cp2: cp1} {
				written++
				o.expect(writer, fmt.Sprint("kubectl create secret generic token-", written), true, "created")
				o.expect(reader, fmt.Sprint("kubectl get secret token-", written), true, "Opaque")
			}
		}
	}
	o.expect(cp1, "kubectl create secret generic database --from-literal password=hunter2", true, "created")
	// A controller fills in a Secret that was applied empty. If the recipe copied that data into the
	// last-applied-configuration annotation, the next apply would delete it.
	const apply = "kubectl create secret generic webhook --dry-run=client -o yaml | kubectl apply -f -"
	o.expect(cp1, apply, true, "created")
	o.expect(cp1, `kubectl patch secret webhook -p '{"stringData":{"token":"hunter2"}}'`, true, "patched")
	applyAgain := func() {
		o.expect(cp1, apply, true, "secret/webhook")
		o.expect(cp2, "kubectl get secret webhook -o jsonpath={.data.token} | base64 -d", true, "^hunter2$")
		o.expect(cp1, "etcdctl get /registry/secrets/default/webhook --print-value-only", true, "^k8s:enc:secretbox:")
	}
	o.check(cp1, "secret-encryption", "^ +2 not encrypted\n$")
	o.encrypt(restart, cp1, cp2)
	applyAgain()
	o.expect(cp1, "grep -l hunter2 *.db", true, `^before-compaction-\d+\.db\n$`)
	for _, h := range hosts {
		o.expect(h, "grep -rl hunter2 /var/lib/etcd", true, `^\S+\.wal\n$`)
	}

	oldKey := strings.TrimSpace(o.expect(cp1, "grep -o 'key-[0-9]*' "+encryptionFile, true, ""))
	o.encrypt(restart, cp1, cp2)
	applyAgain()
	o.expect(cp1, "grep -l "+oldKey+" /var/lib/etcd/member/snap/db "+encryptionFile+"*", true, `^(\S+\.old-\w+\n)+$`)
	o.expect(cp1, "kubectl delete secrets --all\n"+runbook.Join("retire-encryption-key").Text, false, "No Secrets found")
	o.expect(cp1, `sed -i 's/"secrets"/&, "configmaps"/' `+encryptionFile+"\n"+
		runbook.Join("retire-encryption-key").Text, false, "Other resources")
	o.expect(cp1, "rm "+encryptionFile+"\n"+runbook.Join("new-encryption-key").Text, false, "keys in use are not in")
}

func TestAddMember(t *testing.T) { rehearse(t, addMemberScenario) }

func addMemberScenario(o *operator) {
	o.settle()
	o.expect(cp1, runbook.Join("member-values", "add-learner").Text, false, "already has that name")
	o.stop(cp3)
	o.eventually(cp1, "etcdctl member remove $(etcdctl member list | grep cp-3 | cut -d, -f1)")
	o.write("/config/image", "v2")
	o.follow(&runbook.AddMember, func(p *progress) {
		p.paste("set-data-aside", "ready", cp3)
		p.paste("member-values", "", cp1)
		out := p.paste("add-learner", "added as learner", cp1)
		members := regexp.MustCompile(`ETCD_INITIAL_CLUSTER="(.*)"`).FindStringSubmatch(out)[1]
		p.startEtcd([]string{"--initial-cluster=" + members, "--initial-cluster-state=existing"}, cp3)
		p.paste("promote", threeHealthy, cp1)
		p.byHand("", nothing)
	})
	o.expectOneCluster("v2", hosts...)
}

// certificatesScenario issues the certificates in kubeadm's place.
func certificatesScenario(o *operator) {
	c := o.real()
	c.reissue(2001, hosts...)
	o.check(cp1, "served-certificate", "notAfter=.* 2001")
	o.check(cp1, "health", "certificate has expired")

	// Connections that are already open keep the quorum alive, until members restart.
	o.eventually(cp1, "curl -f http://127.0.0.1:2381/readyz")
	for _, h := range []host{cp2, cp3} {
		c.signal(h, "KILL")
		o.start(h)
	}
	o.eventually(cp1, "curl -sS http://127.0.0.1:2381/metrics | grep 'has_leader 0'")
	o.follow(&runbook.RenewCertificates, func(p *progress) {
		p.byHand("kubeadm-certificates", nothing)
		p.byHand("renew-certificates", func() {
			if o.round == interrupted { // The operator gets only as far as the first node, and later starts over.
				c.reissue(2098, cp1)
				o.interruptions++
				o.check(cp1, "served-certificate", "notAfter=.* 2098")
			}
			c.reissue(2099, hosts...)
		})
		p.paste("await-members", threeHealthy, cp1)
		p.paste("served-certificate", "notAfter=.* 2099", hosts...)
		p.byHand("restart-kubernetes", nothing)
		p.byHand("", nothing)
	})
	o.expectOneCluster("v1", hosts...)
}
