package world

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/sim"
)

// metricsPort is where kubeadm makes members serve health checks and metrics (--listen-metrics-urls).
const metricsPort = "2381"

// Probe answers a question of a program on a client.
func (v clusterView) Probe(client sim.Host, q *probe.Question) *probe.Answer {
	w, a := v.w, &probe.Answer{Now: v.w.now}
	at := w.placeOf(client, cmp.Or(sim.Member(q.Member), w.remote))
	h := cmp.Or(sim.Member(q.Member), at.host)
	switch q.Topic {
	case probe.Logs:
		a.Lines, a.Start = w.Logs(h), w.member(h).Incarnation()
		if w.machine(h).pods[kubeadm.Etcd].spec != nil || q.Name == kubeadm.APIServer.String() {
			a.Lines, a.Start = w.containerLog(h, q.Name)
		}
	case probe.Files, probe.Read:
		w.list(q, at, a)
	case probe.Make, probe.Remove, probe.Move, probe.Copy, probe.Write, probe.Append, probe.Receive:
		before := w.machine(at.host).kubelet
		a.Refusal = w.changeFiles(q, at)
		if a.Refusal == nil && before != nil {
			a.Notes = w.notesOnChange(at.host, before, q)
		}
	case probe.Connect:
		w.connect(client, at, q, a)
		if w.table != nil && !a.Refused && !a.Hangs {
			w.acceptCurl(client, at.host, q, a)
		}
	case probe.Identify:
		a.Member = int(w.identify(h, q.ID))
	case probe.Get:
		var out etcd.Output
		reads := &q.Reads
		if !q.Tried {
			reads = nil
		}
		a.Refused = !w.member(h).Up()
		if !a.Refused {
			a.Response = w.member(h).ServeHTTP(w.now, q.Path, reads, &out)
			w.keepLogs(h, &out, 0)
		}
	case probe.Start:
		if _, replaced := w.replacement(w.member(h), h); replaced {
			a.DataDir = w.Directory(h)
		}
		a.Failure, a.Timeout = w.startFailure(h), w.machine(h).up-w.now+1
	case probe.Machine:
		w.findMember(q.Options, h, a)
	case probe.Launch:
		w.launch(q, at, a)
	case probe.Follow:
		w.follow(q, a)
	case probe.Processes:
		a.Processes = w.processes(at.host)
		a.Hostname = w.hostname(at.host)
		a.IsNode = w.machine(at.host).kubelet != nil
		a.IP = w.ownIP(at.host)
	case probe.StaticPods:
		a.StaticPods = w.staticPods()
		a.Notes = w.cautions()
	case probe.AdminLogin:
		a.Admin = w.adminAccess(at.host, q.Sender)
	case probe.Kill:
		a.Refused = !w.signal(at.host, q.PID, q.Name)
	case probe.Systemctl:
		a.Unit, a.Refusal = w.systemctl(at.host, q.Text, q.Name)
	case probe.Login:
		h, a.Notes = w.logIn(at.host, q.Name)
		a.Member = h.Number()
	}
	return a
}

// resolveHTTP is dialHTTP for a run without hosts=, where the port says what is served.
func (r resolver) resolveHTTP(a address) (sim.Host, hosts.Service) {
	if h := r.resolve(a); h != 0 {
		return h, hosts.Clients
	}
	switch a.port {
	case metricsPort:
		return r.owner(a.host), hosts.Metrics
	case peerPort:
		return r.owner(a.host), hosts.Peers
	}
	return 0, hosts.Clients
}

func (w *cluster) connect(from sim.Host, at place, q *probe.Question, a *probe.Answer) {
	if at.remote {
		from = at.host
	}
	address := q.Address
	var h sim.Host
	if w.table != nil {
		h = w.dialHTTP(at.host, address, a)
	} else {
		h = resolver{w: w, local: at.host}.vetCurl(q, a)
	}
	if a.Refusal != nil || a.CurlExit != 0 {
		return
	}
	a.Member = h.Number()
	if h == 0 {
		a.Refused = true
		return
	}
	m := w.member(h)
	cut := parseAddress(address).host != loopback && from != h && (w.net.Cut(from, h) || w.net.Cut(h, from))
	a.Unreachable = cut
	a.AuthEnabled = m.Up() && m.Auth().Enabled()
	unready := !m.Serving() && a.Serves == hosts.Clients // The other ports do not wait for a quorum.
	isClosed := !m.Up() || m.Stopping() && a.Serves == hosts.Clients
	a.Refused, a.Hangs, a.Timeout = !cut && isClosed, cut || m.Paused() || unready, m.Config().RequestTimeout()
}
