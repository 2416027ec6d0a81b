package world

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// The kubelet of a control plane node keeps the static pods as their manifests describe them. It replaces a pod whose
// manifest has changed, and restarts a container that has exited or keeps failing its probe.

const (
	syncPeriod = sim.Second // how often the kubelet lists its containers

	// The first restart is immediate. After that the wait doubles, until a container has run for a while.
	firstBackOff = 10 * sim.Second
	maxBackOff   = 5 * sim.Minute
	backOffReset = 10 * sim.Minute

	gracePeriod = 30 * sim.Second // between SIGTERM and SIGKILL
	etcdTimeout = 20 * sim.Second // after which a new API server exits if it has not reached etcd
)

// staticPod is the state of a component's pod on a node.
type staticPod struct {
	spec      *kubeadm.Pod // nil if there is no pod
	createdAt sim.Time
	starts    int // of its container
	backOff   sim.Time
	held      bool // the simulator's crash command keeps it down until restart, or a new pod
	unmounted bool // a volume is missing

	// Of the latest container:
	pid        int
	startedAt  sim.Time
	previousAt sim.Time // when the one before it started
	started    bool     // its startup probe has succeeded
	healthyAt  sim.Time
	stoppedAt  sim.Time   // when it was sent SIGTERM, or 0
	exitedAt   sim.Time   // when the kubelet saw that it had exited, or 0
	cached     cachedData // unused for etcd
}

func (p *staticPod) fold(h uint64) uint64 {
	if *p == (staticPod{}) {
		return h
	}
	if p.spec != nil {
		h = rng.Mix(h, p.spec.Hash)
	}
	return rng.Fold(h, uint64(p.createdAt), uint64(p.starts), uint64(p.backOff), rng.Bit(p.held), rng.Bit(p.unmounted),
		uint64(p.pid), uint64(p.startedAt), uint64(p.previousAt), rng.Bit(p.started), uint64(p.healthyAt),
		uint64(p.stoppedAt), uint64(p.exitedAt))
}

func (w *World) syncNode(h sim.Host) {
	w.queue.Push(w.now+syncPeriod, event{kind: evKubelet, host: h})
	w.trackCaches(h)
	w.syncCompactor()
	if w.machine(h).kubeletStopped {
		return
	}
	for c := range kubeadm.Components {
		w.cause = 0
		w.syncPod(h, c)
	}
}

func (w *World) syncPod(h sim.Host, c kubeadm.Component) {
	pod, wanted := &w.machine(h).pods[c], w.machine(h).kubelet.wanted[c]
	outdated := pod.spec != nil && (wanted == nil || wanted.Hash != pod.spec.Hash)
	if pod.spec != nil && w.runs(h, c) {
		if outdated || pod.stoppedAt != 0 || w.givesUpOn(h, pod) {
			w.stopContainer(h, pod)
		}
		return
	}

	if outdated || pod.spec == nil {
		*pod = staticPod{spec: wanted, createdAt: w.now}
	}
	if pod.spec != nil && !pod.held && !w.backsOff(h, pod) && w.mountVolumes(h, pod) {
		w.startContainer(h, pod)
	}
}

// givesUpOn probes a running container, and reports whether it has been failing for too long.
func (w *cluster) givesUpOn(h sim.Host, pod *staticPod) bool {
	name, probe := "Liveness", pod.spec.Liveness
	if !pod.started {
		name, probe = "Startup", pod.spec.Startup
	}
	if w.passes(h, pod.spec.Component, probe) {
		pod.started = true
		pod.healthyAt = w.now
		return false
	}

	failing := w.now - pod.healthyAt
	if pod.spec.Component == kubeadm.APIServer && !pod.started && failing >= etcdTimeout {
		w.logAPIServerExit(h, "etcd grpc connection not ready: context deadline exceeded")
		return true
	}
	if failing < probe.Patience {
		return false
	}
	w.logKubelet(h, pod, `"Probe failed" probeType=%q`, name)
	return true
}

// backsOff reports whether a container that has exited has to wait before it is started again.
func (w *cluster) backsOff(h sim.Host, pod *staticPod) bool {
	if pod.starts == 0 {
		return false
	}
	if pod.exitedAt == 0 {
		pod.exitedAt = w.now
		if w.now-pod.startedAt > backOffReset {
			pod.backOff = 0
		}
		if pod.backOff > 0 {
			w.logKubelet(h, pod, `"Error syncing pod, skipping" err="CrashLoopBackOff: back-off %s restarting failed `+
				`container=%v"`, etcdlog.Duration(pod.backOff), pod.spec.Component)
		}
	}
	return w.now < pod.exitedAt+pod.backOff
}

