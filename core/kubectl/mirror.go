package kubectl

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// On a real cluster etcd runs as static pods, and each kubelet publishes a read-only mirror pod for its member. Here
// kubectl adds the mirror pods to the API server's answers. They are never stored, so they cost no revisions and do not
// affect runs that do not ask for them.

// ControlPlane is the state of the control plane, which the simulated API server does not store.
type ControlPlane struct {
	Members           []EtcdMember
	StaticPods        []kubeadm.Status // under hosts=, in place of Members
	Quorum            bool             // etcd can serve linearizable reads
	NoAPIServer       bool             // the run has none, so kubectl lists the mirror pods by itself
	Scheduler         bool             // one is running
	ControllerManager bool             // one is running

	InUse      kubeapi.ResourceSet // the on-demand resources that have been requested in this run
	Unreported kubeapi.ResourceSet // Events or Nodes, if a component is running without writing them
}

// EtcdMember is the state of one etcd member.
type EtcdMember struct {
	Name     string // n1
	Running  bool
	Ready    bool // it is running and not paused
	Restarts int
	DataDir  string
	Version  version.Etcd

	PeerURLs, ClientURLs string // "": the default for its name
	Flags                string // its other flags, as --KEY=VALUE with spaces between
}

// Observe tells the process the current state of the control plane. Call it before each input.
func (p *Process) Observe(c ControlPlane) { p.controlPlane = c }

// The namespaces in which kubeadm and OpenShift run etcd.
const (
	kubeadmNamespace   = "kube-system"
	openShiftNamespace = "openshift-etcd"
)

func isEtcdNamespace(name string) bool { return name == kubeadmNamespace || name == openShiftNamespace }

// isMirror reports whether a target names a mirror pod.
func (p *Process) isMirror(t target) bool {
	return t.resource.Resource == kubeapi.Pods && isEtcdNamespace(t.namespace) &&
		slices.ContainsFunc(p.controlPlane.mirrorPods(t.namespace), func(pod json.Value) bool {
			return t.name == pod.Get("metadata", "name").Text
		})
}

// errMirrorWrite refuses any change to a mirror pod.
func (p *Process) errMirrorWrite(t target) error {
	if p.controlPlane.StaticPods != nil {
		return notSimulated("changing the static pod "+t.name, "The kubelet follows only its file, so that would not "+
			"restart it. Edit or move the manifest in "+kubeadm.ManifestDir+".")
	}
	member := strings.TrimPrefix(t.name, "etcd-")
	return notSimulated("changing the static pod "+t.name,
		"To stop and start its member, run: crash "+member+", then: restart "+member)
}

// checkMirrors refuses a command that would change a mirror pod, before it changes anything else.
func (p *Process) checkMirrors(items []item) error {
	for _, i := range items {
		if p.isMirror(i.target) && !p.readsOnly() {
			return p.errMirrorWrite(i.target)
		}
	}
	return nil
}

// checkMirrorTarget is checkMirrors for all that a target selects.
func (p *Process) checkMirrorTarget(t target) error {
	r := t.request(kubeapi.List)
	r.Labels, r.Fields = p.line.Text("selector"), p.line.Text("field-selector")
	var items []item
	for _, pod := range p.mirrors(&r) {
		items = append(items, itemOf(pod))
	}
	return p.checkMirrors(items)
}

// readsOnly reports whether the command never changes an object.
func (p *Process) readsOnly() bool {
	return slices.Contains([]string{"get", "describe", "wait", "rollout status"}, p.line.Name) || p.dry() ||
		p.line.Name == "label" && p.line.Bool("list")
}

// watches reports whether the command is kubectl get --watch.
func (p *Process) watches() bool {
	return p.line.Name == "get" && (p.line.Bool("watch") || p.line.Bool("watch-only"))
}

