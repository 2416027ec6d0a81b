package engine

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// whyNoPods explains why what kubectl has just created will not run, or returns "" if it will.
func whyNoPods(w *world.World, stdout string) string {
	needed := []actors.Kind{actors.Scheduler, actors.Kubelet}
	switch {
	case !strings.Contains(stdout, " created\n"):
		return ""
	case strings.Contains(stdout, "deployment.apps/"), strings.Contains(stdout, "replicaset.apps/"):
		needed = append(needed, actors.Manager)
	case !strings.Contains(stdout, "pod/"):
		return ""
	}
	for _, kind := range needed {
		if !w.Console().HasController(kind) {
			return tr.T("No pods will run yet, because part of the control plane is missing. To start it, run: controlplane " +
				"start")
		}
	}
	return ""
}
