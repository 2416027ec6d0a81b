package readings

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// IsDenial reports whether an error, or a program's output, says that authentication has turned a request away.
func IsDenial(text string) bool {
	return strings.Contains(text, api.ErrPermissionDenied) || strings.Contains(text, api.ErrUserEmpty)
}

// LockedOutServer returns an API server whose latest denied request would still be denied, or 0.
func LockedOutServer(w *world.World) sim.Host {
	member := Authority(w)
	if !member.Up() || !member.Auth().Enabled() {
		return 0
	}
	store := member.Auth()
	for _, c := range w.Callers()[len(w.Clients()):] {
		denied := c.LastAccess()
		user := cmp.Or(denied.User, member.UserOf(denied.Credentials))
		if denied.Call == nil || slices.Contains(store.RolesOf(user), "root") {
			continue
		}
		needs := api.Needs(denied.Call)
		if needs == nil || slices.ContainsFunc(needs, func(p api.Permission) bool { return !store.Covers(user, p) }) {
			return c.Host
		}
	}
	return 0
}
