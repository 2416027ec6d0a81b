// Package why words the Why cards: what a message says, why an event happened, and how a member, an entry, a request,
// a key, a watch or a lease stands. Package view assembles the cards.
//
// A sentence about etcd in general claims that the event it explains has happened, and that the rules it relies on have
// never been off. Whatever it says about this run in particular is claimed as well.
package why

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

func field(path string, value any) claim.WhyField { return claim.WhyField{Path: path, Value: value} }

func memberOf(w *world.World, h sim.Host) *etcd.Member { return w.Members()[h.Number()-1] }

func not(c claim.Claim) claim.Claim { return claim.Not{Claim: c} }
