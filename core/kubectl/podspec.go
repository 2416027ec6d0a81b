package kubectl

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/json"
)

// What kubectl describe prints of a pod's spec, in a pod and in a template.

// describeTemplate describes the pod template of a Deployment or a ReplicaSet.
func describeTemplate(template json.Value) string {
	spec := template.Get("spec")
	s := "Pod Template:\n" + pairs("  Labels", template.Get("metadata", "labels"), "=")
	if annotations := template.Get("metadata", "annotations"); len(annotations.Keys) > 0 {
		s += pairs("  Annotations", annotations, ": ")
	}
	if name := spec.Get("serviceAccountName").Text; name != "" {
		s += "  Service Account:\t" + name + "\n"
	}
	return s + describeContainers(spec, json.Value{}, "  ") + describeVolumes(spec, "  ") + describePlacement(spec, "  ")
}

// describeContainers describes the containers of a spec. The indent is that of the heading.
func describeContainers(spec, status json.Value, indent string) (s string) {
	for _, group := range [...][2]string{{"Init Containers", "initContainers"}, {"Containers", "containers"}} {
		list := spec.Get(group[1]).List
		if len(list) > 0 {
			s += indent + group[0] + ":\n"
		}
		for _, c := range list {
			state := json.Value{}
			for _, known := range status.Get("containerStatuses").List {
				if known.Get("name").Equal(c.Get("name")) {
					state = known
				}
			}
			s += "  " + indent[:len(indent)/2] + c.Get("name").Text + ":\n" + container(c, state)
		}
	}
	return s
}

// describeList prints a heading and its lines, or nothing if there are none.
func describeList(heading string, lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	return "    " + heading + ":\n      " + strings.Join(lines, "\n      ") + "\n"
}

func describeCommand(c json.Value) (s string) {
	for _, field := range [...][2]string{{"Command", "command"}, {"Args", "args"}} {
		var lines []string
		for _, word := range c.Get(field[1]).List {
			lines = append(lines, strings.Split(word.Text, "\n")...)
		}
		s += describeList(field[0], lines)
	}
	return s
}

func describeResources(c json.Value) (s string) {
	for _, field := range [...][2]string{{"Limits", "limits"}, {"Requests", "requests"}} {
		amounts := c.Get("resources", field[1]).Sorted()
		var lines []string
		for i, name := range amounts.Keys {
			lines = append(lines, name+":\t"+amounts.List[i].Text)
		}
		s += describeList(field[0], lines)
	}
	return s
}

func describeProbes(c json.Value) (s string) {
	for _, kind := range [...]string{"Liveness", "Readiness", "Startup"} {
		probe := c.Get(strings.ToLower(kind) + "Probe")
		action := "unknown"
		switch get, tcp, grpc := probe.Get("httpGet"), probe.Get("tcpSocket"), probe.Get("grpc"); {
		case probe.Kind != json.IsObject:
			continue
		case probe.Has("exec"):
			action = "exec " + gojson.Print(probe.Get("exec", "command"))
		case probe.Has("httpGet"):
			action = "http-get " + strings.ToLower(cmp.Or(get.Get("scheme").Text, "http")) + "://" + get.Get("host").Text +
				":" + get.Get("port").Text + "/" + strings.TrimPrefix(get.Get("path").Text, "/")
		case probe.Has("tcpSocket"):
			action = "tcp-socket " + tcp.Get("host").Text + ":" + tcp.Get("port").Text
		case probe.Has("grpc"):
			action = "grpc <pod>:" + grpc.Get("port").Text + " " + grpc.Get("service").Text
		}
		setting := func(name, fallback string) string { return cmp.Or(probe.Get(name).Text, fallback) }
		s += "    " + kind + ":\t" + action + " delay=" + setting("initialDelaySeconds", "0") + "s timeout=" +
			setting("timeoutSeconds", "1") + "s period=" + setting("periodSeconds", "10") + "s successThreshold=" +
			setting("successThreshold", "1") + " failureThreshold=" + setting("failureThreshold", "3") + "\n"
	}
	return s
}

func optional(source json.Value) string {
	return strconv.FormatBool(source.Get("optional").Kind == json.IsTrue)
}

