package kubernetes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
)

// Command is the latest kubectl command.
type Command struct {
	Line, Output    string
	Client, Server  string
	Waited          sim.Time
	Running, Failed bool
	Traced          bool // the Trace is about it
	Latest          bool // no other command has followed it
}

func latestCommand(w *world.World, t *tracer) Command {
	const maxSearched, maxOutputBytes = 64, 300
	c := Command{Client: "c1", Server: "a1"}
	for i, done := range slices.Backward(w.Commanded()) {
		if !usesKubectl(done.Command) {
			continue
		}
		c.Line, c.Waited, c.Traced = readings.Key(kubectlLine(done.Command)), w.Now()-done.At, t.commands == i+1
		var forgiven bool // A script lets the command fail, which hides its exit code.
		c.Line, forgiven = strings.CutSuffix(c.Line, " || true")
		c.Latest = i+1 == len(w.Commanded())
		printed := w.Console().Printed()
		oldest := max(printed.First(), printed.Len()-maxSearched)
		for k := printed.Len() - 1; k >= oldest && printed.Ref(k).At >= done.At; k-- {
			if p := printed.Ref(k); p.Command != nil && p.Command.String() == done.Command.String() && c.Output == "" {
				stdout, stderr, exit := p.Text()
				line, _, _ := strings.Cut(strings.TrimSpace(stderr+stdout), "\n")
				c.Output = strings.Join(strings.Fields(line[:min(len(line), maxOutputBytes)]), " ")
				c.Failed = c.Failed || exit != 0 || forgiven && stderr != ""
				c.Client = p.Client.String()
				if p.Server != 0 {
					c.Server = p.Server.String()
				}
			}
		}
		break
	}
	for _, client := range w.Clients() {
		for _, p := range w.Console().Programs(client.Host) {
			if strings.HasPrefix(p.Name, "kubectl") && c.Output == "" {
				c.Running, c.Client, c.Server = true, client.Host.String(), p.Server.String()
			}
		}
	}
	return c
}

// Server is what an API server does with etcd.
type Server struct {
	Members  []string // that it uses
	Watched  string   // the one that its watches are on
	CutOff   bool     // the network blocks its watch on pods
	Writing  string   // the key of its oldest write that has no outcome
	Waiting  bool     // for any response from etcd
	Dialing  bool     // a request waits for a connection
	Cached   int      // events in its caches of Deployments, ReplicaSets and pods
	Revision int64    // the newest in those caches
}

func servers(w *world.World) (list []Server) {
	for i, h := range inspect.Servers(w) {
		v := Server{CutOff: inspect.IsCacheCutOff(w, h, kubeapi.Pods)}
		for _, e := range w.Console().Endpoints(h) {
			v.Members = append(v.Members, e.Host.String())
		}
		caller := w.Callers()[len(w.Clients())+i]
		for _, op := range caller.Open() {
			if op.Endpoint == 0 {
				v.Dialing = true
				continue
			}
			v.Waiting = true
			v.Writing = cmp.Or(v.Writing, readings.Key(strings.TrimPrefix(writtenKey(op.Request.Call), "/registry/")))
		}
		if len(v.Members) == 1 {
			v.Watched = v.Members[0]
		}
		for _, watch := range caller.Watches() {
			if watch.Created && !watch.Ended {
				v.Watched = watch.Endpoint.String()
			}
		}
		if s, _ := w.Console().Server(h); s.Running() {
			for _, r := range [...]kubeapi.Resource{kubeapi.Deployments, kubeapi.ReplicaSets, kubeapi.Pods} {
				v.Cached, v.Revision = v.Cached+s.Cache(r).Ring().Len, max(v.Revision, s.Cache(r).Version())
			}
		}
		list = append(list, v)
	}
	return list
}

// writtenKey returns the key that one of the API server's transactions changes, or "".
func writtenKey(call api.Call) string {
	txn, _ := call.(api.Txn)
	for _, op := range txn.Success {
		switch op := op.(type) {
		case api.Put:
			return op.Key
		case api.DeleteRange:
			return op.Key
		}
	}
	return ""
}

// Store is a member's disk, and what its store has for the key that the command wrote.
type Store struct{ Trouble, Value string }

func stores(w *world.World, key string) []Store {
	list := make([]Store, len(w.Members()))
	for i, m := range w.Members() {
		s, name := &list[i], readings.LastSegment(key)
		s.Trouble = readings.DiskTrouble(w, m)
		if !m.Up() {
			continue
		}
		kv, found, _ := m.Store().Get(key, 0) // The current revision can always be read.
		switch n, scales := replicas(kv.Value); {
		case key == "":
			s.Value = tr.N(m.Store().Len(), "%s key", "%s keys", tr.Grouped(int64(m.Store().Len())))
		case !found:
			s.Value = tr.T("%s: absent", name)
		case scales:
			s.Value = tr.N(n, "%s: %d replica", "%s: %d replicas", name, n)
		default:
			s.Value = tr.T("%s: stored", name)
		}
	}
	return list
}

// Component is a controller manager, a scheduler or a kubelet that has been started.
type Component struct {
	Part           Part
	Nodes          []string
	Client, Server string
	Link           inspect.Link // Canceled: its process has ended
	Own            console.Link // the part of Link that it does not share with its client
	Which          string       // the arguments that name it in a command
	Start          string       // the command that starts another like it, without --server
	Repair         string       // the command that resumes or restarts it
	LacksLease     bool         // it has lost its leader election Lease, or has yet to get it

	number uint32
}

