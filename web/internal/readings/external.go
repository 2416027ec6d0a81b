package readings

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
)

// HasPrograms reports whether a real program has sent anything in a run.
func HasPrograms(w *world.World) bool {
	return slices.ContainsFunc(w.Commanded(), func(t world.Timed) bool {
		_, is := t.Command.(script.RPC)
		return is
	})
}

// upkeepKeys start the keys that an idle Kubernetes control plane keeps reading and writing.
var upkeepKeys = [...]string{"/registry/leases/", "/registry/masterleases/", "/registry/health", "compact_rev_key"}

// IsProgramsOwn reports whether an operation is a real program's, and more than the renewal of a lease or the upkeep of
// Kubernetes.
func IsProgramsOwn(op *client.Operation) bool {
	if !op.Purpose.External || op.Purpose.Routine() {
		return false
	}
	key := FirstKey(op.Request.Call)
	for _, prefix := range upkeepKeys {
		if strings.HasPrefix(key, prefix) {
			return false
		}
	}
	return true
}

// FirstKey returns the first key that a call names, or "".
func FirstKey(call api.Call) string {
	switch c := call.(type) {
	case api.Put:
		return c.Key
	case api.Range:
		return c.Key
	case api.DeleteRange:
		return c.Key
	case api.Txn:
		if len(c.Success) > 0 {
			return FirstKey(c.Success[0])
		}
	}
	return ""
}
