package console

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/kube"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// An API server runs on a machine of its own. What it wants of etcd its host's client asks, what it sends goes over the
// network. The operating system there takes connections while the process runs, and refuses them when it does not.

// apiServer is such a machine.
type apiServer struct {
	*kube.Server
	endpoints   []client.Endpoint // of etcd, that its process is given
	incarnation uint32            // counts its processes
	paused      bool
	waiting     waiting
}

// Clone returns an independent copy.
func (s *apiServer) Clone() *apiServer {
	c := *s
	c.Server, c.waiting = s.Server.Clone(), slices.Clone(s.waiting)
	return &c
}

// Fold goes on with a digest.
func (s *apiServer) Fold(h uint64) uint64 {
	return s.waiting.fold(rng.Fold(s.Server.Fold(h), uint64(s.incarnation), rng.Bit(s.paused), uint64(len(s.waiting)),
		uint64(len(s.endpoints))))
}

// Server returns what runs on an API server's machine, and whether it is paused. It is for looking.
func (c *Console) Server(h sim.Host) (s *kube.Server, paused bool) {
	at := c.servers[h.Number()-1]
	return at.Server, at.paused
}

// Endpoint returns the member that an API server asks.
func (c *Console) Endpoint(h sim.Host) sim.Host { return c.servers[h.Number()-1].endpoints[0].Host }

// Endpoints returns an API server's --etcd-servers. The caller must not change them.
func (c *Console) Endpoints(h sim.Host) []client.Endpoint { return c.servers[h.Number()-1].endpoints }

// SetEndpoints changes an API server's --etcd-servers before it is started again.
func (c *Console) SetEndpoints(h sim.Host, to []client.Endpoint) {
	c.servers[h.Number()-1].endpoints = to
}

// resourcesInUse returns the on-demand resources that any API server has been asked for.
func (c *Console) resourcesInUse() (set kubeapi.ResourceSet) {
	for _, s := range c.servers {
		set |= s.InUse()
	}
	return set
}

// serving is an input to such a machine.
type serving struct{ turn }

// server returns the machine at which something comes in.
func (t serving) server() *apiServer { return t.servers[t.host().Number()-1] }

// add sets up the next machine and starts its process. Unless it is given another endpoint it asks the member
// beside it, as kubeadm has it.
func (t serving) add(c script.ServerAdd, to []client.Endpoint) {
	if to == nil {
		to = []client.Endpoint{t.Client.Nearby()}
	}
	s := &apiServer{Server: kube.New(t.host(), t.Seed), endpoints: to}
	s.NoTurn, s.EventTTL = c.NoTurn, c.EventTTL
	t.servers = append(t.servers[:len(t.servers):len(t.servers)], s)
	t.start()
}

func (t serving) start() {
	t.server().incarnation++
	t.input((*kube.Server).Start)
}

// command does something to a process.
func (t serving) command(c script.Command) error {
	s := t.server()

	switch c.(type) {
	case script.Restart:
		if s.Running() {
			return msg.Errorf("%v is already running", t.host())
		}
		t.start()
		return nil
	case script.Resume:
		if !s.paused {
			return msg.Errorf("%v is not paused", t.host())
		}
		t.resume()
		return nil
	}
	_, pauses := c.(script.Pause)
	switch {
	case !s.Running():
		return msg.Errorf("%v is down", t.host())
	case pauses && s.paused:
		return msg.Errorf("%v is already paused", t.host())
	case pauses:
		s.paused = true
	default:
		t.crash()
	}
	return nil
}

// crash ends a process. The operating system closes its connections.
func (t serving) crash() {
	s := t.server()
	s.Stop()
	s.paused, s.waiting = false, nil
	t.step(Act((*client.Client).StopServer))
	for i := range t.workloads {
		t.signal(sim.Client(i+1), sim.Signal{Kind: sim.Closed, Incarnation: s.incarnation})
	}
}

// resume lets a process take what has waited for it.
func (t serving) resume() {
	s := t.server()
	list := s.waiting
	s.paused, s.waiting = false, nil
	for _, a := range list {
		t.take(a)
	}
}

