package swarm

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// draws is chance in a world: who, when, what value.
type draws struct {
	world  *world.World
	random rng.Stream
	writes int    // so far: every value that is written is written once
	filler string // behind each value
}

// tick is the unit of the plans.
func (d *draws) tick() sim.Time { return d.world.Preset().Tick }

// leader returns the name of the leader; empty if nobody leads.
func (d *draws) leader() script.Name {
	name, _ := fact.Of(d.world, script.Fact{Name: "leader"})
	return script.Name(name)
}

// upTo draws a span from 1 µs to t.
func (d *draws) upTo(t sim.Time) sim.Time { return 1 + sim.Time(d.random.Intn(int(max(t, 1)))) }

func (d *draws) member() script.Name {
	return script.MemberName(1 + d.random.Intn(len(d.world.Members())))
}

func (d *draws) client() script.Name {
	return script.ClientName(1 + d.random.Intn(len(d.world.Clients())))
}

func (d *draws) chance(percent int) bool { return d.random.Intn(100) < percent }

// value is new each time, so that a read shows which write it saw.
func (d *draws) value() string {
	d.writes++
	return fmt.Sprintf("v%d", d.writes) + d.filler
}
