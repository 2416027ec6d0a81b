package actors

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// How long containers take to start, and to end after their signal, about.
const (
	starts = 2 * sim.Second
	stops  = sim.Second
)

// kubelet runs the pods of its nodes: it reports when their containers have started, and takes them out of the API
// server when they have ended.
type kubelet struct {
	nodes  []string
	chance rng.Stream
	begun  int // pods that it has started, for their addresses
}

func (c *kubelet) changed(v *view, _ kubeapi.Resource, ch informer.Change, q *informer.Queue) {
	o := ch.New
	if o == nil || !slices.Contains(c.nodes, o.Node) {
		return
	}
	first := ch.Old == nil || ch.Old.Node == ""
	switch {
	case o.Deleting && (first || !ch.Old.Deleting):
		q.Later(nameOf(o), v.now+c.about(stops))
	case o.Phase == "Pending" && first:
		q.Later(nameOf(o), v.now+c.about(starts))
	case o.Phase == "Running" && !o.Ready && probeDelay(o.JSON()) > 0:
		q.Add(nameOf(o))
	}
}

// about is half as long to half as long again.
func (c *kubelet) about(t sim.Time) sim.Time { return t/2 + sim.Time(c.chance.Intn(int(t))) }

func (c *kubelet) plan(v *view, key string) plan {
	pod := v.objects(kubeapi.Pods).Get(split(key))
	switch {
	case pod == nil:
	case pod.Deleting:
		return plan{calls: []kubeapi.Request{{Verb: kubeapi.Delete, Resource: kubeapi.Pods, Namespace: pod.Namespace,
			Name: pod.Name, Deletion: kubeapi.Deletion{Grace: "0", Preconditions: kubeapi.Preconditions{UID: pod.UID}}}},
			events: c.events(v, pod)}
	case pod.Phase == "Pending":
		c.begun++
		return plan{calls: []kubeapi.Request{{Verb: kubeapi.Patch, Resource: kubeapi.Pods, Namespace: pod.Namespace,
			Name: pod.Name, Sub: "status", Body: c.running(v.now, pod)}}, events: c.events(v, pod)}
	case pod.Phase == "Running" && !pod.Ready:
		return probed(v.now, pod)
	}
	return plan{}
}

// events returns the Events about starting or stopping a pod. One that never ran has nothing to stop.
func (c *kubelet) events(v *view, pod *kubeapi.Object) []kubeapi.Request {
	if !v.events || pod.Deleting && pod.Phase != "Running" {
		return nil
	}
	return v.record(pod, containerEvents(pod)...)
}

// probeDelay returns how long after its start a pod's probes first run. They always succeed.
func probeDelay(pod json.Value) (delay sim.Time) {
	for _, c := range pod.Get("spec", "containers").List {
		for _, probe := range [...]string{"readinessProbe", "startupProbe"} {
			delay = max(delay, sim.Time(whole(c.Get(probe, "initialDelaySeconds")))*sim.Second)
		}
	}
	return delay
}

// probed marks a running pod as ready once the initial delay of its probes has passed.
func probed(now sim.Time, pod *kubeapi.Object) plan {
	is := pod.JSON()
	started, _ := kubeapi.Instant(is.Get("status", "startTime").Text)
	if due := started + probeDelay(is); due > now {
		return plan{again: due}
	}
	containers := slices.Clone(is.Get("status", "containerStatuses").List)
	for i := range containers {
		containers[i] = containers[i].With(json.Bool(true), "ready")
	}
	stamp := kubeapi.Timestamp(now)
	body := json.Fill(`{"status":{"conditions":[{"type":"Ready","status":"True","lastTransitionTime":$},`+
		`{"type":"ContainersReady","status":"True","lastTransitionTime":$}],"containerStatuses":#}}`,
		stamp, stamp, json.Array(containers...).Compact())
	return plan{calls: []kubeapi.Request{{Verb: kubeapi.Patch, Resource: kubeapi.Pods, Namespace: pod.Namespace,
		Name: pod.Name, Sub: "status", Body: body}}}
}

// running is the status of a pod whose containers have started.
func (c *kubelet) running(now sim.Time, pod *kubeapi.Object) string {
	stamp := kubeapi.Timestamp(now)
	is := pod.JSON()
	ready := probeDelay(is) == 0
	var conditions, containers []string
	for _, kind := range [...]string{"PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady"} {
		status := "True"
		if !ready && strings.HasSuffix(kind, "Ready") {
			status = "False"
		}
		conditions = append(conditions, json.Fill(`{"type":$,"status":$,"lastProbeTime":null,"lastTransitionTime":$}`,
			kind, status, stamp))
	}
	for _, one := range is.Get("spec", "containers").List {
		containers = append(containers, json.Fill(`{"name":$,"image":$,"imageID":"","ready":#,"started":true,`+
			`"restartCount":0,"state":{"running":{"startedAt":$}}}`, one.Get("name").Text, one.Get("image").Text,
			strconv.FormatBool(ready), stamp))
	}
	node := strconv.Itoa(slices.Index(c.nodes, pod.Node) + 1)
	ip := "10.244." + node + "." + strconv.Itoa(c.begun%254+1)
	if is.Get("spec", "hostNetwork").Kind == json.IsTrue {
		ip = "192.168.0." + node
	}
	return json.Fill(`{"status":{"phase":"Running","conditions":[#],"containerStatuses":[#],"hostIP":$,"podIP":$,`+
		`"podIPs":[{"ip":$}],"startTime":$}}`, strings.Join(conditions, ","), strings.Join(containers, ","),
		"192.168.0."+node, ip, ip, stamp)
}

func (c *kubelet) failed(string, *kubeapi.Request) {}

func (c *kubelet) Clone() controller {
	n := *c
	return &n
}

func (c *kubelet) Fold(h uint64) uint64 {
	chance := c.chance
	return rng.Fold(h, chance.Uint64(), uint64(c.begun))
}
