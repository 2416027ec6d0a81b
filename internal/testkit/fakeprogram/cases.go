package fakeprogram

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/internal/lockservice"
)

// Case is what some programs do during faults, and what should be made of it.
type Case struct {
	Name string
	Kind evidence.Kind // of the one suspicion that it raises; "" if the programs are correct
	play func(*Run)
}

// Play returns the run, after enough time for any program to have recovered.
func (c Case) Play(r *Run) *Run {
	c.play(r)
	r.Wait(evidence.Recovery + 3*sim.Second)
	return r
}

// Cases has each kind of bug, and the correct programs that look most like it.
var Cases = slices.Concat(registrations, brokenWatches, strandedWatches, locks, retries)

// LoseLease cuts c1 off until a lease has expired.
func (r *Run) LoseLease(id int64) {
	r.Do("split c1 | n1,n2,n3")
	r.Wait((TTL + 2) * sim.Second)
	r.C1.DropLease(id)
	r.Do("heal")
}

const service = "/services/web"

var registrations = []Case{
	{"a registration is never made again", evidence.LostRegistration, func(r *Run) {
		r.C1.Register(service, 1)
		r.LoseLease(1)
	}},
	{"renewals stop at a reset", evidence.LostRegistration, func(r *Run) {
		r.C1.Register(service, 1)
		r.Wait(sim.Second)
		r.Do("reset c1")
		r.C1.DropLease(1)
		r.Wait(TTL * sim.Second)
	}},
	{"a candidate never campaigns again", evidence.LostRegistration, func(r *Run) {
		r.C1.Campaign("/leader", 1)
		r.LoseLease(1)
	}},
	{"it is made again", "", func(r *Run) {
		r.C1.Register(service, 1)
		r.LoseLease(1)
		r.C1.Register(service, 2)
	}},
	{"it is made again under another key, before the first has expired", "", func(r *Run) {
		r.C1.Register("/services/1", 1)
		r.Do("reset c1")
		r.C1.DropLease(1)
		r.Wait(sim.Second)
		r.C1.Register("/services/2", 2)
		r.Wait(TTL * sim.Second)
	}},
	{"a key was only given a time to live", "", func(r *Run) {
		r.C1.Call(api.LeaseGrant{ID: 1, TTL: TTL})
		r.C1.Call(api.Put{Key: "/cache/page", Lease: 1})
		r.LoseLease(1)
	}},
	{"a registration is let go between faults", "", func(r *Run) {
		r.Do("reset c2")
		r.C1.Register(service, 1)
		r.Wait(2 * sim.Second)
		r.C1.DropLease(1)
		r.Wait(TTL * sim.Second)
	}},
	{"a lock is lost, and not needed again", "", func(r *Run) {
		r.C1.Queue("/job", 1)
		r.LoseLease(1)
	}},
}

const settings = "/config/"

// breakWatch changes two keys while c1 is away, and resets its connections. It returns the first of those revisions.
func (r *Run) breakWatch() (missed int64) {
	r.Do("split c1 | n1,n2,n3")
	r.C2.Put(settings+"image", "v2")
	r.C2.Put(settings+"replicas", "5")
	r.Wait(sim.Second)
	r.Do("heal", "reset c1")
	return r.Revision() - 1
}

var brokenWatches = []Case{
	{"a compacted watch is never reopened", evidence.LostWatch, func(r *Run) {
		r.C1.Watch(settings, 0)
		missed := r.breakWatch()
		r.Do("auto-compact")
		r.Wait(answerTime)
		r.C1.Watch(settings, missed)
	}},
	{"a watch is reopened from the present", evidence.WatchGap, func(r *Run) {
		r.C1.Watch(settings, 0)
		r.breakWatch()
		r.C1.Watch(settings, 0)
	}},
	{"a wider watch takes over with a gap", evidence.WatchGap, func(r *Run) {
		r.C1.Watch(settings+"image", 0)
		r.breakWatch()
		r.C1.Watch(settings, 0)
	}},
	{"it is resumed", "", func(r *Run) {
		r.C1.Watch(settings, 0)
		r.C1.Watch(settings, r.breakWatch())
	}},
	{"it is reopened, and the keys are listed afterward", "", func(r *Run) {
		r.C1.Watch(settings, 0)
		r.breakWatch()
		r.C1.Watch(settings, 0)
		r.Wait(sim.Second)
		r.C1.Get(settings)
	}},
	{"two watches resume from different revisions", "", func(r *Run) {
		r.C1.Via("n2").Watch(settings, 0)
		r.C1.Watch(settings, 0)
		r.Do("cut c1 - n2")
		r.C2.Put(settings+"image", "v2")
		r.Do("heal", "reset c1 n2", "reset c1 n1")
		r.C1.Watch(settings, r.Revision()+1)
		r.C1.Watch(settings, r.Revision())
	}},
	{"one watch takes the place of two", "", func(r *Run) {
		r.C1.Watch(settings, 0)
		r.C1.Watch(settings, 0)
		r.C1.Watch(settings, r.breakWatch())
	}},
	{"the program polls instead", "", func(r *Run) {
		r.C1.Watch(settings, 0)
		r.breakWatch()
		r.C1.Get(settings)
	}},
	{"the program has canceled its watch", "", func(r *Run) {
		r.C1.Cancel(r.C1.Watch(settings, 0))
		r.breakWatch()
	}},
	{"nothing has changed under a lost watch", "", func(r *Run) {
		r.C1.Watch("/other/", 0)
		r.breakWatch()
	}},
}

