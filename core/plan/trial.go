package plan

import (
	"errors"
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// How much of a load is simulated, so that an answer takes a few seconds.
const (
	enough    = 3000                 // operations that latencies and rates are taken from
	bytesMost = 32 << 20             // of all their values
	warmUp    = 30 * sim.Millisecond // behind the start of the last caller
	spanMost  = 30 * sim.Second      // of the load, and of the wait for a leader
	slice     = 20 * sim.Millisecond // after which it is seen whether there are enough
)

// Rate is what the writes or the reads of a load got.
type Rate struct {
	Count, PerSecond int64 // that were acknowledged
	Mean, P50, P99   sim.Time
	Binds            string // what they spent most of their time on
}

// Trial lets a new cluster have loads, all at once, and measures what they get.
type Trial struct {
	Writes, Reads Rate // when it is done; zero if the cluster found no leader

	// stall is 0, or the leader crashes as the loads begin. Then they go to a follower, and it is how long the first
	// answer took; spanMost if none came.
	stall sim.Time

	world  *world.World // nil: it is done
	loads  []script.Load
	from   sim.Time // when the measure begins; 0: the cluster has no leader yet
	before int      // operations that were acknowledged until then
}

// NewTrial returns a trial. A load without an endpoint goes to the leader.
func NewTrial(c config.Config, loads ...script.Load) (*Trial, error) {
	w, err := world.New(c, nil)
	return &Trial{world: w, loads: loads}, err
}

// ErrBroken is what Step wraps when the simulated cluster fails.
var ErrBroken = errors.New("the simulation failed")

// Done reports whether the results are there.
func (t *Trial) Done() bool { return t.world == nil }

// Step goes on for some milliseconds of computing.
func (t *Trial) Step() error {
	const turns = 5000
	there := t.world.Advance((t.world.Now()/slice+1)*slice, turns)
	switch b := t.world.Broken(); {
	case b != nil:
		return fmt.Errorf("%w: %s", ErrBroken, b.Text)
	case !there:
	case t.from > 0:
		t.look()
	case t.serves():
		return t.begin()
	case t.world.Now() > spanMost:
		t.world = nil
	}
	return nil
}

// serves reports whether there is a leader and all members answer.
func (t *Trial) serves() bool {
	for _, m := range t.world.Members() {
		if !m.Serving() {
			return false
		}
	}
	return t.world.Leader() != nil
}

// begin begins the loads.
func (t *Trial) begin() error {
	t.from = t.world.Now() + sim.Time(t.loads[0].Clients)*script.LoadClientGap + warmUp +
		4*t.world.Preset().Peer[1].At
	members := t.world.Members()
	to := slices.Index(members, t.world.Leader())
	if t.stall > 0 {
		if err := t.world.Do(script.Crash{Member: script.MemberName(to + 1)}); err != nil {
			return err
		}
		t.from, to = t.world.Now(), (to+1)%len(members)
	}
	for _, l := range t.loads {
		if l.Endpoint == "" {
			l.Endpoint = script.MemberName(to + 1)
		}
		if err := t.world.Do(l); err != nil {
			return err
		}
	}
	return nil
}

// look ends the trial when enough operations have been measured.
func (t *Trial) look() {
	now, latency := t.world.Now(), t.world.Observer().Monitor().Latency()
	if t.stall > 0 && latency.Breakdowns().Len() > 0 {
		t.stall, t.world = latency.Breakdowns().Ref(0).At-t.from, nil
		return
	}
	if now <= t.from {
		t.before = latency.Breakdowns().Len()
	}
	n := latency.Breakdowns().Len() - t.before
	if n < enough && n*t.loads[0].ValSize < bytesMost && now < t.from+spanMost {
		return
	}
	for _, r := range [...]*Rate{&t.Writes, &t.Reads} {
		w, sum := latency.Window(t.from, now, r == &t.Reads), sim.Time(0)
		for _, d := range w.Sum {
			sum += d
		}
		*r = Rate{int64(w.Count), int64(w.PerSecond()), sum / sim.Time(max(w.Count, 1)), w.Percentile(50), w.Percentile(99),
			w.Bottleneck()}
	}
	t.world = nil
}
