package tutorial

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A gateway has no process here. While it runs, a command that names its address is given one of its endpoints.

func (s *Session) startGateway(r *Result) {
	port := r.Step.Service.Gateway.Port
	if old := s.gateways[port]; old != nil && old.IsRunning() {
		s.signal(old)
		r.guess(msg.New("An earlier gateway had the same port, so it was stopped first"))
	}
	s.gateways[port] = r
	if r.Step.Syntax.First().Background { // The page may stop it with kill, so it needs a job.
		s.runInShell(r, "while true; do sleep 24h; done &")
		return
	}
	r.jobless = true
	s.detach(r)
}

// passThroughGateway returns the first of a gateway's endpoints that answers, or else its first. It ends the command if
// the gateway is not running.
func (s *Session) passThroughGateway(r *Result, planned plan.Blank) Blank {
	b := Blank{Written: planned.Written, certain: true}
	gateway := s.gateways[planned.Gateway.Port]
	if gateway == nil || !gateway.IsRunning() {
		r.end(Failed, msg.New("Nothing is listening at %s, because the gateway has been stopped", planned.Written))
		return b
	}

	endpoints := gateway.Step.Service.Gateway.Endpoints
	b.Value = endpoints[0]
	for _, endpoint := range endpoints {
		if s.succeeds("etcdctl --endpoints " + plan.Quote(endpoint) + " endpoint status") {
			b.Value = endpoint
			break
		}
	}
	b.Value = strings.TrimPrefix(b.Value, "http://")
	return b
}
