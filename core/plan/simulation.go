package plan

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

const (
	samplesMost = 240
	callersMost = 1000 // who ask at a time, as in etcd's own table
	hosts       = 4    // that they are on: so all have begun sooner
	crashes     = 9    // of a leader, each with another seed: election timeouts are drawn by chance
)

// Sample is how long the database file was at an instant, and how much of it was in use.
type Sample struct {
	At          sim.Time
	File, InUse int64
}

// Simulation finds out what a plan comes to. The sizes are known from the start. Its steps let clusters have the plan's
// writes and reads, and as many of each as they take. Other clusters lose their leader.
type Simulation struct {
	Plan    Plan
	Samples []Sample
	Most    Sample   // the largest sizes that there were
	Full    sim.Time // when the quota is reached; 0: not within the samples

	top     contents // at the largest size
	callers int
	trials  []*Trial
}

// The trials.
const (
	timeWrites = iota
	timeReads
	mostWrites
	mostReads
	firstCrash // there is none if the others are no majority
)

// New returns the simulation of a plan, before its first step.
func New(p Plan) (*Simulation, error) {
	if err := p.Validate(); err != nil {
		return nil, err
	}
	_, mean := p.Writes()
	s := &Simulation{Plan: p, Samples: p.samples(),
		callers: min(callersMost, bytesMost/4/int(mean)) / hosts * hosts} // each is to have several turns
	s.top, s.Most.File = p.peak()
	s.Most.At, s.Most.InUse = p.horizon(), s.top.bytes
	if i := slices.IndexFunc(s.Samples, func(x Sample) bool { return x.File >= p.Quota }); i >= 0 {
		s.Full = max(s.Samples[i].At, sim.Second)
	}

	// One key, so that every read finds a value.
	load := func(host, callers int, perSecond int64, reads int) script.Load {
		return script.Load{Client: script.ClientName(host), Clients: callers, PerSecond: int(perSecond), Reads: reads,
			ValSize: int(mean), KeySpace: 1}
	}
	const soon = 100  // writes a second: the first is there when reads are measured
	const rarest = 10 // what is timed is one request in so many at least, so that a trial has enough of it
	puts, gets := max(p.rate(), 1), max(p.Reads, 1)
	all := [][]script.Load{
		timeWrites: {load(1, s.callers, puts, 0), load(2, s.callers, min(gets, puts*rarest), 100)},
		timeReads:  {load(1, s.callers, puts, 0), load(2, s.callers, max(gets, puts/rarest), 100)},
		mostReads:  {load(1, s.callers/2, 0, 100), load(2, s.callers/2, 0, 100), load(3, 1, soon, 0)},
	}
	for host := 1; host <= hosts; host++ {
		all[mostWrites] = append(all[mostWrites], load(host, s.callers/hosts, 0, 0))
	}
	const probes = 20 // writes a second that find out when there is a leader again
	for i := 0; i < crashes && p.Members > 2; i++ {
		all = append(all, []script.Load{load(1, 0, probes, 0)})
	}
	c := config.Default()
	c.Members, c.Clients = int(p.Members), hosts
	instant := p.withInstantDisk()
	for i, loads := range all {
		if c.Own = p.times(); i == timeWrites || i == mostWrites {
			c.Own = instant.times()
		}
		t, err := NewTrial(c, loads...)
		if err != nil {
			return nil, err
		}
		if s.trials = append(s.trials, t); i >= firstCrash {
			t.stall = spanMost
			c.Seed++
		}
	}
	return s, nil
}

// times are those of preset etcd with the plan's machines; timers follow the network as etcd advises: a
// heartbeat in a round trip at the least (tuning.md).
func (p *Plan) times() *config.Preset {
	c := config.Config{Preset: "etcd"}
	preset, _ := c.Times()
	t := *preset
	t.Tick = max(t.Tick, 2*p.Network)
	t.Peer = append([]sim.Quantile(nil), t.Peer...)
	middle := t.Peer[1].At
	for i := range t.Peer {
		t.Peer[i].At = max(t.Peer[i].At+p.Network-middle, 1)
	}
	t.Fsync = []sim.Quantile{{PPM: 0, At: p.Fsync50 * 2 / 5}, {PPM: 500_000, At: p.Fsync50},
		{PPM: 900_000, At: min(p.Fsync50*3/2, p.Fsync99)}, {PPM: 990_000, At: p.Fsync99},
		{PPM: 1_000_000, At: p.Fsync99 * 5 / 2}}
	t.IOPS, t.DiskRate = int(p.IOPS), int(p.DiskRate)
	k, n := t.Costs, p.Processors
	t.Costs = config.Costs{Write: shared(k.Write, n), Read: shared(k.Read, n), Forward: shared(k.Forward, n),
		Flush: shared(k.Flush, n), Message: shared(k.Message, n), Byte: shared(k.Byte, n)}
	return &t
}

// shared returns a cost of preset etcd for a machine with so many processors. It is Amdahl's law through two known
// points: eight processors take that cost, and one takes three times as long.
func shared[T int | sim.Time](cost T, processors int64) T {
	n := T(processors)
	return cost * (5*n + 16) / (7 * n)
}

// rate returns the plan's writes a second.
func (p *Plan) rate() int64 {
	const hour = int64(sim.Hour / sim.Second)
	perHour, _ := p.Writes()
	return (perHour + hour/2) / hour
}

// Step goes on for some milliseconds of computing. It returns how many percent are done; at 100 there is nothing more
// to do. Where the steps end makes no difference to the results.
func (s *Simulation) Step() (percent int, err error) {
	const part = 100 / (1 + firstCrash)
	for i, t := range s.trials {
		if !t.Done() {
			return min(part*(1+i), 99), t.Step() // the crashes take next to no computing
		}
	}
	return 100, nil
}