// mirrors returns the mirror pods that a get or list request selects.
func (p *Process) mirrors(r *kubeapi.Request) []*kubeapi.Object {
	switch {
	case r.Resource != kubeapi.Pods, r.Verb != kubeapi.Get && r.Verb != kubeapi.List:
		return nil
	case r.Namespace != "":
		return p.mirrorsIn(r.Namespace, r)
	case r.Labels == "" && (p.line.Name != "get" && p.line.Name != "describe" || p.watches() || p.line.Text("raw") != ""):
		return nil // watching, paging through or changing all pods is not aimed at etcd's, and must stay possible
	}
	if pods := p.mirrorsIn(kubeadmNamespace, r); len(pods) > 0 {
		return pods
	}
	return p.mirrorsIn(openShiftNamespace, r)
}

func (p *Process) mirrorsIn(namespace string, r *kubeapi.Request) (pods []*kubeapi.Object) {
	selector, err := cache.Select(kubeapi.Pods, namespace, "", r.Labels, r.Fields)
	if err != nil || !isEtcdNamespace(namespace) {
		return nil // the API server reports a bad selector
	}
	for _, mirror := range p.controlPlane.mirrorPods(namespace) {
		pod, err := kubeapi.ReadObject(kubeapi.Pods, mirror.Sorted().Compact(), 1)
		if err == nil && selector.Matches(pod) && (r.Name == "" || r.Name == pod.Name) {
			pods = append(pods, pod)
		}
	}
	return pods
}

// withMirrors adds the mirror pods to the answer to a request.
func (p *Process) withMirrors(r *kubeapi.Request, a *kubeapi.Response) *kubeapi.Response {
	pods := p.mirrors(r)
	switch {
	case len(pods) == 0:
	case r.Verb == kubeapi.Get && a.Status != nil && a.Status.Reason == kubeapi.NotFound:
		return &kubeapi.Response{Code: 200, Object: pods[0]}
	case a.List != nil && a.List.Continue == "":
		list := *a.List
		list.Items = slices.Concat(list.Items, pods)
		order.Stable(list.Items, func(a, b *kubeapi.Object) int { return strings.Compare(a.Key(), b.Key()) })
		return &kubeapi.Response{Code: a.Code, List: &list}
	}
	return a
}

// answerWithoutServer answers a request for etcd's pods in a run that has no API server, because runbooks list those
// pods only to reach etcdctl. It returns nil for any other request.
func (p *Process) answerWithoutServer(r *kubeapi.Request) *kubeapi.Response {
	if !p.controlPlane.NoAPIServer || r.Resource != kubeapi.Pods || r.Verb != kubeapi.Get && r.Verb != kubeapi.List ||
		r.Namespace != "" && !isEtcdNamespace(r.Namespace) {
		return nil
	}
	var status *kubeapi.Status
	switch _, err := cache.Select(kubeapi.Pods, r.Namespace, "", r.Labels, r.Fields); {
	case err != nil:
		status = strategy.BadRequest(err.Error())
	case !p.controlPlane.Quorum:
		status = strategy.Internal(api.ErrTimeout)
	case r.Verb == kubeapi.Get:
		status = strategy.NotFound(kubeapi.Pods, r.Name)
	default:
		return &kubeapi.Response{Code: 200, List: &kubeapi.ObjectList{Version: 1}}
	}
	return &kubeapi.Response{Code: status.Code, Status: status}
}

// mirrorCommand returns the command line of a container in a member's pod, as JSON.
func mirrorCommand(container string, m EtcdMember) string {
	if container != "etcd" {
		return `["sleep","infinity"]`
	}
	client, peer := "="+m.clientURLs(), "="+cmp.Or(m.PeerURLs, "http://"+m.Name+":2380")
	flags := append(strings.Fields(m.Flags), "--advertise-client-urls"+client, "--data-dir="+m.DataDir,
		"--initial-advertise-peer-urls"+peer, "--listen-client-urls"+client, "--listen-peer-urls"+peer, "--name="+m.Name)
	slices.Sort(flags)
	return json.Fill(`["etcd"`+strings.Repeat(",$", len(flags))+"]", flags...)
}

