package script

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// ServerAdd starts one more Kubernetes API server, on a machine of its own.
type ServerAdd struct {
	Endpoint Name      // the member that it talks to; empty: the one beside it
	Etcd     Endpoints // or several, in turn
	NoTurn   bool      // consistent lists are refused when its cache lags, and do not go to etcd (skipFallback)
	EventTTL sim.Time  // 0: the default of one hour

	By Starter
}

// ControlPlaneStart starts the parts of a Kubernetes control plane that the run does not have yet.
type ControlPlaneStart struct {
	Reports  Reports  // also turned on in the parts that are running
	EventTTL sim.Time // of the API server, if it has to be started
}

// Reports says which objects a scheduler or a kubelet writes besides pods.
type Reports struct{ Events, Nodes bool }

// AllReports returns what a real control plane writes, which is the default.
func AllReports() Reports { return Reports{Events: true, Nodes: true} }

// DefaultReports returns those that a kind of controller can write.
func DefaultReports(kind string) Reports {
	return Reports{Events: kind != "controller-manager", Nodes: kind == "kubelet"}
}

// flags returns those that differ from some defaults.
func (r Reports) flags(defaults Reports) string {
	return flagUnless("events", r.Events, defaults.Events) + flagUnless("register-nodes", r.Nodes, defaults.Nodes)
}

func reportsOf(o options, defaults Reports) Reports {
	return Reports{o.isOn("--events", defaults.Events), o.isOn("--register-nodes", defaults.Nodes)}
}

// flagUnless returns a switch with its value, unless that is the default.
func flagUnless(name string, isOn, byDefault bool) string {
	if isOn == byDefault {
		return ""
	}
	return " --" + name + "=" + strconv.FormatBool(isOn)
}

func eventTTLFlag(ttl sim.Time) string {
	if ttl == 0 {
		return ""
	}
	return " --event-ttl " + ttl.String()
}

func (ControlPlaneStart) command() {}

func (c ControlPlaneStart) String() string {
	return "controlplane start" + c.Reports.flags(AllReports()) + eventTTLFlag(c.EventTTL)
}

// skipFallback is the feature of NoTurn (k8s.io/apiserver pkg/features/kube_features.go). It is alpha.
const skipFallback = "ConsistentListFromCacheSkipTimeoutFallback=true"

// InformerAdd lets a client follow all objects of a resource, as Kubernetes' controllers do.
type InformerAdd struct {
	Resource  string // its plural: pods
	Namespace string // empty: all of them
	Count     int    // so many programs do so; 1 unless the line says otherwise
	ListFirst bool   // it begins with a list, as client-go did before 1.35
	Flagged
}

// ControllerAdd starts one of the programs at a client that make a cluster live.
type ControllerAdd struct {
	Kind  string // controller-manager, scheduler or kubelet
	Nodes string // that it uses, or is on: separated by commas; Nodes unless the line says otherwise
	Elect bool   // it takes part in an election among its like, and works only while it leads
	Flagged
	Reports Reports

	ControlPlane int // how many of a kubelet's first nodes are kubeadm's control plane; not part of the text form

	By Starter
}

// Nodes are those that schedulers and kubelets know.
const Nodes = "node1,node2,node3"

// Controllers are the kinds of ControllerAdd.
var controllers = [...]string{"controller-manager", "scheduler", "kubelet"}

// Elects reports whether a kind of controller takes part in a leader election by default. kube-controller-manager and
// kube-scheduler have --leader-elect=true, even where there is only one of each.
func Elects(kind string) bool { return kind != "kubelet" }

// RequestsAdd lets a client ask an API server for one thing at a steady rate.
type RequestsAdd struct {
	Verb      string // one of requestVerbs
	Resource  string // its plural; that of a custom resource has its group: widgets.example.com
	PerSecond int
	Size      int    // bytes in each object that it creates, beside what it has to have
	Version   string // the resourceVersion of gets and lists; empty: none
	Flagged
}

// requestVerbs are those of RequestsAdd.
var requestVerbs = [...]string{"get", "list", "create", "update", "delete"}

// ToProgram does something to one of a client's informers, controllers or loads of requests, which count from 1, or to
// all of these if ID is 0.
type ToProgram struct {
	Of     string // informer, controller or requests
	Do     string // remove, pause or resume; for a controller, also cut, slow or mend
	ID     int64
	Client Name

	By Starter
}

// Flagged are the flags of what talks to an API server. What is empty the world chooses.
type Flagged struct{ Server, Client Name }

// Kubectl is a line of kubectl. What it means is for core/kubectl to know.
type Kubectl struct {
	Line
	Client Name // it is typed at; in the text the first flag behind the program
}

func (Kubectl) command()       {}
func (ServerAdd) command()     {}
func (InformerAdd) command()   {}
func (ControllerAdd) command() {}
func (RequestsAdd) command()   {}
func (ToProgram) command()     {}

func (f Flagged) String() string { return flagName("server", f.Server) + flagName("client", f.Client) }

