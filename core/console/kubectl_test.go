package console_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// kubectlStep gives commands to the world, lets time pass, types a line, and checks what it prints.
type kubectlStep struct {
	before []string
	line   string
	want   string // the whole output, or a part of it if it starts with "…"
}

func runKubectlSteps(t *testing.T, w *world.World, steps []kubectlStep) {
	t.Helper()
	for _, s := range steps {
		for _, command := range s.before {
			if err := order(w, command); err != nil {
				t.Fatal(err)
			}
		}
		if len(s.before) > 0 {
			w.Advance(w.Now()+5*sim.Second, 1<<30)
		}
		got := typedLines(t, w, s.line)
		if part, ok := strings.CutPrefix(s.want, "…"); ok && !strings.Contains(got, part) || !ok && got != s.want {
			t.Errorf("%v, %s: got\n%s\nwant\n%s", s.before, s.line, got, s.want)
		}
	}
}

const (
	etcdPods      = "pod/etcd-n1\npod/etcd-n2\npod/etcd-n3\n"
	etcdReadiness = `kubectl get pods -n kube-system -o 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}'` +
		"; echo"
)

func TestEtcdPodsWithoutAPIServer(t *testing.T) {
	const note = "note: This run has no API server, so a real kubectl would fail. The simulator shows etcd's own pods " +
		"anyway, because runbooks use them to reach etcdctl. For everything else, run: controlplane start\n"
	runKubectlSteps(t, ready(t), []kubectlStep{
		{nil, "kubectl get pods -n kube-system -l component=etcd -o name", note + etcdPods},
		{nil, "oc get pods -n openshift-etcd -l etcd=true -o name", note + etcdPods},
		{nil, "kubectl get pods -A -l k8s-app=etcd --no-headers | grep -c openshift-etcd", note + "3\n"},
		{nil, "kubectl get pods -A | grep -c etcd", note + "3\n"},
		{nil, "kubectl get pods -n kube-system -l component=dns -o name", ""},
		{nil, "kubectl get pods -n kube-system --field-selector=spec.nodeName=n2 -o name", note + "pod/etcd-n2\n"},
		{nil, "kubectl get pod -n kube-system etcd-n9", `…pods "etcd-n9" not found`},
		{[]string{"crash n2"}, etcdReadiness, note + "True False True\n"},
		{[]string{"split n1,n2 | n3"}, "kubectl get pods -n kube-system",
			"err: Error from server: etcdserver: request timed out\nexit 1\n"},
	})
}

func TestKubectlExplainsAMissingOrNewAPIServer(t *testing.T) {
	w := ready(t)
	for _, line := range []string{"get pods", "create configmap settings", "create deployment web --image=nginx"} {
		runKubectlSteps(t, w, []kubectlStep{{nil, "kubectl " + line, "…this run has no API server"}})
	}

	if err := order(w, "apiserver add"); err != nil {
		t.Fatal(err)
	}
	runKubectlSteps(t, w, []kubectlStep{
		{nil, "kubectl create configmap settings", "…If it is new, try again."},
		{nil, "kubectl create configmap settings", "configmap/settings created\n"},
	})
}

