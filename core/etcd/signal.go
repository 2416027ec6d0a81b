package etcd

import "github.com/etcdscope/etcdscope/core/sim"

// onSignal answers a Preface or a Ping, or cancels a request.
func (p *process) onSignal(t *turn, s *sim.Signal) {
	if s.Kind == sim.Cancel {
		p.server.cancel(t, s.Request)
		return
	}
	answer := &sim.Signal{Kind: sim.Settings, Client: s.Client, Conn: s.Conn, Incarnation: t.self.incarnation}
	if s.Kind == sim.Ping {
		answer.Kind = sim.Pong
	}
	t.out.Send(orderSignals, sim.Send{To: s.Client, Signal: answer})
}
