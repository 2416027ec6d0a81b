package world

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// setUpNodes gives each machine what kubeadm leaves on it: addresses, files, a member's data and a kubelet.
func (w *World) setUpNodes() {
	var table hosts.Table
	var nodes []kubeadm.Node
	cluster := etcd.Founding{Grown: true}
	names := w.nodeNames()
	for i := range names {
		node := kubeadm.Node{Names: names[:i+1], Version: w.cfg.Version}
		nodes = append(nodes, node)
		table[i+1] = hosts.Place{Machine: sim.Member(i + 1), Addresses: []string{node.Name(), node.IP()},
			PeerPort: peerPort}
		cluster.Members = append(cluster.Members, etcd.Founder{Machine: i + 1, PeerURLs: node.PeerURL()})
	}
	w.setTable(table)

	for i, node := range nodes {
		h := sim.Member(i + 1)
		for _, file := range node.Files() {
			w.files.WriteText(h, files.Text{Path: file.Path, Content: file.Content})
		}
		w.member(h).Directory().Found(h, cluster, nil, 0)
		w.machine(h).dir = kubeadm.DataDir
		w.machine(h).kubelet, _ = w.readManifests(&kubelet{node: node}, w.tree(h)) // kubeadm's own are supported.
		w.syncNode(h)
	}

	w.restartKubelets(hosts.Console)
	w.runDeferred()
}

// kubelets returns the one program that registers all nodes and runs their ordinary pods, or nil.
func (w *cluster) kubelets() *console.Controller {
	for _, controller := range w.console.Controllers(sim.Client(1)) {
		if controller.Kind() == actors.Kubelet {
			return controller
		}
	}
	return nil
}

// restartKubelets starts that program afresh, with a node's API server.
func (w *cluster) restartKubelets(node sim.Host) {
	if old := w.kubelets(); old != nil {
		w.deferred = append(w.deferred, script.ToProgram{Of: "controller", Do: "remove", ID: old.ID, By: script.ByKubelet})
	}
	names := w.nodeNames()
	w.deferred = append(w.deferred, script.ControllerAdd{
		Kind:         actors.Kubelet.String(),
		Nodes:        strings.Join(append(names, w.workers()...), ","),
		Flagged:      script.Flagged{Server: script.Name(hostOfPod(node, kubeadm.APIServer).String())},
		Reports:      script.AllReports(),
		ControlPlane: len(names),
		By:           script.ByKubelet,
	})
	w.kubeletsCached = cachedData{}
}

func (w *cluster) nodeNames() (names []string) {
	sites := w.cfg.Sites()
	for n := 1; n <= w.cfg.Members; n++ {
		names = append(names, sites.Of(sim.Member(n)).Name)
	}
	return slices.Clip(names)
}

// workers returns the nodes that run ordinary pods. They have no machine to log in to.
func (w *cluster) workers() []string {
	if slices.ContainsFunc(w.nodeNames(), func(name string) bool { return strings.HasPrefix(name, "node") }) {
		return []string{"worker1", "worker2", "worker3"}
	}
	return strings.Split(script.Nodes, ",")
}

// explainMissingKeys has a note for a read that would find more on a real kubeadm node.
func (w *cluster) explainMissingKeys(c script.Command) []msg.Text {
	const prefix = "/registry/pods/kube-system/"
	call, _ := c.(script.Call)
	read, isRead := call.Call.(api.Range)
	if !isRead || w.machine(hosts.Console).kubelet == nil {
		return nil
	}
	switch {
	case strings.HasPrefix(read.Key, "/registry/services"):
		return []msg.Text{unsupported.LateService()}
	case strings.HasPrefix(read.Key, "/registry/pods") && strings.HasPrefix(prefix, read.Key),
		strings.HasPrefix(read.Key, prefix):
		return []msg.Text{unsupported.MirrorPods()}
	case read.End != "" && (strings.HasPrefix("/registry/", read.Key) || strings.HasPrefix(read.Key, "/registry/")):
		return []msg.Text{msg.New("A real kubeadm cluster also stores static pods, add-ons, RBAC and other built-in objects")}
	}
	return nil
}
