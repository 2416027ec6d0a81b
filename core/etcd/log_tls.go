package etcd

import (
	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// LogHandshake logs a TLS handshake that has failed at the member's peer port, or at another of its ports.
func (m *Member) LogHandshake(now sim.Time, peer bool, remote string, r *handshake.Result, out *Output) {
	kind := etcdlog.RejectedClient
	if peer {
		kind = etcdlog.RejectedPeer
	}
	serverName := ""
	if r.Client.TLS && !hosts.IsIP(r.Host) { // Clients send only names, never IP addresses.
		serverName = r.Host
	}

	line := m.self.sampler.Add(&out.Logs, now, kind).By(m.self.cfg.Version)
	line.Text("remote-addr", remote).Text("server-name", serverName)
	if c := r.Verified(); c != nil {
		line.List("ip-addresses", c.IPs...).List("dns-names", c.DNSNames...)
	}
	line.Text("error", r.Server.Error)
}
