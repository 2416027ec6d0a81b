package diagnose

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// owner finds out whose data etcd holds. Running in a pod does not make it Kubernetes' etcd, so kubectl, the kubelet
// and the names of Services are no evidence.
type owner struct {
	kubernetes  bool
	application bool
	lines       int // that have been searched
}

var (
	// These name the control plane's etcd, its keys, or the API server's code for talking to it.
	kubernetesMarks = []string{"/kubernetes/pki/etcd", "/kubernetes/ssl/kube-etcd", "manifests/etcd.yaml", "check-etcd",
		"component=etcd", "component: etcd", "--etcd-servers", "compact_rev_key", "/registry/health", "/registry/leases",
		"/registry/pods", "/registry/minions", "/registry/events", "/registry/configmaps", "/registry/secrets",
		"/registry/namespaces", "/registry/masterleases", "/registry/services/specs", "/registry/services/endpoints",
		"/registry/deployments", "/registry/apiextensions", "[-]etcd", "GuaranteedUpdate", "Error creating leases",
		"Unable to create storage backend", "error creating storage factory", "apiserver received an error",
		"etcd static pod", "/kube-apiserver", "kube-apiserver[", "kube-etcd",
		"kube-system/kube-controller-manager", "kube-system/kube-scheduler"}
	applicationMarks = []string{"apisix", "config_etcd.lua", "patroni", "with dcs", "milvus", "by-dev/", "rootcoord",
		"vitess", "vttablet", "mayastor", "skydns", "cilium-etcd", "m3db", "/bitnami/etcd"}
)

func (o *owner) observe(line string) {
	o.lines++
	if o.kubernetes || o.lines > searchedLines {
		return
	}
	isApplications := containsAny(strings.ToLower(line), applicationMarks...)
	o.application = o.application || isApplications
	o.kubernetes = containsAny(line, kubernetesMarks...) ||
		strings.Contains(line, "Error from server") && strings.Contains(line, "etcdserver: ") ||
		!isApplications && !strings.Contains(line, ".svc") && mentionsEtcd(line) &&
			containsAny(line, "kubeadm", "kube-apiserver", "kube-system", "error execution phase")
}

// isKubernetes reports whether a distribution is one of Kubernetes, rather than a way to run any etcd.
func isKubernetes(d *runbook.Distribution) bool {
	return d != nil && d.ID != "docker" && d.ID != "bitnami"
}
