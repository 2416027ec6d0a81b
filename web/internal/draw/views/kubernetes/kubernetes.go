// Package kubernetes is the Kubernetes view. It follows the latest kubectl command through the API server, each
// member's log, disk and store, the watch cache, the controllers and the kubelets, until a pod runs.
package kubernetes

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/cluster"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the Kubernetes view.
var View = viewdef.View{ID: "kubernetes", Title: tr.Mark("Kubernetes"), Tables: []string{"kubernetes"}, Pace: 50,
	Flows: true, Concerns: concerns, New: func() viewdef.Model { return &Model{} }}

func concerns(c script.Command) bool {
	switch c.(type) {
	case script.ServerAdd, script.ControlPlaneStart, script.ControllerAdd:
		return true
	}
	return usesKubectl(c)
}

func usesKubectl(c script.Command) bool {
	shell, isShell := c.(script.Shell)
	_, is := c.(script.Kubectl)
	return is || isShell && strings.Contains(shell.Text, "kubectl")
}

// kubectlLine returns the first line of a command that uses kubectl, without the manifest that it may be given.
func kubectlLine(c script.Command) string {
	text := c.String()
	if shell, is := c.(script.Shell); is {
		text = shell.Text[strings.LastIndexByte(shell.Text[:strings.Index(shell.Text, "kubectl")], '\n')+1:]
	}
	text, _, _ = strings.Cut(text, "\n")
	text, _, _ = strings.Cut(text, " <<")
	return strings.TrimSpace(text)
}

// Model is what the view shows in addition to the frame's API servers.
type Model struct {
	Stale sim.Host // an API server whose pods or deployments come from before a restore

	axis sim.Time // of a figure's steps

	Command       Command
	Servers       []Server
	Components    []Component
	Log           cluster.Model
	Stores        []Store // by member
	Flights       []Flight
	Unreported    bool     // some components write no Events or Nodes
	Member        sim.Host // whose store is read; 0 if none is running
	Nodes         []Node   // pods that have no node yet are on the one without a name
	Stored        int      // how many keys there are
	Deployment    string   // one in the default namespace, for the buttons
	Pod           string   // likewise
	Wanted, Owned int      // the pods that Deployments ask for, and those that their ReplicaSets have
	Quorum        topic.Quorum
	Stranded      []topic.Stranded
	HasRealServer bool // a real API server uses the cluster, instead of a simulated one
	Revision      int64
	Trace         Trace

	commands int   // that the run had when Nodes was read
	podsAt   int64 // the revision that Nodes was read at
	unseen   bool  // Nodes has a pod that the scheduler or its kubelet can't know about yet
	tracer   tracer
}

// Part is a component that talks to the API server.
type Part uint8

// The parts.
const (
	Kubectl Part = iota
	Manager
	Scheduler
	Kubelet
	parts
)

// Node is a machine with its pods.
type Node struct {
	Name                    string
	Pods                    []Pod // the first few
	Total, Running, Leaving int
}

// Pod is a pod.
type Pod struct {
	Name  string
	Phase string // as kubectl prints it
}

const (
	podsMost  = 6 // per node
	nodesMost = 6
	// Pods are parsed again after each change, unless the run plays and has more. Then it is after 1% of them.
	fewPods = 200
)

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, lens view.Lens) {
	m.Stale = staleServer(r.World())
	w, store := r.World(), mvcc.New()
	m.Member = 0
	if member := readings.Foremost(w); member != nil {
		store, m.Member = member.Store(), inspect.Host(w, member)
	}
	c := w.Console()
	m.Unreported = c.LacksReports(script.AllReports())
	m.Quorum, m.Revision = topic.QuorumOf(status.Of(w)), store.Revision()
	m.HasRealServer = w.HasRealAPIServer() && len(inspect.Servers(w)) == 0
	m.Stranded = nil
	if m.Quorum.Exists() {
		m.Stranded = stranded(w)
	}

	pods, _ := m.pods()
	changes, commands := max(m.Revision-m.podsAt, m.podsAt-m.Revision), len(w.Commanded())
	affordable := lens.Pace.Rate == 0 || pods <= fewPods
	muchChanged := changes*100 > int64(pods)
	if changes > 0 && (affordable || muchChanged) || commands != m.commands || m.unseen && affordable {
		m.readDeployments(store)
		m.Nodes, m.podsAt, m.commands = m.readPods(w, store), m.Revision, commands
	}

	m.Log.Project(r, view.Lens{Pace: lens.Pace})
	m.Stored, m.Trace, m.Components, m.Servers = store.Len(), m.tracer.follow(r), components(w), servers(w)
	m.Trace.Change.Holder = holder(w, m.Quorum.Leader, &m.Trace)
	m.Command, m.Stores, m.Flights = latestCommand(w, &m.tracer), stores(w, m.tracer.fullKey), m.flights(w, lens.Pace)
}

