package kubeapi

import (
	"slices"
	"strings"
)

// Resource is a kind of objects, as a number that stands in links and digests: it never changes.
type Resource uint8

// The resources that this API server has.
const (
	NoResource Resource = iota
	Pods
	ConfigMaps
	Secrets
	Leases
	Deployments
	ReplicaSets
	Namespaces

	// An API server starts the storage of the following resources when they are first used.
	Events
	Nodes
	Services
	CustomResourceDefinitions
	CustomResources // stands for all of them; a Type says which one is meant
)

// Names are those of a resource. One more is a line of the table below, and what a valid one has to have in core/kube.
type Names struct {
	Plural, Singular string
	Short            string // that kubectl also takes; "": none
	Kind             string
	Group            string // "": the core
	Cluster          bool   // its objects lie in no namespace
}

const apps = "apps"

var resources = [...]Names{
	Pods:        {Plural: "pods", Singular: "pod", Short: "po", Kind: "Pod"},
	ConfigMaps:  {Plural: "configmaps", Singular: "configmap", Short: "cm", Kind: "ConfigMap"},
	Secrets:     {Plural: "secrets", Singular: "secret", Kind: "Secret"},
	Leases:      {Plural: "leases", Singular: "lease", Kind: "Lease", Group: "coordination.k8s.io"},
	Deployments: {Plural: "deployments", Singular: "deployment", Short: "deploy", Kind: "Deployment", Group: apps},
	ReplicaSets: {Plural: "replicasets", Singular: "replicaset", Short: "rs", Kind: "ReplicaSet", Group: apps},
	Namespaces:  {Plural: "namespaces", Singular: "namespace", Short: "ns", Kind: "Namespace", Cluster: true},
	Events:      {Plural: "events", Singular: "event", Short: "ev", Kind: "Event"},
	Nodes:       {Plural: "nodes", Singular: "node", Short: "no", Kind: "Node", Cluster: true},
	Services:    {Plural: "services", Singular: "service", Short: "svc", Kind: "Service"},
	CustomResourceDefinitions: {Plural: "customresourcedefinitions", Singular: "customresourcedefinition", Short: "crd",
		Kind: "CustomResourceDefinition", Group: "apiextensions.k8s.io", Cluster: true},
	CustomResources: {Plural: "custom resources", Singular: "custom resource"},
}

// Resources returns the resources that every API server caches from its start.
func Resources() []Resource { return through(Namespaces) }

// AllResources returns all built-in resources, including those that start on demand.
func AllResources() []Resource { return through(CustomResourceDefinitions) }

func through(last Resource) []Resource {
	all := make([]Resource, 0, last)
	for r := Pods; r <= last; r++ {
		all = append(all, r)
	}
	return all
}

// OnDemand reports whether an API server starts the resource's storage only when it is first used.
func (r Resource) OnDemand() bool { return r > Namespaces }

// Names returns what a resource is called.
func (r Resource) Names() *Names { return &resources[r] }

// String returns the plural with the group, as errors name a resource: "pods", "deployments.apps".
func (r Resource) String() string {
	n := &resources[r]
	if n.Group == "" {
		return n.Plural
	}
	return n.Plural + "." + n.Group
}

// APIVersion returns what stands in an object's apiVersion: "v1", "apps/v1".
func (r Resource) APIVersion() string {
	return strings.TrimPrefix(resources[r].Group+"/v1", "/") // all are of version 1
}

// Prefix returns what the keys of its objects begin with in etcd: "/registry/pods/".
func (r Resource) Prefix() string {
	switch r {
	case Nodes:
		return "/registry/minions/" // what nodes were once called
	case Services:
		return "/registry/services/specs/"
	case CustomResourceDefinitions:
		return "/registry/apiextensions.k8s.io/customresourcedefinitions/"
	}
	return "/registry/" + resources[r].Plural + "/"
}

// Key returns where an object lies in etcd. With an empty name it is the prefix of a namespace, with both empty that of
// the resource.
func (r Resource) Key(namespace, name string) string { return r.Type().Key(namespace, name) }

// ResourceOf finds a resource by any of its names, in any case, with or without its group: "po", "Deployment",
// "leases.coordination.k8s.io".
func ResourceOf(name string) (Resource, bool) {
	name, group, _ := strings.Cut(strings.ToLower(name), ".")
	if name == "crds" { // the only second short name
		name = "crd"
	}
	i := slices.IndexFunc(resources[1:CustomResources], func(n Names) bool {
		return name != "" && (name == n.Plural || name == n.Singular || name == n.Short) && (group == "" || group == n.Group)
	})
	return Resource(i + 1), i >= 0
}
