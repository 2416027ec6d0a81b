package world

import (
	"cmp"
	"errors"
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The handshakes of etcdctl, curl and a node's API server. The simulator's own commands and programs, such as load or a
// put with neither the word etcdctl nor a TLS flag, have no files and skip them.

// caller is a running etcdctl or API server, with the TLS configuration that it has loaded.
type caller struct {
	host   sim.Host
	task   uint64 // etcdctl's command; 0 for an API server
	dialer dialer
}

// to returns how a client of etcd connects if its first endpoint is this one. That decides for all the others.
func (d dialer) to(endpoint string) dialer {
	d.tls = d.config.UseTLS(endpoint)
	return d
}

// dialerOf returns the dialer of a program on a machine, before it has loaded its files.
func (w *cluster) dialerOf(c *probe.Caller, machine sim.Host) dialer {
	return dialer{config: &handshake.Config{Flags: c.TLS}, files: fileView{machine: machine, dir: c.Dir, pod: c.Pod}}
}

// addCaller keeps a caller, and forgets those that have exited.
func (w *cluster) addCaller(c caller) {
	w.callers = slices.DeleteFunc(slices.Clone(w.callers), func(old caller) bool {
		if old.host.IsServer() {
			return old.host == c.host
		}
		return !w.console.Runs(old.task)
	})
	w.callers = append(w.callers, c)
}

// etcdctlCaller returns the etcdctl that is starting, or nil for one of the simulator's own commands.
func (w *World) etcdctlCaller(h sim.Host, f script.Flags) *probe.Caller {
	if w.starting != nil || f.TLS == (handshake.Flags{}) {
		return w.starting
	}
	dir, _ := w.console.Vars(h).Get("PWD") // A script's plain line does not go through the shell.
	return &probe.Caller{TLS: f.TLS, Dir: cmp.Or(dir, w.home())}
}

// loadEtcdctl reads the files of the etcdctl that is starting on a machine. It returns nil for any other command.
func (w *World) loadEtcdctl(h sim.Host, c script.Command, f script.Flags) (*dialer, error) {
	caller := w.etcdctlCaller(h, f)
	if w.table == nil || caller == nil || !isEtcdctl(c) {
		return nil, nil
	}
	d := w.dialerOf(caller, w.placeOf(h, w.remote).host)
	return &d, d.config.Load(w.reader(d.files))
}

// failedLoad is how etcdctl exits if it cannot use its files.
func failedLoad(err error) console.Result {
	if refusal, is := errors.AsType[*unsupported.Error](err); is {
		return console.Result{Failure: refusal.What, Instead: refusal.Instead}
	}
	return console.Result{Failure: err.Error(), BadArgs: true}
}

// accept makes the handshake of a connection that a member is about to answer. It returns the client's error, or "".
func (w *cluster) accept(member sim.Host, s *sim.Signal) string {
	c := w.client(s.Client)
	address := c.AddressOf(s.Conn)
	i := slices.IndexFunc(w.callers, func(x caller) bool {
		return x.host == s.Client && (x.host.IsServer() || x.task == c.TaskOf(s.Conn))
	})
	if w.compacting && s.Client.IsClient() && c.ProgramOf(s.Conn) == client.APIServer {
		c.Identify(s.Conn, w.userOfAPIServers())
	}
	if i < 0 || address == "" {
		return ""
	}

	h := Handshake{From: s.Client, To: member, Program: "etcdctl", Address: address, conn: s.Conn,
		dialer: w.callers[i].dialer.to(c.FirstEndpointOf(s.Conn))}
	h.Result = w.shakeHands(h.dialer, address)
	if h.Result == nil {
		return ""
	}
	if s.Client.IsServer() {
		h.Program = kubeadm.APIServer.String()
	}
	w.remember(h)
	w.logRejection(w.now, member, hosts.Clients, h.Result)
	c.Identify(s.Conn, w.userOf(member, h.Result))
	return h.Result.Client.Error
}

// userOf returns the user name that a member takes from a client's certificate, or "".
func (w *cluster) userOf(member sim.Host, r *handshake.Result) string {
	if c := r.Verified(); c != nil && w.machine(member).process.tls[hosts.Clients].ClientAuth {
		return c.Subject.CommonName
	}
	return ""
}

// userOfAPIServers returns the user of the API server that has connected last. Their compactor runs on a client.
func (w *cluster) userOfAPIServers() string {
	for _, h := range slices.Backward(w.handshakes) {
		if h.From.IsServer() && passed(h.Result) && w.machine(h.To).process != nil {
			return w.userOf(h.To, h.Result)
		}
	}
	return ""
}

// lastRejected reports whether the latest handshake of a client or an API server with a member has failed.
func (s *state) lastRejected(from, to sim.Host) bool {
	for _, h := range slices.Backward(s.handshakes) {
		if h.From == from && h.To == to {
			return !passed(h.Result)
		}
	}
	return false
}

// acceptCurl makes curl's handshake with the member that it has reached.
func (w *cluster) acceptCurl(client, machine sim.Host, q *probe.Question, a *probe.Answer) {
	d := w.dialerOf(q.Caller, machine)
	d.protocol = handshake.Curl
	d.tls = q.Caller.TLS.Forced
	if exit, err := d.config.LoadForCurl(w.reader(d.files)); d.tls && err != nil {
		a.Refusal, _ = errors.AsType[*unsupported.Error](err)
		a.CurlExit = exit
		a.Failure = err.Error()
		return
	}

	member := sim.Member(a.Member)
	r := w.shakeHands(d, q.Address)
	w.remember(Handshake{From: client, To: member, Program: "curl", Address: q.Address, Result: r, dialer: d})
	w.logRejection(w.now, member, a.Serves, r)
	a.CommonName = w.userOf(member, r)
	a.CurlExit = r.CurlExit
	a.Failure = r.Client.Error
	a.Notes = append(a.Notes, w.explainHandshake(r, machine, q.Address)...)
	if passed(r) && r.Server.TLS && a.Serves == hosts.Clients && q.Gateway && !a.NoGateway {
		w.acceptGateway(member, q.Address, a)
	}
}

// explainTLS says why a command's handshake is going to fail, or that it makes none. Real clients only say so when they
// time out, and watch or snapshot save never do.
func (w *cluster) explainTLS(h sim.Host, d *dialer, g *console.Given) []msg.Text {
	if !isEtcdctl(g.Command) || w.starting != nil && w.starting.HealthCheck {
		return nil
	}
	machine := w.placeOf(h, w.remote).host
	for _, e := range g.Endpoints {
		if d == nil || e.Name == "" {
			if w.table.ServesClientsOverTLS(e.Host) {
				return []msg.Text{msg.New("This command skipped the certificate checks. " +
					"They apply when you type etcdctl and reach a member at its address")}
			}
			continue
		}
		r := w.shakeHands(d.to(cmp.Or(g.Endpoints[0].Name, e.Name)), e.Name)
		if r != nil && !passed(r) && w.member(e.Host).Serving() { // Until then, it does not even answer.
			return w.explainHandshake(r, machine, e.Name)
		}
	}
	return nil
}

const (
	etcdPKI      = kubeadm.PKIDir + "/etcd"
	kubeadmFlags = "--cacert " + etcdPKI + "/ca.crt --cert " + etcdPKI + "/server.crt --key " + etcdPKI + "/server.key"
)

func (w *cluster) explainHandshake(r *handshake.Result, machine sim.Host, address string) []msg.Text {
	lacksFlags := r.Client.CertFile == "" || r.Client.CAFile == "" && r.Client.Verifies
	var note msg.Text
	switch {
	case passed(r):
		return nil
	case !r.Server.TLS:
		note = msg.New("%s does not use TLS. Connect with http://", hosts.Parse(address).String())
	case lacksFlags && w.machine(machine).kubelet != nil:
		note = msg.New("kubeadm's etcd requires https and these flags: %s", kubeadmFlags)
	case !r.Client.TLS:
		note = msg.New("%s uses TLS. Connect with https:// and --cacert", hosts.Parse(address).String())
	default:
		note = msg.New("The TLS handshake with %s fails. The Certificates view shows why", address)
	}
	return []msg.Text{note}
}
