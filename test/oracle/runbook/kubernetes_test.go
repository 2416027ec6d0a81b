//go:build runbook && linux

package runbook

import (
	"testing"
)

const kubeconfig = `mkdir -p /root/.kube; cd /root/.kube
openssl genrsa -out accounts.key 2048
echo secret,admin,admin,system:masters >tokens
kubectl config set-cluster test --server https://127.0.0.1:6443 --insecure-skip-tls-verify
kubectl config set-credentials admin --token secret
kubectl config set-context test --cluster test --user admin
kubectl config use-context test`

// startAPIServer starts Kubernetes' own API server on cp-1, and returns a function that stops it.
func (o *operator) startAPIServer(flags ...string) (stop func()) {
	o.Helper()
	return o.startAPIServerOn(cp1, flags...)
}

func (o *operator) startAPIServerOn(h host, flags ...string) (stop func()) {
	o.Helper()
	const home = "/root/.kube/"
	c := o.cluster.(*realCluster)
	c.machines[h].do(o.T, "%s", kubeconfig)
	server := c.background(h, append([]string{"kube-apiserver", "--bind-address=127.0.0.1",
		"--advertise-address=" + h.address(), "--cert-dir=" + home, "--token-auth-file=" + home + "tokens",
		"--etcd-servers=https://127.0.0.1:2379", "--etcd-cafile=" + pki + "ca.crt", "--etcd-certfile=" + pki + "server.crt",
		"--etcd-keyfile=" + pki + "server.key", "--service-account-issuer=test",
		"--service-account-key-file=" + home + "accounts.key", "--service-account-signing-key-file=" + home + "accounts.key",
		"--disable-admission-plugins=ServiceAccount"}, flags...)...)
	o.eventually(h, "kubectl get --raw /readyz && kubectl get namespace default")
	return func() {
		o.stopAPIServer(h)
		_ = server.Wait()
	}
}

func (o *operator) stopAPIServer(h host) {
	o.Helper()
	o.eventually(h, "! pkill -KILL -x kube-apiserver") // The host sees only its own processes.
}

// forKubernetes removes the key that stands in for a namespace in the other tests.
func (o *operator) forKubernetes() *operator {
	o.eventually(cp1, "etcdctl del /registry/namespaces/default")
	return o
}

func TestKubernetes(t *testing.T) {
	optional(t)
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c).forKubernetes()
		stop := o.startAPIServer()
		o.check(cp1, "watch-cache", `(?m)^process_start_time_seconds \d`)
		o.watch("watch-pods", "kubectl run web-$RANDOM --image nginx", "ADDED")
		o.check(cp1, "count-keys", `\d+ pods\n`)
		o.eventually(cp1, "kubectl get lease -A | grep apiserver-")
		o.check(cp1, "kubernetes-leases", `NAME +HOLDER +AGE\napiserver-\w+ +apiserver-`)
		o.check(cp1, "revisions", `"version": 1`)

		o.expect(cp1, "kubectl create secret generic database --from-literal password=hunter2", true, "created")
		o.expect(cp1, "etcdctl get /registry/secrets/default/database", true, "hunter2")
		o.backUp()
		lost := o.expect(cp1, "kubectl create configmap lost -o jsonpath={.metadata.resourceVersion}", true, `^\d+$`)
		o.loseQuorum()
		o.restore(stop, func() { o.startAPIServer() })
		o.expect(cp1, "kubectl get secret database -o jsonpath={.data.password} | base64 -d", true, "^hunter2$")
		o.expect(cp1, "kubectl get configmap lost", false, "NotFound")
		o.expect(cp1, "kubectl get --raw '/api/v1/configmaps?watch=1&resourceVersion="+lost+"'", true, `"code":410`)
		o.expect(cp1, "kubectl create configmap new", true, "created")
	})
}
