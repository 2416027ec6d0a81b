package world

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// The page gives a run a stand-in for each password that is typed at a prompt, so the members know only that. If a
// command later spells the password out, the run is told that the two are the same.

func (w *World) commandStandIn(c script.Password) error {
	w.given(c)
	w.standIns = append(slices.Clip(w.standIns), c)
	return nil
}

// withStandIn returns a packet's payload as its member has to see it.
func (w *cluster) withStandIn(p *journal.Packet) sim.Payload {
	sent, isRequest := p.Payload.(*etcd.Request)
	if len(w.standIns) == 0 || !isRequest {
		return p.Payload
	}

	request := *sent
	call, _ := request.Call.(api.Auth)
	i := slices.IndexFunc(w.standIns, func(known script.Password) bool { return known.Text == call.Password })
	if i < 0 || call.Password == "" {
		return p.Payload
	}
	call.Password = w.standIns[i].StandIn
	request.Call = call
	return &request
}
