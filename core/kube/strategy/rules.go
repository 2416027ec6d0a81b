package strategy

import (
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// rules are what a resource has of its own (kubernetes pkg/registry, strategy.go of each resource).
type rules struct {
	counted  bool // metadata.generation counts the changes of its spec
	strict   bool // an update has to say which version it goes by
	byUpdate bool // an update of what is not there creates it
	returned bool // who deletes one is sent the object, not only that it is gone
	label    bool // its name is a DNS label, not a domain
	json     bool // it is stored as JSON, with its empty fields, and only its metadata has a known type
	defaults func(v json.Value) json.Value
	check    func(v json.Value) causes
	fixed    func(v, old json.Value) causes // what an update may not change
}

var table = [...]rules{
	kubeapi.Pods:        {counted: true, returned: true, defaults: defaultPod, check: checkPod, fixed: fixedPod},
	kubeapi.ConfigMaps:  {defaults: same, check: checkConfigMap, fixed: fixedData},
	kubeapi.Secrets:     {defaults: defaultSecret, check: checkSecret, fixed: fixedData},
	kubeapi.Leases:      {strict: true, byUpdate: true, defaults: defaultSpec, check: checkLease, fixed: free},
	kubeapi.Deployments: {counted: true, defaults: defaultDeployment, check: checkReplicated, fixed: fixedSelector},
	kubeapi.ReplicaSets: {counted: true, defaults: defaultReplicaSet, check: checkReplicated, fixed: fixedSelector},
	kubeapi.Namespaces:  {returned: true, label: true, defaults: defaultNamespace, check: free1, fixed: free},
	kubeapi.Events:      {byUpdate: true, defaults: same, check: checkEvent, fixed: free},
	kubeapi.Nodes:       {defaults: defaultSpec, check: free1, fixed: free},
	kubeapi.Services: {byUpdate: true, returned: true, label: true, defaults: defaultService, check: checkService,
		fixed: fixedClusterIP},
	kubeapi.CustomResourceDefinitions: {counted: true, strict: true, returned: true, json: true,
		defaults: defaultDefinition, check: checkDefinition, fixed: fixedDefinition},
	kubeapi.CustomResources: {counted: true, strict: true, json: true, defaults: same, check: free1, fixed: free},
}

func same(v json.Value) json.Value { return v }

func free(json.Value, json.Value) causes { return nil }

func free1(json.Value) causes { return nil }

// ByUpdate reports whether an update of an object that is not there creates it.
func ByUpdate(r kubeapi.Resource) bool { return table[r].byUpdate }

// Returned reports whether who deletes an object is sent it, and not only that it is gone.
func Returned(r kubeapi.Resource) bool { return table[r].returned }

// kept are fields that say something even if they are empty.
var kept = [...]string{"securityContext", "resources", "emptyDir", "status", "spec", "strategy", "template",
	"loadBalancer"}

// trim leaves out what is empty, as Go does with fields that may be omitted, and orders the rest by name.
func trim(v json.Value) json.Value {
	if v.Kind == json.IsArray {
		list := make([]json.Value, len(v.List))
		for i := range v.List {
			list[i] = trim(v.List[i])
		}
		v.List = list
		return v
	}
	if v.Kind != json.IsObject {
		return v
	}
	out := json.Object(nil)
	for i, key := range v.Keys {
		x := v.List[i]
		if key != "managedFields" {
			x = trim(x)
		}
		empty := x.Kind == json.IsNull || (x.Kind == json.IsObject || x.Kind == json.IsArray) && len(x.List) == 0
		if !empty || isKept(key) && x.Kind == json.IsObject {
			out.Keys, out.List = append(out.Keys, key), append(out.List, x)
		}
	}
	return out
}

func isKept(key string) bool {
	for _, k := range kept {
		if k == key {
			return true
		}
	}
	return false
}

// finish returns the object that is to be stored.
func finish(t kubeapi.Type, v json.Value) *kubeapi.Object {
	if table[t.Resource].json {
		v = v.With(trim(v.Get("metadata")), "metadata")
	} else {
		v = trim(v)
	}
	o, _ := t.Read(v.Sorted().Compact(), 0) // what Compact has written is JSON
	return o
}
