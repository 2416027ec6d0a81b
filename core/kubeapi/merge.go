package kubeapi

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/json"
)

// mergeKeys has the fields that identify the elements of a list when a strategic merge patch is made or laid over it. A
// list that is not here is replaced (patchMergeKey in k8s.io/api).
var mergeKeys = [...]struct{ list, key string }{
	{"containers", "name"}, {"initContainers", "name"}, {"ephemeralContainers", "name"}, {"volumes", "name"},
	{"env", "name"}, {"ports", "containerPort"}, {"volumeMounts", "mountPath"}, {"conditions", "type"},
	{"ownerReferences", "uid"}, {"imagePullSecrets", "name"}, {"hostAliases", "ip"}, {"podIPs", "ip"},
	{"topologySpreadConstraints", "topologyKey"},
}

// MergeKey returns the field that identifies the elements of a list; "": a patch replaces the list.
func MergeKey(list string) string {
	for _, m := range mergeKeys {
		if m.list == list {
			return m.key
		}
	}
	return ""
}

// MergeKeyOf is MergeKey for a given list. The ports of a Service have a different key than those of a container.
func MergeKeyOf(name string, list json.Value) string {
	if name == "ports" && slices.ContainsFunc(list.List, func(port json.Value) bool { return port.Has("port") }) {
		return "port"
	}
	return MergeKey(name)
}