// strand cuts n3 off from the others for a long time, during which something happens.
func (r *Run) strand(meanwhile func()) {
	r.Do("split n3 | n1,n2")
	meanwhile()
	r.Wait(8 * sim.Second)
	r.Do("heal")
}

var strandedWatches = []Case{
	{"a watch stays on a partitioned member", evidence.StaleWatch, func(r *Run) {
		r.C1.Via("n3").Watch(settings, 0)
		r.strand(func() { r.C2.Put(settings+"image", "v2") })
	}},
	{"it requires a leader", "", func(r *Run) {
		r.C1.Via("n3").RequiringLeader().Watch(settings, 0)
		r.strand(func() { r.C2.Put(settings+"image", "v2") })
		r.C1.Watch(settings, r.Revision())
	}},
	{"its keys are read elsewhere", "", func(r *Run) {
		r.C1.Via("n3").Watch(settings, 0)
		r.strand(func() {
			r.C2.Put(settings+"image", "v2")
			r.C1.Get(settings)
		})
	}},
	{"it only waits for a lock", "", func(r *Run) {
		holder := r.C2.Queue("/job", 2)
		r.C1.Queue("/job", 1)
		r.C1.Via("n3").Watch(holder, 0)
		r.strand(func() { r.C2.Call(api.DeleteRange{Key: holder}) })
	}},
}

const balance = "/balance"

// loseLock makes c2 the holder of a lock that c1 has had, and returns c1's key.
func (r *Run) loseLock(asHolder func()) string {
	key := r.C1.Queue("/lock", 1)
	r.C2.Queue("/lock", 2)
	asHolder()
	r.LoseLease(1)
	return key
}

var locks = []Case{
	{"a former holder overwrites its successor", evidence.UnguardedWrite, func(r *Run) {
		r.C1.Put(balance, "0")
		r.loseLock(func() {})
		r.C2.Put(balance, "10")
		r.C1.Put(balance, "10")
	}},
	{"it writes before its successor does", evidence.UnguardedWrite, func(r *Run) {
		r.loseLock(func() {})
		r.C1.Put(balance, "10")
		r.C2.Put(balance, "10")
	}},
	{"it writes what it has read under a lock with a single key", evidence.UnguardedWrite, func(r *Run) {
		r.C1.KeepLease(1)
		r.C1.Call(lockservice.Entry("", api.Put{Key: "/locks/account", Value: "web-1", Lease: 1}, false))
		r.C1.Get(balance)
		r.LoseLease(1)
		r.C1.Put(balance, "10")
	}},
	{"a former leader goes on writing", evidence.UnguardedWrite, func(r *Run) {
		r.C1.Campaign("/leader", 1)
		r.C2.Campaign("/leader", 2)
		r.LoseLease(1)
		r.C2.Put(balance, "10")
		r.C1.Put(balance, "10")
		r.C1.Campaign("/leader", 3)
	}},
	{"its keys name their leases in decimal", evidence.UnguardedWrite, func(r *Run) {
		for i, p := range []Program{r.C1, r.C2} {
			lease := int64(100 + i)
			p.KeepLease(lease)
			p.Call(lockservice.Entry("/cron", api.Put{Key: fmt.Sprint("/cron/", lease), Lease: lease}, true))
		}
		r.LoseLease(100)
		r.C2.Put(balance, "10")
		r.C1.Put(balance, "10")
	}},
	{"a waiter takes its turn without a key", evidence.UnguardedWrite, func(r *Run) {
		holder := r.C2.Queue("/lock", 2)
		r.C1.Queue("/lock", 1)
		r.C2.Put(balance, "10")
		r.LoseLease(1)
		r.C2.Call(api.DeleteRange{Key: holder})
		r.C1.Put(balance, "20")
	}},
	{"its write has a condition", "", func(r *Run) {
		r.loseLock(func() { r.C1.Get(balance) })
		r.C2.Put(balance, "10")
		r.C1.Call(lockservice.IfOwned(balance, r.Revision(), api.Put{Key: balance, Value: "20"}))
	}},
	{"it has got the lock again", "", func(r *Run) {
		r.loseLock(func() { r.C1.Get(balance) })
		r.C2.Put(balance, "10")
		r.C2.Call(api.DeleteRange{Key: "/lock/2"})
		r.C1.Queue("/lock", 3)
		r.C1.Put(balance, "20")
	}},
	{"it writes its own status", "", func(r *Run) {
		r.loseLock(func() { r.C1.Put("/status/web-1", "leader") })
		r.C2.Put("/status/web-2", "leader")
		r.C1.Put("/status/web-1", "follower")
	}},
	{"the key is also written without the lock", "", func(r *Run) {
		r.C1.Put("/last-seen", "1")
		r.C2.Put("/last-seen", "2")
		r.loseLock(func() {})
		r.C2.Put("/last-seen", "3")
		r.C1.Put("/last-seen", "4")
	}},
}

