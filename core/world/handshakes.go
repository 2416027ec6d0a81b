package world

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Under hosts=, a connection that has found a listener has to pass its certificate checks. They are made once, so an
// open connection outlives its certificates. clienttls.go makes the clients' handshakes, and peertls.go the members'.

// The outcome of a handshake, for readers outside core.
type (
	TLSResult   = handshake.Result // both ends, and the check that failed
	TLSEnd      = handshake.End    // one end's files, certificate and error
	Certificate = pki.Certificate  // what a certificate says
)

// Handshake is an attempt to connect to a member in which at least one end used TLS.
type Handshake struct {
	From, To sim.Host // From is a member, an API server or a client
	Program  string   // etcd, kube-apiserver, etcdctl or curl
	Address  string   // as dialed
	At       sim.Time
	Result   *TLSResult

	// Handshakes fills these in.
	Open  bool       // the connection still exists
	Again *TLSResult // what the same attempt would come to now; nil if the member is not listening there

	dialer dialer
	conn   uint64 // the number of a gRPC client's connection
}

// dialer is the end of a connection that opens it.
type dialer struct {
	config   *handshake.Config
	files    fileView
	protocol handshake.Protocol
	tls      bool
}

// Handshakes returns the latest handshake of each member, API server and client with each member, in that order.
func (w *World) Handshakes() (list []Handshake) {
	for _, h := range slices.Backward(w.handshakes) {
		if slices.ContainsFunc(list, h.samePair) {
			continue
		}
		h.Open = w.isOpen(h)
		if h.From.IsMember() {
			h.dialer = w.machine(h.From).process.dialer(h.Address)
		}
		h.Again = w.shakeHands(h.dialer, h.Address)
		list = append(list, h)
	}

	order.Stable(list, func(a, b Handshake) int {
		clientsLast := cmp.Compare(rng.Bit(a.From.IsClient()), rng.Bit(b.From.IsClient()))
		return cmp.Or(clientsLast, cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
	})
	return list
}

func (h Handshake) samePair(other Handshake) bool { return h.From == other.From && h.To == other.To }

func (s *state) isOpen(h Handshake) bool {
	if h.From.IsMember() {
		return s.machine(h.From).links[h.To.Number()] >= 0
	}
	return h.Result.Failed == "" && h.conn != 0 && s.client(h.From).Holds(h.conn)
}

// remember keeps a handshake. It replaces the earlier ones between the same two, except a client's that are still open.
func (s *state) remember(h Handshake) {
	s.handshakes = slices.DeleteFunc(slices.Clone(s.handshakes), func(old Handshake) bool {
		return h.samePair(old) && (h.From.IsMember() || !s.isOpen(old))
	})
	if h.Result.Client.TLS || h.Result.Server.TLS {
		h.At = s.now
		s.handshakes = append(s.handshakes, h)
	}
}

// shakeHands returns what would come of connecting to an address now, or nil if no member is listening there.
func (s *state) shakeHands(d dialer, address string) *handshake.Result {
	return s.shakeHandsOn(s.table, d, address)
}

// shakeHandsOn is shakeHands with a table that may already have the machine of a process that is about to start.
func (s *state) shakeHandsOn(t *hosts.Table, d dialer, address string) *handshake.Result {
	to := hosts.Parse(address)
	h, l := t.Dial(d.files.machine, to)
	if h == 0 || !s.member(h).Up() {
		return nil
	}

	server := s.machine(h).process
	a := handshake.Attempt{
		Client: handshake.Party{Config: d.config, Files: s.reader(d.files), TLS: d.tls},
		Server: handshake.Party{Config: server.tls[l.Serves], Files: s.reader(server.files),
			TLS: l.TLS || l.AlsoTLS && d.tls},
		Protocol: d.protocol,
		Host:     hosts.Written(address),
		Port:     to.Port,
		Now:      pki.Unix(s.now),
	}
	a.Source, a.SourceNames = t.Source(d.files.machine, to)
	return a.Run()
}

// passed reports whether a handshake has reached a member, and succeeded.
func passed(r *handshake.Result) bool { return r != nil && r.Failed == "" }

// logRejection writes a member's side of a handshake to its log, if it has an error.
func (w *cluster) logRejection(now sim.Time, h sim.Host, port hosts.Service, r *handshake.Result) {
	if r.Server.Error == "" {
		return
	}
	const firstEphemeralPort, ephemeralPorts = 32768, 28232
	remotePort := firstEphemeralPort + rng.Mix(uint64(now), rng.Name(r.Source))%ephemeralPorts
	remote := cmp.Or(r.Source, hosts.Loopback) + ":" + strconv.FormatUint(remotePort, 10)

	var out etcd.Output
	w.member(h).LogHandshake(now, port == hosts.Peers, remote, r, &out)
	w.keepLogs(h, &out, 0)
}
