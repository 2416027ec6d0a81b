package actors

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Kind is what an actor does.
type Kind uint8

// The kinds. Their numbers stand in digests.
const (
	Manager   Kind = iota // Deployments, ReplicaSets, what has lost its owner, namespaces that are to go
	Scheduler             // gives pods a node
	Kubelet               // runs the pods of its nodes
)

var kinds = [...]struct {
	name             string
	lease            string // that it holds while it works
	watches          []kubeapi.Resource
	perSecond, burst int // requests
}{
	Manager:   {"controller-manager", "kube-controller-manager", kubeapi.Resources(), 20, 30},
	Scheduler: {"scheduler", "kube-scheduler", []kubeapi.Resource{kubeapi.Pods}, 50, 100},
	Kubelet:   {"kubelet", "", []kubeapi.Resource{kubeapi.Pods}, 50, 100},
}

// String returns what the actor is called.
func (k Kind) String() string { return kinds[k].name }

// KindOf finds a kind by its name.
func KindOf(name string) (Kind, bool) {
	for k := range kinds {
		if kinds[k].name == name {
			return Kind(k), true
		}
	}
	return 0, false
}

// Rest returns what the actor's way to its API server is set to.
func (k Kind) Rest() rest.Config {
	return rest.Config{PerSecond: kinds[k].perSecond, Burst: kinds[k].burst, Agent: kinds[k].name}
}

// Config is how actors of a kind differ.
type Config struct {
	Identity string   // in an election; "": it takes part in none
	Nodes    []string // of a scheduler those that it may use, of a kubelet its own

	ControlPlane int // how many of the first nodes are marked as the control plane
}

// Reports says which objects a scheduler or a kubelet writes besides pods.
type Reports struct {
	Events bool
	Nodes  bool // a kubelet registers its Nodes, and renews their Leases
}

// Reportable returns those of some reports that actors of a kind can write.
func (k Kind) Reportable(r Reports) Reports {
	return Reports{Events: r.Events && k != Manager, Nodes: r.Nodes && k == Kubelet}
}

// restart is how long a process takes to begin anew.
const restart = sim.Second

// Actor is a program on informers.
type Actor struct {
	kind       Kind
	cfg        Config
	chance     rng.Stream
	elector    informer.Elector
	informers  []*informer.Informer
	loops      []*loop
	reports    Reports
	heartbeats []heartbeat
	restarts   int
	at         sim.Time // when it begins anew; 0: it runs
	alarm      sim.Time // the wake that is under way; 0: none
}

// New returns an actor that has not started.
func New(kind Kind, cfg Config, chance rng.Stream) *Actor {
	return &Actor{kind: kind, cfg: cfg, chance: chance}
}

// Kind returns what the actor does.
func (a *Actor) Kind() Kind { return a.kind }

// Lacks returns those of some reports that the actor could write and does not.
func (a *Actor) Lacks(r Reports) Reports {
	return a.kind.Reportable(Reports{Events: r.Events && !a.reports.Events, Nodes: r.Nodes && !a.reports.Nodes})
}

// Report turns on more reports. It takes effect with Start or the next Wake.
func (a *Actor) Report(now sim.Time, r Reports) {
	r = a.Lacks(r)
	a.reports = Reports{Events: a.reports.Events || r.Events, Nodes: a.reports.Nodes || r.Nodes}
	for i := 0; i < len(a.cfg.Nodes) && r.Nodes; i++ {
		a.heartbeats = append(a.heartbeats, heartbeat{name: a.cfg.Nodes[i], number: i + 1, renew: max(now, 1),
			controlPlane: i < a.cfg.ControlPlane})
	}
}

// Informers returns its informers; none if it does not work. They are not to be changed.
func (a *Actor) Informers() []*informer.Informer { return a.informers }

// Works reports whether the actor does its work: it takes part in no election, or leads.
func (a *Actor) Works() bool { return len(a.informers) > 0 }

// Restarts returns how often it had to begin anew.
func (a *Actor) Restarts() int { return a.restarts }

// Start lets the actor begin.
func (a *Actor) Start(now sim.Time, c *rest.Client, out *rest.Output) {
	if a.cfg.Identity == "" {
		a.begin(now, c, out)
	} else {
		elector := informer.NewElector(kinds[a.kind].lease, a.identity(), a.stream())
		a.elector = elector.In("kube-system")
		a.elector.Start(now, c, out)
	}
	a.arm(now, out)
}

// identity is new for each process, so a restarted leader has to wait for its own former Lease to expire.
func (a *Actor) identity() string {
	if a.restarts == 0 {
		return a.cfg.Identity
	}
	return a.cfg.Identity + "-" + strconv.Itoa(a.restarts)
}

// stream returns chance for a part.
func (a *Actor) stream() rng.Stream { return rng.New(a.chance.Uint64(), "part") }

// begin starts the work.
func (a *Actor) begin(now sim.Time, c *rest.Client, out *rest.Output) {
	for _, r := range kinds[a.kind].watches {
		of := informer.Of{Resource: r}
		if a.kind == Kubelet && len(a.cfg.Nodes) == 1 {
			of.Fields = "spec.nodeName=" + a.cfg.Nodes[0]
		}
		a.informers = append(a.informers, informer.New(now, of, a.stream()))
	}
	switch a.kind {
	case Manager:
		a.loops = []*loop{newLoop(5, &deployments{}), newLoop(5, &replicaSets{}), newLoop(20, &collector{}),
			newLoop(10, namespaces{})}
	case Scheduler:
		a.loops = []*loop{newLoop(100, &scheduler{nodes: a.cfg.Nodes})}
	case Kubelet:
		a.loops = []*loop{newLoop(100, &kubelet{nodes: a.cfg.Nodes, chance: a.stream()})}
	}
	for i := range a.informers {
		a.informers[i].Start(now, c, out)
	}
}

