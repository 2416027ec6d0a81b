package world

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Console returns what was typed at the clients, what comes of it, and the API servers. It is for looking.
func (w *World) Console() *console.Console { return &w.console }

// commandClient gives a command to the client that it is for.
func (w *World) commandClient(c script.Command) error {
	f, ok := w.console.Takes(c)
	if !ok {
		return refuse("%q is not supported here", c)
	}
	h, _, err := w.asks(f)
	if err != nil {
		return err
	}
	etcdctl, err := w.loadEtcdctl(h, c, f)
	if err := cmp.Or(vetSyntax(c, f), err); err != nil {
		w.given(c)
		w.printUtility(h, c, f, failedLoad(err))
		return nil
	}
	to, _ := w.endpoints(h, f) // asks has checked them
	g := console.Given{Command: c, Endpoints: to.endpoints}
	if w.table != nil {
		g.Endpoints, g.Notes = w.dialed(h, c, f)
		g.Notes = append(g.Notes, w.explainTLS(h, etcdctl, &g)...)
	} else {
		var failure *console.Result
		g.Notes, failure = w.vetCommand(h, c, f, to)
		if failure != nil { // It is printed and not returned, so that a shell's || and a stored run go on.
			w.given(c)
			w.printUtility(h, c, f, *failure)
			return nil
		}
	}
	if call, ok := c.(script.Call); ok {
		if save, saves := call.Call.(api.Snapshot); saves && !w.files.HasRoomFor(w.absolute(save.File)) {
			return refuse("keeping more than %d backups is not simulated. Save this one over an earlier file",
				files.BackupsMost)
		}
		if _, adds := call.Call.(api.MemberAdd); adds && call.Name != "" && w.table == nil {
			g.Notes = append(g.Notes, msg.New("Once it is added, start the new member with: restart %s", call.Name))
		}
		g.Notes = append(g.Notes, w.siteNote(call)...)
		g.Call, g.Member = w.observer.ResolveAt(w.asked(g.Endpoints), w.members, call)
	}
	in := w.consoleIn(h)
	in.Cause, in.Record = in.Record, in.Record+1 // the command itself is recorded first
	out, err := w.console.Command(in, g)
	if err != nil {
		return msg.Wrap(ErrCommand, msg.Of(err))
	}
	if etcdctl != nil {
		w.addCaller(caller{host: h, task: w.console.Commands(), dialer: *etcdctl})
	}
	w.given(c)
	w.carryOutConsole(h, &out)
	return nil
}

// commandServer sets up the machine of one more API server.
func (w *World) commandServer(c script.ServerAdd) error {
	if w.servers == sim.MaxServers {
		return refuse("a run can have at most %d API servers", w.servers)
	}
	w.servers++
	at := client.New(sim.Server(w.servers), w.firstMembers(), w.cfg.Seed)
	at.Sites = w.sites
	w.clients = append(w.clients[:len(w.clients):len(w.clients)], at)

	before := w.net.Network
	w.net.settle(at.Host, w.siteForNewServer(at, c))
	err := w.commandClient(c)
	if err != nil {
		w.servers, w.clients = w.servers-1, w.clients[:len(w.clients)-1]
		w.net.Network = before
	}
	return err
}

// printUtility prints what a command of etcdutl has come to.
func (w *World) printUtility(h sim.Host, c script.Command, f script.Flags, r console.Result) {
	out := w.console.Utility(w.consoleIn(h), c, f, r)
	w.carryOutConsole(h, &out)
}

func (w *World) consoleIn(h sim.Host) console.In {
	return console.In{Now: w.now, Seed: w.cfg.Seed, Client: w.client(h), Request: w.requests + 1,
		Record: w.journal.Next(), Cause: w.cause, Cluster: clusterView{w}, Version: w.cfg.Version, Machine: w.remote,
		Home: w.home()}
}

// beside reports whether something goes between two hosts of which none is a member's: what it says is the console's.
func beside(from, to sim.Host) bool { return !from.IsMember() && !to.IsMember() }

// toConsole hands over what has come to a host for one of its programs.
func (w *World) toConsole(h sim.Host, a console.Arrival) {
	out := w.console.Arrived(w.consoleIn(h), a)
	w.carryOutConsole(h, &out)
}

// consoleDue is an instant that something at a client waited for.
func (w *World) consoleDue(e *event) {
	out := w.console.Wake(w.consoleIn(e.host), console.Wake{At: w.now, Client: e.host, Kind: e.timer,
		Owner: e.wake.Incarnation, Clock: e.ok, Ref: e.cause})
	w.carryOutConsole(e.host, &out)
}

// carryOutConsole does what the console's output asks for.
func (w *World) carryOutConsole(h sim.Host, out *console.Output) {
	if out.Cause != 0 {
		w.cause = out.Cause
	}
	w.runDeferred()
	for i := 0; i < len(out.Steps); i++ {
		switch s := out.Steps[i].(type) {
		case *console.Wake:
			e := event{kind: evConsole, host: s.Client, timer: s.Kind, ok: s.Clock, cause: s.Ref}
			if e.wake.Incarnation = s.Owner; s.Caused {
				e.cause = w.cause
			}
			w.queue.Push(w.paused.Due(s.At, w.now), e)
		case *console.Ask:
			w.carry(h, client.Ask(*s))
		case console.Learned:
			w.judged(w.observer.Learned(w.moment(), s.View))
		case *console.Network:
			w.carryOut(h, (*sim.Output)(s))
		case console.Act:
			w.atClient(h, func(c *client.Client, out *client.Output) { s(c, w.now, out) })
		case console.Log:
			printed := client.Event{Kind: client.Printed, Text: s.Text, Code: s.Code}
			w.record(journal.Record{Kind: journal.AtClient, Where: h, Rule: s.Rule, Client: &printed})
		case *console.Carry:
			w.remote = s.Machine
			w.starting = s.Caller
			err := w.command(s.Command)
			w.remote = 0
			w.starting = nil
			next := w.console.Carried(w.consoleIn(h), s, err)
			w.runDeferred()
			out, i = &next, -1 // it was the last step
		}
	}
}
