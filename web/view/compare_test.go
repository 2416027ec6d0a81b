package view

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/compare"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestATimeoutIsNotBetterThanASlowAnswer(t *testing.T) {
	variant := func(disk string) compare.Variant {
		v := compare.Variant{Config: config.Default()}
		for i, line := range []string{"put image v1", "disk n1 " + disk, "put image v2 --endpoint n1"} {
			command, err := script.Parse(line)
			if err != nil {
				t.Fatal(err)
			}
			v.Tape = append(v.Tape, world.Timed{At: sim.Time(3+i) * sim.Second, Command: command})
		}
		return v
	}
	for disks, want := range map[[2]string]wire.Tone{
		{"stall", "slow 10"}: wire.Plain, {"slow 10", "stall"}: wire.Plain, {"slow 2", "slow 10"}: wire.Bad,
	} {
		c, err := compare.New(20*sim.Second, variant(disks[0]), variant(disks[1]))
		if err != nil {
			t.Fatal(err)
		}
		for done := false; !done; {
			done = c.Step()
		}
		rows := map[string]wire.Pill{}
		for _, row := range comparedFigures(c) {
			rows[row.Name] = row.Values[1]
		}
		if rows["Max latency"].Tone != want || rows["Mean latency"].Tone != want {
			t.Errorf("%q: %v", disks, rows)
		}
	}
}
