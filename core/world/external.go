package world

import (
	"errors"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/filler"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Real programs act through script.RPC commands. Those leave no record of their own, and no mark on the timeline: the
// client's event is the first cause of what follows, as it is for the requests of a load.

// Serve passes everything that reaches real programs to a function, which must not use the world. From now on the world
// keeps as little history as it can, and none of their commands. A replay needs a copy of those, and has the same hash.
func (w *World) Serve(deliver func(client.Delivery)) {
	w.deliveries = deliver
	w.observer.SkipRealRequests()
	for w.Thin() {
	}
}

// HasRealAPIServer reports whether a real Kubernetes API server has used the cluster.
func (w *World) HasRealAPIServer() bool { return w.hasRealServer }

func writesKubernetesObject(call api.Call) bool {
	txn, isTxn := call.(api.Txn)
	if !isTxn || len(txn.Success) == 0 {
		return false
	}
	put, isPut := txn.Success[0].(api.Put)
	return isPut && strings.HasPrefix(put.Value, kubeapi.ProtobufPrefix)
}

func (w *World) commandRPC(c script.RPC) error {
	clientNumber, isClient := c.Client.Client()
	memberNumber, isMember := c.Member.Member()
	if !isClient || clientNumber > w.cfg.Clients || !isMember || memberNumber > len(w.members) || w.table != nil {
		return refuse("this run has no connection from %s to %s for real programs", c.Client, c.Member)
	}
	from, member := sim.Client(clientNumber), sim.Member(memberNumber)
	to := client.Link{Member: member, Incarnation: w.member(member).Incarnation(), Local: c.Local}

	switch c.Method {
	case script.RPCHeld: // Only a Witness needs to know.
		return nil
	case script.RPCRenew:
		w.client(from).OpenRenewal(c.ID, to)
		return nil
	case script.RPCCancel:
		return w.cancelRPC(from, c)
	case script.RPCSend, script.RPCStall, script.RPCRead:
		return w.useStream(from, c)
	case api.MethodWatch.Row().RPC:
		return w.openStream(from, to, c)
	}
	return w.forward(from, to, c)
}

// isLocal reports whether a packet stays inside its member, although it is drawn between that and a client.
func (s *state) isLocal(p *journal.Packet) bool {
	return client.IsLocal(p.Conn) || p.To.IsClient() && s.client(p.To).ReceivesLocally(p.Payload)
}

func credentialsOf(c script.RPC) *etcd.Credentials {
	if c.Token == "" {
		return nil
	}
	return &etcd.Credentials{Token: c.Token}
}

func (w *World) forward(from sim.Host, to client.Link, c script.RPC) error {
	if filler.HasMarker(c.Message) {
		return errors.New("the request contains a byte sequence that the simulator reserves for generated values")
	}
	received, err := api.DecodeRequest(c.Method, []byte(c.Message))
	if err != nil {
		return err
	}
	call, err := w.resolveRPC(to.Member, c, received)
	if err != nil {
		return err
	}

	w.hasRealServer = w.hasRealServer || writesKubernetesObject(call)
	w.requests++
	req := &etcd.Request{
		ID:            w.requests,
		Client:        from,
		Call:          w.twins.ShareValue(call),
		RequireLeader: c.RequireLeader,
		OpenStream:    c.Continued,
		Credentials:   credentialsOf(c),
	}
	if c.Timeout > 0 {
		req.Deadline = w.now + c.Timeout
	}
	after := w.observer.History().Len()
	w.atClient(from, func(at *client.Client, out *client.Output) { at.Forward(w.now, c.ID, req, to, after, out) })
	return nil
}

// resolveRPC puts the simulator's own numbers for members into a call.
func (w *World) resolveRPC(asked sim.Host, c script.RPC, r api.Received) (api.Call, error) {
	switch call := r.Call.(type) {
	case api.MemberAdd:
		return w.resolveAdd(c, call)
	case api.MemberUpdate:
		if call.PeerURL == "" { // It would mean the machine's own address.
			return nil, errors.New(api.ErrMemberURLs)
		}
	case api.Alarm:
		call.Member = w.identify(asked, r.MemberID)
		if call.Member == 0 && r.MemberID != 0 {
			return nil, errors.New("alarms of members that the cluster never had are not simulated")
		}
		return call, nil
	case api.Auth:
		if call.Secret != "" {
			return nil, errors.New("hashed passwords are not simulated. Send the password itself")
		}
	}
	if _, names := api.Subject(r.Call); !names {
		return r.Call, nil
	}
	call, _ := w.observer.ResolveAt(w.member(asked), w.members, script.Call{Call: r.Call, ID: r.MemberID})
	return call, nil
}

func (w *World) resolveAdd(c script.RPC, add api.MemberAdd) (api.Call, error) {
	urls, wrong := etcd.ParseURLs(add.PeerURL)
	if add.PeerURL == "" || wrong != "" {
		return nil, errors.New(api.ErrMemberURLs)
	}
	site := etcd.Site{PeerURLs: urls}
	machine := w.machineFor(site)
	if w.awaitsAnother(machine, site) && len(w.members) < sim.MaxMembers {
		machine = sim.Member(len(w.members) + 1)
	}
	add.Member = api.Member(machine)
	return add, w.prepareMachine(int(add.Member), site, script.Flags{Client: c.Client})
}

// awaitsAnother reports whether a machine was set up for a member with other URLs, whose addition may still commit.
func (w *World) awaitsAnother(machine sim.Host, site etcd.Site) bool {
	return machine.Number() > w.cfg.Members && machine.Number() <= len(w.members) &&
		w.member(machine).Incarnation() == 0 && w.sites.Given(machine).PeerURLs != site.PeerURLs
}

func (w *World) cancelRPC(from sim.Host, c script.RPC) error {
	found := false
	w.atClient(from, func(at *client.Client, out *client.Output) { found = at.CancelExternal(w.now, c.ID, out) })
	if !found {
		return refuse("%v has no open request %d", from, c.ID)
	}
	return nil
}

func (w *World) openStream(from sim.Host, to client.Link, c script.RPC) error {
	if w.client(from).HasStream(c.ID) {
		return refuse("%v already has a request %d", from, c.ID)
	}
	options := watch.StreamOptions{RequireLeader: c.RequireLeader}
	w.atClient(from, func(at *client.Client, out *client.Output) {
		at.OpenStream(c.ID, to, options, credentialsOf(c), out)
	})
	return nil
}

func (w *World) useStream(from sim.Host, c script.RPC) error {
	if !w.client(from).HasStream(c.ID) {
		return refuse("%v has no open request %d", from, c.ID)
	}
	request, ok := watch.DecodeRequest([]byte(c.Message))
	if !ok {
		return api.ErrRequest
	}

	w.atClient(from, func(at *client.Client, out *client.Output) {
		if c.Method != script.RPCSend {
			at.StallStream(c.ID, c.Method == script.RPCStall, out)
		} else if request != nil {
			at.SendOnStream(w.now, c.ID, request, out)
		}
	})
	return nil
}