// loseAnswer has c1 make a call that is applied, although it gets an error.
func (r *Run) loseAnswer(call api.Call) {
	r.Do("drop-next-answer c1 --write")
	r.C1.Call(call)
}

var (
	update = api.Put{Key: settings + "image", Value: "v2"}
	create = lockservice.IfOwned("/jobs/7", 0, api.Put{Key: "/jobs/7", Value: "web-1"})
)

// retryIncrement adds to a counter once a second. It retries one that has lost its answer, reads the counter, and
// adds to it again after a pause.
func (r *Run) retryIncrement(pause sim.Time) {
	const key = "/invoices/last"
	r.C1.Put(key, "0")
	increment := func() api.Txn {
		isUnchanged := api.Compare{Target: api.CompareMod, Key: key, Number: r.Revision()}
		next := api.Put{Key: key, Value: fmt.Sprint(r.Revision())}
		return api.Txn{Compare: []api.Compare{isUnchanged}, Success: []api.Call{next}}
	}
	for range 3 {
		r.Wait(sim.Second)
		r.C1.Call(increment())
	}

	r.Wait(sim.Second)
	unlucky := increment()
	r.loseAnswer(unlucky)
	r.C1.Call(unlucky)
	r.C1.Get(key)
	r.Wait(pause)
	r.C1.Call(increment())
}

var retries = []Case{
	{"a retry undoes another write", evidence.AppliedTwice, func(r *Run) {
		r.loseAnswer(update)
		r.C2.Put(update.Key, "v3")
		r.C1.Call(update)
	}},
	{"the first attempt arrives after the retry", evidence.AppliedTwice, func(r *Run) {
		r.Do("pause n2")
		id := r.C1.Via("n2").Call(update)
		r.Wait(sim.Second)
		r.C1.Via("n2").Cancel(id)
		r.C1.Call(update)
		r.C2.Put(update.Key, "v3")
		r.Do("resume n2")
	}},
	{"a retry's failure is believed", evidence.AppliedTwice, func(r *Run) {
		r.loseAnswer(create)
		r.C1.Call(create)
	}},
	{"an increment is made again when its retry has failed", evidence.AppliedTwice, func(r *Run) {
		r.retryIncrement(0)
	}},
	{"the next increment comes at the usual time", "", func(r *Run) {
		r.retryIncrement(sim.Second)
	}},
	{"the program looks at why its retry has failed", "", func(r *Run) {
		r.loseAnswer(create)
		r.C1.Call(create)
		r.C1.Get("/jobs/7")
	}},
	{"a retry writes the same again", "", func(r *Run) {
		r.loseAnswer(update)
		r.C1.Call(update)
	}},
	{"the program changes its mind twice", "", func(r *Run) {
		r.loseAnswer(update)
		r.C1.Put(update.Key, "v3")
		r.C1.Call(update)
	}},
	{"two programs write their names over and over", "", func(r *Run) {
		r.C1.Call(update)
		r.loseAnswer(update)
		r.C2.Put(update.Key, "v3")
		r.C1.Call(update)
	}},
}
