package readings

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
)

// upkeepKeys start the keys that an idle Kubernetes control plane keeps reading and writing.
var upkeepKeys = [...]string{"/registry/leases/", "/registry/masterleases/", "/registry/peerserverleases/",
	"/registry/ranges/", "/registry/health", "compact_rev_key"}

// IsUpkeep reports whether a call is one that a real API server makes without being asked.
func IsUpkeep(call api.Call) bool {
	key := FirstKey(call)
	for _, prefix := range upkeepKeys {
		if strings.HasPrefix(key, prefix) {
			return true
		}
	}

	// It polls each resource for its revision and its size, and lists it in pages. etcdctl does neither by default.
	read, isRead := call.(api.Range)
	path, isKubernetes := strings.CutPrefix(key, "/registry/")
	polls := read.Limit > 0 || read.CountOnly || read.KeysOnly
	return isRead && isKubernetes && polls && path != "" && !namesObject(path)
}

// namesObject reports whether a path below /registry/ goes on after its resource, as configmaps/default/menu does.
func namesObject(path string) bool {
	first, rest, _ := strings.Cut(path, "/")
	if isGroup := strings.Contains(first, ".") || first == "services"; isGroup {
		_, rest, _ = strings.Cut(rest, "/")
	}
	return rest != ""
}