func describeEnvironment(c json.Value) string {
	var sources, variables []string
	for _, e := range c.Get("envFrom").List {
		kind, ref := "ConfigMap", e.Get("configMapRef")
		if e.Has("secretRef") {
			kind, ref = "Secret", e.Get("secretRef")
		}
		if prefix := e.Get("prefix").Text; prefix != "" {
			kind += " with prefix '" + prefix + "'"
		}
		sources = append(sources, ref.Get("name").Text+"\t"+kind+"\tOptional: "+optional(ref))
	}
	for _, e := range c.Get("env").List {
		variables = append(variables, e.Get("name").Text+":\t"+describeVariable(e))
	}
	return describeList("Environment Variables from", sources) +
		cmp.Or(describeList("Environment", variables), "    Environment:\t"+none+"\n")
}

func describeVariable(e json.Value) string {
	key := func(ref json.Value, place string) string {
		return "<set to the key '" + ref.Get("key").Text + "' " + place + " '" + ref.Get("name").Text + "'>\tOptional: " +
			optional(ref)
	}
	switch from := e.Get("valueFrom"); {
	case from.Has("secretKeyRef"):
		return key(from.Get("secretKeyRef"), "in secret")
	case from.Has("configMapKeyRef"):
		return key(from.Get("configMapKeyRef"), "of config map")
	case from.Has("fieldRef"):
		return " (v1:" + from.Get("fieldRef", "fieldPath").Text + ")"
	case from.Has("resourceFieldRef"):
		return " (" + from.Get("resourceFieldRef", "resource").Text + ")"
	}
	return strings.ReplaceAll(e.Get("value").Text, "\n", "\n      \t")
}

func describeMounts(c json.Value) string {
	var lines []string
	for _, m := range c.Get("volumeMounts").List {
		mode := "rw"
		if m.Get("readOnly").Kind == json.IsTrue {
			mode = "ro"
		}
		if path := m.Get("subPath").Text; path != "" {
			mode += ",path=" + strconv.Quote(path)
		}
		lines = append(lines, m.Get("mountPath").Text+" from "+m.Get("name").Text+" ("+mode+")")
	}
	slices.Sort(lines)
	return cmp.Or(describeList("Mounts", lines), "    Mounts:\t"+none+"\n")
}

func describeVolumes(spec json.Value, indent string) string {
	if len(spec.Get("volumes").List) == 0 {
		return indent + "Volumes:\t" + none + "\n"
	}
	s := indent + "Volumes:\n"
	for _, v := range spec.Get("volumes").List {
		var lines []string
		switch {
		case v.Has("configMap"):
			lines = []string{"ConfigMap (a volume populated by a ConfigMap)", "Name:\t" + v.Get("configMap", "name").Text,
				"Optional:\t" + optional(v.Get("configMap"))}
		case v.Has("secret"):
			lines = []string{"Secret (a volume populated by a Secret)", "SecretName:\t" + v.Get("secret", "secretName").Text,
				"Optional:\t" + optional(v.Get("secret"))}
		case v.Has("hostPath"):
			lines = []string{"HostPath (bare host directory volume)", "Path:\t" + v.Get("hostPath", "path").Text,
				"HostPathType:\t" + v.Get("hostPath", "type").Text}
		case v.Has("emptyDir") || len(v.Keys) == 1:
			lines = []string{"EmptyDir (a temporary directory that shares a pod's lifetime)",
				"Medium:\t" + v.Get("emptyDir", "medium").Text,
				"SizeLimit:\t" + cmp.Or(v.Get("emptyDir", "sizeLimit").Text, "<unset>")}
		default:
			lines = v.Without("name").Keys
		}
		s += "  " + indent[:len(indent)/2] + v.Get("name").Text + ":\n    Type:\t" + strings.Join(lines, "\n    ") + "\n"
	}
	return s
}

// describePlacement describes a spec's node selector and tolerations.
func describePlacement(spec json.Value, indent string) string {
	var lines []string
	for _, t := range spec.Get("tolerations").List {
		line := t.Get("key").Text + strings.TrimSuffix("="+t.Get("value").Text, "=") +
			strings.TrimSuffix(":"+t.Get("effect").Text, ":")
		if t.Get("operator").Text == "Exists" {
			line = strings.TrimSpace(line + " op=Exists")
		}
		if n := t.Get("tolerationSeconds"); n.Kind == json.IsNumber {
			line += " for " + n.Text + "s"
		}
		lines = append(lines, line)
	}
	slices.Sort(lines)
	return pairs(indent+"Node-Selectors", spec.Get("nodeSelector"), "=") + indent + "Tolerations:\t" +
		orNone(strings.Join(lines, "\n\t")) + "\n"
}
