package console

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/ctl"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/kubectl"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// kubectlLine is a kubectl that has not exited.
type kubectlLine struct {
	*kubectl.Process
	process uint64   // the number of its command
	call    uint64   // that it waits for; 0: none
	watches bool     // call is a watch
	wake    sim.Time // likewise
	nowhere string   // why there is nobody to ask, in client-go's words; "": there is

	unauthorized bool // its certificate has expired
}

// EtcdView shows the console the state of the etcd cluster, from which kubectl makes etcd's mirror pods.
type EtcdView interface {
	Members() []EtcdMember
	HasQuorum() bool
}

// EtcdMember is the state of one etcd member.
type EtcdMember = kubectl.EtcdMember

// controlPlane returns the state of the control plane as a kubectl process sees it.
func (t turn) controlPlane(k *kubectlLine) kubectl.ControlPlane {
	c := kubectl.ControlPlane{NoAPIServer: len(t.servers) == 0 && k.Server() == "", InUse: t.resourcesInUse()}
	if t.Cluster != nil {
		c.Members, c.Quorum = t.Cluster.Members(), t.Cluster.HasQuorum()
	}
	if t.Home != "" {
		c.NoAPIServer = false
		c.InUse = c.InUse.With(kubeapi.Services) // so that get all has the Service kubernetes
		c.StaticPods = t.Cluster.Probe(t.host(), &probe.Question{Topic: probe.StaticPods}).StaticPods
	}
	for _, p := range t.programs.list {
		if controller, ok := p.does.(*Controller); ok && !p.paused() {
			c.Scheduler = c.Scheduler || controller.Kind() == actors.Scheduler
			c.ControllerManager = c.ControllerManager || controller.Kind() == actors.Manager
			lacks := controller.Lacks(actors.Reports{Events: true, Nodes: true})
			if lacks.Events {
				c.Unreported = c.Unreported.With(kubeapi.Events)
			}
			if lacks.Nodes {
				c.Unreported = c.Unreported.With(kubeapi.Nodes)
			}
		}
	}
	return c
}

// defaultServer is the address that kubectl uses without a configuration.
const defaultServer = "localhost:8080"

const skipVerify = "--insecure-skip-tls-verify"

// kubectl lets the client carry out a line of kubectl.
func (t turn) kubectl(c script.Kubectl) {
	p := &kubectlLine{Process: kubectl.New(c.Argv[1:], c.Stdin), process: t.begin(c, ctl.Options{})}
	p.ReadFiles(func(name string) (string, *probe.Answer) { return t.findFile(c.Dir, name) })
	t.noteKubectl(p.process, c.Argv)
	name := p.Server()
	name = name[strings.LastIndexByte(name, '/')+1:] // https://a1:6443
	name, _, _ = strings.Cut(name, ":")
	to, err := t.serverFor(script.Name(name))
	switch {
	case name != "" && err != nil:
		p.nowhere = "dial tcp: lookup " + name + ": no such host"
	case err != nil: // that is where it asks by default
		p.nowhere = "dial tcp " + defaultServer + ": connect: connection refused"
	case t.Home != "":
		admin := t.Cluster.Probe(t.host(), &probe.Question{Topic: probe.AdminLogin, Sender: to.Number()}).Admin
		p.unauthorized = admin.Unauthorized && !t.hasOwnCredentials(c.Argv)
		if !slices.Contains(c.Argv, skipVerify) && !slices.Contains(c.Argv, skipVerify+"=true") {
			p.nowhere = admin.TLSError
		}
	}
	running{t}.begin(to, rest.Config{Agent: "kubectl"}, p)
}

// noteKubectl prints what the reader of a command's output should know.
func (t turn) noteKubectl(process uint64, argv []string) {
	if t.hasOwnCredentials(argv) {
		t.printShell(t.jobOf(process), shellText{notes: []msg.Text{unsupported.Credentials()}}, false)
	}
	if t.Home == "" || !slices.Contains(argv, "get") {
		return
	}
	cautions := t.Cluster.Probe(t.host(), &probe.Question{Topic: probe.StaticPods}).Notes
	if slices.ContainsFunc(argv, isPathOfStaticPods) {
		cautions = append(cautions, unsupported.MirrorPods())
	}
	if slices.ContainsFunc(argv, namesServices) && !t.resourcesInUse().Has(kubeapi.Services) {
		cautions = append(cautions, unsupported.LateService())
	}
	if cautions != nil {
		t.printShell(t.jobOf(process), shellText{notes: cautions, caution: true}, false)
	}
}

func namesServices(arg string) bool {
	types, _, _ := strings.Cut(arg, "/")
	return slices.ContainsFunc(strings.Split(types, ","), func(name string) bool {
		return slices.Contains([]string{"all", "svc", "service", "services"}, name)
	})
}

func isPathOfStaticPods(arg string) bool {
	arg, _, _ = strings.Cut(arg, "?")
	arg = strings.TrimSuffix(arg, "/")
	return strings.HasSuffix(arg, "/api/v1/pods") || strings.HasSuffix(arg, "/api/v1/namespaces/kube-system/pods")
}