var partNamed = map[string]Part{actors.Manager.String(): Manager, actors.Scheduler.String(): Scheduler,
	actors.Kubelet.String(): Kubelet}

// components returns the active ones first, then standbys, then those that have ended and have no replacement.
func components(w *world.World) (list []Component) {
	var standbys []Component
	for _, client := range w.Clients() {
		h := client.Host
		programs := slices.DeleteFunc(w.Console().Programs(h), func(p console.Program) bool {
			return partNamed[p.Name] == Kubectl
		})
		for i, x := range w.Console().Controllers(h) {
			which := " " + text.Decimal(x.ID) + " --client " + h.String()
			c := Component{Part: partNamed[x.Kind().String()], Nodes: x.Nodes(), Client: h.String(), Server: x.Server.String(),
				Own: x.Link, Which: which, Start: startCommand(w, x, h), number: programs[i].Number}
			c.Link, _ = inspect.Connection(w, h, x.Server, []sim.Host{x.Server})
			c.Link = c.Link.With(x.Link)
			c.LacksLease = !x.Works()
			if x.Paused {
				c.Link, c.Repair = inspect.Paused, "controller resume"+which
			}
			if x.Works() && c.Link <= inspect.Slow {
				list = append(list, c)
			} else {
				standbys = append(standbys, c)
			}
		}
	}
	list = append(list, standbys...)
	ended := func(part Part, nodes string, start script.Command) {
		if names := strings.Split(nodes, ","); find(list, part, names[0]) == nil {
			list = append(list, Component{Part: part, Nodes: names, Link: inspect.Canceled, Repair: start.String()})
		}
	}
	for _, done := range slices.Backward(w.Commanded()) {
		switch c := done.Command.(type) {
		case script.ControllerAdd:
			ended(partNamed[c.Kind], c.Nodes, c)
		case script.ControlPlaneStart:
			for part := Manager; part < parts; part++ {
				ended(part, script.Nodes, script.ControlPlaneStart{Reports: c.Reports})
			}
		}
	}
	return list
}

func startCommand(w *world.World, x *console.Controller, client sim.Host) string {
	start := script.ControllerAdd{Kind: x.Kind().String(), Nodes: cmp.Or(strings.Join(x.Nodes(), ","), script.Nodes)}
	start.Elect = script.Elects(start.Kind)
	start.Reports = script.DefaultReports(start.Kind)
	for _, done := range w.Commanded() {
		switch c := done.Command.(type) {
		case script.ControllerAdd:
			if c.Kind == start.Kind && c.Nodes == start.Nodes {
				start = c
			}
		case script.ControlPlaneStart:
			start.Reports = script.Reports(x.Kind().Reportable(actors.Reports(c.Reports)))
		}
	}
	start.Flagged = script.Flagged{Client: script.Name(client.String())}
	return start.String()
}

// find returns the component for a part, or nil. A kubelet has to be that of a node, unless the node is "".
func find(list []Component, part Part, node string) *Component {
	for i := range list {
		if c := &list[i]; c.Part == part && (part != Kubelet || node == "" || slices.Contains(c.Nodes, node)) {
			return c
		}
	}
	return nil
}

// trouble says what keeps a component from its work, or returns "". C may be nil.
func (c *Component) trouble() string {
	if c == nil {
		return tr.T("not started")
	}
	return [...]string{inspect.Slow: tr.T("slow network"), inspect.Paused: tr.T("paused"),
		inspect.Offline:  tr.T("cut off"),
		inspect.Canceled: tr.T("down")}[c.Link]
}

// Flight is a message on its way between two parts of the picture.
type Flight struct {
	ID       uint64
	From, To string
}

// cardOf names the card of a part, as an end of a wire.
func cardOf(part Part, node string) string {
	return [...]string{Kubectl: "kubectl", Manager: "controller manager", Scheduler: "scheduler",
		Kubelet: "node " + node}[part]
}

// flights replaces the client at either end of a message with the program that it is from or for.
func (m *Model) flights(w *world.World, pace view.Pace) (list []Flight) {
	const maxRate = 10 * sim.Second // of playback, at which messages are still drawn
	const maxFlights = 100
	if pace.Rate > int64(maxRate) {
		return nil
	}
	for _, flight := range w.InFlight() {
		f := Flight{flight.ID, flight.From.String(), flight.To.String()}
		switch p := flight.Payload.(type) {
		case *kubeapi.Request:
			f.From = m.program(w, flight.From, p.ID)
		case *kubeapi.Response:
			f.To = m.program(w, flight.To, p.ID)
		case *kubeapi.Frame:
			f.To = m.program(w, flight.To, p.ID)
		}
		list = append(list, f)
		if len(list) == maxFlights {
			break
		}
	}
	return list
}

// program returns the card of the program that a request belongs to, or "" if it has none of its own.
func (m *Model) program(w *world.World, h sim.Host, request uint64) string {
	number := uint32(request >> 32) // The upper half of a request's ID is its program's number.
	for i := range m.Components {
		if c := &m.Components[i]; c.number == number {
			if len(c.Nodes) == 1 {
				return cardOf(c.Part, c.Nodes[0])
			}
			return cardOf(c.Part, "")
		}
	}
	for _, p := range w.Console().Programs(h) {
		if p.Number == number && strings.HasPrefix(p.Name, "kubectl") {
			return cardOf(Kubectl, "")
		}
	}
	return ""
}
