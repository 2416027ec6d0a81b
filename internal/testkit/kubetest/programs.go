package kubetest

import (
	"github.com/etcdscope/etcdscope/core/kube"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Program is a client that is a machine: its requests have numbers from its own number<<32 on.
type Program interface {
	Receive(now sim.Time, p sim.Payload) *sim.Output
	Signal(now sim.Time, s *sim.Signal) *sim.Output
	Wake(now sim.Time) *sim.Output
}

// Net is a cluster with programs, and a network between them on which each packet takes a millisecond.
type Net struct {
	*Cluster
	Requests []Request                     // that programs have made, since they were last taken away
	Lag      func(*kubeapi.Frame) sim.Time // so much later come the events of a watch; nil: none do

	clients map[uint64]Program
	queue   sim.Queue[delivery]
	process uint32 // of the API server
	down    bool
}

// Request is one of a program, with the instant at which it came to the API server.
type Request struct {
	At sim.Time
	*kubeapi.Request
}

// delivery is something on its way, or a wake.
type delivery struct {
	program uint64 // who gets it; 0: the server
	payload sim.Payload
	signal  *sim.Signal
	taken   uint64
}

const latency = sim.Millisecond

// NewNet returns a network whose API server has begun.
func NewNet(seed uint64) *Net {
	n := &Net{Cluster: New(seed), clients: map[uint64]Program{}, process: 1}
	n.Cluster.programs = func(id uint64, p sim.Payload) bool {
		at := n.Now + latency
		if f, watch := p.(*kubeapi.Frame); watch && n.Lag != nil {
			at += n.Lag(f)
		}
		if id>>32 != 0 {
			n.queue.Push(at, delivery{program: id >> 32, payload: p})
		}
		return id>>32 != 0
	}
	n.Cluster.Start()
	return n
}

// Run adds a program, with what its start has led to.
func (n *Net) Run(number uint64, p Program, started *sim.Output) {
	n.clients[number] = p
	n.carry(number, started)
}

// Kill ends a program: it sends nothing any more.
func (n *Net) Kill(number uint64) { delete(n.clients, number) }

// Crash ends the connections to the API server, and lets nobody make new ones until Return. Its memory stays, so that
// only the clients are tested.
func (n *Net) Crash() {
	n.down = true
	for number := range n.clients {
		n.queue.Push(n.Now+latency, delivery{program: number, signal: &sim.Signal{Kind: sim.Closed, Incarnation: n.process}})
	}
}

// Return lets programs connect again.
func (n *Net) Return() {
	n.down = false
	n.process++
}

// carry puts on the network what a program sends.
func (n *Net) carry(number uint64, out *sim.Output) {
	for _, list := range out.Sends {
		for _, s := range list {
			d := delivery{payload: s.Payload}
			if s.Signal != nil {
				d = delivery{program: number, signal: n.reply(s.Signal)}
			}
			if d.signal != nil || d.payload != nil && s.Incarnation == n.process && !n.down {
				n.queue.Push(n.Now+latency, d)
			}
		}
	}
	for _, t := range out.Taken {
		n.queue.Push(n.Now+latency, delivery{taken: t.Stream})
	}
	for _, w := range out.Wakes {
		n.queue.Push(max(w.At, n.Now), delivery{program: number})
	}
}

// reply is how the server's machine answers a signal.
func (n *Net) reply(s *sim.Signal) *sim.Signal {
	kinds := map[sim.SignalKind]sim.SignalKind{sim.Syn: sim.SynAck, sim.Preface: sim.Settings, sim.Ping: sim.Pong}
	back := &sim.Signal{Kind: kinds[s.Kind], Conn: s.Conn, Incarnation: n.process}
	if n.down {
		back.Kind = sim.Rst
	}
	return back
}

// Advance moves the time to an instant, and does what is due until then.
func (n *Net) Advance(to sim.Time) {
	for {
		at, ok := n.queue.Next()
		if due, waits := n.Cluster.Next(); waits && (!ok || due < at) {
			at, ok = due, true
		}
		if !ok || at > to {
			n.Cluster.Advance(to)
			return
		}
		n.Cluster.Advance(at)
		if next, ok := n.queue.Next(); ok && next <= at {
			_, d := n.queue.Pop()
			n.hand(&d)
		}
	}
}

func (n *Net) hand(d *delivery) {
	p := n.clients[d.program]
	switch {
	case d.taken != 0:
		n.input(func(out *kube.Output) { n.Server.Taken(n.Now, d.taken, out) })
	case d.program == 0:
		if r, ok := d.payload.(*kubeapi.Request); ok {
			n.Requests = append(n.Requests, Request{n.Now, r})
		}
		n.input(func(out *kube.Output) { n.Server.Receive(n.Now, d.payload, out) })
	case p == nil:
	case d.signal != nil:
		n.carry(d.program, p.Signal(n.Now, d.signal))
	case d.payload != nil:
		n.carry(d.program, p.Receive(n.Now, d.payload))
	default:
		n.carry(d.program, p.Wake(n.Now))
	}
}

// Part is what a program does over its way to the API server: an informer, an elector, an actor.
type Part interface {
	Start(now sim.Time, c *rest.Client, out *rest.Output)
	Take(now sim.Time, o *rest.Outcome, c *rest.Client, out *rest.Output)
	Wake(now sim.Time, c *rest.Client, out *rest.Output)
}

// Begin runs a program that has such a part.
func (n *Net) Begin(number uint64, cfg rest.Config, does Part) {
	p := &partProgram{rest.New(client, uint32(number), server, cfg), does}
	n.Run(number, p, p.input(n.Now, func(out *rest.Output) { p.does.Start(n.Now, p.way, out) }))
}

// server is where the programs of a Net find its API server.
var server = sim.Client(2)

type partProgram struct {
	way  *rest.Client
	does Part
}

// input hands the part what comes of an input.
func (p *partProgram) input(now sim.Time, do func(out *rest.Output)) *sim.Output {
	var out rest.Output
	do(&out)
	for i := 0; i < len(out.Outcomes); i++ {
		o := out.Outcomes[i]
		p.does.Take(now, &o, p.way, &out)
	}
	return &out.Output
}

func (p *partProgram) Receive(now sim.Time, payload sim.Payload) *sim.Output {
	return p.input(now, func(out *rest.Output) { p.way.Receive(now, payload, out) })
}

func (p *partProgram) Signal(now sim.Time, s *sim.Signal) *sim.Output {
	return p.input(now, func(out *rest.Output) { p.way.OnSignal(now, server, s, out) })
}

func (p *partProgram) Wake(now sim.Time) *sim.Output {
	return p.input(now, func(out *rest.Output) {
		p.way.Wake(now, out)
		p.does.Wake(now, p.way, out)
	})
}
