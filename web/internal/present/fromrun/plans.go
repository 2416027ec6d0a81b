package fromrun

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// plan is one way to begin a walkthrough, and to write its actions.
type plan struct {
	comment  string
	setup    string
	isLoose  bool // it is one of many that differ in their seeds
	wordings func(*action) []string
}

// seedsMost usually finds the winners of four elections among three members.
const seedsMost = 32

// plans returns the plans with round times, from the most readable on.
func (o *original) plans() (all []plan) {
	if o.example != nil && !o.dependsOnWrites() {
		all = o.loosePlans(false)
	}
	all = append(all, o.loosePlans(true)...)
	return append(all, o.timedPlan(100*sim.Millisecond), o.timedPlan(10*sim.Millisecond), o.timedPlan(sim.Millisecond))
}

// dependsOnWrites reports whether the user has named a revision, or changed the home page's background writes.
func (o *original) dependsOnWrites() bool {
	for c := range o.commands {
		if load, _ := c.given.(script.Load); load.Client == "c2" && !c.stopsExample {
			return true
		}
	}
	return o.mentions("compact", "--rev")
}

// loosePlans returns a plan for each seed that is worth a try.
func (o *original) loosePlans(withExample bool) (plans []plan) {
	p := plan{isLoose: true, wordings: func(a *action) []string { return a.looseWordings(withExample) }}
	cfg := o.config
	data := o.wholeExample()
	if !withExample {
		p.comment = tr.T("The home page's background writes are left out.")
		data = o.shortExample()
		if !o.mentions("c3", "c4") && !o.showsWatch() {
			cfg.Clients = config.Default().Clients
		}
	}

	seeds := []uint64{config.Default().Seed, o.config.Seed}
	for seed := range uint64(seedsMost) {
		if !slices.Contains(seeds, seed+1) {
			seeds = append(seeds, seed+1)
		}
	}
	for _, seed := range slices.Compact(seeds) {
		cfg.Seed = seed
		p.setup = strings.TrimSpace(configLine(cfg) + o.firstElection() + data)
		plans = append(plans, p)
	}
	return plans
}

// firstElection returns the lines that lead to the original's first leader. A figure elects n1 by itself.
func (o *original) firstElection() string {
	switch {
	case o.config.HasStart() || o.firstLeader == "none":
		return o.coldStart(rounded(o.began, 2))
	case o.firstLeader == "n1":
		return ""
	}
	why := tr.T("These three lines elect %s, as in your run.", o.firstLeader)
	return "\n# " + why + "\nstart cold\ntimeout " + o.firstLeader + "\nclear"
}

func (o *original) coldStart(until sim.Time) (lines string) {
	if !o.config.HasStart() {
		lines = "\nstart cold"
	}
	if until > 0 {
		lines += wait(until)
	}
	return lines
}

func (o *original) showsWatch() bool { return o.view == "watches" || o.mentions("unwatch", "progress") }

// shortExample returns only those parts of the home page's data that the walkthrough shows or uses.
func (o *original) shortExample() (lines string) {
	if o.view == "keys" || o.mentions(" replicas", "--prefix", "--from-key") {
		lines += "\nput replicas 3"
	}
	if o.showsWatch() {
		lines += "\nwatch image --client c3"
	}
	return lines + "\nput image v1"
}

// wholeExample returns the home page's commands, and the time that its writes had before the user's first command.
func (o *original) wholeExample() (lines string) {
	if o.example == nil {
		return ""
	}
	for _, t := range o.example {
		lines += "\n" + t.Command.String()
	}
	return lines + wait(nearest(o.began-o.example[len(o.example)-1].At, sim.Second))
}

// timedPlan repeats the original run, with its times rounded to a unit.
func (o *original) timedPlan(unit sim.Time) plan {
	setup := configLine(o.config) + o.coldStart(0)
	now := sim.Time(0)
	for _, t := range o.prelude() {
		if t.At > 0 {
			setup += wait(nearest(t.At, unit) - now)
		}
		setup += "\n" + t.Command.String()
		now = nearest(t.At, unit)
	}
	if o.began > 0 {
		setup += wait(nearest(o.began, unit) - now)
	}
	return plan{setup: strings.TrimSpace(setup), wordings: func(a *action) []string { return a.timedWordings(unit) }}
}

// configLine leaves out each setting that makes no difference. It returns "" if none is left.
func configLine(cfg config.Config) string {
	needed := cfg.Pairs()
	for i := len(needed) - 1; i >= 0; i-- {
		fewer := slices.Delete(slices.Clone(needed), i, i+1)
		if other, err := config.Parse(fewer); err == nil && slices.Equal(other.Pairs(), cfg.Pairs()) {
			needed = fewer
		}
	}
	if len(needed) == 0 {
		return ""
	}

	var line script.Config
	for _, p := range needed {
		line.Pairs = append(line.Pairs, script.Pair{Key: p.Key, Value: p.Value})
	}
	return line.String()
}
