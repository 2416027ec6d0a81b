package live

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// session's lease outlasts the test, unless it asks for a shorter one.
func (r *trial) session(c *clientv3.Client, options ...concurrency.SessionOption) *concurrency.Session {
	options = append([]concurrency.SessionOption{concurrency.WithTTL(600), concurrency.WithContext(r.ctx)}, options...)
	return must(concurrency.NewSession(c, options...))
}

func (r *trial) owns(c *clientv3.Client, lock *concurrency.Mutex) bool {
	return must(c.Txn(r.ctx).If(lock.IsOwner()).Commit()).Succeeded
}

func TestLocks(t *testing.T) {
	compare(t, func(r *trial) {
		c := r.connect()
		var sessions []*concurrency.Session
		var locks []*concurrency.Mutex
		var results []<-chan error
		for i := range 4 {
			sessions = append(sessions, r.session(r.connect(i%members+1)))
			lock := concurrency.NewMutex(sessions[i], "/lock")
			locks = append(locks, lock)
			results = append(results, later(func() error { return lock.Lock(r.ctx) }))
			r.awaitKeys(c, "/lock", int64(i+1))
		}
		r.note("first:", <-results[0], r.owns(c, locks[0]))
		r.note("try:", concurrency.NewMutex(r.session(c), "/lock").TryLock(r.ctx))

		must(c.Revoke(r.ctx, sessions[1].Lease()))
		r.note("unlock:", locks[0].Unlock(r.ctx))
		r.note("revoked while waiting:", <-results[1])
		r.note("third:", <-results[2], r.owns(c, locks[2]))

		r.note("close:", sessions[2].Close())
		r.note("fourth:", <-results[3], r.owns(c, locks[3]), "third:", r.owns(c, locks[2]))

		impatient, cancel := context.WithCancel(r.ctx)
		session := r.session(c)
		waiter := concurrency.NewMutex(session, "/lock")
		result := later(func() error { return waiter.Lock(impatient) })
		r.awaitKeys(c, "/lock", 2)
		cancel()
		r.note("gives up:", <-result != nil)
		check(t, session.Close()) // Its key remains if it gave up before its transaction was answered.
		r.awaitKeys(c, "/lock", 1)
		r.note("revision:", must(c.Get(r.ctx, "/lock")).Header.Revision)
	}, "Locked by another session", "session is expired", "fourth: <nil> true third: false")
}

func TestALockEndsWithItsLease(t *testing.T) {
	compare(t, func(r *trial) {
		c := r.connect()
		abandoned := r.session(c, concurrency.WithTTL(5))
		first, second := concurrency.NewMutex(abandoned, "/lock"), concurrency.NewMutex(r.session(c), "/lock")
		r.note("first:", first.Lock(r.ctx))
		abandoned.Orphan()
		r.note("second:", second.Lock(r.ctx), r.owns(c, second), "first:", r.owns(c, first))
		r.note("TTL:", must(c.TimeToLive(r.ctx, abandoned.Lease())).TTL)
		_, err := c.KeepAliveOnce(r.ctx, abandoned.Lease())
		r.note("renewal:", err)
	}, "second: <nil> true first: false", "requested lease not found")
}

func TestContendedLocksAndTransactionsLoseNoUpdate(t *testing.T) {
	compare(t, func(r *trial) {
		increment := func(text string) string {
			n, _ := strconv.Atoi(text) // A missing key counts as 0.
			return strconv.Itoa(n + 1)
		}
		must(r.connect().Put(r.ctx, "locked", "0"))
		var all sync.WaitGroup
		for i := range 6 {
			c := r.connect(i%members + 1)
			lock := concurrency.NewMutex(r.session(c), "/lock")
			all.Go(func() {
				for range 10 {
					must(0, lock.Lock(r.ctx))
					must(c.Put(r.ctx, "locked", increment(string(must(c.Get(r.ctx, "locked")).Kvs[0].Value))))
					must(0, lock.Unlock(r.ctx))
				}
			})
			all.Go(func() {
				for range 10 {
					must(concurrency.NewSTM(c, func(m concurrency.STM) error {
						m.Put("optimistic", increment(m.Get("optimistic")))
						return nil
					}))
				}
			})
		}
		all.Wait()
		for _, key := range []string{"locked", "optimistic"} {
			response := must(r.connect().Get(r.ctx, key))
			r.note(key, string(response.Kvs[0].Value), "at revision", response.Header.Revision)
		}
	}, "locked 60", "optimistic 60")
}

func TestElections(t *testing.T) {
	compare(t, func(r *trial) {
		c := r.connect()
		sessionB := r.session(r.connect(2))
		a := concurrency.NewElection(r.session(r.connect(1)), "/election")
		b := concurrency.NewElection(sessionB, "/election")
		onlooker := concurrency.NewElection(r.session(r.connect(3)), "/election")
		_, err := onlooker.Leader(r.ctx)
		r.note("at first:", err)

		observed := onlooker.Observe(r.ctx)
		observe := func() {
			kv := (<-observed).Kvs[0]
			r.note("observed:", string(kv.Value), kv.CreateRevision, kv.ModRevision)
		}
		r.note("a campaigns:", a.Campaign(r.ctx, "a"))
		observe()
		elected := later(func() error { return b.Campaign(r.ctx, "b") })
		r.awaitKeys(c, "/election", 2)
		r.note("a proclaims:", a.Proclaim(r.ctx, "a again"))
		observe()
		r.note("a resigns:", a.Resign(r.ctx))
		r.note("b campaigns:", <-elected)
		observe()
		r.note("a proclaims:", a.Proclaim(r.ctx, "too late"))

		must(c.Revoke(r.ctx, sessionB.Lease()))
		r.note("b proclaims:", b.Proclaim(r.ctx, "without a lease"))
	}, "election: no leader", "observed: a again", "observed: b", "b proclaims: election: not leader")
}