// view is what a controller sees.
func (a *Actor) view(now sim.Time) *view { return &view{now, a.informers, a.reports.Events} }

// Take takes the outcome of a call.
func (a *Actor) Take(now sim.Time, o *rest.Outcome, c *rest.Client, out *rest.Output) {
	if i := slices.IndexFunc(a.heartbeats, func(h heartbeat) bool { return h.call == o.Call }); i >= 0 {
		a.heartbeats[i].take(now, o)
		a.heartbeats[i].wake(now, c, out)
	} else if a.elector.Take(now, o, c, out) {
		a.elected(now, c, out)
	} else if !a.informed(now, o, c, out) {
		for i := range a.loops {
			if a.loops[i].take(a.view(now), o, c, out) {
				break
			}
		}
	}
	a.arm(now, out)
}

// informed lets the informers have an outcome.
func (a *Actor) informed(now sim.Time, o *rest.Outcome, c *rest.Client, out *rest.Output) bool {
	for i := range a.informers {
		if list, mine := a.informers[i].Take(now, o, c, out); mine {
			a.apply(now, a.informers[i], list, c, out)
			return true
		}
	}
	return false
}

// apply shows changes to all controllers, and lets them work once all informers have a state.
func (a *Actor) apply(now sim.Time, i *informer.Informer, list []informer.Change, c *rest.Client, out *rest.Output) {
	v := a.view(now)
	for j := range list {
		for k := range a.loops {
			l := a.loops[k]
			l.changed(v, i.Of().Resource, list[j], &l.queue)
		}
	}
	a.work(v, c, out)
}

func (a *Actor) work(v *view, c *rest.Client, out *rest.Output) {
	if slices.ContainsFunc(a.informers, func(i *informer.Informer) bool { return !i.Synced() }) {
		return
	}
	for i := range a.loops {
		a.loops[i].work(v, c, out)
	}
}

// elected begins or ends the work, if the election has changed something.
func (a *Actor) elected(now sim.Time, c *rest.Client, out *rest.Output) {
	switch leads := a.elector.Leads(); {
	case leads && !a.Works():
		a.begin(now, c, out)
	case !leads && a.Works():
		c.End(out)
		a.informers, a.loops = nil, nil
		for i := range a.heartbeats {
			a.heartbeats[i].call = 0
		}
		a.restarts++
		a.at = now + restart
	}
}

// Wake does what is due.
func (a *Actor) Wake(now sim.Time, c *rest.Client, out *rest.Output) {
	if now >= a.alarm {
		a.alarm = 0
	}
	if a.at != 0 && now >= a.at {
		a.at = 0
		a.Start(now, c, out)
		return
	}
	if a.cfg.Identity != "" && a.at == 0 {
		a.elector.Wake(now, c, out)
		a.elected(now, c, out)
	}
	for i := range a.informers {
		if next := a.informers[i].Next(); next != 0 && next <= now {
			a.apply(now, a.informers[i], a.informers[i].Wake(now, c, out), c, out)
		}
	}
	for i := range a.loops {
		a.loops[i].queue.Wake(now)
	}
	if a.Works() {
		a.work(a.view(now), c, out)
		for i := range a.heartbeats {
			a.heartbeats[i].wake(now, c, out)
		}
	}
	a.arm(now, out)
}

// arm asks for a wake at whatever is due next, if none is under way that comes sooner.
func (a *Actor) arm(now sim.Time, out *rest.Output) {
	next := a.at
	sooner := func(at sim.Time) {
		if at != 0 && (next == 0 || at < next) {
			next = at
		}
	}
	if a.cfg.Identity != "" && a.at == 0 {
		sooner(a.elector.Next())
	}
	for i := range a.informers {
		sooner(a.informers[i].Next())
	}
	for i := range a.loops {
		sooner(a.loops[i].queue.Next())
	}
	for i := 0; i < len(a.heartbeats) && a.Works(); i++ {
		sooner(a.heartbeats[i].next())
	}
	if next != 0 && (a.alarm == 0 || next < a.alarm) {
		a.alarm = max(next, now)
		out.Wakes = append(out.Wakes, sim.Wake{At: a.alarm})
	}
}

// Clone returns an independent copy.
func (a *Actor) Clone() *Actor {
	c := *a
	c.informers, c.loops = sim.CloneAll(a.informers), sim.CloneAll(a.loops)
	c.heartbeats = slices.Clone(a.heartbeats)
	return &c
}

// Fold mixes the state into a digest.
func (a *Actor) Fold(h uint64) uint64 {
	chance := a.chance
	h = rng.Fold(h, uint64(a.kind), chance.Uint64(), uint64(a.restarts), uint64(a.at))
	if a.cfg.Identity != "" {
		h = a.elector.Fold(h)
	}
	if a.reports.Events {
		h = rng.Mix(h, 1)
	}
	for i := range a.heartbeats {
		h = a.heartbeats[i].fold(h)
	}
	return sim.FoldAll(sim.FoldAll(h, a.informers), a.loops)
}

// Nodes returns the nodes of its Config. They are not to be changed.
func (a *Actor) Nodes() []string { return a.cfg.Nodes }
