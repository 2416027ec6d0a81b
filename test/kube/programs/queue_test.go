// Package programs judges what programs at an API server are made of, core/rest and core/informer, by client-go's own:
// both get the same inputs, in a bubble of testing/synctest, and have to do the same at the same instants.
package programs

import (
	"flag"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/client-go/util/workqueue"

	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

var (
	seeds     = flag.Uint64("seeds", 50, "how many sequences of inputs to compare")
	firstSeed = flag.Uint64("seed", 0, "seed of the first sequence; each takes the next")
)

// queues are client-go's and ours, and who works on what.
type queues struct {
	theirs workqueue.TypedRateLimitingInterface[string]
	ours   informer.Queue
	now    sim.Time
	busy   []string
}

// TestQueue puts in, takes out, retries and waits, and compares who gets what.
func TestQueue(t *testing.T) {
	operations := 0
	for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
		synctest.Test(t, func(t *testing.T) {
			q := &queues{ours: informer.NewQueue(),
				theirs: workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[string]())}
			chance := rng.New(seed, "queue")
			for range 400 {
				q.pass(sim.Microsecond) // so that no two keys are due at once: client-go leaves their order open
				what := q.step(&chance)
				operations++
				synctest.Wait()
				if q.theirs.Len() != q.ours.Len() {
					t.Fatalf("seed %d at %v, after %s: %d are ready, with client-go %d", seed, q.now, what, q.ours.Len(),
						q.theirs.Len())
				}
			}
			q.theirs.ShutDown()
			time.Sleep(time.Hour) // its timers end
		})
	}
	fmt.Println("work queue:", operations, "operations")
}

func (q *queues) pass(d sim.Time) {
	time.Sleep(time.Duration(d) * time.Microsecond)
	q.now += d
	q.ours.Wake(q.now)
}

func (q *queues) step(chance *rng.Stream) string {
	key := string("abcdefgh"[chance.Intn(8)])
	switch n := chance.Intn(10); {
	case n < 2:
		q.theirs.Add(key)
		q.ours.Add(key)
		return "adding " + key
	case n < 3:
		wait := sim.Time(chance.Intn(100)) * sim.Millisecond
		q.theirs.AddAfter(key, time.Duration(wait)*time.Microsecond)
		if wait == 0 {
			q.ours.Add(key)
		} else {
			q.ours.Later(key, q.now+wait)
		}
		return "adding " + key + " later"
	case n < 5:
		q.theirs.AddRateLimited(key)
		q.ours.Retry(q.now, key)
		return "retrying " + key
	case n < 6:
		q.theirs.Forget(key)
		q.ours.Forget(key)
		return "forgetting " + key
	case n < 8 && q.theirs.Len() > 0 && q.ours.Len() > 0:
		want, _ := q.theirs.Get()
		got, _ := q.ours.Take()
		if q.busy = append(q.busy, want); got != want {
			panic("the next is " + got + ", with client-go " + want)
		}
		return "taking " + got
	case n < 9 && len(q.busy) > 0:
		key, q.busy = q.busy[0], q.busy[1:]
		q.theirs.Done(key)
		q.ours.Done(key)
		return "finishing " + key
	}
	d := sim.Time(chance.Intn(60)) * sim.Millisecond
	q.pass(d)
	return "waiting for " + d.String()
}
