package readings

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Blocked reports whether the network, or a failed handshake between members, stops one host's messages to another.
func Blocked(w *world.World, from, to sim.Host) bool {
	return w.Network().Cut(from, to) || from.IsMember() && to.IsMember() && w.SeparatedByTLS(from, to)
}
