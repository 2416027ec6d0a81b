package hosts

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// test/oracle/runbook follows the recipes on nodes without Kubernetes. Here it is running.
func TestRestoreRecipeOnKubeadmNodes(t *testing.T) {
	w := runScript(t, "config hosts=kubeadm version=3.7 n1.name=cp-1 n2.name=cp-2 n3.name=cp-3\nrun 5s")
	failure := regexp.MustCompile(`(?m)^(exit \d+|error: |etcdscope: )`)
	on := func(nodes, text string) (out string) {
		t.Helper()
		for _, n := range nodes {
			own := strings.NewReplacer("MEMBER=cp-1", "MEMBER=cp-"+string(n),
				"PEER_URL=https://10.0.0.11", "PEER_URL=https://10.0.0.1"+string(n))
			typed(t, w, "ssh cp-"+string(n))
			out = typed(t, w, own.Replace(text))
			if failure.MatchString(out) {
				t.Fatalf("on cp-%c:\n%s\n%s", n, text, out)
			}
			typed(t, w, "exit")
		}
		return out
	}
	blocks := func(names ...string) string { return runbook.Join(names...).Text }

	on("123", blocks("connect"))
	on("1", "kubectl create deployment web --image web; sleep 5; etcdctl snapshot save backup.db")
	on("1", "scp backup.db cp-2: && scp backup.db cp-3: && kubectl delete deployment web")

	revision := regexp.MustCompile(`REVISION=\d+`).FindString(on("1", blocks("choose-revision")))
	on("123", blocks("restore-values")+"\n"+revision+"\n"+blocks("restore"))
	on("123", blocks("stop-kubernetes"))
	on("123", blocks("stop-etcd"))
	on("123", blocks("use-restored"))
	on("123", blocks("start-etcd"))
	on("1", "sleep 5\n"+blocks("check-restore"))
	on("123", blocks("start-kubernetes"))

	got := on("1", "sleep 5; kubectl scale deployment web --replicas 2; sleep 60; kubectl get deployment web")
	if !strings.Contains(got, "2/2") {
		t.Errorf("the restored Deployment does not scale:\n%s", got)
	}
}

// etcdctl asks for the recipe's passwords, and the API servers have to keep working.
func TestAuthenticationRecipeOnKubeadmNodes(t *testing.T) {
	answers := map[string]string{"create-root": "tulip tulip", "create-user": "fern fern",
		"enable-authentication": "tulip", "check-logins": "fern"}
	for _, skipped := range []string{"", "kubernetes-users"} {
		text := "config hosts=kubeadm version=3.7\nrun 8s\n" + script.Shell{Text: runbook.Join("connect").Text}.String()
		for _, step := range runbook.EnableAuthentication.Steps {
			if slices.Contains([]string{"", skipped, "check-api-server"}, step.Block) {
				continue
			}
			text += "\n" + script.Shell{Text: runbook.Join(step.Block).Text}.String()
			for password := range strings.FieldsSeq(answers[step.Block]) {
				text += "\npassword " + password
			}
		}
		w := runScript(t, text)

		const asServer = "P=/etc/kubernetes/pki/etcd; export ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key\n"
		if got := typed(t, w, asServer+runbook.Join("backup-user").Text); !strings.Contains(got, "gets no role") {
			t.Errorf("with the server certificate, backup-user prints:\n%s", got)
		}
		if got := typed(t, w, "etcdctl get /config/image"); !strings.Contains(got, "permission denied") {
			t.Errorf("the server certificate gets:\n%s", got)
		}
		got := typed(t, w, runbook.Join("check-api-server").Text)
		if strings.Contains(got, "namespace/default") != (skipped == "") {
			t.Errorf("without the step %q, kubectl prints:\n%s", skipped, got)
		}
		typed(t, w, "sleep 330")
		typed(t, w, "sleep 330")
		if compacted := w.Leader().Store().CompactRevision() > 0; compacted != (skipped == "") {
			t.Errorf("without the step %q, the API servers compact: %v", skipped, compacted)
		}
	}
}
