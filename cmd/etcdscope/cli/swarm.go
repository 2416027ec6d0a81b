package cli

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/swarm"
)

// swarmRuns searches for broken rules with random runs.
func swarmRuns(args []string, s Streams) int {
	o := swarm.Default()
	f := flags("swarm", s)
	f.IntVar(&o.Runs, "runs", o.Runs, "number of runs")
	f.Uint64Var(&o.Seed, "seed", o.Seed, "seed of the first run")
	f.IntVar(&o.Members, "members", 0, "cluster size for every run (default: random)")
	f.StringVar(&o.Preset, "preset", "", "timing preset for every run (default: random)")
	f.StringVar(&o.Dir, "dir", o.Dir, "directory in which to save scripts that reproduce violations")
	span := f.String("for", o.For.String(), "how long to inject faults, in simulated time")
	off := f.String("off", "", "comma-separated rules to turn off, to see what they prevent")
	if _, err := parse(f, args, 0); err != nil {
		return usage
	}
	var err error
	if o.For, err = sim.ParseTime(*span); err == nil && *off != "" {
		var c config.Config
		c, err = config.Parse([]config.Pair{{Key: "off", Value: *off}})
		o.Off = c.Off
	}
	if err == nil {
		err = o.Validate()
	}
	if err != nil {
		fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
		return usage
	}
	violations, err := swarm.Run(o, s.Out, s.Err)
	if err != nil {
		fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
	}
	if violations > 0 || err != nil {
		return bad
	}
	return ok
}