// input gives the process an input, and does what it leads to.
func (t serving) input(input func(s *kube.Server, now sim.Time, out *kube.Output)) {
	var out kube.Output
	s := t.server()
	s.Use(t.resourcesInUse())
	input(s.Server, t.Now, &out)
	for i := range out.Events {
		if text := out.Events[i].Sentence(); text != "" {
			t.step(Log{Text: text, Code: out.Events[i].Code()})
		}
	}
	for i := range out.Asks {
		t.askEtcd(s.endpoints, &out.Asks[i])
	}
	for i := range out.Sends {
		t.send(out.Sends[i])
	}
	for _, at := range out.Wakes {
		t.step(&Wake{At: at, Client: t.host(), Kind: wakeServer, Owner: s.incarnation})
	}
}

// due is an instant that a process waited for.
func (t serving) due(incarnation uint32) {
	if incarnation == t.server().incarnation {
		t.take(Arrival{})
	}
}

// askEtcd lets the client of the machine ask for something: each resource has connections of its own.
func (t serving) askEtcd(to []client.Endpoint, a *kube.Ask) {
	switch ref := a.Cancel | a.Progress; {
	case a.Cancel != 0:
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.CancelServed(now, ref, out) }))
	case a.Progress != 0:
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.ProgressServed(now, ref, out) }))
	default:
		purpose := client.Purpose{Part: client.Served, Ref: a.ID, Kubectl: a.Agent == "kubectl"}
		t.ask(client.Ask{Purpose: purpose, Program: client.APIServer,
			Group: uint8(a.Resource), Call: a.Call, Watch: a.Watch, Endpoints: to, Deadline: a.Deadline,
			NoDeadline: a.Deadline == 0})
	}
}

// arrived takes what has come over the network. What the operating system answers it does also when the process
// is paused.
func (t serving) arrived(a Arrival) {
	s := t.server()
	_, hangsUp := a.Payload.(*kubeapi.Hangup)
	switch {
	case a.Taken != 0:
		t.take(a)
	case a.Signal != nil && a.Signal.Kind == sim.Syn && !s.Running():
		t.signal(a.From, sim.Signal{Kind: sim.Rst, Conn: a.Conn})
	case a.Signal != nil && a.Signal.Kind == sim.Syn:
		t.signal(a.From, sim.Signal{Kind: sim.SynAck, Conn: a.Conn, Incarnation: s.incarnation})
	case !s.Running() || a.Incarnation != s.incarnation && !hangsUp:
		t.signal(a.From, sim.Signal{Kind: sim.Closed, Incarnation: a.Incarnation})
	default:
		t.take(a)
	}
}

// take hands the process what has come for it, or keeps that while it is paused.
func (t serving) take(a Arrival) {
	s := t.server()
	switch {
	case s.paused:
		s.waiting = append(s.waiting, a)
	case a.etcd != nil:
		t.onEtcd(a.etcd)
	case a.Taken != 0:
		t.input(func(s *kube.Server, now sim.Time, out *kube.Output) { s.Taken(now, a.Taken, out) })
	case a.Payload != nil:
		t.input(func(s *kube.Server, now sim.Time, out *kube.Output) { s.Receive(now, a.Payload, out) })
	case a.Signal == nil:
		t.input((*kube.Server).Wake)
	case a.Signal.Kind == sim.Ping:
		t.signal(a.From, sim.Signal{Kind: sim.Pong, Conn: a.Conn, Incarnation: s.incarnation})
	default:
		t.signal(a.From, sim.Signal{Kind: sim.Settings, Conn: a.Conn, Incarnation: s.incarnation})
	}
}

// onEvent takes what happened at the machine's client, if it is for the process.
func (t serving) onEvent(e *client.Event) {
	switch e.Kind {
	case client.Returned, client.WatchReceived, client.WatchEnded:
		t.take(Arrival{etcd: e})
	}
}

// onEtcd takes what etcd has answered.
func (t serving) onEtcd(e *client.Event) {
	t.input(func(s *kube.Server, now sim.Time, out *kube.Output) {
		switch {
		case e.Kind == client.Returned:
			a := kube.Answer{Err: e.Operation.Err}
			if r := e.Operation.Response; r != nil {
				a.Reply = r.Reply
			}
			s.Answered(now, e.Operation.Purpose.Ref, a, out)
		case e.Message != nil:
			s.Watched(now, e.Watch.Purpose.Ref, e.Message, out)
		case e.Text != "":
			s.WatchEnded(now, e.Watch.Purpose.Ref, e.Text, out)
		}
	})
}

// signal sends something below the requests to a client.
func (t serving) signal(to sim.Host, x sim.Signal) {
	x.Client = to
	t.send(sim.Send{To: to, Conn: x.Conn, Signal: &x})
}
