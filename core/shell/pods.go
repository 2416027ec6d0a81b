package shell

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Containers under hosts=. They are those of a kubeadm node's static pods, and only their exact names reach them.

func idOf(p probe.Process) string { return hexDigest(rng.Name("pod"), uint64(p.PID)) }

// containers returns those on a machine, or on this one for 0, with the machine's name.
func (c *carrier) containers(runtime string, machine int) (list []probe.Process, node string, ended bool) {
	a := c.ask(probe.Question{Topic: probe.Processes, Member: machine})
	switch {
	case a == nil:
		return nil, "", false
	case !a.IsNode:
		c.refuse(&unsupported.Error{What: "a container on this machine",
			Instead: "Run etcd and etcdctl directly. For crictl and kubectl exec, start a run with: config hosts=kubeadm"})
	case runtime == "docker":
		c.refuse(&unsupported.Error{What: "docker on a kubeadm node", Instead: "Use crictl."})
	}
	list = slices.DeleteFunc(slices.Clone(a.Processes), func(p probe.Process) bool { return p.Pod == nil })
	return list, a.Hostname, true
}

// findContainer returns the container that a command names. If it returns nil, it has said why.
func (c *carrier) findContainer(box *container, s streams) (found *probe.Process, ended bool) {
	list, _, ended := c.containers(box.runtime, 0)
	if !ended || c.abandoned != 0 {
		return nil, ended
	}
	if box.runtime == "kubectl" {
		return c.findPod(box, s)
	}
	for i, p := range list {
		if box.name != "" && strings.HasPrefix(idOf(p), box.name) {
			return &list[i], true
		}
	}
	c.complain(&s, 1, "FATA[0000] rpc error: code = NotFound desc = an error occurred when try to find container "+
		strconv.Quote(box.name)+": not found")
	return nil, true
}

// getPods returns the names of some pods. It asks the API server, so it fails as kubectl exec and logs would.
func (c *carrier) getPods(namespace, which string, s streams) (names []string, ended bool) {
	var out strings.Builder
	argv := []string{"kubectl", "get", "pod", "-o", "name", which}
	if namespace != "" {
		argv = append(argv, "-n", namespace)
	}
	ended = c.call(&Wanted{Argv: argv}, streams{out: &out, err: s.err})
	return strings.Fields(out.String()), ended
}

func (c *carrier) findPod(box *container, s streams) (found *probe.Process, ended bool) {
	name := strings.TrimPrefix(box.name, "pod/")
	if names, ended := c.getPods(box.namespace, name, s); !ended || len(names) == 0 {
		return nil, ended
	}
	component := kubeadm.Etcd
	if strings.HasPrefix(name, kubeadm.APIServer.String()) {
		component = kubeadm.APIServer
	}
	program := component.String()
	nodeName, isStatic := strings.CutPrefix(name, program+"-")
	if !isStatic || box.namespace != "kube-system" {
		c.refuse(insideOf(name))
		return nil, true
	}
	if cmp.Or(box.inner, program) != program {
		c.complain(&s, 1, "Error from server (BadRequest): container "+box.inner+" is not valid for pod "+name)
		return nil, true
	}

	node := c.ask(probe.Question{Topic: probe.Login, Name: nodeName})
	if node == nil {
		return nil, false
	}
	list, _, ended := c.containers(box.runtime, node.Member)
	if !ended {
		return nil, false
	}
	i := slices.IndexFunc(list, func(p probe.Process) bool { return p.Pod.Component == component })
	if node.Member == 0 || i < 0 {
		c.complain(&s, 1, `error: unable to upgrade connection: container not found ("`+program+`")`)
		return nil, true
	}
	return &list[i], true
}

func insideOf(name string) *unsupported.Error {
	return &unsupported.Error{What: "looking into " + name,
		Instead: "Only etcd's containers run commands, and only those of etcd and kube-apiserver have logs. " +
			"For the others, run: journalctl -u kubelet"}
}