// events describes the next so many events. How they are divided among responses depends on timing.
func events(watch clientv3.WatchChan, count int) (list []string) {
	for response := range watch {
		if err := response.Err(); err != nil {
			return append(list, fmt.Sprint(err, ", compacted at ", response.CompactRevision))
		}
		for _, e := range response.Events {
			text := fmt.Sprintf("%v %s=%.8s@%d v%d", e.Type, e.Kv.Key, e.Kv.Value, e.Kv.ModRevision, e.Kv.Version)
			if e.PrevKv != nil {
				text += fmt.Sprintf(" was %.8s", e.PrevKv.Value)
			}
			list = append(list, text+";")
		}
		if len(list) >= count {
			return list
		}
	}
	return append(list, "closed")
}

func TestWatches(t *testing.T) {
	compare(t, func(r *trial) {
		writer, c := r.connect(1), r.connect(2)
		watch := func(key string, options ...clientv3.OpOption) clientv3.WatchChan {
			w := c.Watch(r.ctx, key, append(options, clientv3.WithCreatedNotify())...)
			r.note("created:", (<-w).Created)
			return w
		}
		all := watch("k", clientv3.WithPrefix(), clientv3.WithPrevKV())
		deletions := watch("k", clientv3.WithPrefix(), clientv3.WithFilterPut())
		future := watch("k1", clientv3.WithRev(4))

		lease := must(writer.Grant(r.ctx, 600)).ID
		must(writer.Put(r.ctx, "k1", "a"))
		must(writer.Put(r.ctx, "k2", "b", clientv3.WithLease(lease)))
		must(writer.Txn(r.ctx).Then(clientv3.OpPut("k1", "c"), clientv3.OpPut("k3", "d")).Commit())
		must(writer.Revoke(r.ctx, lease))
		must(writer.Delete(r.ctx, "k", clientv3.WithPrefix()))
		r.note("all:", events(all, 7))
		r.note("deletions:", events(deletions, 3))
		r.note("future:", events(future, 2))

		check(t, c.RequestProgress(r.ctx))
		progress := <-all
		r.note("progress:", progress.IsProgressNotify(), progress.Header.Revision)
		r.note("history:", events(watch("k1", clientv3.WithRev(1)), 3))

		must(c.Compact(r.ctx, 5, clientv3.WithCompactPhysical()))
		r.note("too old:", events(watch("k1", clientv3.WithRev(4)), 1))
		r.note("just kept:", events(watch("k2", clientv3.WithRev(5)), 1))

		for i := range 5 {
			must(c.Put(r.ctx, fmt.Sprint("big", i), strings.Repeat("x", 1<<20)))
		}
		r.note("fragments:", events(watch("big", clientv3.WithPrefix(), clientv3.WithRev(5), clientv3.WithFragment()), 5))
	}, "DELETE k2=@5 v0 was b", "progress: true 6", "has been compacted, compacted at 5", "PUT big4")
}

func TestALockAndAWatchSurviveTheLeader(t *testing.T) {
	compare(t, func(r *trial) {
		c, leader := r.connect(), r.leader()
		follower, atLeader := r.connect(leader%members+1), r.connect(leader)
		lock := concurrency.NewMutex(r.session(c), "/lock")
		r.note("lock:", lock.Lock(r.ctx))
		watch := atLeader.Watch(r.ctx, "k", clientv3.WithRev(1))
		must(c.Put(r.ctx, "k", "before"))
		r.note(events(watch, 1))

		r.crash(leader)
		r.awaitRead(follower)
		must(follower.Put(r.ctx, "k", "during"))
		r.note("owns:", r.owns(follower, lock))
		r.restart(leader)
		r.note(events(watch, 1))
		r.note("unlock:", lock.Unlock(r.ctx))
	}, "owns: true", "PUT k=during@4")
}

func TestOnlyAWatchThatRequiresALeaderEndsWithTheQuorum(t *testing.T) {
	compare(t, func(r *trial) {
		c := r.connect(1)
		strict := c.Watch(clientv3.WithRequireLeader(r.ctx), "k", clientv3.WithRev(1))
		plain := c.Watch(r.ctx, "k", clientv3.WithRev(1))
		must(c.Put(r.ctx, "k", "before"))
		r.note(events(strict, 1), events(plain, 1))

		r.crash(2)
		r.crash(3)
		r.note("strict:", events(strict, 1))
		r.note("serializable:", string(must(c.Get(r.ctx, "k", clientv3.WithSerializable())).Kvs[0].Value))
		r.restart(2)
		r.awaitRead(c)
		must(c.Put(r.ctx, "k", "after"))
		r.note("plain:", events(plain, 1))
	}, "strict: [etcdserver: no leader", "plain: [PUT k=after@3")
}
