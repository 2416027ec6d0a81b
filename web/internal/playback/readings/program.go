package readings

import (
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Kubelet names a kubelet after its nodes. The client machine that simulates it means nothing in Kubernetes, and
// several kubelets share one.
func Kubelet(nodes []string) string {
	if len(nodes) == 1 {
		return tr.T("kubelet on %s", nodes[0])
	}
	return tr.T("kubelets on %d nodes", len(nodes))
}

// ProgramName names a client of an API server.
func ProgramName(p *console.Program) string {
	if len(p.Nodes) > 0 {
		return Kubelet(p.Nodes)
	}
	return p.Name
}
