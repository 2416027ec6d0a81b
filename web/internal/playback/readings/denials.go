package readings

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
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

// HandshakeOf returns the TLS handshake that a host has made for a request, or nil.
func HandshakeOf(w *world.World, from sim.Host, a client.Access) *world.TLSResult {
	const longestWait = 10 * sim.Second
	var latest world.Handshake
	for _, h := range w.Handshakes() {
		isRecent := h.At <= a.At && (h.Open || a.At-h.At <= longestWait)
		if h.From == from && h.Program != "curl" && isRecent && h.At >= latest.At {
			latest = h
		}
	}
	return latest.Result
}

// WhyAnonymous explains why a request that came with a certificate has named no user. Otherwise it returns "".
func WhyAnonymous(handshake *world.TLSResult) string {
	switch {
	case handshake == nil || handshake.Client.Chain == nil:
		return ""
	case handshake.Client.Chain[0].Subject.CommonName == "":
		return tr.T("The client's certificate has no common name (CN), which is where etcd looks for the user.")
	}
	return tr.T("etcd takes the user from a certificate only if it runs with --client-cert-auth and without --auto-tls.")
}