func TestEtcdPodsWithAPIServer(t *testing.T) {
	const refused = "…etcdscope: changing the static pod etcd-n1 is not simulated."
	runKubectlSteps(t, ready(t), []kubectlStep{
		{[]string{"apiserver add --endpoint n1"}, "kubectl -n kube-system run dns --image=coredns", "pod/dns created\n"},
		{nil, "kubectl get pods -A -o name", "pod/dns\n" + etcdPods},
		{nil, "kubectl describe pod -n kube-system etcd-n2 | grep -c component=etcd", "1\n"},
		{nil, "etcdctl get /registry/pods/ --prefix --keys-only | grep -c etcd-n || true", "0\n"},
		{nil, "kubectl delete pods -n kube-system --all", refused},
		{nil, "kubectl label pod -n kube-system dns etcd-n1 a=b", refused},
		{nil, "kubectl label ns,pods -n kube-system --all a=b", refused},
		{nil, "kubectl get ns -l a=b -o name", ""},
		{nil, "kubectl get pods -n kube-system -w", "…watching etcd's static pods is not simulated"},
		{nil, "kubectl get pod -n kube-system dns -o jsonpath={.metadata.labels}; echo", `{"run":"dns"}` + "\n"},
		{nil, "kubectl delete pods -A --all -o name", "pod/dns\n"},
		{[]string{"crash n3"}, "kubectl wait -n kube-system pod/etcd-n3 --for=condition=Ready --timeout=2s",
			"…timed out waiting for the condition on pods/etcd-n3"},
		{[]string{"restart n3"}, "kubectl wait -n kube-system pods -l component=etcd --for=condition=Ready -o name",
			etcdPods},
		{[]string{"crash n2", "crash n3"}, "kubectl get pods -n kube-system --request-timeout=2s", "…exit 1"},
	})
}

func TestHealthWithoutQuorum(t *testing.T) {
	runKubectlSteps(t, ready(t), []kubectlStep{
		{[]string{"apiserver add --endpoint n1", "controller add scheduler"},
			"kubectl get cs 2>/dev/null | awk '{print $1, $2}'",
			"NAME STATUS\nscheduler Healthy\ncontroller-manager Unhealthy\netcd-0 Healthy\n"},
		{[]string{"crash n2", "crash n3"}, "kubectl get --raw /readyz",
			`…(InternalError): an error on the server ("[+]ping ok\n[+]log ok\n[-]etcd failed: reason withheld\n[-]etcd-readiness`},
		{nil, "kubectl get --raw /livez/etcd", `…("internal server error: error getting data from etcd: context deadline ` +
			`exceeded") has prevented the request from succeeding`},
		{nil, "kubectl get --raw '/livez?exclude=etcd'; echo", "ok\n"},
		{nil, "kubectl get --raw '/readyz?exclude=etcd'", "…readyz check failed"},
		{nil, "kubectl get --raw /readyz/ping; echo", "ok\n"},
		{nil, "kubectl get cs etcd-0", "…etcd-0   Unhealthy             error getting data from etcd"},
		{nil, "kubectl create configmap conf --dry-run=server --request-timeout=2s", "…exit 1"},
	})
}

func TestWaitingForControllers(t *testing.T) {
	cluster := []string{"apiserver add", "controller add controller-manager", "controller add scheduler",
		"controller add kubelet"}
	const rolledOut = `deployment "web" successfully rolled out` + "\n"
	runKubectlSteps(t, ready(t), []kubectlStep{
		{cluster, "kubectl create deployment web --image=nginx --replicas=2 >/dev/null; " +
			"kubectl rollout status deployment/web | tail -1", rolledOut},
		{nil, "kubectl wait pods -l app=web --for=condition=Ready | wc -l", "2\n"},
		{nil, "kubectl rollout restart deployment/web; kubectl rollout status deployment/web | tail -1",
			"deployment.apps/web restarted\n" + rolledOut},
		{nil, "kubectl describe deployment web | grep -c -e 'OldReplicaSets.*(0/0' -e 'NewReplicaSet: .*(2/2'", "2\n"},
		{nil, "kubectl wait cm/late --for=create & sleep 1; kubectl create cm late >/dev/null; wait",
			"configmap/late condition met\n"},
		// The wait outlasts a restart of the API server.
		{[]string{"shell 'kubectl wait cm/late --for=jsonpath={.data.a}=b --timeout=5m'"}, "true", ""},
		{[]string{"crash a1"}, "true", ""},
		{[]string{"restart a1"}, `kubectl patch cm late -p '{"data":{"a":"b"}}'`, "…configmap/late condition met"},
	})
}
