package world

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// What runs in the static pods of a node. On node 2, that is the member n2, the API server a2, and a controller manager
// and a scheduler that talk to a2. Like all controllers, those two are programs of the client c1.

// hostOfPod returns the member or the API server of a node.
func hostOfPod(node sim.Host, c kubeadm.Component) sim.Host {
	if c == kubeadm.Etcd {
		return node
	}
	return sim.Server(node.Number())
}

func kindOf(c kubeadm.Component) actors.Kind {
	if c == kubeadm.Scheduler {
		return actors.Scheduler
	}
	return actors.Manager
}

// controllerOf returns a node's controller manager or scheduler, or nil.
func (w *cluster) controllerOf(node sim.Host, c kubeadm.Component) *console.Controller {
	for _, controller := range w.console.Controllers(sim.Client(1)) {
		if controller.Kind() == kindOf(c) && controller.Server == sim.Server(node.Number()) {
			return controller
		}
	}
	return nil
}

// runs reports whether a component has a process on a node.
func (w *cluster) runs(node sim.Host, c kubeadm.Component) bool {
	switch c {
	case kubeadm.Etcd:
		return w.hasProcess(node) && w.machine(node).process.by == script.ByKubelet
	case kubeadm.APIServer:
		server, _ := w.console.Server(hostOfPod(node, c))
		return server.Running()
	default:
		return w.controllerOf(node, c) != nil
	}
}

// passes reports whether a probe of a running component would succeed. No request is sent for it.
func (w *cluster) passes(node sim.Host, c kubeadm.Component, p kubeadm.Probe) bool {
	switch {
	case p == kubeadm.Probe{}:
		return true
	case c == kubeadm.Etcd:
		reached, _ := w.table.Dial(node, hosts.Parse(p.Address))
		local := p.Path == "/livez" || strings.Contains(p.Path, "serializable=true")
		// The kubelet accepts any certificate, and has none of its own.
		kubelet := w.dialerOf(&probe.Caller{TLS: handshake.Flags{SkipVerify: true}}, node)
		kubelet.tls = p.TLS
		return reached == node && w.servesReads(node, local) && passed(w.shakeHands(kubelet, p.Address))
	case c == kubeadm.APIServer: // Its checks include a read from etcd.
		server := hostOfPod(node, c)
		_, paused := w.console.Server(server)
		return !paused && slices.ContainsFunc(w.console.Endpoints(server), func(e client.Endpoint) bool {
			reached, _ := w.table.Dial(node, hosts.Parse(e.Name))
			return reached != 0 && w.servesReads(reached, false) && !w.net.Cut(server, reached) &&
				!w.lastRejected(server, reached)
		})
	}
	return !w.controllerOf(node, c).Paused
}

func (w *cluster) servesReads(h sim.Host, serializable bool) bool {
	m := w.member(h)
	return responds(m) && m.Serving() && (serializable || m.Node().Lead() != raft.None)
}

func (w *World) startComponent(node sim.Host, pod *staticPod) {
	server := sim.Server(node.Number())
	name := script.Name(server.String())
	etcdServers := script.Endpoints(pod.spec.Flag("etcd-servers"))

	if pod.spec.Component == kubeadm.APIServer && !w.loadAPIServer(node, pod.spec) {
		return
	}
	switch c := pod.spec.Component; {
	case c == kubeadm.Etcd:
		if exit := w.startEtcdPod(node, pod); exit != nil {
			w.logExit(node, exit)
		}
	case c == kubeadm.APIServer && node.Number() > w.servers:
		w.act(script.ServerAdd{Etcd: etcdServers, By: script.ByKubelet})
	case c == kubeadm.APIServer:
		endpoints, _ := w.dialed(server, nil, script.Flags{Endpoints: etcdServers})
		w.console.SetEndpoints(server, endpoints)
		w.act(script.Restart{Member: name, By: script.ByKubelet})
	default:
		kind := kindOf(c).String()
		w.act(script.ControllerAdd{Kind: kind, Nodes: strings.Join(w.workers(), ","), Elect: true,
			Reports: script.DefaultReports(kind), Flagged: script.Flagged{Server: name}, By: script.ByKubelet})
	}
}