// plainName reports whether a name can go into a command as it is.
func plainName(name string) bool {
	return strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-.") == ""
}

func (m *Model) readDeployments(store *mvcc.Store) {
	m.Deployment, m.Wanted = "", 0
	prefix := kubeapi.Deployments.Prefix()
	for kv := range store.All(prefix, mvcc.PrefixEnd(prefix), 0) {
		if name, ok := strings.CutPrefix(kv.Key, prefix+"default/"); ok && m.Deployment == "" && plainName(name) {
			m.Deployment = name
		}
		n, _ := replicas(kv.Value)
		m.Wanted += n
	}
}

// replicas reads spec.replicas from a stored object.
func replicas(object string) (n int, ok bool) {
	n, err := strconv.Atoi(readings.Field(object, "replicas"))
	return n, err == nil
}

// holder returns the leader if it has a trace's write in its log, or else 0.
func holder(w *world.World, leader sim.Host, t *Trace) sim.Host {
	if leader == 0 || t.Entry == 0 {
		return 0
	}
	entry, _ := readings.EntryAt(w.Members()[leader.Number()-1], raft.Index(t.Entry))
	if id, _, err := readings.DecodeEntry(&entry); err != nil || id != t.Change.Request {
		return 0
	}
	return leader
}

// stranded returns the API servers that can use no member of the quorum.
func stranded(w *world.World) (list []topic.Stranded) {
	quorum := inspect.Connected(w)
	for _, server := range inspect.Servers(w) {
		s, served := topic.Stranded{Server: server}, false
		for _, e := range w.Console().Endpoints(server) {
			switch h := e.Host; {
			case !h.IsMember():
			case !w.Members()[h.Number()-1].Up():
				s.Down = s.Down.With(h)
			case w.Members()[h.Number()-1].Paused():
				s.Paused = s.Paused.With(h)
			case !inspect.Linked(w, server, h):
				s.Unreachable = s.Unreachable.With(h)
			case !slices.Contains(quorum, h):
				s.Isolated = s.Isolated.With(h)
			default:
				served = true
			}
		}
		if !served && s.Members() != 0 {
			list = append(list, s)
		}
	}
	return list
}

// strandedServer returns nil unless an API server is stranded.
func (m *Model) strandedServer(name string) *topic.Stranded {
	for i := range m.Stranded {
		if m.Stranded[i].Server.String() == name {
			return &m.Stranded[i]
		}
	}
	return nil
}

func (m *Model) pods() (total, running int) {
	for i := range m.Nodes {
		total, running = total+m.Nodes[i].Total, running+m.Nodes[i].Running
	}
	return total, running
}

