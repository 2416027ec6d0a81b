package actors

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// event is an Event that a component writes about a pod. Like client-go's recorder, it does not wait for the result.
type event struct {
	kind, reason, message string
	component, host       string
	container             string // that it is about; "": the whole pod
}

// record returns the requests that write Events about a pod, or none if the actor was not asked to write any.
func (v *view) record(pod *kubeapi.Object, list ...event) (calls []kubeapi.Request) {
	if !v.events {
		return nil
	}
	for i, e := range list {
		// An Event is named after its object and the time in nanoseconds.
		name := pod.Name + "." + strconv.FormatInt((sim.Epoch*int64(sim.Second)+int64(v.now))*1000+int64(i), 16)
		calls = append(calls, kubeapi.Request{Verb: kubeapi.Create, Resource: kubeapi.Events, Namespace: pod.Namespace,
			Body: e.object(v.now, name, pod).Compact()})
	}
	return calls
}

func (e *event) object(now sim.Time, name string, pod *kubeapi.Object) json.Value {
	stamp := kubeapi.Timestamp(now)
	o := json.Filled(`{"apiVersion":"v1","kind":"Event","metadata":{"name":$},"involvedObject":{"apiVersion":"v1",`+
		`"kind":"Pod","namespace":$,"name":$},"type":$,"reason":$,"message":$,"source":{"component":$},`+
		`"reportingComponent":$,"firstTimestamp":$,"lastTimestamp":$,"count":1}`,
		name, pod.Namespace, pod.Name, e.kind, e.reason, e.message, e.component, e.component, stamp, stamp)
	if pod.UID != "" {
		o = o.With(json.String(pod.UID), "involvedObject", "uid")
	}
	if e.host != "" {
		o = o.With(json.String(e.host), "source", "host").With(json.String(e.host), "reportingInstance")
	}
	if e.container != "" {
		o = o.With(json.String("spec.containers{"+e.container+"}"), "involvedObject", "fieldPath")
	}
	return o
}

// containerEvents returns what a kubelet reports when it starts a pod's containers, or stops them.
func containerEvents(pod *kubeapi.Object) (list []event) {
	for _, c := range pod.JSON().Get("spec", "containers").List {
		add := func(reason, message string) {
			list = append(list, event{"Normal", reason, message, "kubelet", pod.Node, c.Get("name").Text})
		}
		if pod.Deleting {
			add("Killing", "Stopping container "+c.Get("name").Text)
			continue
		}
		add("Pulled", "Container image "+c.Get("image").Compact()+" already present on machine")
		add("Created", "Container created")
		add("Started", "Container started")
	}
	return list
}
