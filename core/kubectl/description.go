package kubectl

import (
	"encoding/base64"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// description is what kubectl describe prints of an object (pkg/describe/describe.go), before its tabs are
// aligned. Some kinds are never followed by Events.
func description(p *Process, i item, owned []json.Value) (s string, hasEvents bool) {
	o, meta := i.object, i.object.Get("metadata")
	s = "Name:\t" + i.name + "\n"
	if i.namespace != "" || i.resource.Resource >= kubeapi.CustomResourceDefinitions {
		s += "Namespace:\t" + i.namespace + "\n"
	}
	marks := pairs("Labels", meta.Get("labels"), "=") + pairs("Annotations", meta.Get("annotations"), ": ")
	switch i.resource.Resource {
	case kubeapi.Namespaces:
		return s + marks + "Status:\t" + o.Get("status", "phase").Text + "\n\nNo resource quota.\n\n" +
			"No LimitRange resource.\n", false
	case kubeapi.Secrets:
		return s + marks + "\nType:\t" + o.Get("type").Text + "\n\nData\n====\n" + lengths(o.Get("data"), ":\t"), false
	case kubeapi.ConfigMaps:
		s += marks + "\nData\n====\n" + texts(o.Get("data")) + "\nBinaryData\n====\n" + lengths(o.Get("binaryData"), ": ") +
			"\n"
	case kubeapi.Pods:
		s += pod(p, o, marks)
	case kubeapi.Nodes:
		s += describeNode(p.now, o, marks, owned[0], owned[1:])
	case kubeapi.Services:
		s += describeService(o, marks)
	case kubeapi.Leases, kubeapi.Events, kubeapi.CustomResourceDefinitions, kubeapi.CustomResources:
		for _, name := range [...]string{"name", "namespace", "labels", "annotations", "managedFields"} {
			o = o.Without("metadata", name)
		}
		s += marks + describeFields(o.Sorted(), "")
	case kubeapi.Deployments:
		s += describeDeployment(o, marks, owned)
	default:
		s += describeReplicaSet(o, marks, owned)
	}
	return s, true
}

// describeFields describes an object that kubectl has no special layout for: it prints every field, with its name
// split into capitalized words.
func describeFields(v json.Value, indent string) (s string) {
	for i, name := range v.Keys {
		x, title := v.List[i], indent+fieldTitle(name)+":"
		switch x.Kind {
		case json.IsObject:
			s += title + "\n" + describeFields(x, indent+"  ")
		case json.IsArray:
			s += title + "\n"
			for _, element := range x.List {
				if s += describeFields(element, indent+"  "); element.Kind != json.IsObject {
					s += indent + "  " + gojson.Print(element) + "\n"
				}
			}
		default:
			s += title + "\t" + gojson.Print(x) + "\n"
		}
	}
	return s
}

// fieldTitle turns leaseDurationSeconds into "Lease Duration Seconds".
func fieldTitle(name string) string {
	var b strings.Builder
	for i, r := range name {
		if i == 0 {
			r = unicode.ToUpper(r)
		} else if unicode.IsUpper(r) {
			b.WriteByte(' ')
		}
		b.WriteRune(r)
	}
	return strings.NewReplacer("Api ", "API ", "Uid", "UID").Replace(b.String())
}

// pairs lists labels or annotations, each on its line.
func pairs(title string, v json.Value, between string) string {
	s, title := "", title+":"
	v = v.Sorted()
	for i, name := range v.Keys {
		if name != lastApplied {
			s += title + "\t" + name + between + strings.TrimSuffix(v.List[i].Text, "\n") + "\n"
			title = ""
		}
	}
	if s == "" {
		return title + "\t" + none + "\n"
	}
	return s
}

// texts writes the values of a ConfigMap.
func texts(data json.Value) string {
	s := ""
	data = data.Sorted()
	for i, name := range data.Keys {
		s += name + ":\n----\n" + data.List[i].Text + "\n\n"
	}
	return s
}

// lengths writes how long values in base64 are.
func lengths(data json.Value, between string) string {
	s := ""
	data = data.Sorted()
	for i, name := range data.Keys {
		plain, _ := base64.StdEncoding.DecodeString(data.List[i].Text)
		s += name + between + strconv.Itoa(len(plain)) + " bytes\n"
	}
	return s
}

func pod(p *Process, o json.Value, marks string) string {
	spec, status := o.Get("spec"), o.Get("status")
	node := none
	if name := spec.Get("nodeName").Text; name != "" {
		node = name + "/" + status.Get("hostIP").Text
	}
	s := "Priority:\t" + count(spec.Get("priority")) + "\nNode:\t" + node + "\n"
	if t := status.Get("startTime").Text; t != "" {
		s += "Start Time:\t" + date(t) + "\n"
	}
	s += marks
	if t := o.Get("metadata", "deletionTimestamp").Text; t != "" {
		s += "Status:\tTerminating (lasts " + since(p.now, t) + ")\nTermination Grace Period:\t" +
			count(o.Get("metadata", "deletionGracePeriodSeconds")) + "s\n"
	} else {
		s += "Status:\t" + status.Get("phase").Text + "\n"
	}
	ip := status.Get("podIP").Text
	s += "IP:\t" + ip + "\n"
	if ip == "" {
		s += "IPs:\t" + none + "\n"
	} else {
		s += "IPs:\n  IP:\t" + ip + "\n"
	}
	s += controlledBy(o) + describeContainers(spec, status, "")
	if list := status.Get("conditions").List; len(list) > 0 {
		s += "Conditions:\n  Type\tStatus\n"
		for _, c := range list {
			s += "  " + c.Get("type").Text + " \t" + c.Get("status").Text + " \n"
		}
	}
	return s + describeVolumes(spec, "") + "QoS Class:\t" + status.Get("qosClass").Text + "\n" +
		describePlacement(spec, "")
}

// container describes one, and how it is if that is known.
func container(c, status json.Value) string {
	s := ""
	known := status.Kind == json.IsObject
	if known {
		s += "    Container ID:\t" + status.Get("containerID").Text + "\n"
	}
	s += "    Image:\t" + c.Get("image").Text + "\n"
	if known {
		s += "    Image ID:\t" + status.Get("imageID").Text + "\n"
	}
	var ports, hosts []string
	for _, port := range c.Get("ports").List {
		ports = append(ports, count(port.Get("containerPort"))+"/"+port.Get("protocol").Text)
		hosts = append(hosts, count(port.Get("hostPort"))+"/"+port.Get("protocol").Text)
	}
	plural := ""
	if len(ports) > 1 {
		plural = "s"
	}
	s += "    Port" + plural + ":\t" + orNone(strings.Join(ports, ", ")) + "\n    Host Port" + plural + ":\t" +
		orNone(strings.Join(hosts, ", ")) + "\n" + describeCommand(c)
	if known {
		s += condition(status)
	}
	return s + describeResources(c) + describeProbes(c) + describeEnvironment(c) + describeMounts(c)
}

// condition is how a container is.
func condition(status json.Value) string {
	s := "    State:\tWaiting\n"
	if reason := status.Get("state", "waiting", "reason").Text; reason != "" {
		s += "      Reason:\t" + reason + "\n"
	}
	if t := status.Get("state", "running", "startedAt").Text; t != "" {
		s = "    State:\tRunning\n      Started:\t" + date(t) + "\n"
	}
	ready := "False"
	if status.Get("ready").Kind == json.IsTrue {
		ready = "True"
	}
	return s + "    Ready:\t" + ready + "\n    Restart Count:\t" + count(status.Get("restartCount")) + "\n"
}

// tabbed puts what stands between tabs below each other, in lines that follow each other (text/tabwriter).
func tabbed(text string) string {
	lines := strings.Split(text, "\n")
	rows := make([][]string, len(lines))
	for i, line := range lines {
		rows[i] = strings.Split(line, "\t")
	}
	const gap = 2
	for col := 0; ; col++ {
		more := false
		for from := 0; from < len(rows); from++ {
			to, width := from, 0
			for ; to < len(rows) && len(rows[to]) > col+1; to++ {
				width = max(width, utf8.RuneCountInString(rows[to][col])+gap)
			}
			for ; from < to; from++ {
				cell := &rows[from][col]
				*cell += strings.Repeat(" ", width-utf8.RuneCountInString(*cell))
				more = true
			}
		}
		if !more {
			break
		}
	}
	for i := range rows {
		lines[i] = strings.Join(rows[i], "")
	}
	return strings.Join(lines, "\n")
}
