package scripted

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/reflector"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// player is our reflector at a server.
type player struct {
	srv     *Server
	r       reflector.Reflector
	now     sim.Time
	wake    sim.Time
	ask     reflector.Ask
	objects kubeapi.Store
}

// Play connects our reflector to a server until that has no more answers, and returns the record.
func Play(cfg reflector.Config, srv *Server) string {
	p := &player{srv: srv, r: reflector.New(0, cfg, rng.New(1, "reflector"))}
	p.do(p.r.Start)
	for {
		if p.ask.ID == 0 {
			p.until(p.wake)
			continue
		}
		ask := p.ask
		p.ask = reflector.Ask{}
		a, ok := srv.Ask(p.now, ask.Verb, ask.Options)
		if !ok {
			break
		}
		p.answer(ask.ID, a)
	}
	var names []string
	for o := range p.objects.All() {
		names = append(names, nameOf(o))
	}
	version := ""
	if v := p.r.Version(); v != 0 {
		version = strconv.FormatInt(v, 10)
	}
	srv.End(names, version)
	return srv.String()
}

func (p *player) answer(id uint64, a Answer) {
	switch {
	case a.Fail != "":
		p.do(func(now sim.Time, out *reflector.Output) { p.r.Failed(now, id, reasons[a.Fail], out) })
	case a.List != nil:
		p.do(func(now sim.Time, out *reflector.Output) { p.r.Listed(now, id, a.List, out) })
	default:
		for _, step := range a.Steps {
			if step.Wait != 0 {
				p.until(p.now + step.Wait)
				continue
			}
			p.do(func(now sim.Time, out *reflector.Output) { p.r.Received(now, id, []kubeapi.Event{step.Event}, out) })
			if step.Reason != "" {
				return
			}
		}
		p.do(func(now sim.Time, out *reflector.Output) { p.r.Closed(now, id, out) })
	}
}

// until lets time pass.
func (p *player) until(at sim.Time) {
	for p.wake != 0 && p.wake <= at && p.ask.ID == 0 {
		p.now = p.wake
		p.do(p.r.Wake)
	}
	p.now = max(p.now, at)
}

// do gives the reflector an input and carries its output out.
func (p *player) do(input func(sim.Time, *reflector.Output)) {
	var out reflector.Output
	input(p.now, &out)
	if out.Replace != nil {
		p.objects = out.Replace.Objects
	}
	for i := range out.Events {
		p.objects = p.objects.After(&out.Events[i])
	}
	if out.Resync {
		p.srv.Resync(p.now)
	}
	if out.Ask.ID != 0 {
		p.ask = out.Ask
	}
	p.wake = out.Wake
}