// findEtcdContainer is findContainer for exec.
func (c *carrier) findEtcdContainer(box *container, s streams) (found *probe.Process, ended bool) {
	found, ended = c.findContainer(box, s)
	if found != nil && found.Pod.Component != kubeadm.Etcd {
		c.refuse(insideOf(found.Program))
		return nil, true
	}
	return found, ended
}

// printPodLogs is the logs command of kubectl and crictl.
func (c *carrier) printPodLogs(q *logsQuery, h *Host, s streams) (ended bool) {
	c.status = 0
	names := []string{q.name}
	if q.selector != "" {
		names, ended = c.getPods(q.namespace, "--selector="+q.selector, s)
		if !ended {
			return false
		}
	}
	for _, name := range names {
		q.name = name
		p, ended := c.findContainer(&q.container, s)
		switch {
		case p == nil:
			return ended
		case p.Pod.Component == kubeadm.APIServer:
			c.addNote(msg.New("The simulated API server logs only its failures to connect to etcd"))
		case p.Pod.Component != kubeadm.Etcd:
			c.refuse(insideOf(p.Program))
			return true
		}
		if !c.printLog(q, *p, h, s) {
			return false
		}
	}
	return true
}

// stopContainers is crictl stop. The kubelet then starts new ones.
func (c *carrier) stopContainers(args []string, s streams) (ended bool) {
	if len(args) == 0 {
		c.complain(&s, 1, "FATA[0000] ID cannot be empty")
	}
	signal := "KILL" // By default, crictl gives a container no time to shut down.
	for _, a := range arguments(args, "-t --timeout") {
		if a.is("-t --timeout") {
			signal = "TERM"
			continue
		}
		if a.flag != "" {
			return c.refuseFlag("crictl stop", a)
		}
		p, ended := c.findContainer(&container{runtime: "crictl", name: a.value}, s)
		if p == nil {
			return ended
		}
		if _, ended := c.signalServer(p.PID, signal, s); !ended {
			return false
		}
		s.out.WriteString(a.value + "\n")
		c.status = 0
	}
	return true
}

// outsideVolumes refuses a command in etcd's container if it could use a path that means something else on the node.
// The container's own files are not simulated.
func (c *carrier) outsideVolumes(m meant) *unsupported.Error {
	switch {
	case c.pod == nil || m.kind == texted || m.kind == refused || m.kind == nothing:
		return nil
	case m.kind == builtin && slices.Contains(strings.Fields("echo export printf set"), m.argv[0]):
		return nil
	case base(m.argv[0]) == "etcd" && len(m.argv) == 2 && slices.Contains([]string{"--version", "--help"}, m.argv[1]):
		return nil
	case m.kind != tool || m.argv[0] == "kubectl":
		return &unsupported.Error{What: m.argv[0] + " in etcd's container",
			Instead: "Its image has little besides etcdctl and etcdutl. Run other commands on the node."}
	}

	for _, name := range pathsOf(script.Line{Argv: m.argv}.Read().Command) {
		onNode, mount := c.pod.Locate(name)
		switch {
		case mount.Volume == "":
			return &unsupported.Error{What: "the file " + name + " inside etcd's container",
				Instead: "It is outside the pod's volumes, so the node would not see it. Run the command on the node."}
		case onNode != path.Clean(name):
			return &unsupported.Error{What: "the file " + name + " inside etcd's container",
				Instead: "Run the command on the node, where the file is " + onNode + "."}
		}
	}
	return nil
}

// pathsOf returns the files and directories that a command of etcdctl or etcdutl uses.
func pathsOf(command script.Command) []string {
	switch c := command.(type) {
	case script.Call:
		if save, is := c.Call.(api.Snapshot); is {
			return []string{save.File}
		}
	case script.SnapshotStatus:
		return []string{c.File}
	case script.FileHash:
		return []string{c.File}
	case script.SnapshotRestore:
		return []string{c.File, c.Dir()}
	case script.OfflineDefrag:
		return []string{c.DataDir}
	case script.Migrate:
		return []string{c.DataDir}
	}
	return nil
}
