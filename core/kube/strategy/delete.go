package strategy

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Step is what a deletion does next.
type Step uint8

// The steps.
const (
	Remove  Step = iota // take it out of etcd
	Mark                // store it with its deletionTimestamp: somebody has to do something first
	MarkOut             // likewise, but nobody has: remove it right behind that
	Pending             // nothing: it is being deleted already
)

// Finalizers that the garbage collector takes away.
const (
	finalizerOrphan     = "orphan"
	finalizerForeground = "foregroundDeletion"
)

// Delete returns what a deletion does with an object, and the object to be stored if that is to mark it.
//
// Reference: registry/rest/delete.go BeforeDelete, registry/generic/registry/store.go.
func Delete(t Target, old *kubeapi.Object, d *kubeapi.Deletion) (*kubeapi.Object, Step, *kubeapi.Status) {
	was := old.JSON()
	if t.Resource == kubeapi.Namespaces && (t.Name == "default" || t.Name == "kube-system" || t.Name == "kube-public") {
		return nil, Remove, Forbidden(t.Resource, t.Name, "this namespace may not be deleted")
	}
	if status := holds(t, d, was); status != nil {
		return nil, Remove, status
	}
	v := was.Without("metadata", "resourceVersion")
	if held(v) { // until somebody has emptied the namespace
		if old.Deleting {
			return nil, Pending, nil
		}
		v = finalize(v, d.Propagation).With(json.String(kubeapi.Timestamp(t.Now)), "metadata", "deletionTimestamp")
		return finish(t.typ(), v.With(text("Terminating"), "status", "phase")), Mark, nil
	}
	graceful := t.Resource == kubeapi.Pods
	if graceful {
		next, period, pending := terminate(t, v, old, d.Grace)
		if pending {
			return nil, Pending, nil
		}
		if next.Kind == json.IsNull {
			graceful = false
		} else if v = next; period > 0 {
			return finish(t.typ(), finalize(v, d.Propagation)), Mark, nil
		}
	}
	if !t.Resource.OnDemand() { // the garbage collector does not watch the others, so it would never remove its finalizer
		v = finalize(v, d.Propagation)
	}
	finalizers := len(v.Get("metadata", "finalizers").List) > 0
	switch {
	case graceful && !finalizers:
		return finish(t.typ(), v), MarkOut, nil
	case !finalizers:
		return nil, Remove, nil
	case !graceful:
		if v.Get("metadata", "deletionTimestamp").Text == "" {
			v = counted(v).With(json.String(kubeapi.Timestamp(t.Now)), "metadata", "deletionTimestamp")
		}
		v = v.With(json.Int(0), "metadata", "deletionGracePeriodSeconds")
	}
	return finish(t.typ(), v), Mark, nil
}

// holds checks the preconditions.
func holds(t Target, d *kubeapi.Deletion, was json.Value) *kubeapi.Status {
	kind := About(t.typ()).Kind()
	if uid := was.Get("metadata", "uid").Text; d.UID != "" && d.UID != uid {
		return About(t.typ()).Conflict(kind, t.Name, "the UID in the precondition ("+d.UID+") does not match the UID in "+
			"record ("+
			uid+"). The object might have been deleted and then recreated")
	}
	if version := was.Get("metadata", "resourceVersion").Text; d.ResourceVersion != "" && d.ResourceVersion != version {
		return About(t.typ()).Conflict(kind, t.Name, "the ResourceVersion in the precondition ("+d.ResourceVersion+
			") does not match the ResourceVersion in record ("+version+"). The object might have been modified")
	}
	return nil
}

// terminate gives a pod its time to end, which is none if it runs nowhere. A pod that has such a time already can only
// get less; null: its time is up, but nobody has removed it.
func terminate(t Target, v json.Value, old *kubeapi.Object, grace string) (next json.Value, period int64,
	pending bool) {
	period = whole(v.Get("spec", "terminationGracePeriodSeconds"))
	asked, err := strconv.ParseInt(grace, 10, 64)
	if err == nil {
		period = asked
	}
	if period < 0 {
		period = 1
	}
	since, deleting := kubeapi.Instant(v.Get("metadata", "deletionTimestamp").Text)
	if !deleting {
		if old.Node == "" || old.Phase == "Failed" || old.Phase == "Succeeded" {
			period = 0
		}
		return terminating(counted(v), t.Now+sim.Time(period)*sim.Second, period), period, false
	}
	left := whole(v.Get("metadata", "deletionGracePeriodSeconds"))
	switch {
	case left == 0:
		return json.Value{}, 0, false
	case err != nil || period >= left:
		return v, 0, true
	}
	end := since + sim.Time(period-left)*sim.Second
	if end < t.Now {
		end, period = t.Now, min(period, 1)
	}
	return terminating(v, end, period), period, false
}

func terminating(v json.Value, end sim.Time, period int64) json.Value {
	return v.With(json.String(kubeapi.Timestamp(end)), "metadata", "deletionTimestamp").
		With(json.Int(period), "metadata", "deletionGracePeriodSeconds")
}

// finalize adds the finalizer that the kind of deletion asks for.
func finalize(v json.Value, propagation string) json.Value {
	if propagation == "" {
		return v
	}
	var list []json.Value
	for _, f := range v.Get("metadata", "finalizers").List {
		if f.Text != finalizerOrphan && f.Text != finalizerForeground {
			list = append(list, f)
		}
	}
	switch propagation {
	case "Orphan":
		list = append(list, json.String(finalizerOrphan))
	case "Foreground":
		list = append(list, json.String(finalizerForeground))
	}
	return v.With(json.Array(slices.Clip(list)...), "metadata", "finalizers")
}

// held reports whether a namespace has finalizers of its own, as all have at first.
func held(v json.Value) bool { return len(v.Get("spec", "finalizers").List) > 0 }

// Finished reports whether an update lets go of the last that has held an object back from being deleted.
func Finished(was, v json.Value) bool {
	return len(v.Get("metadata", "finalizers").List) == 0 && !held(v) &&
		was.Get("metadata", "deletionTimestamp").Text != "" &&
		whole(was.Get("metadata", "deletionGracePeriodSeconds")) == 0
}
