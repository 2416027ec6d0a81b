package actors

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
)

const schedulerName = "default-scheduler"

// scheduler gives each pod the node that has the fewest. A node counts as taken as soon as it is asked for, before the
// informer has seen it.
type scheduler struct {
	nodes []string
	pods  index // by node
}

func (c *scheduler) changed(_ *view, _ kubeapi.Resource, ch informer.Change, q *informer.Queue) {
	c.pods.move(ch, func(o *kubeapi.Object) string { return o.Node })
	if o := ch.New; o != nil && unassigned(o) {
		c.forget(nameOf(o))
		q.Add(nameOf(o))
	} else if o == nil {
		c.forget(nameOf(ch.Old))
	}
}

func unassigned(o *kubeapi.Object) bool { return o.Node == "" && !o.Deleting }

// forget takes a pod from the node that it was to have.
func (c *scheduler) forget(key string) {
	for _, node := range c.nodes {
		c.pods.Store = c.pods.Without(node, key)
	}
}

func (c *scheduler) plan(v *view, key string) plan {
	pod := v.objects(kubeapi.Pods).Get(split(key))
	if pod == nil || !unassigned(pod) || len(c.nodes) == 0 {
		return plan{}
	}
	is := pod.JSON()
	if name := is.Get("spec", "schedulerName").Text; name != "" && name != schedulerName {
		return plan{}
	}
	nodes := slices.DeleteFunc(slices.Clone(c.nodes), func(node string) bool {
		return !selects(json.Object([]string{"matchLabels"}, is.Get("spec", "nodeSelector")), nodeLabels(node))
	})
	if len(nodes) == 0 {
		return c.unschedulable(v, pod, is)
	}
	best := nodes[0]
	for _, node := range nodes[1:] {
		if c.pods.count(node) < c.pods.count(best) {
			best = node
		}
	}
	assumed := *pod
	assumed.Node = best
	c.pods.move(informer.Change{New: &assumed}, func(*kubeapi.Object) string { return best })
	body := json.Fill(`{"apiVersion":"v1","kind":"Binding","metadata":{"name":$,"namespace":$,"uid":$},`+
		`"target":{"kind":"Node","name":$}}`, pod.Name, pod.Namespace, pod.UID, best)
	return plan{calls: []kubeapi.Request{{Verb: kubeapi.Create, Resource: kubeapi.Pods, Namespace: pod.Namespace,
		Name: pod.Name, Sub: "binding", Body: body}},
		events: v.record(pod, event{kind: "Normal", reason: "Scheduled", component: schedulerName,
			message: "Successfully assigned " + nameOf(pod) + " to " + best})}
}

// nodeLabels returns the labels that a kubelet gives its node.
func nodeLabels(node string) []kubeapi.Label {
	return []kubeapi.Label{{Name: "kubernetes.io/arch", Value: "amd64"}, {Name: "kubernetes.io/hostname", Value: node},
		{Name: "kubernetes.io/os", Value: "linux"}}
}

// unschedulable reports, once, that no node matches a pod's node selector.
func (c *scheduler) unschedulable(v *view, pod *kubeapi.Object, is json.Value) plan {
	if len(is.Get("status", "conditions").List) > 0 {
		return plan{}
	}
	n := strconv.Itoa(len(c.nodes))
	why := "0/" + n + " nodes are available: " + n + " node(s) didn't match Pod's node affinity/selector."
	body := json.Fill(`{"status":{"conditions":[{"type":"PodScheduled","status":"False","reason":"Unschedulable",`+
		`"message":$,"lastTransitionTime":$}]}}`, why, kubeapi.Timestamp(v.now))
	return plan{calls: []kubeapi.Request{{Verb: kubeapi.Patch, Resource: kubeapi.Pods, Namespace: pod.Namespace,
		Name: pod.Name, Sub: "status", Body: body}},
		events: v.record(pod, event{kind: "Warning", reason: "FailedScheduling", component: schedulerName, message: why})}
}

func (c *scheduler) failed(key string, _ *kubeapi.Request) { c.forget(key) }

func (c *scheduler) Clone() controller {
	n := *c
	return &n
}

func (c *scheduler) Fold(h uint64) uint64 { return rng.Mix(h, c.pods.Hash()) }
