package runbook

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Without Kubernetes, these replace the steps that stop and start the control plane.
var (
	stopClients  = msg.Mark("Stop the applications that use etcd.")
	startClients = msg.Mark("Start the applications again. Restart any that kept running, so that they rebuild " +
		"their caches and watches.")
)

// PlainBlock returns the name of the block that takes another's place on an etcd that is not Kubernetes'.
func PlainBlock(name string) string {
	if equivalents[name] == "metrics" {
		return "plain/metrics"
	}
	if _, found := blocks()["plain/"+name]; found {
		return "plain/" + name
	}
	return name
}

// WithoutKubernetes returns the recipe for an application's etcd, such as APISIX's or Patroni's, or nil if the recipe
// is only for Kubernetes. A distribution's recipe is returned as it is, and so is nil.
func (r *Recipe) WithoutKubernetes() *Recipe {
	if !slices.Contains(Recipes, r) {
		return r
	}
	if r.kubernetesOnly {
		return nil
	}

	plain := &Recipe{ID: r.ID, Title: r.Title, When: cmp.Or(r.plainWhen, r.When), Undo: r.Undo,
		Destructive: r.Destructive}
	for _, step := range r.Steps {
		if step.kubernetesOnly {
			continue
		}
		s := Step{Say: cmp.Or(step.plainSay, step.Say), See: step.See}
		if s.Say != stopClients && s.Say != startClients {
			s.Block = PlainBlock(step.Block)
			s.Host = step.Host
		}
		plain.Steps = append(plain.Steps, s)
	}
	return plain
}
