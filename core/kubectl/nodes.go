package kubectl

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Nodes, as kubectl get and kubectl describe print them.

func nodeCells(now sim.Time, o json.Value) []string {
	const unknown = "<unknown>"
	status, info := "Unknown", o.Get("status", "nodeInfo")
	for _, c := range o.Get("status", "conditions").List {
		if c.Get("type").Text != "Ready" {
			continue
		}
		status = "NotReady"
		if c.Get("status").Text == "True" {
			status = "Ready"
		}
	}
	if o.Get("spec", "unschedulable").Kind == json.IsTrue {
		status += ",SchedulingDisabled"
	}
	kernel := cmp.Or(info.Get("kernelVersion").Text, unknown)
	if architecture := info.Get("architecture").Text; architecture != "" {
		kernel += " (" + architecture + ")"
	}
	return []string{status, nodeRoles(o), born(now, o), info.Get("kubeletVersion").Text, nodeAddress(o, "InternalIP"),
		nodeAddress(o, "ExternalIP"), cmp.Or(info.Get("osImage").Text, unknown), kernel,
		cmp.Or(info.Get("containerRuntimeVersion").Text, unknown)}
}

func nodeRoles(o json.Value) string {
	var roles []string
	for _, label := range o.Get("metadata", "labels").Keys {
		if role, ok := strings.CutPrefix(label, "node-role.kubernetes.io/"); ok {
			roles = append(roles, role)
		}
	}
	return orNone(strings.Join(roles, ","))
}

func nodeAddress(o json.Value, kind string) string {
	for _, a := range o.Get("status", "addresses").List {
		if a.Get("type").Text == kind {
			return a.Get("address").Text
		}
	}
	return none
}

// fetchNodeDetails gets a Node's Lease, which is null if there is none, followed by its pods.
func (p *Process) fetchNodeDetails(name string, then func(p *Process, details []json.Value, err error)) {
	get := kubeapi.Request{Verb: kubeapi.Get, Resource: kubeapi.Leases, Namespace: "kube-node-lease", Name: name}
	p.ask(get, func(p *Process, a *kubeapi.Response, err error) {
		var lease json.Value
		if err == nil {
			lease = a.Object.JSON()
		}
		list := kubeapi.Request{Verb: kubeapi.List, Resource: kubeapi.Pods}
		list.Fields, list.Limit = "spec.nodeName="+name, p.line.Number("chunk-size")
		p.pages(list, nil, func(p *Process, f found, err error) {
			then(p, append([]json.Value{lease}, objects(f.items)...), err)
		})
	})
}

func describeNode(now sim.Time, o json.Value, marks string, lease json.Value, pods []json.Value) string {
	var taints []string
	for _, t := range o.Get("spec", "taints").List {
		taints = append(taints, strings.TrimSuffix(t.Get("key").Text+"="+t.Get("value").Text, "=")+":"+t.Get("effect").Text)
	}
	s := "Roles:\t" + nodeRoles(o) + "\n" + marks + "CreationTimestamp:\t" +
		date(o.Get("metadata", "creationTimestamp").Text) + "\nTaints:\t" + orNone(strings.Join(taints, "\n\t")) +
		"\nUnschedulable:\t" + strconv.FormatBool(o.Get("spec", "unschedulable").Kind == json.IsTrue) + "\n"
	if spec := lease.Get("spec"); spec.Has("renewTime") {
		s += "Lease:\n  HolderIdentity:\t" + spec.Get("holderIdentity").Text + "\n  AcquireTime:\t<unset>\n  RenewTime:\t" +
			date(spec.Get("renewTime").Text) + "\n"
	} else {
		s += "Lease:\tFailed to get lease: leases.coordination.k8s.io " + o.Get("metadata", "name").Compact() + " not found\n"
	}
	s += describeNodeStatus(o.Get("status")) + "Non-terminated Pods:\t(" + strconv.Itoa(len(pods)) + " in total)\n" +
		"  Namespace\tName\tAge\n  ---------\t----\t---\n"
	for _, pod := range pods {
		meta := pod.Get("metadata")
		s += "  " + meta.Get("namespace").Text + "\t" + meta.Get("name").Text + "\t" + born(now, pod) + "\n"
	}
	return s
}

func describeNodeStatus(status json.Value) (s string) {
	for i, c := range status.Get("conditions").List {
		if i == 0 {
			s = "Conditions:\n  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage\n" +
				"  ----\t------\t-----------------\t------------------\t------\t-------\n"
		}
		s += "  " + strings.Join([]string{c.Get("type").Text, c.Get("status").Text, date(c.Get("lastHeartbeatTime").Text),
			date(c.Get("lastTransitionTime").Text), c.Get("reason").Text, c.Get("message").Text}, " \t") + "\n"
	}
	s += "Addresses:\n"
	for _, a := range status.Get("addresses").List {
		s += "  " + a.Get("type").Text + ":\t" + a.Get("address").Text + "\n"
	}
	for _, field := range [...]string{"capacity", "allocatable"} {
		if amounts := status.Get(field); len(amounts.Keys) > 0 {
			s += fieldTitle(field) + ":\n"
			for i, name := range amounts.Keys {
				s += "  " + name + ":\t" + amounts.List[i].Text + "\n"
			}
		}
	}
	s += "System Info:\n"
	for field := range strings.FieldsSeq("kernelVersion osImage operatingSystem architecture containerRuntimeVersion " +
		"kubeletVersion") {
		s += "  " + strings.Replace(fieldTitle(field), "Os ", "OS ", 1) + ":\t" + status.Get("nodeInfo", field).Text + "\n"
	}
	return s
}
