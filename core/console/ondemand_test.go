package console_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Events, Nodes, Services and custom resources, from kubectl down to their keys in etcd.

func apply(manifest string) string { return "kubectl apply -f - <<'EOF'\n" + manifest + "\nEOF" }

func keys(prefix string) string { return "etcdctl get " + prefix + " --prefix --keys-only | grep /" }

const backupDefinition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {plural: backups, kind: Backup, shortNames: [bk]}
  versions:
  - name: v1beta1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Schedule, type: string, jsonPath: .spec.schedule}
    - {name: Targets, type: string, jsonPath: .spec.env, priority: 1}
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}`

func backup(namespace, spec string) string {
	return "{apiVersion: example.com/v1beta1, kind: Backup, metadata: {name: nightly, namespace: " + namespace +
		"}, spec: " + spec + "}"
}

func service(spec string) string {
	return "{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: " + spec + "}"
}

func TestServices(t *testing.T) {
	const ports = `kubectl get svc shop -o 'jsonpath={range .spec.ports[*]}{.port}>{.targetPort} {end}'; echo`
	runKubectlSteps(t, ready(t), []kubectlStep{
		{[]string{"apiserver add"}, "kubectl get all; " + keys("/registry/services"),
			"err: No resources found in default namespace.\nexit 1\n"},
		{nil, "kubectl get svc kubernetes --no-headers", "kubernetes   ClusterIP   10.96.0.1   <none>   443/TCP   0s\n"},
		{nil, apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}}\n---\n" +
			service("{type: NodePort, ports: [{name: a, port: 80}, {name: b, port: 443}]}")),
			"configmap/shop created\nservice/shop created\n"},
		{nil, keys("/registry/services"),
			"/registry/services/specs/default/kubernetes\n/registry/services/specs/default/shop\n"},
		{nil, "before=$(kubectl get svc shop -o 'jsonpath={.spec.clusterIP} {.spec.ports[1].nodePort}')", ""},
		{nil, apply(service("{type: NodePort, ports: [{name: b, port: 443, targetPort: tls}, {name: c, port: 81}]}")) +
			"\n" + ports, "service/shop configured\n443>tls 81>81 \n"},
		{nil, `kubectl get svc shop -o 'jsonpath={.spec.clusterIP} {.spec.ports[0].nodePort}' | grep -c "^$before$"`, "1\n"},
		{nil, "kubectl get all -o name --field-selector metadata.name=shop", "service/shop\n"},
		{nil, "kubectl get svc -A --field-selector spec.type=NodePort -o name", "service/shop\n"},
		{nil, `kubectl patch svc shop -p '{"spec":{"clusterIP":"10.96.0.9"}}'`, "…may not change once set"},
		{nil, "kubectl delete svc shop --cascade=foreground", "service \"shop\" deleted from default namespace\n"},
		{nil, apply(service("{}")), "err: The Service \"shop\" is invalid: spec.ports: Required value\nexit 1\n"},
		{nil, "kubectl create deploy web --image=nginx --port=80; kubectl expose deploy web; kubectl describe svc web",
			"…Selector:                 app=web\nType:                     ClusterIP\n"},
	})
}

func TestCustomResources(t *testing.T) {
	const noType = "err: error: the server doesn't have a resource type \"bk\"\nexit 1\n"
	runKubectlSteps(t, ready(t), []kubectlStep{
		{[]string{"apiserver add", "apiserver add"}, "kubectl get bk", noType},
		{nil, apply(strings.Replace(backupDefinition, "name: backups.", "name: backup.", 1)), "…must be spec.names.plural"},
		{nil, apply(backupDefinition) + "\n" + apply(backup("default", "{schedule: daily, env: [a, b]}")),
			"customresourcedefinition.apiextensions.k8s.io/backups.example.com created\nbackup.example.com/nightly created\n"},
		{nil, apply(backup("default", "{schedule: hourly, env: [c]}")) + "\nkubectl get bk -o wide --server a2",
			"backup.example.com/nightly configured\nNAME      SCHEDULE   TARGETS\nnightly   hourly     [\"c\"]\n"},
		{nil, keys("/registry/example.com") + "; " + keys("/registry/apiextensions.k8s.io"),
			"/registry/example.com/backups/default/nightly\n" +
				"/registry/apiextensions.k8s.io/customresourcedefinitions/backups.example.com\n"},
		{nil, `kubectl patch bk nightly --type=merge --subresource=status -p '{"status":{"phase":"Done"}}' ` +
			"-o 'jsonpath={.metadata.generation} {.status.phase}'; echo", "2 Done\n"},
		{nil, "kubectl patch bk nightly -p {}", "…strategic-merge-patch+json is not supported by example.com/v1beta1"},
		{[]string{"crash a1", "restart a1"}, "kubectl get backups.v1beta1.example.com weekly",
			"err: Error from server (NotFound): backups.example.com \"weekly\" not found\nexit 1\n"},
		{nil, "kubectl get --raw /apis/example.com/v1beta1/backups | jq -r .kind", "BackupList\n"},
		{[]string{"requests add create backups.example.com 10/s --size 1000"},
			"kubectl get --raw /metrics | grep -c '^apiserver_storage_objects.*backups.example.com.* [4-6][0-9]$'", "1\n"},
		{[]string{"requests remove"}, "kubectl delete crd backups.example.com -o name; kubectl get bk",
			"customresourcedefinition.apiextensions.k8s.io/backups.example.com\n" + noType},
		{nil, apply(backupDefinition) + "\nkubectl get bk -A --server a2", "…err: No resources found\n"},
	})
}

func TestDeletingNamespaceRemovesOnDemandObjects(t *testing.T) {
	runKubectlSteps(t, ready(t), []kubectlStep{
		{[]string{"controlplane start --events"}, apply(backupDefinition) + "\nkubectl create ns shop\n" +
			apply(backup("shop", "{}")) + "\nkubectl -n shop run web --image=nginx --port=80\nkubectl -n shop expose pod web",
			"…service/web exposed"},
		{nil, keys("/registry/") + "shop/ | cut -d/ -f3 | uniq", "events\nexample.com\npods\nservices\n"},
		{nil, "kubectl delete ns shop", "namespace \"shop\" deleted\n"},
		{nil, keys("/registry/") + "shop", "exit 1\n"},
	})
}

func TestComponentsWriteEvents(t *testing.T) {
	const reasons = "kubectl get ev -o 'jsonpath={.items[*].reason}' --field-selector involvedObject.name="
	runKubectlSteps(t, ready(t), []kubectlStep{
		{[]string{"controlplane start --events=false"}, "kubectl run quiet --image=nginx", "pod/quiet created\n"},
		{nil, "kubectl get events", "…run: controlplane start\n"},
		{[]string{"controlplane start"}, "kubectl run web --image=nginx", "pod/web created\n"},
		{nil, "kubectl describe pod web | tail -7 | head -4", "Events:\n" +
			"  Type    Reason     Age   From               Message\n" +
			"  ----    ------     ----  ----               -------\n" +
			"  Normal  Scheduled  8s    default-scheduler  Successfully assigned default/web to node2\n"},
		{nil, "kubectl delete pod web; sleep 1; " + reasons + "web", "…Scheduled Pulled Created Started Killing"},
		{nil, apply("{apiVersion: v1, kind: Pod, metadata: {name: gpu}, spec: {nodeSelector: {gpu: a100}, " +
			"containers: [{name: c, image: nginx}]}}"), "pod/gpu created\n"},
		{nil, "kubectl events --types=Warning --no-headers",
			"…Warning   FailedScheduling   Pod/gpu   0/3 nodes are available"},
		{nil, "kubectl delete events --all > /dev/null; kubectl get ev -A", "err: No resources found\n"},
	})
}

func TestKubeletsRenewNodeLeases(t *testing.T) {
	const renewals = "etcdctl get /registry/leases/kube-node-lease/node2 --keys-only -w json | jq '.kvs[0].version'"
	w := ready(t)
	runKubectlSteps(t, w, []kubectlStep{
		{[]string{"controlplane start --register-nodes=false"}, "kubectl get nodes", "…run: controlplane start\n"},
		{[]string{"controlplane start"}, "kubectl get no node1 --no-headers; " + keys("/registry/minions"),
			"node1   Ready   <none>   5s    v1.37.2\n" +
				"/registry/minions/node1\n/registry/minions/node2\n/registry/minions/node3\n"},
		{nil, renewals, "2\n"},
		{nil, renewals, "3\n"},
		{nil, "kubectl delete lease -n kube-node-lease node2 -o name; sleep 3; " + renewals, "…node2\n1\n"},
	})
	if err := order(w, "controlplane start --register-nodes"); err != nil {
		t.Errorf("a script that asks for Nodes, which it has by default, fails: %v", err)
	}
}

func started(t *testing.T, commands ...string) *world.World {
	t.Helper()
	w := ready(t)
	for _, command := range commands {
		if err := order(w, command); err != nil {
			t.Fatal(err)
		}
		w.Advance(w.Now()+sim.Second, 1<<30)
	}
	return w
}

func TestEventsShareLeasesAndExpire(t *testing.T) {
	const count = `kubectl get --raw /metrics | grep 'storage_objects.*"events"' | cut -d' ' -f2`
	// 5% of 60 s is 3 s, so ten seconds of Events need four leases of 63 s.
	w := started(t, "apiserver add --event-ttl 60s", "informer add events", "requests add create events 10/s")
	w.Advance(w.Now()+8950*sim.Millisecond, 1<<30)
	runKubectlSteps(t, w, []kubectlStep{
		{[]string{"requests remove"}, "etcdctl lease list | head -1; " + count, "found 4 leases\n100\n"},
		{nil, "etcdctl lease timetolive $(etcdctl lease list | tail -1)", "…granted with TTL(63s)"},
	})
	informer := w.Console().Informers(sim.Client(1))[0]
	if n := informer.Objects().Len(); n != 100 {
		t.Errorf("the informer has %d Events, want 100", n)
	}
	w.Advance(w.Now()+45*sim.Second, 1<<30)
	runKubectlSteps(t, w, []kubectlStep{{nil, "etcdctl lease list; " + count, "found 0 leases\n0\n"}})
	if n := informer.Objects().Len(); n != 0 {
		t.Errorf("the informer still has %d Events", n)
	}
}

func TestEventLeaseHoldsThousandObjects(t *testing.T) {
	w := started(t, "apiserver add", "requests add create events 700/s", "informer add pods", "requests remove")
	runKubectlSteps(t, w, []kubectlStep{{nil, "for l in $(etcdctl lease list | tail -n +2); do " +
		"etcdctl lease timetolive --keys $l -w json | jq '.keys | length'; done | sort -nr | head -1", "1000\n"}})
}

func TestStorageMetricsSurviveLossOfQuorum(t *testing.T) {
	runKubectlSteps(t, started(t, "apiserver add --endpoint n1"), []kubectlStep{
		{nil, "size=$(etcdctl endpoint status --endpoints n1 -w json | jq '.[0].Status.dbSize')\n" +
			`kubectl get --raw /metrics | grep -c "^apiserver_storage_size_bytes.* $size$"`, "1\n"},
		{[]string{"crash n2", "crash n3"}, "kubectl get --raw /metrics | grep 'storage_objects.*namespaces'",
			"apiserver_storage_objects{resource=\"namespaces\"} 4\n"},
	})
}

// A clone that is made while requests wait for storages, definitions and leases continues like the original.
func TestOnDemandStateIsCloned(t *testing.T) {
	w := started(t, "controlplane start --events --register-nodes")
	typedLines(t, w, apply(backupDefinition))
	for _, command := range []string{"requests add update backups.example.com 20/s", "requests add create events 20/s",
		"requests add delete services 5/s", "kubectl get --raw /metrics", "kubectl delete crd --all"} {
		if err := order(w, command); err != nil {
			t.Fatal(err)
		}
		for range 8 {
			w.Advance(w.Now()+500, 1<<30)
			clone, before := w.Clone(), w.Hash()
			again := w.Clone()
			clone.Advance(w.Now()+200*sim.Millisecond, 1<<30)
			again.Advance(w.Now()+200*sim.Millisecond, 1<<30)
			if w.Hash() != before || clone.Hash() != again.Hash() {
				t.Fatalf("after %q, a clone shares state with the original", command)
			}
		}
		w.Advance(w.Now()+sim.Second, 1<<30)
	}
}
