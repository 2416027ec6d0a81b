package kubectl

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// none is shown where there is nothing.
const none = "<none>"

// columns has for each resource the heads of its table, those of -o wide, and what stands below them. The real API
// server makes these tables (kubernetes pkg/printers/internalversion/printers.go).
var columns = map[kubeapi.Resource]struct {
	heads, wide string
	cells       cells
}{
	kubeapi.Pods: {"NAME READY STATUS RESTARTS AGE", "IP NODE NOMINATED_NODE READINESS_GATES", podCells},
	kubeapi.ConfigMaps: {"NAME DATA AGE", "", func(now sim.Time, o json.Value) []string {
		return []string{data(o), born(now, o)}
	}},
	kubeapi.Secrets: {"NAME TYPE DATA AGE", "", func(now sim.Time, o json.Value) []string {
		return []string{o.Get("type").Text, data(o), born(now, o)}
	}},
	kubeapi.Leases: {"NAME HOLDER AGE", "", func(now sim.Time, o json.Value) []string {
		return []string{o.Get("spec", "holderIdentity").Text, born(now, o)}
	}},
	kubeapi.Deployments: {"NAME READY UP-TO-DATE AVAILABLE AGE", "CONTAINERS IMAGES SELECTOR",
		func(now sim.Time, o json.Value) []string {
			status := o.Get("status")
			ready := count(status.Get("readyReplicas")) + "/" + count(o.Get("spec", "replicas"))
			return append([]string{ready, count(status.Get("updatedReplicas")), count(status.Get("availableReplicas")),
				born(now, o)}, template(o)...)
		}},
	kubeapi.ReplicaSets: {"NAME DESIRED CURRENT READY AGE", "CONTAINERS IMAGES SELECTOR",
		func(now sim.Time, o json.Value) []string {
			status := o.Get("status")
			return append([]string{count(o.Get("spec", "replicas")), count(status.Get("replicas")),
				count(status.Get("readyReplicas")), born(now, o)}, template(o)...)
		}},
	kubeapi.Namespaces: {"NAME STATUS AGE", "", func(now sim.Time, o json.Value) []string {
		return []string{o.Get("status", "phase").Text, born(now, o)}
	}},
	kubeapi.Nodes: {"NAME STATUS ROLES AGE VERSION", "INTERNAL-IP EXTERNAL-IP OS-IMAGE KERNEL-VERSION CONTAINER-RUNTIME",
		nodeCells},
	kubeapi.Services: {"NAME TYPE CLUSTER-IP EXTERNAL-IP PORT(S) AGE", "SELECTOR", serviceCells},
	kubeapi.CustomResourceDefinitions: {"NAME SCOPE VERSIONS CREATED_AT", "GROUP KIND SHORTNAMES ESTABLISHED",
		definitionCells},
}

// columnsOf returns the heads of a type's table, and the function that makes a row. The row may have more cells than
// there are heads. If the first head is NAME, the row begins after it.
func columnsOf(t kubeapi.Type, wide bool) (heads []string, row cells) {
	switch t.Resource {
	case kubeapi.Events:
		return eventColumns(wide)
	case kubeapi.CustomResources:
		heads, row = customTable(t.Custom, wide)
		return append([]string{"NAME"}, heads...), row
	}
	c := columns[t.Resource]
	if wide {
		c.heads += " " + c.wide
	}
	for head := range strings.FieldsSeq(c.heads) {
		heads = append(heads, strings.ReplaceAll(head, "_", " "))
	}
	return heads, c.cells
}

// cells returns what stands behind the name of an object.
type cells func(now sim.Time, o json.Value) []string

// born is how old an object is.
func born(now sim.Time, o json.Value) string {
	return since(now, o.Get("metadata", "creationTimestamp").Text)
}

// data counts the keys of a ConfigMap or a Secret.
func data(o json.Value) string {
	return strconv.Itoa(len(o.Get("data").List) + len(o.Get("binaryData").List))
}

// count is a number that may be absent.
func count(v json.Value) string {
	if v.Kind != json.IsNumber {
		return "0"
	}
	return v.Text
}

// template lists the containers, the images and the selector of what makes pods.
func template(o json.Value) []string {
	var names, images []string
	for _, c := range o.Get("spec", "template", "spec", "containers").List {
		names, images = append(names, c.Get("name").Text), append(images, c.Get("image").Text)
	}
	return []string{strings.Join(names, ","), strings.Join(images, ","), selectorOf(o)}
}

func podCells(now sim.Time, o json.Value) []string {
	spec, status := o.Get("spec"), o.Get("status")
	ready, restarts, last := 0, int64(0), ""
	reason := status.Get("phase").Text
	if s := status.Get("reason").Text; s != "" {
		reason = s
	}
	for _, c := range status.Get("containerStatuses").List {
		n, _ := c.Get("restartCount").Number()
		restarts += n
		last = max(last, c.Get("lastState", "terminated", "finishedAt").Text)
		waiting, terminated := c.Get("state", "waiting", "reason").Text, c.Get("state", "terminated", "reason").Text
		switch {
		case waiting != "":
			reason = waiting
		case terminated != "":
			reason = terminated
		case c.Get("ready").Kind == json.IsTrue:
			ready++
		}
	}
	ended := status.Get("phase").Text == "Failed" || status.Get("phase").Text == "Succeeded"
	if o.Get("metadata").Has("deletionTimestamp") && !ended {
		reason = "Terminating"
	}
	again := strconv.FormatInt(restarts, 10)
	if restarts > 0 && last != "" {
		again += " (" + since(now, last) + " ago)"
	}
	total := strconv.Itoa(len(spec.Get("containers").List))
	return []string{strconv.Itoa(ready) + "/" + total, reason, again, born(now, o),
		orNone(status.Get("podIP").Text), orNone(spec.Get("nodeName").Text), none, none}
}

func orNone(s string) string {
	if s == "" {
		return none
	}
	return s
}
