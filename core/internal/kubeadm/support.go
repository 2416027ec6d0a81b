package kubeadm

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/json"
)

const whatCanChange = "You can change etcd's flags, variables, volumes and HTTP probes, " +
	"and the API server's --etcd-servers, --etcd-cafile, --etcd-certfile and --etcd-keyfile."

// checkSupport refuses a pod that differs from kubeadm's in a way whose effect is not simulated. It leaves etcd's flags
// to core/internal/launch.
func (n Node) checkSupport(p *Pod, container json.Value) *unsupported.Error {
	if what := n.unsupportedChange(p, container); what != "" {
		return &unsupported.Error{What: "changing " + what + " in the static pod " + p.Component.String(),
			Instead: whatCanChange}
	}
	return nil
}

func (n Node) unsupportedChange(p *Pod, container json.Value) string {
	usual := n.manifest(p.Component).Get("spec")
	free := "args command imagePullPolicy resources"
	if p.Component == Etcd {
		free += " env livenessProbe ports readinessProbe startupProbe volumeMounts"
	} else if flag := n.changedFlag(p); flag != "" {
		return flag
	}

	if field := changedField(usual.Get("containers").List[0], container, free); field != "" {
		return field
	}
	for _, probe := range []Probe{p.Startup, p.Liveness, p.Readiness} {
		if probe != (Probe{}) && probe.Path == "" {
			return "a probe to anything but httpGet"
		}
	}
	switch {
	case container.Get("resources").Has("limits"):
		return "resources.limits"
	case slices.ContainsFunc(container.Get("env").List, func(v json.Value) bool { return v.Has("valueFrom") }):
		return "env.valueFrom"
	case p.Manifest.Get("metadata", "namespace").Text != "kube-system":
		return "the namespace"
	case len(p.Manifest.Get("spec", "containers").List) > 1:
		return "the number of containers"
	}

	free = "containers priority priorityClassName"
	if p.Component == Etcd {
		free += " volumes"
	}
	return changedField(usual, p.Manifest.Get("spec"), free)
}

// changedField returns a field in which two objects differ, other than the free ones.
func changedField(usual, given json.Value, free string) string {
	for _, field := range slices.Concat(given.Keys, usual.Keys) {
		if !slices.Contains(strings.Fields(free), field) && !usual.Get(field).Sorted().Equal(given.Get(field).Sorted()) {
			return field
		}
	}
	return ""
}

// changedFlag returns a flag that a pod has added, removed or changed, other than those for reaching etcd.
func (n Node) changedFlag(p *Pod) string {
	for _, arg := range n.changedArgs(p) {
		flag, _, _ := strings.Cut(arg, "=")
		free := slices.Contains([]string{"--etcd-servers", "--etcd-cafile", "--etcd-certfile", "--etcd-keyfile"}, flag)
		if !free || p.Component != APIServer || p.Flag("etcd-servers") == "" {
			return flag
		}
	}
	return ""
}

// changedArgs returns the arguments that a pod has added to kubeadm's, and then those that it has removed.
func (n Node) changedArgs(p *Pod) []string {
	usual := n.args(p.Component)
	return slices.DeleteFunc(slices.Concat(p.Args, usual), func(arg string) bool {
		return slices.Contains(usual, arg) && slices.Contains(p.Args, arg)
	})
}