// loadAPIServer reads the files with which a node's API server connects to etcd, and reports whether it can start.
func (w *cluster) loadAPIServer(node sim.Host, pod *kubeadm.Pod) bool {
	flags := handshake.Flags{Cert: pod.Flag("etcd-certfile"), Key: pod.Flag("etcd-keyfile"), CA: pod.Flag("etcd-cafile")}
	d := w.dialerOf(&probe.Caller{TLS: flags, Pod: pod}, node)
	if err := d.config.Load(w.reader(d.files)); err != nil {
		w.logAPIServerExit(node, err.Error())
		return false
	}
	w.addCaller(caller{host: hostOfPod(node, kubeadm.APIServer), dialer: d})
	return true
}

func (w *World) startEtcdPod(node sim.Host, pod *staticPod) *launch.Exit {
	options, exit := w.optionsOfPod(pod.spec, w.tree(node))
	if exit != nil {
		return exit
	}
	dataDir, mount := pod.spec.Locate(options.DataDir())
	if mount.ReadOnly {
		return launch.Failed("cannot access data directory: open " + options.DataDir() + "/.touch: read-only file system")
	}

	p := process{options: options, dataDir: dataDir, pid: pod.pid, by: script.ByKubelet, files: fileView{pod: pod.spec}}
	pl, exit := w.plan(p, place{host: node, remote: true}, node)
	if exit != nil {
		return exit
	}
	w.act(w.install(pl))
	return nil
}

// staticPods returns the pods that the kubelets publish, or nil in a run without any.
func (w *cluster) staticPods() (list []kubeadm.Status) {
	for _, h := range w.hosts() {
		for _, pod := range w.machine(h).pods {
			if pod.spec == nil {
				continue
			}
			c := pod.spec.Component
			running := w.runs(h, c)
			list = append(list, kubeadm.Status{Pod: pod.spec, Node: w.machine(h).kubelet.node, Starts: pod.starts,
				CreatedAt: pod.createdAt, StartedAt: pod.startedAt, Running: running,
				Ready: running && w.passes(h, c, pod.spec.Readiness)})
		}
	}
	return list
}

// containerLog returns the lines of a pod's latest two containers on a node, each with the number of its container.
func (w *cluster) containerLog(node sim.Host, program string) (lines []etcdlog.Line, latest uint32) {
	pod, all := w.machine(node).pods[kubeadm.Etcd], w.Logs(node)
	if program == kubeadm.APIServer.String() {
		pod, all = w.machine(node).pods[kubeadm.APIServer], w.logs.servers[node.Number()]
	}
	latest = uint32(pod.starts)
	for _, line := range all {
		line.Incarnation = latest
		if line.At < pod.startedAt {
			line.Incarnation--
		}
		if line.At >= pod.previousAt {
			lines = append(lines, line)
		}
	}
	return lines, latest
}

// syncCompactor keeps a compactor running at c1 for as long as any node's API server runs.
func (w *World) syncCompactor() {
	wanted := slices.ContainsFunc(w.hosts()[:min(w.servers, w.cfg.Members)], func(node sim.Host) bool {
		return w.runs(node, kubeadm.APIServer)
	})
	if wanted == w.compacting {
		return
	}
	w.compacting = wanted

	var c script.Command = script.CompactorStop{}
	if wanted {
		c = script.CompactorStart{Interval: script.CompactorInterval}
	}
	// The only error is that the user has already started or stopped it.
	out, _ := w.console.Command(w.consoleIn(sim.Client(1)), console.Given{Command: c})
	w.carryOutConsole(sim.Client(1), &out)
}
