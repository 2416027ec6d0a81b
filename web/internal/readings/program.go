package readings

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// Kubelet names a kubelet after its nodes. The client machine that simulates it means nothing in Kubernetes, and
// several kubelets share one.
func Kubelet(nodes []string) string { return tr.T("kubelet on %s", strings.Join(nodes, ", ")) }

// ProgramName names a client of an API server.
func ProgramName(p *console.Program) string {
	if len(p.Nodes) > 0 {
		return Kubelet(p.Nodes)
	}
	return p.Name
}
