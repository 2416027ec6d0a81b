package console

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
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
	return c.MissingParts(script.ControlPlaneStart{Reports: script.AllReports()})
}

// MissingParts is MissingControlPlane for a command whose flags the parts are to have.
func (c *Console) MissingParts(start script.ControlPlaneStart) (commands []script.Command) {
	if len(c.servers) == 0 {
		commands = append(commands, script.ServerAdd{EventTTL: start.EventTTL})
	}
	for _, kind := range []actors.Kind{actors.Manager, actors.Scheduler, actors.Kubelet} {
		if !c.HasController(kind) {
			reports := script.Reports(kind.Reportable(actors.Reports(start.Reports)))
			commands = append(commands, script.ControllerAdd{Kind: kind.String(), Nodes: script.Nodes,
				Elect: script.Elects(kind.String()), Reports: reports})
		}
	}
	return commands
}

// LacksReports reports whether a running controller could write some of these objects and does not.
func (c *Console) LacksReports(r script.Reports) bool {
	return slices.ContainsFunc(c.programs.list, func(p *program) bool {
		controller, is := p.does.(*Controller)
		return is && controller.Lacks(actors.Reports(r)) != (actors.Reports{})
	})
}

// EnableReports makes the running controllers write these objects from now on.
func (c *Console) EnableReports(now sim.Time, r script.Reports) (out Output) {
	for _, p := range c.programs.list {
		if controller, is := p.does.(*Controller); is && controller.Lacks(actors.Reports(r)) != (actors.Reports{}) {
			controller.Report(now, actors.Reports(r))
			out.Steps = append(out.Steps, &Wake{At: now, Client: p.client, Kind: wakeProgram, Owner: p.number})
		}
	}
	return out
}
