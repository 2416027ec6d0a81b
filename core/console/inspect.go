package console

import (
	"cmp"
	"strconv"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Program is a program at a client that talks to an API server, for those who look.
type Program struct {
	Number  uint32
	Server  sim.Host
	Name    string // "informer", "kubectl get pods -w"
	Count   int    // so many are alike
	Follows []Followed
	Load    *actors.LoadCounts // of a load of requests; nil: it is none
	Paused  bool
	Nodes   []string // that a kubelet runs; not to be changed
}

// Followed is how far a program has followed the objects of a resource.
type Followed struct {
	Resource kubeapi.Resource
	Version  int64 // the last that it has received; 0: none
	Objects  int
	Synced   bool // it has had all objects at least once

	Before, Listed int64  // as in informer.Informer.Listed
	Namespace      string // "": all
}

// Programs returns what runs at a client against API servers, in the order in which it was started.
func (c *Console) Programs(h sim.Host) (list []Program) {
	for _, p := range c.programs.list {
		if p.client != h {
			continue
		}
		v := Program{Number: p.number, Server: p.way.Server(), Count: 1, Paused: p.paused()}
		switch x := p.does.(type) {
		case *Informer:
			v.Name, v.Count = "informer", max(x.Of().Clients, 1)
			v.follow(x.Informer)
		case *Controller:
			v.Name = x.Kind().String()
			if v.Name == "kubelet" {
				v.Nodes = x.Nodes()
			}
			for _, i := range x.Informers() {
				v.follow(i)
			}
		case *Requests:
			cfg, n := x.Config(), x.Counts()
			v.Name = cfg.Verb.String() + " " + cmp.Or(cfg.Custom, cfg.Resource.Names().Plural) + " " +
				strconv.Itoa(cfg.PerSecond) + "/s"
			v.Load = &n
		case *kubectlLine:
			v.Name = "kubectl"
			if at := c.process(x.process); at != nil {
				v.Name = at.command.String()
			}
		}
		list = append(list, v)
	}
	return list
}

func (p *Program) follow(i *informer.Informer) {
	before, listed := i.Listed()
	p.Follows = append(p.Follows, Followed{i.Of().Resource, i.Version(), i.Objects().Len(), i.Synced(), before, listed,
		i.Of().Namespace})
}

// LastKubectl returns what the newest line at a client that has ended printed last, if that was a line of kubectl; nil:
// it was not, or it is not among what is remembered of the latest.
func (c *Console) LastKubectl(h sim.Host) *Printed {
	if p := c.lastEnded(h); p != nil {
		if _, is := p.Command.(script.Kubectl); is {
			return p
		}
	}
	return nil
}

// LastShellKubectl is like LastKubectl, for a shell line such as a pipeline whose last request came from kubectl.
func (c *Console) LastShellKubectl(h sim.Host) *Printed {
	if p := c.lastEnded(h); p != nil && p.shell != nil {
		return p.shell.kubectl
	}
	return nil
}

func (c *Console) lastEnded(h sim.Host) *Printed {
	const reach = 64
	for i := c.printed.Len() - 1; i >= max(c.printed.First(), c.printed.Len()-reach); i-- {
		if p := c.printed.Ref(i); p.Client == h && p.Done {
			return p
		}
	}
	return nil
}
