package kubectl

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Services: their table, their description, and kubectl expose.

func serviceCells(now sim.Time, o json.Value) []string {
	spec := o.Get("spec")
	var ports []string
	for _, port := range spec.Get("ports").List {
		numbers := strings.TrimSuffix(port.Get("port").Text+":"+port.Get("nodePort").Text, ":")
		ports = append(ports, numbers+"/"+port.Get("protocol").Text)
	}
	external := cmp.Or(spec.Get("externalName").Text, joined(spec.Get("externalIPs")))
	if spec.Get("type").Text == "LoadBalancer" {
		external = cmp.Or(external, "<pending>") // no controller provides a load balancer
	}
	return []string{spec.Get("type").Text, orNone(spec.Get("clusterIP").Text), orNone(external),
		orNone(strings.Join(ports, ",")), born(now, o), labelsOf(spec.Get("selector"))}
}

// joined writes a list of strings with commas.
func joined(list json.Value) string {
	var all []string
	for _, v := range list.List {
		all = append(all, v.Text)
	}
	return strings.Join(all, ",")
}

func describeService(o json.Value, marks string) string {
	spec := o.Get("spec")
	ifSet := func(title, value string) string {
		if value == "" {
			return ""
		}
		return title + ":\t" + value + "\n"
	}
	s := marks + "Selector:\t" + labelsOf(spec.Get("selector")) + "\nType:\t" + spec.Get("type").Text + "\n" +
		ifSet("IP Family Policy", spec.Get("ipFamilyPolicy").Text) + "IP Families:\t" +
		orNone(joined(spec.Get("ipFamilies"))) + "\nIP:\t" + spec.Get("clusterIP").Text + "\nIPs:\t" +
		orNone(joined(spec.Get("clusterIPs"))) + "\n" + ifSet("External IPs", joined(spec.Get("externalIPs"))) +
		ifSet("External Name", spec.Get("externalName").Text)
	for _, port := range spec.Get("ports").List {
		name, protocol := cmp.Or(port.Get("name").Text, "<unset>")+"\t", "/"+port.Get("protocol").Text+"\n"
		s += "Port:\t" + name + port.Get("port").Text + protocol + "TargetPort:\t" + port.Get("targetPort").Text + protocol
		if port.Has("nodePort") {
			s += "NodePort:\t" + name + port.Get("nodePort").Text + protocol
		}
		s += "Endpoints:\t" + none + "\n"
	}
	return s + "Session Affinity:\t" + spec.Get("sessionAffinity").Text + "\n" +
		ifSet("External Traffic Policy", spec.Get("externalTrafficPolicy").Text) +
		ifSet("Internal Traffic Policy", spec.Get("internalTrafficPolicy").Text)
}

// expose is kubectl expose (pkg/cmd/expose/expose.go): it creates a Service that selects an object's pods.
func (p *Process) expose() {
	list, _, err := p.targets(choice{args: p.line.Args})
	if err != nil {
		p.finish(err)
		return
	}
	p.visit(list, func(p *Process, i item, then func(p *Process, err error)) {
		service, err := p.serviceFor(i)
		if err != nil {
			then(p, err)
			return
		}
		if p.line.Bool("save-config") {
			service = applied(service)
		}
		made := item{target: target{kubeapi.Services.Type(), i.namespace, service.Get("metadata", "name").Text},
			object: service}
		if p.dry() {
			if p.report(made.target, service.Sorted(), "exposed") {
				then(p, nil)
			}
			return
		}
		p.post(made, "kubectl-expose", func(p *Process, o *kubeapi.Object, err error) {
			if err != nil || p.report(made.target, o.JSON(), "exposed") {
				then(p, err)
			}
		})
	}, func(p *Process) { p.finish() })
}

func (p *Process) serviceFor(i item) (json.Value, error) {
	spec := i.object.Get("spec")
	selector, containers := spec.Get("selector", "matchLabels"), spec.Get("template", "spec", "containers")
	switch i.resource.Resource {
	case kubeapi.Deployments, kubeapi.ReplicaSets:
	case kubeapi.Pods:
		selector, containers = i.object.Get("metadata", "labels"), spec.Get("containers")
	case kubeapi.Services:
		selector, containers = spec.Get("selector"), json.Array(spec)
	default:
		return spec, textError("cannot expose a " + strategy.About(i.resource).Kind())
	}
	selector = p.labelsFlag("selector", selector)
	if len(selector.Keys) == 0 {
		return spec, textError("couldn't retrieve selectors via --selector flag or introspection: the pod has no labels " +
			"and cannot be exposed")
	}
	ports := p.exposedPorts(containers)
	if len(ports) == 0 && p.line.Text("cluster-ip") != "None" { // A headless Service needs no port.
		return spec, textError("couldn't find port via --port flag or introspection")
	}
	service := json.Filled(`{"apiVersion":"v1","kind":"Service","metadata":{"name":$},"spec":{"selector":#,"ports":#}}`,
		cmp.Or(p.line.Text("name"), i.name), selector.Compact(), json.Array(ports...).Compact())
	if labels := p.labelsFlag("labels", i.object.Get("metadata", "labels")); len(labels.Keys) > 0 {
		service = service.With(labels, "metadata", "labels")
	}
	for _, f := range [...][2]string{{"type", "type"}, {"cluster-ip", "clusterIP"}, {"load-balancer-ip", "loadBalancerIP"},
		{"session-affinity", "sessionAffinity"}} {
		if value := p.line.Text(f[0]); value != "" {
			service = service.With(json.String(value), "spec", f[1])
		}
	}
	if ip := p.line.Text("external-ip"); ip != "" {
		service = service.With(stringList([]string{ip}), "spec", "externalIPs")
	}
	return service, nil
}

// labelsFlag returns the labels that a flag lists as app=web,tier=front, or the given ones if it is not set.
func (p *Process) labelsFlag(flag string, labels json.Value) json.Value {
	if p.line.Text(flag) == "" {
		return labels
	}
	labels = json.Object(nil)
	for pair := range strings.SplitSeq(p.line.Text(flag), ",") {
		name, value, _ := strings.Cut(pair, "=")
		labels = labels.With(json.String(value), name)
	}
	return labels
}

// exposedPorts returns the Service's port from --port, or else one for each port of the containers.
func (p *Process) exposedPorts(containers json.Value) (ports []json.Value) {
	add := func(number, protocol string) {
		ports = append(ports, json.Object([]string{"port", "protocol", "targetPort"}, numberOrName(number),
			json.String(cmp.Or(p.line.Text("protocol"), protocol)), numberOrName(cmp.Or(p.line.Text("target-port"), number))))
	}
	if port := p.line.Text("port"); port != "" {
		add(port, "TCP")
		return ports
	}
	for _, c := range containers.List {
		for _, port := range c.Get("ports").List {
			add(cmp.Or(port.Get("containerPort").Text, port.Get("port").Text), port.Get("protocol").Text)
		}
	}
	for i := 0; i < len(ports) && len(ports) > 1; i++ {
		ports[i] = ports[i].With(json.String("port-"+strconv.Itoa(i+1)), "name")
	}
	return ports
}

func numberOrName(s string) json.Value {
	if n, err := strconv.ParseInt(s, 10, 32); err == nil {
		return json.Int(n)
	}
	return json.String(s)
}
