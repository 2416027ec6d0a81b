package kubectl

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// What kubectl describe prints of Deployments and ReplicaSets, which includes the objects that they own.

// fetchOwned lists the ReplicaSets of a Deployment or the pods of a ReplicaSet, and gets the details of a Node.
func (p *Process) fetchOwned(i item, then func(p *Process, owned []json.Value, err error)) {
	r := kubeapi.Request{Verb: kubeapi.List, Namespace: i.namespace}
	switch i.resource.Resource {
	case kubeapi.Nodes:
		p.fetchNodeDetails(i.name, then)
		return
	case kubeapi.Deployments:
		r.Resource = kubeapi.ReplicaSets
	case kubeapi.ReplicaSets:
		r.Resource = kubeapi.Pods
	default:
		then(p, nil, nil)
		return
	}
	r.Labels, r.Limit = selectorOf(i.object), p.line.Number("chunk-size")
	p.pages(r, nil, func(p *Process, f found, err error) {
		then(p, slices.DeleteFunc(objects(f.items), func(o json.Value) bool {
			return !controllerOf(o).Get("uid").Equal(i.object.Get("metadata", "uid"))
		}), err)
	})
}

// controllerOf returns the reference to the owner that controls an object, or null.
func controllerOf(o json.Value) json.Value {
	for _, ref := range o.Get("metadata", "ownerReferences").List {
		if ref.Get("controller").Kind == json.IsTrue {
			return ref
		}
	}
	return json.Value{}
}

// selectorOf writes an object's spec.selector as on a command line.
func selectorOf(o json.Value) string {
	var terms []string
	match := o.Get("spec", "selector", "matchLabels")
	for i, name := range match.Keys {
		terms = append(terms, name+"="+match.List[i].Text)
	}
	for _, e := range o.Get("spec", "selector", "matchExpressions").List {
		var values []string
		for _, v := range e.Get("values").List {
			values = append(values, v.Text)
		}
		slices.Sort(values)
		switch key, operator := e.Get("key").Text, e.Get("operator").Text; operator {
		case "Exists":
			terms = append(terms, key)
		case "DoesNotExist":
			terms = append(terms, "!"+key)
		default:
			terms = append(terms, key+" "+strings.ToLower(operator)+" ("+strings.Join(values, ",")+")")
		}
	}
	order.Stable(terms, func(a, b string) int {
		return strings.Compare(strings.TrimLeft(a, "!"), strings.TrimLeft(b, "!"))
	})
	return strings.Join(terms, ",")
}

// describeDeployment describes a Deployment after its namespace. marks are its labels and annotations.
func describeDeployment(d json.Value, marks string, sets []json.Value) string {
	spec, status := d.Get("spec"), d.Get("status")
	s := "CreationTimestamp:\t" + date(d.Get("metadata", "creationTimestamp").Text) + "\n" + marks +
		"Selector:\t" + selectorOf(d) + "\n" +
		fmt.Sprintf("Replicas:\t%s desired | %s updated | %s total | %s available | %s unavailable\n",
			count(spec.Get("replicas")), count(status.Get("updatedReplicas")), count(status.Get("replicas")),
			count(status.Get("availableReplicas")), count(status.Get("unavailableReplicas"))) +
		"StrategyType:\t" + spec.Get("strategy", "type").Text + "\n" +
		"MinReadySeconds:\t" + count(spec.Get("minReadySeconds")) + "\n"
	if rolling := spec.Get("strategy", "rollingUpdate"); rolling.Kind == json.IsObject {
		s += "RollingUpdateStrategy:\t" + rolling.Get("maxUnavailable").Text + " max unavailable, " +
			rolling.Get("maxSurge").Text + " max surge\n"
	}
	s += describeTemplate(spec.Get("template"))
	if conditions := status.Get("conditions").List; len(conditions) > 0 {
		s += "Conditions:\n  Type\tStatus\tReason\n  ----\t------\t------\n"
		for _, c := range conditions {
			s += "  " + c.Get("type").Text + " \t" + c.Get("status").Text + "\t" + c.Get("reason").Text + "\n"
		}
	}
	if len(sets) == 0 {
		return s
	}
	var old, current []string
	for _, set := range sets {
		text := set.Get("metadata", "name").Text + " (" + count(set.Get("status", "replicas")) + "/" +
			count(set.Get("spec", "replicas")) + " replicas created)"
		if set.Get("spec", "template").Without("metadata", "labels", "pod-template-hash").Equal(spec.Get("template")) {
			current = append(current, text)
		} else {
			old = append(old, text)
		}
	}
	return s + "OldReplicaSets:\t" + orNone(strings.Join(old, ", ")) + "\nNewReplicaSet:\t" +
		orNone(strings.Join(current, ", ")) + "\n"
}

// describeReplicaSet is like describeDeployment, for a ReplicaSet.
func describeReplicaSet(set json.Value, marks string, pods []json.Value) string {
	phases := map[string]int{}
	for _, pod := range pods {
		phases[pod.Get("status", "phase").Text]++
	}
	return "Selector:\t" + selectorOf(set) + "\n" + marks + controlledBy(set) +
		"Replicas:\t" + count(set.Get("status", "replicas")) + " current / " + count(set.Get("spec", "replicas")) +
		" desired\n" + fmt.Sprintf("Pods Status:\t%d Running / %d Waiting / %d Succeeded / %d Failed\n",
		phases["Running"], phases["Pending"], phases["Succeeded"], phases["Failed"]) +
		describeTemplate(set.Get("spec", "template"))
}

func controlledBy(o json.Value) string {
	if owner := controllerOf(o); owner.Kind == json.IsObject {
		return "Controlled By:\t" + owner.Get("kind").Text + "/" + owner.Get("name").Text + "\n"
	}
	return ""
}
