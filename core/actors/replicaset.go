package actors

import (
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// What the controller of ReplicaSets keeps to (pkg/controller/replicaset/replica_set.go, controller_utils.go).
const (
	burstReplicas = 500 // pods that it creates or deletes at once
	expectation   = 5 * sim.Minute
)

// replicaSets keeps as many pods as each ReplicaSet wants. What it has done and not seen yet it expects: until then it
// does nothing more for that ReplicaSet, so that an informer that is behind makes no pod twice.
type replicaSets struct {
	pods     index // by owner
	expected []expected
}

// expected is what is still to be seen for a ReplicaSet.
type expected struct {
	key     string
	created int
	deleted []string
	since   sim.Time
}

func (c *replicaSets) expects(key string) *expected {
	for i := range c.expected {
		if c.expected[i].key == key {
			return &c.expected[i]
		}
	}
	return nil
}

func (c *replicaSets) changed(v *view, r kubeapi.Resource, ch informer.Change, q *informer.Queue) {
	if r == kubeapi.Pods {
		c.pods.move(ch, claimantOf)
		if ch.New != nil && ch.New.Owner.UID == "" {
			claimants(v, kubeapi.ReplicaSets, ch.New, q)
		}
	}
	for i, o := range [...]*kubeapi.Object{ch.Old, ch.New} {
		switch {
		case o == nil:
		case r == kubeapi.ReplicaSets:
			q.Add(nameOf(o))
		case r == kubeapi.Pods && o.Owner.Kind == "ReplicaSet":
			key := o.Namespace + "/" + o.Owner.Name
			if e := c.expects(key); e != nil {
				e.created -= int(rng.Bit(i == 1 && ch.Old == nil))
				if ch.New == nil || o.Deleting {
					e.deleted = without(e.deleted, nameOf(o))
				}
			}
			q.Add(key)
		}
	}
}

// without returns a copy, since others may hold the list.
func without(list []string, s string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(x string) bool { return x == s })
}

func (c *replicaSets) plan(v *view, key string) plan {
	rs := v.objects(kubeapi.ReplicaSets).Get(split(key))
	e := c.expects(key)
	if rs == nil {
		c.expected = slices.DeleteFunc(slices.Clone(c.expected), func(e expected) bool { return e.key == key })
		return plan{}
	}
	is := rs.JSON()
	mine, claims := c.pods.claim(rs, is.Get("spec", "selector"))
	if len(claims) > 0 && !rs.Deleting {
		return plan{calls: claims}
	}
	var active []*kubeapi.Object
	var p plan
	ready, available, terminating := 0, 0, 0
	minReady := sim.Time(whole(is.Get("spec", "minReadySeconds"))) * sim.Second
	for _, pod := range mine {
		switch {
		case pod.Phase == "Succeeded" || pod.Phase == "Failed":
		case pod.Deleting:
			terminating++
		default:
			active = append(active, pod)
			ready += int(rng.Bit(pod.Ready))
			switch at := availableAt(v, pod, minReady); {
			case !pod.Ready:
			case at <= v.now:
				available++
			case p.again == 0 || at < p.again:
				p.again = at
			}
		}
	}
	if done := e == nil || e.created <= 0 && len(e.deleted) == 0 || v.now-e.since > expectation; done && !rs.Deleting {
		c.manage(v.now, rs, is, active, &p)
	}
	status := counted(is.Get("status"), count{"replicas", len(active), true},
		count{"fullyLabeledReplicas", len(active), false}, count{"readyReplicas", ready, false},
		count{"availableReplicas", available, false}, count{"terminatingReplicas", terminating, true},
		count{"observedGeneration", whole(is.Get("metadata", "generation")), false})
	p.last = writeStatus(rs, is, status)
	return p
}

// availableAt returns when a pod of the index will have been ready for minReady.
func availableAt(v *view, entry *kubeapi.Object, minReady sim.Time) sim.Time {
	if minReady == 0 || !entry.Ready {
		return 0
	}
	for _, c := range v.objects(kubeapi.Pods).Get(split(entry.Name)).JSON().Get("status", "conditions").List {
		if since, ok := kubeapi.Instant(c.Get("lastTransitionTime").Text); ok && c.Get("type").Text == "Ready" {
			return since + minReady
		}
	}
	return 0
}

// manage creates what is missing or deletes what is too much.
func (c *replicaSets) manage(now sim.Time, rs *kubeapi.Object, is json.Value, active []*kubeapi.Object, p *plan) {
	diff := len(active) - whole(is.Get("spec", "replicas"))
	e := expected{key: nameOf(rs), since: now}
	switch {
	case diff < 0:
		e.created = min(-diff, burstReplicas)
		body := podOf(rs, is.Get("spec", "template"))
		for range e.created {
			p.calls = append(p.calls, kubeapi.Request{Verb: kubeapi.Create, Resource: kubeapi.Pods, Namespace: rs.Namespace,
				Body: body})
		}
		p.slow = true
	case diff > 0:
		for _, pod := range c.leastNeeded(active)[:min(diff, burstReplicas)] {
			e.deleted = append(e.deleted, pod.Name)
			namespace, name := split(pod.Name)
			p.calls = append(p.calls, kubeapi.Request{Verb: kubeapi.Delete, Resource: kubeapi.Pods, Namespace: namespace,
				Name: name})
		}
	default:
		return
	}
	if old := c.expects(e.key); old != nil {
		*old = e
	} else {
		c.expected = append(c.expected, e)
	}
}

// podOf is the pod that a ReplicaSet makes of its template.
func podOf(rs *kubeapi.Object, template json.Value) string {
	meta := template.Get("metadata").Without("creationTimestamp").With(json.String(rs.Name+"-"), "generateName").
		With(json.Filled("[#]", reference(rs)), "ownerReferences")
	return json.Fill(`{"apiVersion":"v1","kind":"Pod","metadata":#,"spec":#}`, meta.Compact(),
		template.Get("spec").Compact())
}

// leastNeeded orders pods: those without a node first, then those that do not run, are not ready, share their node with
// most others, and are the newest.
func (c *replicaSets) leastNeeded(pods []*kubeapi.Object) []*kubeapi.Object {
	beside := func(pod *kubeapi.Object) int {
		n := 0
		for _, other := range pods {
			n += int(rng.Bit(other.Ready && other.Node == pod.Node))
		}
		return n
	}
	rank := make(map[*kubeapi.Object][5]int, len(pods))
	for _, pod := range pods {
		rank[pod] = [5]int{int(rng.Bit(pod.Node != "")), int(rng.Bit(pod.Phase == "Running")), int(rng.Bit(pod.Ready)),
			-beside(pod), -int(pod.Version)}
	}
	sort.SliceStable(pods, func(i, j int) bool {
		a, b := rank[pods[i]], rank[pods[j]]
		return slices.Compare(a[:], b[:]) < 0
	})
	return pods
}

func (c *replicaSets) failed(key string, r *kubeapi.Request) {
	e := c.expects(key)
	switch {
	case e == nil || r.Resource != kubeapi.Pods:
	case r.Verb == kubeapi.Create:
		e.created--
	default:
		e.deleted = without(e.deleted, r.Namespace+"/"+r.Name)
	}
}

func (c *replicaSets) Clone() controller {
	n := *c
	n.expected = slices.Clone(c.expected)
	return &n
}

func (c *replicaSets) Fold(h uint64) uint64 {
	h = rng.Mix(h, c.pods.Hash())
	for _, e := range c.expected {
		h = rng.Fold(h, rng.Name(e.key), uint64(e.created), uint64(len(e.deleted)), uint64(e.since))
	}
	return h
}
