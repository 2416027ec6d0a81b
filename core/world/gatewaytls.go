package world

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A member's JSON gateway is a gRPC client of the member itself, and presents the server certificate as a client's.

// gatewayDial is when the gateway of a process next tries to connect without being asked to.
type gatewayDial struct {
	pid       int
	at, delay sim.Time
	connected bool
}

// dialGateway makes the gateway's handshake. It returns nil unless that fails.
func (w *cluster) dialGateway(now sim.Time, member sim.Host, address string) *handshake.Result {
	p := w.machine(member).process
	config := *p.tls[hosts.Clients]
	config.SkipVerify = true
	r := w.shakeHands(dialer{config: &config, files: p.files, tls: true}, address)
	if r == nil || passed(r) {
		return nil
	}
	w.logRejection(now, member, hosts.Clients, r)
	return r
}

// acceptGateway finds out whether the gateway can take a request that has arrived over TLS.
func (w *cluster) acceptGateway(member sim.Host, address string, a *probe.Answer) {
	if a.CommonName != "" && w.member(member).Auth().Enabled() {
		a.Notes = append(a.Notes, msg.New("With authentication on, the JSON gateway needs a token, and a client "+
			"certificate without a common name"))
		return
	}
	if r := w.dialGateway(w.now, member, address); r != nil {
		a.GatewayError = r.Client.Error
		a.Notes = append(a.Notes, msg.New("The JSON gateway connects to its own member, so %s has to be valid for "+
			"clients too", r.Client.CertFile))
	}
}

// dialIdleGateways logs the failures of gateways that connect as soon as their member serves clients, and then retry
// with gRPC's backoff.
func (w *cluster) dialIdleGateways(now sim.Time) {
	const maxDelay = 2 * sim.Minute
	if w.table == nil || w.cfg.Version.Traits().LazyGateway {
		return
	}
	for i, m := range w.members {
		p := w.machines[i+1].process
		if p == nil || !responds(m) || !m.Serving() {
			continue
		}
		dial := &w.logs.gateways[i+1]
		if dial.pid != p.pid {
			*dial = gatewayDial{pid: p.pid, delay: sim.Second}
		}
		if dial.connected || now < dial.at {
			continue
		}

		urls := strings.Split(p.options.URLs("listen-client-urls"), ",")
		secure := slices.IndexFunc(urls, func(url string) bool { return hosts.Parse(url).TLS })
		needed := secure >= 0 && p.options.On("enable-grpc-gateway")
		dial.connected = !needed || w.dialGateway(now, sim.Member(i+1), urls[secure]) == nil
		dial.at = now + dial.delay
		dial.delay = min(dial.delay*16/10, maxDelay)
	}
}
