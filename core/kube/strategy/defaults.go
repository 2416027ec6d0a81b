package strategy

import (
	"encoding/base64"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
)

// What an API server adds to an object that does not say it (kubernetes pkg/apis/core/v1/defaults.go and its like), and
// what admission does.

// or sets a field that is not there.
func or(v, x json.Value, path ...string) json.Value {
	if at := v.Get(path...); at.Kind != json.IsNull && (at.Kind != json.IsString || at.Text != "") {
		return v
	}
	return v.With(x, path...)
}

func text(s string) json.Value { return json.String(s) }

func defaultPod(v json.Value) json.Value {
	v = v.With(defaultRequests(defaultPodSpec(v.Get("spec"))), "spec")
	v = or(v, json.Bool(true), "spec", "enableServiceLinks")
	v = or(v, json.Int(0), "spec", "priority")
	v = or(v, text("PreemptLowerPriority"), "spec", "preemptionPolicy")
	v = v.With(tolerations(v.Get("spec", "tolerations")), "spec", "tolerations")
	v = or(v, text("Pending"), "status", "phase")
	return or(v, text(quality(v.Get("spec", "containers"))), "status", "qosClass")
}

// tolerations lets a pod stay for five minutes on a node that is not ready or cannot be reached.
func tolerations(v json.Value) json.Value {
	list := slices.Clone(v.List)
	for _, taint := range [...]string{"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"} {
		if !slices.ContainsFunc(list, func(t json.Value) bool {
			key := t.Get("key").Text
			return (key == taint || key == "") && (t.Get("effect").Text == "NoExecute" || t.Get("effect").Text == "")
		}) {
			list = append(list, json.Object([]string{"effect", "key", "operator", "tolerationSeconds"}, text("NoExecute"),
				text(taint), text("Exists"), json.Int(300)))
		}
	}
	return json.Array(list...)
}

// quality returns a pod's class of service: by whether its containers say what they need, and at most get.
func quality(containers json.Value) string {
	guaranteed, any := true, false
	for _, c := range containers.List {
		limits, requests := c.Get("resources", "limits"), c.Get("resources", "requests")
		any = any || len(limits.List)+len(requests.List) > 0
		for _, name := range [...]string{"cpu", "memory"} {
			guaranteed = guaranteed && limits.Has(name) && (!requests.Has(name) || requests.Get(name).Equal(limits.Get(name)))
		}
	}
	switch {
	case !any:
		return "BestEffort"
	case guaranteed:
		return "Guaranteed"
	}
	return "Burstable"
}

func defaultPodSpec(spec json.Value) json.Value {
	for _, name := range [...]string{"containers", "initContainers"} {
		list := slices.Clone(spec.Get(name).List)
		for i, c := range list {
			list[i] = defaultContainer(c)
		}
		if len(list) > 0 {
			spec = spec.With(json.Array(list...), name)
		}
	}
	for _, d := range [...]struct{ name, value string }{{"dnsPolicy", "ClusterFirst"}, {"restartPolicy", "Always"},
		{"schedulerName", "default-scheduler"}} {
		spec = or(spec, text(d.value), d.name)
	}
	spec = or(spec, json.Object(nil), "securityContext")
	return or(spec, json.Int(30), "terminationGracePeriodSeconds")
}

func defaultContainer(c json.Value) json.Value {
	pull := "IfNotPresent"
	if name := c.Get("image").Text[strings.LastIndexByte(c.Get("image").Text, '/')+1:]; strings.HasSuffix(name,
		":latest") ||
		!strings.ContainsAny(name, ":@") {
		pull = "Always"
	}
	c = or(c, text(pull), "imagePullPolicy")
	c = or(c, json.Object(nil), "resources")
	c = or(c, text("/dev/termination-log"), "terminationMessagePath")
	c = or(c, text("File"), "terminationMessagePolicy")
	if ports := slices.Clone(c.Get("ports").List); len(ports) > 0 {
		for i := range ports {
			ports[i] = or(ports[i], text("TCP"), "protocol")
		}
		c = c.With(json.Array(ports...), "ports")
	}
	return c
}

func defaultTemplate(v json.Value) json.Value {
	return v.With(defaultPodSpec(v.Get("spec", "template", "spec")), "spec", "template", "spec")
}

func defaultDeployment(v json.Value) json.Value {
	v = or(defaultTemplate(v), json.Int(1), "spec", "replicas")
	v = or(v, json.Int(600), "spec", "progressDeadlineSeconds")
	v = or(v, json.Int(10), "spec", "revisionHistoryLimit")
	v = or(v, text("RollingUpdate"), "spec", "strategy", "type")
	if v.Get("spec", "strategy", "type").Text == "RollingUpdate" {
		v = or(v, text("25%"), "spec", "strategy", "rollingUpdate", "maxSurge")
		v = or(v, text("25%"), "spec", "strategy", "rollingUpdate", "maxUnavailable")
	}
	return or(v, json.Object(nil), "status")
}

func defaultReplicaSet(v json.Value) json.Value {
	v = or(defaultTemplate(v), json.Int(1), "spec", "replicas")
	return or(v, json.Int(0), "status", "replicas")
}

// defaultSecret takes the texts of stringData into data.
func defaultSecret(v json.Value) json.Value {
	if plain := v.Get("stringData"); plain.Kind == json.IsObject {
		for i, key := range plain.Keys {
			v = v.With(text(encode(plain.List[i].Text)), "data", key)
		}
	}
	return or(v.Without("stringData"), text("Opaque"), "type")
}

func defaultSpec(v json.Value) json.Value { return or(v, json.Object(nil), "spec") }

func defaultNamespace(v json.Value) json.Value {
	v = v.With(v.Get("metadata", "name"), "metadata", "labels", "kubernetes.io/metadata.name")
	if v.Has("status") {
		return v
	}
	return v.With(json.Array(text("kubernetes")), "spec", "finalizers").With(text("Active"), "status", "phase")
}

func encode(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) }

// decodedLen returns how many bytes a text in base64 stands for.
func decodedLen(s string) int {
	return base64.StdEncoding.DecodedLen(len(s)) - strings.Count(s[max(len(s)-2, 0):], "=")
}
