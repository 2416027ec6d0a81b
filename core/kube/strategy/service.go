package strategy

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/rng"
)

// Services get their defaults, a cluster IP and node ports, although nothing routes traffic to them.
// Reference: kubernetes pkg/apis/core/v1/defaults.go and pkg/registry/core/service/storage.

func hasNodePorts(spec json.Value) bool {
	return spec.Get("type").Text == "NodePort" || spec.Get("type").Text == "LoadBalancer"
}

func defaultService(v json.Value) json.Value {
	spec := or(or(v.Get("spec"), text("ClusterIP"), "type"), text("None"), "sessionAffinity")
	ports := slices.Clone(spec.Get("ports").List)
	for i, port := range ports {
		ports[i] = or(or(port, text("TCP"), "protocol"), port.Get("port"), "targetPort")
	}
	spec = spec.With(json.Array(ports...), "ports")
	if spec.Get("sessionAffinity").Text == "ClientIP" {
		spec = or(spec, json.Int(10800), "sessionAffinityConfig", "clientIP", "timeoutSeconds")
	}
	if hasNodePorts(spec) {
		spec = or(spec, text("Cluster"), "externalTrafficPolicy")
	}
	if spec.Get("type").Text == "LoadBalancer" {
		spec = or(spec, json.Bool(true), "allocateLoadBalancerNodePorts")
	}
	if spec.Get("type").Text != "ExternalName" {
		spec = or(or(spec, text("Cluster"), "internalTrafficPolicy"), text("SingleStack"), "ipFamilyPolicy")
		spec = or(spec, json.Array(text("IPv4")), "ipFamilies")
	}
	return or(v.With(spec, "spec"), json.Object(nil), "status", "loadBalancer")
}

// The default range of node ports.
const nodePortFirst, nodePortLast = 30000, 32767

// allocate gives a Service the cluster IP and node ports that it lacks: those that it had before, or random ones.
func allocate(v, old json.Value, chance *rng.Stream) json.Value {
	spec, was := v.Get("spec"), old.Get("spec")
	if spec.Get("type").Text == "ExternalName" {
		return v.Without("spec", "clusterIP").Without("spec", "clusterIPs")
	}
	random := "10." + strconv.Itoa(96+chance.Intn(16)) + "." + strconv.Itoa(1+chance.Intn(255)) + "." +
		strconv.Itoa(1+chance.Intn(254))
	spec = or(or(spec, was.Get("clusterIP"), "clusterIP"), text(random), "clusterIP")
	ports := slices.Clone(spec.Get("ports").List)
	for i, port := range ports {
		switch {
		case hasNodePorts(spec):
			for _, before := range was.Get("ports").List {
				if before.Get("name").Equal(port.Get("name")) {
					port = or(port, before.Get("nodePort"), "nodePort")
				}
			}
			ports[i] = or(port, json.Int(int64(nodePortFirst+chance.Intn(nodePortLast-nodePortFirst+1))), "nodePort")
		case hasNodePorts(was):
			ports[i], spec = port.Without("nodePort"), spec.Without("externalTrafficPolicy")
		}
	}
	return v.With(spec.With(json.Array(spec.Get("clusterIP")), "clusterIPs").With(json.Array(ports...), "ports"), "spec")
}

func checkService(v json.Value) causes {
	spec := v.Get("spec")
	kind, ports := spec.Get("type"), spec.Get("ports").List
	var all causes
	switch {
	case kind.Text == "ExternalName" && spec.Get("externalName").Text == "":
		all = append(all, required("spec.externalName"))
	case kind.Text != "ExternalName" && spec.Get("clusterIP").Text != "None" && len(ports) == 0:
		all = append(all, required("spec.ports"))
	}
	for i, port := range ports {
		at := "spec.ports[" + strconv.Itoa(i) + "]."
		if len(ports) > 1 && port.Get("name").Text == "" {
			all = append(all, required(at+"name"))
		}
		if n := whole(port.Get("port")); n < 1 || n > 65535 {
			all = append(all, invalid(at+"port", json.Int(n), "must be between 1 and 65535, inclusive"))
		}
		all = append(all, oneOf(at+"protocol", port.Get("protocol"), "SCTP TCP UDP")...)
		switch n := whole(port.Get("nodePort")); {
		case n != 0 && kind.Text == "ClusterIP":
			all = append(all, at+"nodePort: Forbidden: may not be used when `type` is 'ClusterIP'")
		case n != 0 && (n < nodePortFirst || n > nodePortLast):
			all = append(all, invalid(at+"nodePort", json.Int(n),
				"provided port is not in the valid range. The range of valid ports is 30000-32767"))
		}
	}
	all = append(all, checkLabels(spec.Get("selector"), "spec.selector")...)
	return append(all, oneOf("spec.type", kind, "ClusterIP ExternalName LoadBalancer NodePort")...)
}

// oneOf checks that a value is in a list, which is separated by spaces.
func oneOf(path string, v json.Value, list string) causes {
	if slices.Contains(strings.Fields(list), v.Text) {
		return nil
	}
	return causes{path + ": Unsupported value: " + v.Compact() + `: supported values: "` +
		strings.ReplaceAll(list, " ", `", "`) + `"`}
}

func fixedClusterIP(v, old json.Value) causes {
	if now, was := v.Get("spec", "clusterIP"), old.Get("spec", "clusterIP"); now.Text != was.Text && now.Text != "" &&
		was.Text != "" {
		return causes{invalid("spec.clusterIPs[0]", json.Array(now), "may not change once set")}
	}
	return nil
}
