package why

import (
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// Lease says how long a lease has left, by the clock of the member that counts it down.
func Lease(w *world.World, id lease.ID) say.Sentence {
	var running, holders say.Hosts
	var timer sim.Host
	for i, m := range w.Members() {
		if !m.Up() {
			continue
		}
		h := sim.Member(i + 1)
		running = running.With(h)
		one, has := m.Lessor().Lookup(id)
		if has {
			holders = holders.With(h)
		}
		if has && !one.Forever && (timer == 0 || m == w.Leader()) {
			timer = h
		}
	}

	none := func(what claim.Quantity) claim.Claim {
		lacks := func(h sim.Host) claim.Claim { return claim.Lacks(h, what).For(int64(id)) }
		return append(claim.Each(running.All(), lacks), claim.Is(0, claim.Running, running.Len()))
	}
	switch {
	case holders == 0:
		return say.That(none(claim.HasLease), "No running member has this lease.")
	case timer == 0:
		return say.That(claim.All{none(claim.WhyLeaseTimed), claim.Has(holders.All()[0], claim.HasLease).For(int64(id))},
			"No member is counting down this lease. Only a leader does, so the lease cannot expire for now.")
	}
	return countdown(w, timer, id)
}

func countdown(w *world.World, h sim.Host, id lease.ID) say.Sentence {
	one, _ := memberOf(w, h).Lessor().Lookup(id)
	left := one.Expiry - w.Now()
	counts := claim.Has(h, claim.WhyLeaseTimed).For(int64(id))
	if left < 0 {
		return say.That(claim.All{counts, claim.AtMost(h, claim.WhyLeaseLeft, -1).For(int64(id))},
			"By %s's clock, the lease has expired. Its keys are deleted once the cluster has committed its revocation.", h)
	}
	timed := claim.All{counts, claim.Is(h, claim.WhyLeaseLeft, left).For(int64(id)),
		claim.Is(h, claim.WhyLeaseTTL, one.TTL).For(int64(id))}
	return say.That(timed, "By %s's clock, it has %s left of its %d s TTL. Only the leader counts down; followers "+
		"learn of the expiry through the log.", h, say.Span(left), one.TTL)
}
