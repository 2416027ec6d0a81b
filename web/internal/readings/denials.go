package readings

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// IsDenial reports whether an error, or a program's output, says that authentication has turned a request away.
func IsDenial(text string) bool {
	return strings.Contains(text, api.ErrPermissionDenied) || strings.Contains(text, api.ErrUserEmpty)
}

// LockedOut returns the host of a load, a compactor or an API server whose recent request was denied and would still
// be, or 0, and that request. API servers come first.
func LockedOut(w *world.World) (sim.Host, client.Access) {
	const recent = 5 * sim.Minute // the time between an API server's compactions
	member := Authority(w)
	if !member.Up() || !member.Auth().Enabled() {
		return 0, client.Access{}
	}
	store := member.Auth()
	for _, c := range slices.Backward(w.Callers()) {
		denied := c.LastDenial()
		user := cmp.Or(denied.User, member.UserOf(denied.Credentials))
		if denied.Call == nil || w.Now()-denied.At > recent || slices.Contains(store.RolesOf(user), "root") {
			continue
		}
		needs := api.Needs(denied.Call)
		if needs == nil || slices.ContainsFunc(needs, func(p api.Permission) bool { return !store.Covers(user, p) }) {
			return c.Host, denied
		}
	}
	return 0, client.Access{}
}