func (c ServerAdd) String() string {
	s := "apiserver add" + flagName("endpoint", c.Endpoint) + flagText("etcd-servers", string(c.Etcd)) +
		eventTTLFlag(c.EventTTL)
	if c.NoTurn {
		s += " --feature-gates " + skipFallback
	}
	return s
}

func (c InformerAdd) String() string {
	s := "informer add " + c.Resource + flagText("namespace", c.Namespace)
	if c.Count != 1 {
		s += " --count " + strconv.Itoa(c.Count)
	}
	return s + flagIf("list-first", c.ListFirst) + c.Flagged.String()
}

func (c ControllerAdd) String() string {
	s := "controller add " + c.Kind
	if c.Nodes != Nodes {
		s += flagText("nodes", c.Nodes)
	}
	s += flagUnless("elect", c.Elect, Elects(c.Kind))
	return s + c.Reports.flags(DefaultReports(c.Kind)) + c.Flagged.String()
}

func (c RequestsAdd) String() string {
	s := "requests add " + c.Verb + " " + c.Resource + " " + strconv.Itoa(c.PerSecond) + "/s" +
		flagNumber("size", int64(c.Size)) + flagText("resource-version", c.Version)
	return s + c.Flagged.String()
}

func (c ToProgram) String() string { return watchText(c.Of+" "+c.Do, c.ID, c.Client) }

func (c Kubectl) String() string {
	l := c.Line
	if c.Client != "" {
		l.Argv = append([]string{kubectl, clientFlag + string(c.Client)}, l.Argv[1:]...)
	}
	return l.text()
}

const (
	kubectl    = "kubectl"
	clientFlag = "--client=" // that of kubectl version has no value
)

// kubectl reads a line of kubectl.
func (l Line) kubectl() Reading {
	c := Kubectl{Line: l}
	c.Argv = append([]string{kubectl}, l.Argv[1:]...)
	if len(l.Argv) > 1 {
		name, ok := strings.CutPrefix(l.Argv[1], clientFlag)
		if _, is := Name(name).Client(); ok && is {
			c.Client, c.Argv = Name(name), append([]string{kubectl}, l.Argv[2:]...)
		}
	}
	return Reading{Command: c}
}

// ServerOf returns the API server whose process a command is about; "": it is about none.
func ServerOf(c Command) (name Name) {
	switch c := c.(type) {
	case Crash:
		name = c.Member
	case Restart:
		name = c.Member
	case Pause:
		name = c.Member
	case Resume:
		name = c.Member
	}
	if _, is := name.Server(); !is {
		return ""
	}
	return name
}

// process reads the name of a member or an API server.
func (r *reader) process() Name {
	if len(r.words) > 0 {
		if _, is := Name(r.words[0].text).Server(); is {
			w, _ := r.next("")
			return Name(w.text)
		}
	}
	return r.member()
}

// kubernetes reads the arguments of a verb; false if it is none of Kubernetes'.
func (r *reader) kubernetes(verb string, o options) (Command, bool) {
	to := Flagged{Name(o.text("--server")), Name(o.text("--client"))}
	switch verb {
	case "controlplane start":
		return ControlPlaneStart{Reports: reportsOf(o, AllReports()), EventTTL: r.eventTTL(o)}, true
	case "apiserver add":
		return r.server(o), true
	case "informer add":
		return InformerAdd{Resource: r.resource(), Namespace: o.text("--namespace"), Count: r.count(o),
			ListFirst: o.has("--list-first"), Flagged: to}, true
	case "controller add":
		return r.controller(o, to), true
	case "requests add":
		return r.requests(o, to), true
	}
	of, do, _ := strings.Cut(verb, " ")
	if of != "informer" && of != "controller" && of != "requests" {
		return nil, false
	}
	c := ToProgram{Of: of, Do: do, Client: to.Client}
	if len(r.words) > 0 {
		c.ID = r.number(msg.Mark("a number"), math.MaxInt64)
	}
	return c, true
}

func (r *reader) server(o options) ServerAdd {
	c := ServerAdd{Endpoint: Name(o.text("--endpoint")), Etcd: Endpoints(o.text("--etcd-servers")),
		NoTurn: o.has("--feature-gates"), EventTTL: r.eventTTL(o)}
	for name := range strings.SplitSeq(string(c.Etcd), ",") {
		if _, is := Name(name).Member(); c.Etcd != "" && !is {
			r.fail(o.find("--etcd-servers").col, "%q is not a member. Use names such as n1,n2,n3.", name)
		}
	}
	if c.Endpoint != "" && c.Etcd != "" {
		r.fail(o.col(), "--endpoint and --etcd-servers cannot be combined. Use one of them.")
	}
	return c
}

func (r *reader) eventTTL(o options) sim.Time {
	f := o.find("--event-ttl")
	if ttl := sim.Time(f.number); f.name != "" && r.err == nil && (ttl < sim.Second || ttl%sim.Second != 0) {
		r.fail(f.col, "--event-ttl cannot be %s. Use a whole number of seconds, such as 90s or 1h.", f.text)
	}
	return sim.Time(f.number)
}

