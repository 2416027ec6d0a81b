package kube

import (
	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/reflector"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// feed fills a cache: a reflector says what is to be asked for, a source gets that from etcd, and what the reflector
// makes of it goes into the cache (cacher/cacher.go startCaching).
type feed struct {
	reflector reflector.Reflector
	source    source
	wake      sim.Time // when the reflector is to be woken; 0: it waits for the source

	again   reflector.Ask // what it repeats after an error
	againAt sim.Time      // 0: nothing
}

// rewatch is how long a feed waits before it repeats a watch that etcd has ended with an error. The real one does not
// wait at all: while etcd has no leader it asks some thousand times a second.
const rewatch = 100 * sim.Millisecond

func newFeed(now sim.Time, of kubeapi.Type, chance rng.Stream) feed {
	return feed{reflector: reflector.New(now, reflector.OfCache(), chance), source: source{of: of}}
}

// start begins to fill the cache.
func (f *feed) start(now sim.Time, c *cache.Cache, asks *uint64, out *Output) {
	var r reflector.Output
	f.reflector.Start(now, &r)
	f.carryOut(now, &r, c, asks, out)
}

// due lets the reflector go on if it has waited for this.
func (f *feed) due(now sim.Time, c *cache.Cache, asks *uint64, out *Output) {
	if f.againAt != 0 && now >= f.againAt {
		f.againAt = 0
		f.source.begin(&f.again, asks, out)
	}
	if f.wake == 0 || now < f.wake {
		return
	}
	var r reflector.Output
	f.wake = 0
	f.reflector.Wake(now, &r)
	f.carryOut(now, &r, c, asks, out)
}

// onFound passes on what the source has got, as long as it has more at once.
func (f *feed) onFound(now sim.Time, got found, c *cache.Cache, asks *uint64, out *Output) {
	if got == (found{}) {
		return
	}
	var r reflector.Output
	switch {
	case got.list != nil:
		f.reflector.Listed(now, got.id, got.list, &r)
	case got.failure != nil:
		f.reflector.Failed(now, got.id, got.failure, &r)
	default:
		f.reflector.Received(now, got.id, got.events.list, &r)
	}
	f.carryOut(now, &r, c, asks, out)
}

// carryOut does what the reflector wants to have done.
func (f *feed) carryOut(now sim.Time, r *reflector.Output, c *cache.Cache, asks *uint64, out *Output) {
	if r.Stop != 0 {
		f.source.stop(out)
	}
	if r.Replace != nil {
		c.Replace(now, r.Replace.Objects, r.Replace.Version, &out.cache)
	}
	for i := range r.Events {
		c.Receive(now, &r.Events[i], &out.cache)
	}
	if r.Over != reflector.Resting {
		why := ""
		if r.Err != nil {
			why = "failed to list <unspecified>: " + r.Err.Error() // the reflector has no name for what etcd returns
		}
		c.Empty(now, why, &out.cache)
	}
	f.wake = f.reflector.Next()
	switch {
	case r.Ask.ID == 0:
	case r.Ask.Why == reflector.Faltered:
		f.again, f.againAt = r.Ask, now+rewatch
	default:
		if r.Ask.Why == reflector.Begins {
			c.Finish(now, &out.cache)
		}
		f.source.begin(&r.Ask, asks, out)
	}
}

// next returns when something is due; 0: nothing is.
func (f *feed) next() sim.Time {
	if f.againAt != 0 && (f.wake == 0 || f.againAt < f.wake) {
		return f.againAt
	}
	return f.wake
}

func (f *feed) clone() feed {
	c := *f
	c.source.items = f.source.items[:len(f.source.items):len(f.source.items)]
	return c
}

func (f *feed) fold(h uint64) uint64 {
	return f.source.fold(f.reflector.Fold(rng.Fold(h, uint64(f.wake), uint64(f.againAt), f.again.ID)))
}
