package diagnose

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// told returns everything that the findings tell the reader to believe or to do.
func told(findings ...Finding) (all string) {
	for _, f := range findings {
		all += f.Cause.Explanation + f.Advice.Fix + f.Advice.Risks
		for _, b := range f.Advice.Checks {
			all += b.Text
		}
		if recipe := f.Advice.Recipe; recipe != nil {
			all += strings.Join(f.Advice.Cautions, "") + recipe.Title + recipe.When
			for _, step := range recipe.Steps {
				all += step.Say
				if step.Block != "" {
					all += runbook.Join(step.Block).Text
				}
			}
		}
	}
	return all
}

const slowDisks = "histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))\n" +
	"{instance=\"a\"} 0.07\n{instance=\"b\"} 0.06\n"

func TestTheNextCommandIsNotOneThatWasPasted(t *testing.T) {
	for pasted, want := range map[string]string{
		slowDisks: "iostat",
		"kernel: Out of memory: Killed process 812 (etcd) total-vm:9kB":             "request stats",
		"a1, started, a, http://a:2380, http://a:2379, true":                        ":2380/version",
		"192.0.2.1   1b2c3d4e5f607182   900 MB   90 MB (10.00%)   1b2c3d4e5f607182": "go on to the fix",
	} {
		if next, look := diagnose(t, pasted).Next(); !strings.Contains(next.Text+look.String(), want) {
			t.Errorf("%s\nwant %q, got: %s\n%v", pasted, want, next.Text, look)
		}
	}
}

func TestAdviceFitsTheSituation(t *testing.T) {
	const damaged = "panic: freepages: failed to get all reachable pages (page 9: out of bounds: 4)\n"
	const denied = "cannot access data directory: mkdir /bitnami/etcd/data: permission denied\n"
	const dates = "etcd: x509: certificate has expired or is not yet valid: current time 2026-03-02T09:14:07Z is "
	twoDown := voters(3) + every(5, 4, unhealthy("b2", connectionRefused)) + every(5, 4, unhealthy("c3",
		connectionRefused))
	for _, c := range []struct{ name, input, want, not string }{
		{"the only member is damaged", voters(1) + damaged, "Restore from a backup", "member remove"},
		{"one of three is damaged", voters(3) + damaged, "Replace a member", "only member"},
		{"one of an unknown number is damaged", damaged, "If this is the cluster's only member", "member remove"},
		{"its command line lists one member", `{"level":"info","ts":1,"msg":"Running: ","args":["etcd","--initial-cluster",` +
			`"a=http://a:2380","--name","a"]}` + "\n" + damaged, "Restore from a backup", "member remove"},
		{"a member list corrects its command line", "etcd --name a --initial-cluster a=http://a:2380\n" + damaged +
			"a1, started, a, http://a:2380, http://a:2379, false\nb2, started, b, http://b:2380, http://b:2379, false\n" +
			"c3, started, c, http://c:2380, http://c:2379, false\n", "Replace a member", "only one member"},
		{"one is damaged and the quorum is lost", twoDown + damaged, "Rebuild from a surviving", "add it again with"},
		{"two of three are down", twoDown, "Start the stopped members", "still works"},
		{"a name does not resolve", every(5, 4, unhealthy("b2", "dial tcp: lookup cp-2 on 10.0.0.53:53: no such host")),
			"Correct the DNS record", "member remove"},
		{"the only member's disk is slow", voters(1) + every(5, 8, lateHeartbeat), "its own SSD", "move-leader"},
		{"Bitnami's image runs in Compose", "etcd_1  | " + denied, "docker inspect", "kubectl"},
		{"Compose reports its exit", denied + "app-etcd-1 exited with code 1\n", "docker inspect", "kubectl"},
		{"Ansible is not Compose", "etcd1 | CHANGED | rc=0 >>\n" + denied, "volumePermissions", "docker inspect"},
		{"Talos's only member is corrupt", "[talos] x\n" + voters(1) + "memberID:7 alarm:CORRUPT\n", "Restore from a backup",
			"Remove the damaged"},
		{"every disk is slow", slowDisks, "each member its own SSD", "move-leader"},
		{"v2 data blocks an upgrade", logged(1, "error", "illegal v2store content"), "delete the v2 keys", "Take a snap"},
		{"a certificate has expired", dates + "after 2026-01-01T00:00:00Z", "expire together", "another CA"},
		{"k3s's clock is behind", "k3s[8]: " + dates + "before 2027-01-01T00:00:00Z", "Synchronize", "which renews"},
		{"k3s has another token", "bootstrap data already found and encrypted with different token", "server/token",
			"--initial-cluster"},
		{"either cluster may be the real one", "request sent was ignored (cluster ID mismatch)",
			"has your data", "odd member"},
		{"a response is over 2 GiB", "etcd: message larger than max (2200000000 vs. 2147483647)",
			"API server itself", "audit"},
		{"Talos cannot compact", "[talos] etcdserver: mvcc: database space exceeded", "etcd defrag", "Compact, "},
		{"the cause is in doubt", "etcdserver: no leader", "confirm it first", "talosctl"},
		{"k3s has lost its quorum", "Mar 02 09:14:07 srv-a k3s[812]: " + twoDown, "k3s server --cluster-reset",
			"/etc/kubernetes"},
	} {
		r := diagnose(t, c.input)
		if got := told(r.Findings...); !strings.Contains(got, c.want) || strings.Contains(got, c.not) {
			t.Errorf("%s: want %q and not %q for %v in:\n%s", c.name, c.want, c.not, ids(r), got)
		}
	}
}