func (r *reader) controller(o options, to Flagged) ControllerAdd {
	c := ControllerAdd{Kind: r.oneOf(msg.Mark("controller"), controllers[:]), Nodes: cmp.Or(o.text("--nodes"), Nodes),
		Flagged: to}
	c.Elect = o.isOn("--elect", Elects(c.Kind))
	c.Reports = reportsOf(o, DefaultReports(c.Kind))
	switch {
	case c.Reports.Events && c.Kind == "controller-manager":
		r.fail(o.find("--events").col,
			"The controller manager writes no Events here. Use --events with scheduler or kubelet.")
	case c.Reports.Nodes && c.Kind != "kubelet":
		r.fail(o.find("--register-nodes").col, "Only a kubelet registers Nodes. Use --register-nodes with kubelet.")
	}
	return c
}

// oneOf reads a word of a list. what is a marked message that names such a word.
func (r *reader) oneOf(what string, list []string) string {
	w, ok := r.expect(oneOf(list))
	if ok && !slices.Contains(list, w.text) {
		r.fail(w.col, "Unknown %v %q. %v", msg.Marked(what), w.text, suggest(w.text, list))
	}
	return w.text
}

// requests reads VERB RESOURCE N/s.
func (r *reader) requests(o options, to Flagged) RequestsAdd {
	c := RequestsAdd{Verb: r.oneOf(msg.Mark("request verb"), requestVerbs[:]), Resource: r.anyResource(),
		Flagged: to,
		Size:    r.atMost(o, "--size", RequestSizeMax), Version: o.text("--resource-version")}
	col := r.column()
	if c.PerSecond = r.rate(); c.PerSecond < 1 || c.PerSecond > RequestsMax {
		r.fail(col, "A rate of %d/s is out of range. Use a rate from 1/s to %d/s.", c.PerSecond, RequestsMax)
	}
	switch reads := c.Verb == "get" || c.Verb == "list"; {
	case c.Resource == kubeapi.CustomResourceDefinitions.Names().Plural && c.Verb != "list":
		r.fail(col, "A workload can only list CustomResourceDefinitions. Create one with kubectl apply.")
	case c.Version != "" && !reads:
		r.fail(o.find("--resource-version").col, "--resource-version does not apply to %s. Use it with get or list.", c.Verb)
	case c.Size != 0 && c.Verb == "list":
		r.fail(o.find("--size").col, "--size does not apply to list. Use it with another verb.")
	}
	return c
}

// anyResource reads a built-in resource, or a custom one as PLURAL.GROUP. A group has at least one dot.
func (r *reader) anyResource() string {
	if len(r.words) == 0 {
		return r.resource()
	}
	w := r.words[0]
	if _, builtIn := kubeapi.ResourceOf(w.text); builtIn {
		return r.resource()
	}
	if strings.Count(w.text, ".") < 2 || strings.Trim(w.text, "abcdefghijklmnopqrstuvwxyz0123456789-.") != "" {
		r.fail(w.col, "Unknown resource %q. Use one of: %s. Name a custom resource in full, such as widgets.example.com.",
			w.text, strings.Join(resources(), ", "))
	}
	r.words = r.words[1:]
	return w.text
}

func (r *reader) resource() string {
	w, ok := r.next(msg.Mark("a resource such as pods"))
	of, is := kubeapi.ResourceOf(w.text)
	if ok && !is {
		r.fail(w.col, "Unknown resource %q. Use one of: %s.", w.text, strings.Join(resources(), ", "))
	}
	if !is {
		return ""
	}
	return of.Names().Plural
}

// resources returns the names of all resources.
func resources() (list []string) {
	for _, r := range kubeapi.AllResources() {
		list = append(list, r.Names().Plural)
	}
	return list
}

func (r *reader) count(o options) int {
	f := o.find("--count")
	if f.name == "" {
		return 1
	}
	if r.err == nil && (f.number < 1 || f.number > InformersMax) {
		r.fail(f.col, "%s cannot be %s. Use a number from 1 to %d.", "--count", f.text, InformersMax)
	}
	return int(f.number)
}

// KubectlCommands lists some of the supported kubectl commands. Its length is part of its exported
// type, so it cannot grow; AllKubectlCommands returns the full list.
var KubectlCommands = [...]string{"get", "describe", "create", "apply", "replace", "delete", "label", "annotate",
	"patch", "scale", "version", "api-resources"}

// AllKubectlCommands returns every supported kubectl command.
func AllKubectlCommands() []string {
	return slices.Concat(KubectlCommands[:], []string{"run", "wait", "rollout", "events", "expose"})
}

// kubectlWords returns what can stand at a place of a line of kubectl: its commands, then what they are about.
func kubectlWords(place int) []string {
	switch place {
	case 1:
		return AllKubectlCommands()
	case 2:
		return resources()
	}
	return nil
}