// readPods counts the pods, and returns the nodes that have a kubelet or a pod.
func (m *Model) readPods(w *world.World, store *mvcc.Store) (list []Node) {
	m.Owned, m.Pod, m.unseen = 0, "", false
	node := func(name string) *Node {
		i := slices.IndexFunc(list, func(n Node) bool { return n.Name == name })
		if i < 0 && len(list) == nodesMost {
			list[nodesMost-1].Name = tr.T("other nodes")
			return &list[nodesMost-1]
		}
		if i < 0 {
			i, list = len(list), append(list, Node{Name: name})
		}
		return &list[i]
	}
	node("")
	for _, done := range w.Commanded() {
		names := ""
		switch c := done.Command.(type) {
		case script.ControlPlaneStart:
			names = script.Nodes
		case script.ControllerAdd:
			if c.Kind == actors.Kubelet.String() {
				names = c.Nodes
			}
		}
		for name := range strings.FieldsFuncSeq(names, func(r rune) bool { return r == ',' }) {
			node(readings.Key(name))
		}
	}

	eachPod(w, store, func(o *kubeapi.Object) {
		n, pod := node(readings.Key(o.Node)), Pod{readings.Key(o.Name), readings.Value(o.Phase)}
		if o.Phase == "Pending" && len(n.Pods) < podsMost && !isCached(w, o) {
			pod.Phase, m.unseen = tr.T("only in etcd"), true
		}
		if o.Deleting {
			pod.Phase = "Terminating"
			n.Leaving++
		} else if o.Owner.Kind == "ReplicaSet" {
			m.Owned++
		}
		if !o.Deleting && o.Namespace == "default" && plainName(o.Name) {
			m.Pod = o.Name
		}
		n.Total++
		if pod.Phase == "Running" {
			n.Running++
		}
		if len(n.Pods) < podsMost {
			n.Pods = append(n.Pods, pod)
		}
	})
	return list
}

// isCached reports whether a pod and its node have reached a watch cache. If one is down, they may have.
func isCached(w *world.World, pod *kubeapi.Object) bool {
	return slices.ContainsFunc(inspect.Servers(w), func(h sim.Host) bool {
		s, _ := w.Console().Server(h)
		if !s.Running() {
			return true
		}
		objects := s.Cache(kubeapi.Pods).Objects()
		cached := objects.Get(pod.Namespace, pod.Name)
		return cached != nil && cached.Node == pod.Node
	})
}

// eachPod visits the pods that etcd has. An API server's cache saves parsing those that it has at the same version.
func eachPod(w *world.World, store *mvcc.Store, visit func(*kubeapi.Object)) {
	var cached kubeapi.Store
	for _, h := range inspect.Servers(w) {
		if s, _ := w.Console().Server(h); s.Running() {
			cached = s.Cache(kubeapi.Pods).Objects()
		}
	}
	prefix := kubeapi.Pods.Prefix()
	for kv := range store.All(prefix, mvcc.PrefixEnd(prefix), 0) {
		namespace, name, _ := strings.Cut(kv.Key[len(prefix):], "/")
		if o := cached.Get(namespace, name); o != nil && o.Version == kv.ModRevision {
			visit(o)
		} else if o, err := kubeapi.ReadObject(kubeapi.Pods, kv.Value, kv.ModRevision); err == nil {
			visit(o)
		}
	}
}

// senderOf tells which part has made a write. They can all run on one client, so it goes by what is written.
func senderOf(r *kubeapi.Request) Part {
	switch {
	case strings.HasPrefix(r.Manager, "kubectl") || r.Sub == "scale":
		return Kubectl
	case r.Sub == "binding" || r.Resource == kubeapi.Events && strings.Contains(r.Body, `"default-scheduler"`):
		return Scheduler
	case r.Resource == kubeapi.Events || r.Resource == kubeapi.Nodes:
		return Kubelet
	case r.Resource == kubeapi.Pods && (r.Sub == "status" || r.Verb == kubeapi.Delete && r.Grace == "0"):
		return Kubelet
	}
	return Manager
}

func staleServer(w *world.World) sim.Host {
	for _, h := range inspect.Servers(w) {
		s, _ := w.Console().Server(h)
		for _, r := range []kubeapi.Resource{kubeapi.Pods, kubeapi.Deployments} {
			if s.Running() && readings.IsStale(w, s.Cache(r), r) {
				return h
			}
		}
	}
	return 0
}