func TestDistributionsGetTheirOwnPaths(t *testing.T) {
	foreign := map[string][]string{"k3s": {"/var/lib/etcd", "rke2"}, "rke2": {"/var/lib/etcd", "rancher/k3s"},
		"talos": {"ETCDCTL_", "journalctl", "iostat"}, "openshift": {"ETCDCTL_CERT"}, "bitnami": {"/var/lib/etcd",
			"journalctl"}, "docker": {"/var/lib/etcd", "journalctl", "kubectl logs", "kubectl exec", "helm"}}
	for _, d := range runbook.Distributions {
		for _, mark := range d.Marks {
			if found := diagnose(t, mark).Distribution; found != d {
				t.Errorf("%q is not recognized as %s", mark, d.ID)
			}
		}
		for i := range Causes {
			f := Finding{Cause: &Causes[i]}
			f.Advice = (&Report{Distribution: d, hasPeers: true}).advise(&f)
			wantsRecipe := f.Cause.Recipe != nil && f.Cause.Recipe != &runbook.ChangeAddress // They have a fix in words.
			if (f.Advice.Recipe != nil) != wantsRecipe || f.Advice.Checks[0].Text == "" {
				t.Errorf("%s has no recipe or no check for %s", d.ID, f.Cause.ID)
			}
			for _, word := range append(foreign[d.ID], "/etc/kubernetes/pki", "manifests/etcd.yaml", "stopped-etcd",
				"kubeadm ", "journalctl -u etcd") {
				if strings.Contains(told(f), word) {
					t.Errorf("the advice for %s on %s has %q", f.Cause.ID, d.ID, word)
				}
			}
		}
	}
}

func TestASpecificCauseBeatsItsSymptom(t *testing.T) {
	down := every(5, 4, unhealthy("b2", connectionRefused))
	fatal := func(problem string) string { return logged(1, "fatal", "discovery failed", "error", problem) }
	for pasted, want := range map[string]string{
		fatal("something new"):                  "",
		fatal("something new") + down + info(2): "",
		"panic: something new\n" + down:         "",
		fatal("cannot access data directory: open /var/lib/etcd/.touch: read-only file system") + down: "permission-denied",
		fatal("cannot access data directory: mkdir /var/lib/etcd: no space left on device") + down:     "disk-full",
	} {
		if r := diagnose(t, pasted); strings.Join(ids(r), " ") != want || want == "" && r.Verdict != Unexplained {
			t.Errorf("%s\ngot %s: %v", pasted, r.Verdict, ids(r))
		}
	}
}

func TestAMissingLineIsNotEvidence(t *testing.T) {
	r := diagnose(t, logged(1, "warn", "leader failed to send out heartbeat on time", "exceeded-duration", "3s"))
	next, _ := r.Next()
	if first(r) != "slow-disk" || r.Findings[0].Likely || !strings.Contains(r.Advice().String(), "how common") ||
		!strings.Contains(next.Text, "wal_fsync") {
		t.Errorf("got %v: %v Next: %s", ids(r), r.Advice(), next.Text)
	}
}

func TestALineThatIsEvidenceIsNotAlsoANote(t *testing.T) {
	if r := diagnose(t, logged(1, "info", "received signal; shutting down")); len(r.Findings) != 1 || len(r.Notes) != 0 {
		t.Errorf("got %v, and %d notes", ids(r), len(r.Notes))
	}
}

func TestKubernetesStepsNeedEvidence(t *testing.T) {
	for context, want := range map[string]bool{
		"":                                      false,
		pastes(t)["app-etcd-no-leader"].logs[0]: false,
		"$ kubectl -n shop logs etcd-0":         false,
		"[pod/etcd-0/etcd] kubelet: probe failed":         false,
		"dial cilium-etcd-client.kube-system.svc:2379":    false,
		"get /registry/my-service/10.0.0.1":               false,
		"Error from server: etcdserver: no leader":        true,
		"$ kubectl -n kube-system logs etcd-cp-1":         true,
		"--cert-file=/etc/kubernetes/pki/etcd/server.crt": true,
		`key:"/registry/leases/apisix/ingress-leader"`:    true,
	} {
		r := diagnose(t, context+"\netcdserver: no leader")
		if got := strings.Contains(told(r.Findings...), "control plane"); got != want || r.Kubernetes != want {
			t.Errorf("%q: the advice is about the control plane: %v", context, got)
		}
	}
}

func TestAnApplicationGetsNoKubernetesCommands(t *testing.T) {
	for _, r := range []Report{{hasPeers: true}, {quorumLost: true}, {Cluster: Cluster{Size: 1}}} {
		r.application = true
		for i := range Causes {
			f := Finding{Cause: &Causes[i]}
			f.Advice = r.advise(&f)
			for _, word := range []string{"control plane", "kubeadm", "/etc/kubernetes", "/registry"} {
				if strings.Contains(told(f), word) {
					t.Errorf("the advice for %s has %q", f.Cause.ID, word)
				}
			}
		}
	}
}