// mountVolumes creates the directories of etcd's volumes, and reports whether those that must exist do.
func (w *cluster) mountVolumes(h sim.Host, pod *staticPod) bool {
	if pod.spec.Component != kubeadm.Etcd {
		return true
	}
	t := w.tree(h)
	for _, m := range pod.spec.Mounts {
		switch {
		case t.Has(m.HostPath) || t.MemberAt(m.HostPath) != nil:
		case m.Type == "" || m.Type == "DirectoryOrCreate":
			t.Make(m.HostPath)
		case pod.unmounted:
			return false
		default:
			pod.unmounted = true
			w.logKubelet(h, pod, `MountVolume.SetUp failed for volume %q: hostPath type check failed: %s is not a %s`,
				m.Volume, m.HostPath, strings.ToLower(m.Type))
			return false
		}
	}

	if t.Has(kubeadm.ContainerRoot) {
		_ = t.Remove(kubeadm.ContainerRoot) // It stays only if someone has started an etcd in there by hand.
	}
	w.storeTree(t)
	w.reportDirectories()
	return true
}

func (w *World) startContainer(h sim.Host, pod *staticPod) {
	next := staticPod{spec: pod.spec, createdAt: pod.createdAt, starts: pod.starts + 1, pid: w.newPID(),
		startedAt: w.now, previousAt: pod.startedAt, healthyAt: w.now}
	if pod.starts > 0 {
		next.backOff = min(max(2*pod.backOff, firstBackOff), maxBackOff)
	}
	*pod = next
	w.logKubelet(h, pod, `"Started container"`)
	w.startComponent(h, pod)
}

func (w *World) stopContainer(h sim.Host, pod *staticPod) {
	switch {
	case pod.stoppedAt == 0:
		pod.stoppedAt = w.now
		w.logKubelet(h, pod, `"Killing container with a grace period" gracePeriod=%d`, int(gracePeriod/sim.Second))
		w.act(w.signalCommand(h, pod.spec.Component, "TERM", script.ByKubelet))
	case w.now >= pod.stoppedAt+gracePeriod:
		w.act(w.signalCommand(h, pod.spec.Component, "KILL", script.ByKubelet))
	}
}

func (w *cluster) logKubelet(h sim.Host, pod *staticPod, format string, values ...any) {
	k := w.machine(h).kubelet
	name := "kube-system/" + pod.spec.Component.String() + "-" + k.node.Name()
	w.machine(h).kubelet = k.logged(w.now, format+" pod=%q", append(values, name)...)
}

// podAt returns the static pod of a member or an API server, and its node. The pod is nil if there is no kubelet.
func (w *cluster) podAt(h sim.Host) (*staticPod, sim.Host) {
	node := sim.Member(h.Number())
	switch {
	case w.machine(node).kubelet == nil || h.IsClient():
		return nil, 0
	case h.IsServer():
		return &w.machine(node).pods[kubeadm.APIServer], node
	}
	return &w.machine(node).pods[kubeadm.Etcd], node
}

// KeptDown reports why the kubelet cannot start a member's static pod: it is stopped, or it has no valid manifest.
func (w *World) KeptDown(h sim.Host) (kubeletStopped, lacksManifest bool) {
	pod, node := w.podAt(h)
	if pod == nil || !h.IsMember() {
		return false, false
	}
	return w.machine(node).kubeletStopped, w.machine(node).kubelet.wanted[kubeadm.Etcd] == nil
}

// commandReleasePod is the simulator's restart for a static pod: the kubelet starts it without further delay.
func (w *World) commandReleasePod(c script.Restart, h sim.Host) error {
	pod, node := w.podAt(h)
	component := kubeadm.Etcd
	if h.IsServer() {
		component = kubeadm.APIServer
	}
	switch {
	case w.runs(node, component):
		return refuse("%v is already running", h)
	case w.machine(node).kubeletStopped:
		return refuse("the kubelet of %v is stopped. On that node, run: systemctl start kubelet", node)
	case w.machine(node).kubelet.wanted[component] == nil:
		return refuse("the kubelet starts %v only from a valid manifest. Put it back at %s", h, component.Manifest())
	}

	w.given(c)
	pod.held = false
	pod.backOff = 0
	w.syncPod(node, component)
	return nil
}
