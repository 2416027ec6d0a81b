package console

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Requests is a load of requests at an API server.
type Requests struct {
	*actors.Load
	Label
}

// Requests returns the loads of requests of a client. They are not to be changed.
func (c *Console) Requests(h sim.Host) (list []*Requests) {
	for _, p := range c.programs.list {
		if r, is := p.does.(*Requests); is && p.client == h {
			list = append(list, r)
		}
	}
	return list
}

// addRequests starts one.
func (t running) addRequests(c script.RequestsAdd) error {
	to, err := t.serverFor(c.Server)
	if err != nil {
		return err
	}
	cfg := actors.LoadConfig{PerSecond: c.PerSecond, Size: c.Size, Version: c.Version,
		Prefix: "load-" + strconv.FormatUint(uint64(t.programs.last), 10) + "-"}
	cfg.Verb, _ = kubeapi.VerbOf(c.Verb)
	var builtIn bool
	if cfg.Resource, builtIn = kubeapi.ResourceOf(c.Resource); !builtIn {
		if !t.resourcesInUse().Has(kubeapi.CustomResourceDefinitions) {
			return msg.Errorf("there is no resource %s. Create its CustomResourceDefinition first, with kubectl apply",
				c.Resource)
		}
		cfg.Resource, cfg.Custom = kubeapi.CustomResources, c.Resource
	}
	t.begin(to, rest.Config{PerSecond: -1}, &Requests{actors.NewLoad(cfg), t.label("requests", to)})
	return nil
}

func (r *Requests) start(p *program, t turn, out *rest.Output) { r.Wake(t.Now, p.way, out) }
func (r *Requests) due(p *program, t turn, out *rest.Output)   { r.Wake(t.Now, p.way, out) }
func (r *Requests) next() sim.Time                             { return r.Next() }
func (r *Requests) label() *Label                              { return &r.Label }

func (r *Requests) outcome(_ *program, t turn, o *rest.Outcome, _ *rest.Output) { r.Take(t.Now, o) }

// Clone returns an independent copy.
func (r *Requests) Clone() does { return &Requests{r.Load.Clone(), r.Label} }

// Fold goes on with a digest.
func (r *Requests) Fold(h uint64) uint64 { return r.Load.Fold(r.Label.fold(h)) }
