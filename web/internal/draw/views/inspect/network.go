package inspect

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Cut says what blocks the messages from one host to another: the network, or a failed handshake.
func Cut(f *wire.Frame, from, to string) wire.Cut {
	for _, links := range [...][]wire.Link{f.Links, f.Rejected} {
		for _, l := range links {
			if l.From == from && l.To == to {
				return l.By
			}
		}
	}
	return wire.NotCut
}

// IsBlocked reports whether the network blocks a connection from a host to the peer that it uses. If it has none, which
// is 0, that takes all the peers that it could use.
func IsBlocked(w *world.World, h, used sim.Host, peers []sim.Host) bool {
	if used != 0 {
		return !Linked(w, h, used)
	}
	return len(peers) > 0 && !slices.ContainsFunc(peers, func(p sim.Host) bool { return Linked(w, h, p) })
}

// IsCacheCutOff reports whether the network blocks the watch that feeds one of an API server's caches.
func IsCacheCutOff(w *world.World, server sim.Host, resource kubeapi.Resource) bool {
	var used sim.Host
	for _, x := range w.Callers()[len(w.Clients())+server.Number()-1].ServedWatches() {
		if x.Created && strings.HasPrefix(x.Request.Key, resource.Prefix()) {
			used = x.Endpoint
		}
	}
	var members []sim.Host
	for _, e := range w.Console().Endpoints(server) {
		members = append(members, e.Host)
	}
	return IsBlocked(w, server, used, members)
}
