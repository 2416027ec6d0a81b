package chaos

import (
	"math"

	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/swarm"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
)

// planner decides what comes next. Its choices depend only on the seed and on what it is shown.
//
// Faults come in rounds, each followed by a quiet spell in which a correct program recovers. The pauses within a round
// are short, so that a fault can also meet a program that is still recovering from the last.
//
//	warm-up  episode  pause  episode  pause  episode  quiet spell       episode …
//	───────━━━━━━━━━───────━━━━━━━━━───────━━━━━━━━━──────────────────━━━━━━━━━
type planner struct {
	seed   uint64
	random rng.Stream
	swarm  *swarm.Faults

	end      sim.Time // of the run
	reserve  sim.Time // the quiet spell before that
	episodes int
	aimedAt  uint64   // how many aimed episodes there have been
	roundEnd sim.Time // from when no episode begins before a quiet spell
	owed     sim.Time // the length of that spell
}

const (
	// settling is how long the cluster may take to be whole again after a repair.
	settling = 2 * sim.Second

	// stride keeps a run's second aimed episode from being the first of the next seed. It is a prime that is larger
	// than any number of candidates, so that a long run gets to all of them.
	stride = 11

	roundLength = 18 * sim.Second
	never       = sim.Time(math.MaxInt64 / 2)
)

// newPlanner takes the instant of the program's first request, and how long it runs from then on, or 0.
func newPlanner(seed uint64, start, length sim.Time) *planner {
	p := &planner{seed: seed, random: rng.New(seed, "chaos"), swarm: swarm.NewFaults(seed), end: never}
	p.reserve = evidence.Recovery + settling
	p.roundEnd = start + roundLength
	if length > 0 {
		p.end = start + length
		p.reserve = min(p.reserve, length*2/5) // A short run has faults too, although less can be concluded from it.
	}
	return p
}

// warmUp returns the wait before the first fault. A service gets the time to open its watches and take its locks. A
// program that exits by itself may be a quick test, so some seeds strike at once.
func (p *planner) warmUp() sim.Time {
	if p.end != never {
		return 1500 * sim.Millisecond
	}
	waits := []sim.Time{1000, 20, 1500, 200}
	return waits[p.seed%uint64(len(waits))] * sim.Millisecond
}

// pause returns the wait after an episode.
func (p *planner) pause(now sim.Time) sim.Time {
	const short, step = 2 * sim.Second, 100 * sim.Millisecond
	if now < p.roundEnd {
		return short + sim.Time(p.random.Intn(10))*step
	}
	quiet := max(p.owed, evidence.Recovery) + settling
	p.roundEnd, p.owed = now+quiet+roundLength, 0
	return quiet
}

// next returns the episode that begins now, or nil if there is no room for another.
func (p *planner) next(w *world.World, usage []evidence.Usage) *Episode {
	// A run is too short for every fault, so the first is not left to chance. Consecutive seeds take turns at the ones
	// that are aimed at this program.
	list, turn := p.candidates(w, usage, aimed), p.seed+p.aimedAt*stride
	isAimed := len(list) > 0 && (p.episodes == 0 || p.random.Intn(3) > 0)
	if others := p.candidates(w, usage, general); !isAimed && len(others) > 0 {
		list, turn = others, p.random.Uint64()
	} else {
		p.aimedAt++
	}
	if len(list) == 0 {
		return nil
	}

	e := list[turn%uint64(len(list))]
	e.At = w.Now()
	p.episodes++
	p.owed = max(p.owed, e.recovery)
	return e
}

// candidates returns an episode for each recipe that suits one of the clients, and that there is room for.
func (p *planner) candidates(w *world.World, usage []evidence.Usage, recipes []recipe) (list []*Episode) {
	room := p.end - w.Now()
	for _, write := range recipes {
		var choices []*Episode
		for _, target := range usage {
			e := write(&scene{world: w, random: &p.random, swarm: p.swarm, all: usage, target: target, room: room})
			if e != nil && e.lasts+max(p.reserve, e.recovery+settling) <= room {
				choices = append(choices, e)
			}
		}
		if len(choices) > 0 {
			list = append(list, choices[p.random.Intn(len(choices))])
		}
	}
	return list
}
