package console

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/script"
)

// HasController reports whether any client runs a controller of a kind.
func (c *Console) HasController(kind actors.Kind) bool {
	return slices.ContainsFunc(c.programs.list, func(p *program) bool {
		controller, is := p.does.(*Controller)
		return is && controller.Kind() == kind
	})
}

// MissingControlPlane returns the commands that would start the parts of a Kubernetes control plane that the run does
// not have yet.
func (c *Console) MissingControlPlane() (commands []script.Command) {
	if len(c.servers) == 0 {
		commands = append(commands, script.ServerAdd{})
	}
	for _, kind := range []actors.Kind{actors.Manager, actors.Scheduler, actors.Kubelet} {
		if !c.HasController(kind) {
			commands = append(commands, script.ControllerAdd{Kind: kind.String(), Nodes: script.Nodes})
		}
	}
	return commands
}
