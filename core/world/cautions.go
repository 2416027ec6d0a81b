package world

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// After a restore on a kubeadm node, everything looks healthy even if a step was missed. That is what really happens,
// so the console explains it beside kubectl's output.

// cachedData says which of etcd's histories a program's cache was filled from. Only notes depend on it.
type cachedData struct {
	history  uint32
	revision int64 // the latest that was seen of that history; 0 until the program has reached etcd
	stale    bool
}

// update follows the member that the program reads from. The cache turns stale when the member has another history,
// unless that is compacted past what was cached, which makes the program list again.
func (c *cachedData) update(m *etcd.Member) {
	if !m.Serving() {
		return
	}
	c.stale = c.revision != 0 && c.history != m.History() && m.Store().CompactRevision() <= c.revision
	if !c.stale {
		c.history = m.History()
		c.revision = m.Store().Revision()
	}
}

// updateBehind is update for a client of an API server. It lists from that server's cache, even if that is stale.
func (c *cachedData) updateBehind(server cachedData, m *etcd.Member) {
	if c.revision == 0 {
		*c = server
	}
	c.update(m)
}

// controllerPods are the static pods that watch their node's API server.
var controllerPods = [...]kubeadm.Component{kubeadm.ControllerManager, kubeadm.Scheduler}

// hasInformers reports whether a controller has a cache. It has none while it restarts or waits for its Lease.
func (w *cluster) hasInformers(node sim.Host, c kubeadm.Component) bool {
	controller := w.controllerOf(node, c)
	return w.machine(node).pods[c].spec != nil && controller != nil && controller.Works()
}

// trackCaches updates what is known of the caches of a node's API server, and of the programs that talk to it.
func (w *cluster) trackCaches(node sim.Host) {
	pods := &w.machine(node).pods
	for _, c := range controllerPods {
		if !w.hasInformers(node, c) {
			pods[c].cached = cachedData{}
		}
	}

	pod, server := &pods[kubeadm.APIServer], hostOfPod(node, kubeadm.APIServer)
	if pod.spec == nil || !w.runs(node, kubeadm.APIServer) {
		return
	}
	m := w.asked(w.console.Endpoints(server))
	if m == nil {
		return
	}
	pod.cached.update(m)
	if kubelets := w.kubelets(); kubelets != nil && kubelets.Server == server {
		w.kubeletsCached.updateBehind(pod.cached, m)
	}
	for _, c := range controllerPods {
		if w.hasInformers(node, c) {
			pods[c].cached.updateBehind(pod.cached, m)
		}
	}
}

// awaitsNewPod reports whether a node's etcd is being replaced under an API server that has cached its data.
func (w *cluster) awaitsNewPod(node sim.Host) bool {
	m := w.machine(node)
	if m.kubelet == nil {
		return false
	}
	pod, wanted := &m.pods[kubeadm.Etcd], m.kubelet.wanted[kubeadm.Etcd]
	if pod.spec == nil || wanted == nil || m.pods[kubeadm.APIServer].cached.revision == 0 {
		return false
	}
	isNew := pod.createdAt > m.pods[kubeadm.APIServer].startedAt && pod.starts == 1 && !pod.started
	return pod.spec.Hash != wanted.Hash || isNew
}

const restartControlPlane = "mv " + kubeadm.ManifestDir + "/kube-*.yaml /tmp; sleep 20; " +
	"mv /tmp/kube-*.yaml " + kubeadm.ManifestDir + "; sleep 10; systemctl restart kubelet"

// cautions returns the first thing that is left to do after a restore, if there is one.
func (w *cluster) cautions() []msg.Text {
	for _, h := range w.hosts() {
		if k := w.machine(h).kubelet; k != nil && k.invalid != "" {
			return []msg.Text{msg.New("The kubelet on %s cannot read %s. To see why, run: journalctl -u kubelet",
				w.hostname(h), k.invalid)}
		}
		if w.awaitsNewPod(h) {
			return []msg.Text{msg.New("etcd on %s has not finished restarting from its manifest", w.hostname(h))}
		}
		if w.hasProcess(h) && files.Within(w.Directory(h), kubeadm.ContainerRoot) {
			return []msg.Text{msg.New("etcd on %s started without data, because its --data-dir is not in one of the pod's "+
				"volumes", w.hostname(h))}
		}
	}
	for _, h := range w.hosts() {
		if w.machine(h).pods[kubeadm.APIServer].cached.stale {
			return []msg.Text{msg.New("etcd's data was replaced while the API server on %s kept running, so its cache "+
				"may be stale. To restart that node's control plane, run: %s", w.hostname(h), restartControlPlane)}
		}
	}
	for _, h := range w.hosts() {
		for _, c := range controllerPods {
			if w.machine(h).pods[c].cached.stale {
				return []msg.Text{msg.New("%s on %s may still cache etcd's old data, and miss changes. "+
					"To restart that node's control plane, run: %s", c.String(), w.hostname(h), restartControlPlane)}
			}
		}
	}
	if w.kubeletsCached.stale {
		return []msg.Text{msg.New("The kubelets' caches still hold etcd's old data, so the kubelets may miss pods. " +
			"Restart them after the API server. Here, one command restarts them all: systemctl restart kubelet")}
	}
	return nil
}
