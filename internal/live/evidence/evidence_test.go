package evidence_test

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/internal/testkit/fakeprogram"
)

func findings(r *fakeprogram.Run) evidence.Findings { return r.Collector.Findings(r.World) }

func kinds(list []evidence.Suspicion) (all []evidence.Kind) {
	for _, s := range list {
		all = append(all, s.Kind)
	}
	return all
}

func TestBugsAreSuspectedAndCorrectProgramsAreNot(t *testing.T) {
	for _, c := range fakeprogram.Cases {
		t.Run(c.Name, func(t *testing.T) {
			f := findings(c.Play(fakeprogram.Start(t)))
			var want []evidence.Kind
			if c.Kind != "" {
				want = append(want, c.Kind)
			}
			if !slices.Equal(kinds(f.Suspicions), want) || len(f.Undecided) > 0 {
				t.Fatalf("got %v and, undecided, %v; want %v", kinds(f.Suspicions), kinds(f.Undecided), want)
			}
			if c.Kind != "" && (f.Suspicions[0].Client != sim.Client(1) || f.Suspicions[0].Fault != 0) {
				t.Errorf("it blames %+v", f.Suspicions[0])
			}
		})
	}
}

func TestAReplayHasTheSameFindingsAndCollectingChangesNothing(t *testing.T) {
	for _, c := range fakeprogram.Cases {
		r := c.Play(fakeprogram.Start(t))
		replay := func(collects bool) (*world.World, *evidence.Collector) {
			w, err := world.New(r.World.Config(), r.World.Tape())
			if err != nil {
				t.Fatal(err)
			}
			w.Advance(sim.Second-1, math.MaxInt32)
			var collector *evidence.Collector
			if collects {
				collector = evidence.Collect(w)
			}
			w.Advance(r.World.Now(), math.MaxInt32)
			return w, collector
		}

		if w, collector := replay(true); !reflect.DeepEqual(collector.Findings(w), findings(r)) {
			t.Errorf("%s: the replay has found %+v, and the run %+v", c.Name, collector.Findings(w), findings(r))
		}
		if w, _ := replay(false); w.Hash() != r.World.Hash() {
			t.Errorf("%s: the run goes differently without a collector", c.Name)
		}
	}
}

func TestALossIsJudgedOnlyAfterAQuietSpell(t *testing.T) {
	r := fakeprogram.Start(t)
	r.C1.Register("/services/web", 1)
	r.LoseLease(1)
	for range 3 {
		r.Wait(evidence.Recovery - sim.Second)
		if f := findings(r); len(f.Suspicions) != 0 || len(f.Undecided) != 1 {
			t.Fatalf("at %v, it has %v and, undecided, %v", f.At, kinds(f.Suspicions), kinds(f.Undecided))
		}
		r.Do("reset c2")
	}

	r.Wait(evidence.Recovery)
	if f := findings(r); len(f.Suspicions) != 1 || len(f.Undecided) != 0 {
		t.Errorf("it has %v and, undecided, %v", kinds(f.Suspicions), kinds(f.Undecided))
	}
}

func TestOneBugIsReportedOnce(t *testing.T) {
	r := fakeprogram.Start(t)
	r.C1.KeepLease(1)
	for i := range 5 {
		r.C1.Call(api.Put{Key: fmt.Sprint("/services/web-", i), Lease: 1})
	}
	r.LoseLease(1)
	r.Wait(2 * evidence.Recovery)
	if list := findings(r).Suspicions; len(list) != 1 || list[0].Key != "/services/web-0" || list[0].Others != 4 {
		t.Errorf("it has %+v", list)
	}
}

func TestEffectsBelongToTheirFaults(t *testing.T) {
	r := fakeprogram.Start(t)
	r.C1.Call(api.Put{}) // It fails by its own fault.
	r.Do("crash n3")
	r.C1.Put("/a", "1")
	r.Do("restart n3")
	r.Wait(3 * sim.Second)

	r.C2.Watch("/a", 0)
	r.Do("pause n2", "drop-next-answer c1 --write")
	r.C1.Put("/a", "2")
	r.C1.Via("n2").Put("/b", "1")
	r.Wait(700 * sim.Millisecond)
	r.Do("resume n2", "reset c2")
	r.Wait(3 * sim.Second)

	r.Do("cut c2 - n1")
	r.C2.Get("/a")

	var got []string
	for _, f := range findings(r).Faults {
		got = append(got, fmt.Sprint(len(f.Causes), " commands, repaired: ", f.IsRepaired))
		for _, e := range f.Effects {
			got = append(got, fmt.Sprintf("%v: %d failed, %d applied, %d slow, %d broken, held by %v", e.Client,
				len(e.Failed), len(e.Applied), len(e.Delayed), len(e.Broken), e.Held.List()))
		}
	}
	want := []string{
		"1 commands, repaired: true",
		"3 commands, repaired: true",
		"c1: 1 failed, 1 applied, 1 slow, 0 broken, held by []",
		"c2: 0 failed, 0 applied, 0 slow, 1 broken, held by []",
		"1 commands, repaired: false",
		"c2: 0 failed, 0 applied, 0 slow, 0 broken, held by [n1]",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestUsage(t *testing.T) {
	r := fakeprogram.Start(t)
	r.C1.Queue("/lock", 1)
	r.C2.Watch("/config/", 0)
	want := []evidence.Usage{
		{Client: sim.Client(1), Requests: 3, Writes: 1, HoldsLock: true, TTLs: []sim.Time{fakeprogram.TTL * sim.Second}},
		{Client: sim.Client(2), Requests: 1, Watches: true},
	}
	if got := r.Collector.Usage(); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v", got)
	}
}

func TestAWatchOnKeysThatNeverChangeIsUntested(t *testing.T) {
	r := fakeprogram.Start(t)
	r.C1.Watch("/flags/", 0)
	r.C1.Watch("/config/", 0)
	r.C2.Put("/flags/beta", "on")
	r.Do("reset c2")
	r.C2.Put("/config/image", "v2")
	if idle := findings(r).Idle; len(idle) != 1 || idle[0].Key != "/flags/" {
		t.Errorf("got %+v", idle)
	}
}

func TestTheLockServicesCallsCountAsRequests(t *testing.T) {
	r := fakeprogram.Start(t)
	service := r.C1.Via("n3").ThroughService()
	r.Do("drop-next-answer c1 --write")
	service.Put("/lock/1", "")
	r.Wait(3 * sim.Second)
	service.Watch("/lock/2", 0)
	r.Do("crash n3")
	r.Wait(sim.Second)

	faults := findings(r).Faults
	if len(faults) != 2 || !faults[0].IsRepaired || len(faults[0].Effects) != 1 || len(faults[1].Effects) != 1 {
		t.Fatalf("got %+v", faults)
	}
	if lost, broken := faults[0].Effects[0], faults[1].Effects[0]; lost.Dropped == 0 || len(broken.Failed) != 1 {
		t.Errorf("got %+v and %+v", lost, broken)
	}
}