func (m EtcdMember) clientURLs() string { return cmp.Or(m.ClientURLs, "http://"+m.Name+":2379") }

// host returns the host in the member's first client URL.
func (m EtcdMember) host() string {
	url, _, _ := strings.Cut(m.clientURLs(), ",")
	_, address, _ := strings.Cut(url, "://")
	return address[:max(strings.LastIndexByte(address, ':'), 0)]
}

// checkControlPlanePods refuses a request for the other static pods of a control plane, which do not exist here.
func (p *Process) checkControlPlanePods(r *kubeapi.Request) error {
	if p.controlPlane.StaticPods != nil {
		return nil
	}
	for _, name := range []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler"} {
		if r.Resource == kubeapi.Pods && r.Namespace == kubeadmNamespace && r.Verb != kubeapi.Create &&
			(strings.HasPrefix(r.Name, name+"-") || strings.Contains(r.Labels, "component="+name)) {
			return notSimulated("the pod of "+name, "To check the control plane, run: kubectl get componentstatuses")
		}
	}
	return nil
}

// mirrorPod describes one member. The pod's address is the host in its client URL, which may be a name.
func mirrorPod(namespace string, m EtcdMember) json.Value {
	labels, names := `{"component":"etcd","tier":"control-plane"}`, []string{"etcd"}
	if namespace == openShiftNamespace {
		labels, names = `{"app":"etcd","etcd":"true","k8s-app":"etcd"}`, []string{"etcdctl", "etcd"}
	}
	image := "registry.k8s.io/etcd:" + m.Version.Traits().Release + "-0"
	start := kubeapi.Timestamp(0)
	var containers, statuses []string
	for _, name := range names {
		of := m
		if name != "etcd" {
			of = EtcdMember{Running: true, Ready: true} // a sidecar outlives the member
		}
		state := `{"waiting":{"reason":"CrashLoopBackOff"}}`
		if of.Running {
			state = json.Fill(`{"running":{"startedAt":$}}`, start)
		}
		containers = append(containers, json.Fill(`{"name":$,"image":$,"command":#}`, name, image, mirrorCommand(name, m)))
		statuses = append(statuses, json.Fill(`{"name":$,"image":$,"imageID":"","ready":#,"started":#,"restartCount":#,`+
			`"state":#}`, name, image, strconv.FormatBool(of.Ready), strconv.FormatBool(of.Running),
			strconv.Itoa(of.Restarts), state))
	}
	ready := "False"
	if m.Ready {
		ready = "True"
	}
	conditions := json.Fill(`[{"type":"Initialized","status":"True"},{"type":"Ready","status":$},`+
		`{"type":"ContainersReady","status":$},{"type":"PodScheduled","status":"True"}]`, ready, ready)
	uids := rng.New(rng.Name(namespace), m.Name)
	metadata := json.Fill(`{"name":$,"namespace":$,"uid":$,"creationTimestamp":$,"labels":#,`+
		`"annotations":{"kubernetes.io/config.source":"file"},`+
		`"ownerReferences":[{"apiVersion":"v1","kind":"Node","name":$,"uid":$,"controller":true}]}`,
		"etcd-"+m.Name, namespace, strategy.UID(&uids), start, labels, m.Name, strategy.UID(&uids))
	spec := json.Fill(`{"nodeName":$,"hostNetwork":true,"priority":2000001000,"priorityClassName":"system-node-critical",`+
		`"restartPolicy":"Always","containers":[#],"tolerations":[{"effect":"NoExecute","operator":"Exists"}]}`,
		m.Name, strings.Join(containers, ","))
	status := json.Fill(`{"phase":"Running","qosClass":"BestEffort","startTime":$,"hostIP":$,"podIP":$,`+
		`"podIPs":[{"ip":$}],"conditions":#,"containerStatuses":[#]}`,
		start, m.host(), m.host(), m.host(), conditions, strings.Join(statuses, ","))
	return json.Filled(`{"apiVersion":"v1","kind":"Pod","metadata":#,"spec":#,"status":#}`, metadata, spec, status)
}