// hasOwnCredentials reports whether a command line asks for other credentials than those in a node's admin.conf.
func (t turn) hasOwnCredentials(argv []string) bool {
	for i, arg := range argv {
		_, value, glued := strings.Cut(arg, "=")
		if !glued && i+1 < len(argv) {
			value = argv[i+1]
		}
		if isCredentialFlag(arg) && (t.Home == "" || value != kubeadm.AdminConfig) {
			return true
		}
	}
	return false
}

func isCredentialFlag(arg string) bool {
	const flags = "--certificate-authority --client-certificate --client-key --kubeconfig --password --tls-server-name " +
		"--token --user --username"
	flag, _, _ := strings.Cut(arg, "=")
	return slices.Contains(strings.Fields(flags), flag)
}

func (k *kubectlLine) start(p *program, t turn, out *rest.Output) {
	k.Observe(t.controlPlane(k))
	k.take(p, t, k.Start(t.Now), out)
}

func (k *kubectlLine) due(p *program, t turn, out *rest.Output) {
	if k.wake != 0 && k.wake <= t.Now {
		k.wake = 0
		k.Observe(t.controlPlane(k))
		k.take(p, t, k.Wake(t.Now), out)
	}
}

func (k *kubectlLine) next() sim.Time { return k.wake }
func (k *kubectlLine) label() *Label  { return nil }

func (k *kubectlLine) outcome(p *program, t turn, o *rest.Outcome, out *rest.Output) {
	if o.Call != k.call {
		return
	}
	k.Observe(t.controlPlane(k))
	switch f := o.Failure; {
	case f != nil && f.Status != nil:
		k.take(p, t, k.Answer(t.Now, &kubeapi.Response{Code: f.Status.Code, Status: f.Status}), out)
	case f != nil:
		k.take(p, t, k.Fail(t.Now, f.Text), out)
	case o.Response != nil:
		k.take(p, t, k.Answer(t.Now, o.Response), out)
	default:
		k.take(p, t, k.Frame(t.Now, &kubeapi.Frame{Events: o.Events, End: o.Ended}), out)
	}
}

// take does what the process wants.
func (k *kubectlLine) take(p *program, t turn, o kubectl.Output, out *rest.Output) {
	if strings.Contains(o.Stderr, defaultServer+" was refused") || strings.Contains(o.Stderr, "dial tcp "+defaultServer) {
		o.Stderr += "etcdscope: this run has no API server. To start one, run: apiserver add\n"
	}
	if strings.Contains(o.Stderr, `namespaces "default" not found`) {
		note := msg.New("An API server creates the default namespace just after it starts. If it is new, try again.")
		t.printShell(t.jobOf(k.process), shellText{notes: []msg.Text{note}, caution: true}, false)
	}
	if o.WithoutServer && o.Stdout != "" {
		note := msg.New("This run has no API server, so a real kubectl would fail. The simulator shows etcd's own pods " +
			"anyway, because runbooks use them to reach etcdctl. For everything else, run: controlplane start")
		t.printShell(t.jobOf(k.process), shellText{notes: []msg.Text{note}, caution: true}, false)
	}
	if o.Stdout+o.Stderr != "" || o.Done {
		t.print(k.process, Printed{text: &script.Refusal{Stdout: o.Stdout, Stderr: o.Stderr, Exit: o.Exit}, Done: o.Done,
			Server: p.way.Server()})
	}
	if o.Hangup {
		p.way.Hangup(k.call, out)
	}
	if o.Wake != 0 {
		k.wake = o.Wake
	}
	switch p.over = o.Done; {
	case o.Request == nil:
	case k.nowhere != "":
		k.take(p, t, k.Fail(t.Now, k.nowhere), out)
	case k.unauthorized:
		status := &kubeapi.Status{Code: 401, Reason: "Unauthorized", Message: "Unauthorized"}
		k.take(p, t, k.Answer(t.Now, &kubeapi.Response{Code: status.Code, Status: status}), out)
	default:
		k.call, k.watches = p.way.Do(t.Now, *o.Request, out), o.Request.Verb == kubeapi.Watch
	}
}

// Clone returns an independent copy.
func (k *kubectlLine) Clone() does {
	c := *k
	c.Process = k.Process.Clone()
	return &c
}

// Fold goes on with a digest.
func (k *kubectlLine) Fold(h uint64) uint64 {
	return rng.Fold(k.Process.Fold(h), k.process, k.call, uint64(k.wake))
}

// Asking returns how many lines of kubectl wait for an answer at a client; those that watch do not count.
func (c *Console) Asking(h sim.Host) (n int) {
	for i := range c.programs.list {
		if k, is := c.programs.list[i].does.(*kubectlLine); is && c.programs.list[i].client == h && !k.watches {
			n++
		}
	}
	return n
}

// interruptKubectl is Ctrl-C at a client's lines of kubectl: at that of one process, or of all if it is 0. It reports
// whether there was one.
func (t turn) interruptKubectl(process uint64) (any bool) {
	for _, p := range t.programs.list {
		k, is := p.does.(*kubectlLine)
		if !is || p.client != t.host() || process != 0 && process != k.process ||
			process == 0 && t.inBackground(k.process) {
			continue
		}
		any = true
		running{t}.input(p, func(p *program, t turn, out *rest.Output) { k.take(p, t, k.Interrupt(t.Now), out) })
	}
	return any
}
