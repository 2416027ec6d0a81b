package world

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Under hosts=, a member answers only where it listens. An endpoint without an address, as in --endpoint n2, is the
// simulator's own way to reach a member, and always works.

const defaultEndpoint = "127.0.0.1:2379"

// origin returns the machine on which a client's command, or an API server, runs. Sent is where a shell has sent it.
func (s *state) origin(from, sent sim.Host) sim.Host {
	if node := sim.Member(from.Number()); from.IsServer() && s.machine(node).kubelet != nil {
		return node
	}
	return cmp.Or(sent, hosts.Console)
}

// target returns the place that a client should connect to for an address. If nothing has bound the port, that is the
// machine's first place, which refuses the connection unless it has begun to listen by then.
func (s *state) target(from sim.Host, address string) sim.Host {
	a := hosts.Parse(address)
	h, _ := s.table.Dial(from, a)
	return cmp.Or(h, s.table.Route(from, a))
}

// listens reports whether a member has bound the address to which a client is connecting.
func (s *state) listens(g *signal) bool {
	if s.table == nil {
		return true
	}
	c := s.client(g.Client)
	address := c.AddressOf(g.Conn)
	h, l := s.table.Dial(s.origin(g.Client, s.console.MachineOf(c.TaskOf(g.Conn))), hosts.Parse(address))
	return address == "" || h == g.to && l.Serves == hosts.Clients
}

// dialed returns the endpoints of a command.
func (w *cluster) dialed(from sim.Host, c script.Command, f script.Flags) (list []client.Endpoint, notes []msg.Text) {
	named, _ := sim.ParseHost(string(f.Endpoint))
	switch {
	case f.Endpoints != "":
	case named != 0 && named != w.remote:
		return []client.Endpoint{{Host: named}}, nil
	case isEtcdctl(c):
		f.Endpoints = defaultEndpoint
	default:
		return nil, nil
	}

	origin := w.origin(from, w.remote)
	for address := range strings.SplitSeq(string(f.Endpoints), ",") {
		if h, err := w.Host(script.Name(address)); err == nil && h.IsMember() {
			list = append(list, client.Endpoint{Host: h})
			continue
		}
		list = append(list, client.Endpoint{Host: w.target(origin, address), Name: address})
		if notes == nil && !from.IsServer() {
			notes = w.explainAddress(origin, address)
		}
	}
	return list, append(notes, w.explainMissingKeys(c)...)
}

func isEtcdctl(c script.Command) bool {
	switch c.(type) {
	case script.Call, script.Watch, script.Health, script.KeepAlive, script.Lock, script.Elect, script.CheckPerf:
		return true
	}
	return false
}

// redial looks up the addresses of a call again. Those that come from the member list lead wherever they say.
func (w *cluster) redial(from sim.Host, a *client.Ask) {
	if w.table == nil || from.IsServer() {
		return
	}
	origin := w.origin(from, w.console.MachineOf(a.Task))
	a.Endpoints = slices.Clone(a.Endpoints)
	for i, e := range a.Endpoints {
		if e.Name != "" {
			a.Endpoints[i].Host = w.target(origin, e.Name)
		}
	}
}

// explainAddress says why a connection is not going to find a client port.
func (w *cluster) explainAddress(from sim.Host, address string) []msg.Text {
	if host := hosts.Parse(address).Host; strings.HasPrefix(host, "[") && !hosts.IsIP(host) {
		return []msg.Text{msg.New("etcdctl cannot connect to %s, because current releases accept brackets only for IPv6. "+
			"If it keeps waiting, press Ctrl+C. Then run it without them", address)}
	}
	h, l := w.table.Dial(from, hosts.Parse(address))
	if h != 0 && w.hasProcess(h) {
		if l.Serves != hosts.Clients {
			return []msg.Text{msg.New("%s is not a client port. Use one of the member's --listen-client-urls", address)}
		}
		return nil
	}

	if strings.HasSuffix(hosts.Parse(address).Port, peerPort) {
		return []msg.Text{msg.New("Nothing is listening at %s", address)} // The client ports would be no help.
	}

	var listening []string
	for _, h := range w.hosts() {
		for _, l := range w.table[h].Listeners {
			if w.hasProcess(h) && l.Serves == hosts.Clients && (!l.IsLocal() || w.machineOf(h) == from) {
				listening = append(listening, l.String())
			}
		}
	}
	if listening == nil {
		return []msg.Text{msg.New("Nothing is listening at %s", address)}
	}
	return []msg.Text{msg.New("Nothing is listening at %s. Members listen at %s", address, strings.Join(listening, ","))}
}

// dialHTTP returns the member that curl reaches at an address, or 0, and describes the listener.
func (w *cluster) dialHTTP(from sim.Host, address string, a *probe.Answer) sim.Host {
	h, l := w.table.Dial(from, hosts.Parse(address))
	if h == 0 {
		a.Notes = w.explainAddress(from, address)
		return 0
	}
	a.Serves = l.Serves
	a.NoGateway = !w.machine(h).process.options.On("enable-grpc-gateway")
	return h
}

// firstToAnswer returns the first of some peers that answers a member that is starting, or nil.
func (w *cluster) firstToAnswer(t *hosts.Table, from sim.Host, peers []etcd.Site) *etcd.Member {
	for _, site := range peers {
		h := w.sites.Listening(site.PeerURLs)
		if t != nil {
			h = t.Peer(from, site.PeerURLs)
		}
		if h != 0 && h.Number() <= len(w.members) && responds(w.member(h)) && !w.net.Cut(from, h) && !w.net.Cut(h, from) {
			return w.member(h)
		}
	}
	return nil
}

// trustingPeers returns the peers that do not reject the handshake of a process that is starting. The others log it.
func (w *cluster) trustingPeers(t *hosts.Table, p *process, peers []etcd.Site) (list []etcd.Site, rejected string) {
	for _, site := range peers {
		h := w.tryPeer(t, p, site.PeerURLs)
		if h.Result == nil || passed(h.Result) {
			list = append(list, site)
			continue
		}
		w.logRejection(w.now, t.Peer(p.files.machine, h.Address), hosts.Peers, h.Result)
		rejected = `Get "` + h.Address + `/members": ` + h.Result.Client.Error
	}
	return list, rejected
}

// asked returns the first running member among some endpoints, or nil. A member ID means a member of its cluster.
func (w *cluster) asked(endpoints []client.Endpoint) *etcd.Member {
	for _, e := range endpoints {
		if w.table != nil && e.Host != 0 && w.member(e.Host).Up() {
			return w.member(e.Host)
		}
	}
	return nil
}

// aimPrograms points the simulator's own programs, such as load, at the members that have started.
func (w *cluster) aimPrograms() {
	var list []client.Endpoint
	for _, h := range w.hosts() {
		if m := w.member(h); m.Incarnation() > 0 && !w.observer.Outside(m) && !m.Removed() {
			list = append(list, client.Endpoint{Host: h})
		}
	}
	for _, c := range w.clients {
		if list != nil {
			c.Use(list)
		}
	}
}
