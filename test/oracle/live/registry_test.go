package live

import (
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// These tests check what the guide's chapters on service discovery and on electing a leader say about clientv3.

func TestARegistrationOutlivesAnOutageAndThenExpires(t *testing.T) {
	compare(t, func(r *trial) {
		const key = "/services/payments/1"
		c := r.connect(1)
		session := r.session(c, concurrency.WithTTL(10))
		must(c.Put(r.ctx, key, "10.0.0.1:8080", clientv3.WithLease(session.Lease())))
		watch := c.Watch(r.ctx, key, clientv3.WithRev(1))
		r.note(events(watch, 1))

		r.crash(2)
		r.crash(3)
		<-session.Done()
		r.note("the client gave up by itself:", r.ctx.Err() == nil)

		r.restart(2)
		r.awaitRead(c)
		r.note("keys after the outage:", must(c.Get(r.ctx, key)).Count)
		r.note("then:", events(watch, 1))
	}, "by itself: true", "keys after the outage: 1", "then: [DELETE")
}

func TestRegisteringAgainMovesAKeyToTheNewLease(t *testing.T) {
	compare(t, func(r *trial) {
		const key = "/services/payments/1"
		c := r.connect()
		old, renewed := r.session(c), r.session(c)
		must(c.Put(r.ctx, key, "10.0.0.1:8080", clientv3.WithLease(old.Lease())))
		must(c.Put(r.ctx, key, "10.0.0.1:8080", clientv3.WithLease(renewed.Lease())))
		check(t, old.Close())
		r.note("keys without the old lease:", must(c.Get(r.ctx, key)).Count)

		must(c.Put(r.ctx, key, "10.0.0.2:8080"))
		check(t, renewed.Close())
		r.note("keys after a put without a lease:", must(c.Get(r.ctx, key)).Count)
	}, "the old lease: 1", "without a lease: 1")
}

func TestCampaignSucceedsAfterItsLeaseHasEnded(t *testing.T) {
	compare(t, func(r *trial) {
		c := r.connect()
		session := r.session(c)
		a, b := concurrency.NewElection(r.session(c), "/election"), concurrency.NewElection(session, "/election")
		check(t, a.Campaign(r.ctx, "a"))
		elected := later(func() error { return b.Campaign(r.ctx, "b") })
		r.awaitKeys(c, "/election", 2)

		must(c.Revoke(r.ctx, session.Lease()))
		check(t, a.Resign(r.ctx))
		r.note("b campaigns:", <-elected)
		r.note("b proclaims:", b.Proclaim(r.ctx, "b"))
	}, "b campaigns: <nil>", "b proclaims: election: not leader")
}
