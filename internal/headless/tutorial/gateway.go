package tutorial

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// etcd gateway only passes each TCP connection on to an endpoint that accepts it. So there is no process for it here:
// while it runs, a command that names its address is given such an endpoint instead.

// gateway is one that the page has started.
type gateway struct {
	port      string
	endpoints []string
	result    *Result
}

// clientRecord is a DNS record as dig prints it.
var clientRecord = lazy.Regexp(`_etcd-client\S*\._tcp\.(\S+)\.\s.*\bSRV\s+\d+\s+\d+\s+(\d+)\s+(\S+)\.`)

// clientRecords returns the endpoints that the page's DNS records give for a domain.
func (t *Tutorial) clientRecords(domain string) (endpoints []string) {
	for _, b := range t.Blocks {
		for _, m := range clientRecord().FindAllStringSubmatch(b.Text, -1) {
			if m[1] == domain {
				endpoints = append(endpoints, m[3]+":"+m[2])
			}
		}
	}
	return endpoints
}

// startGateway reports whether it could. Otherwise the shell says that the gateway is not simulated.
func (s *Session) startGateway(r *Result, words codeblock.Words) bool {
	const usualAddress = "127.0.0.1:23790"
	address := cmp.Or(words.Flag("--listen-addr"), usualAddress)
	g := &gateway{port: address[strings.LastIndex(address, ":")+1:], result: r}
	g.endpoints = strings.Split(cmp.Or(words.Flag("--endpoints"), "127.0.0.1:2379"), ",")
	if domain := words.Flag("--discovery-srv"); domain != "" {
		g.endpoints = s.Tutorial.clientRecords(domain)
	}
	if g.endpoints == nil || g.port == "2379" || strings.Contains(r.Text, "$") {
		return false
	}

	s.gateways = slices.DeleteFunc(s.gateways, func(old *gateway) bool {
		if old.port == g.port && old.result.state == Running {
			s.signal(old.result)
			r.note(msg.New("An earlier gateway had the same port, so it was stopped first"))
		}
		return old.port == g.port
	})
	s.gateways = append(s.gateways, g)
	r.Command.Output = nil // It is a log.
	r.note(msg.New("The gateway has no process here. Commands for %s go straight to one of these: %s", address,
		strings.Join(g.endpoints, ", ")))
	r.jobless = true
	s.detach(r)
	return true
}

// passThroughGateway gives a command an endpoint in place of a gateway's address, and reports whether it can be run.
func (s *Session) passThroughGateway(r *Result) bool {
	words := firstWords(r.Text)
	for _, g := range s.gateways {
		for _, address := range []string{"127.0.0.1:" + g.port, "localhost:" + g.port} {
			if words.Program() == "etcd" || replaceWord(r.Text, address, "") == r.Text {
				continue
			}
			if g.result.state != Running {
				r.end(Failed, msg.New("Nothing is listening at %s, because the gateway has been stopped", address))
				return false
			}
			endpoint := s.reachableEndpoint(g)
			r.Text = replaceWord(r.Text, address, endpoint)
			r.Replacements = append(r.Replacements, Replacement{address, endpoint})
		}
	}
	return true
}

// reachableEndpoint returns the first of a gateway's endpoints that answers, or else its first.
func (s *Session) reachableEndpoint(g *gateway) string {
	bare := func(endpoint string) string { return strings.TrimPrefix(endpoint, "http://") }
	for _, endpoint := range g.endpoints {
		if s.succeeds("etcdctl --endpoints " + quote(endpoint) + " endpoint status") {
			return bare(endpoint)
		}
	}
	return bare(g.endpoints[0])
}
