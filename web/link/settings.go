package link

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/config"
)

// Settings returns the run's configuration. A link that a program has made keeps the settings that it was stored with.
// Every release has named the preset in those, so a link without one is written by hand, and gets today's defaults.
func (r Run) Settings() (config.Config, error) {
	pairs := make([]config.Pair, len(r.Config))
	for i, p := range r.Config {
		pairs[i] = config.Pair(p)
	}
	namesPreset := slices.ContainsFunc(r.Config, func(p Pair) bool { return p.Key == "preset" })
	if !namesPreset && r.Model == "" {
		return config.Parse(pairs)
	}
	return config.ParseStored(pairs)
}

// ConfigOf returns a configuration as a link holds it.
func ConfigOf(cfg config.Config) (pairs []Pair) {
	cfg.Memory = 0 // It depends on the machine.
	for _, p := range cfg.Pairs() {
		pairs = append(pairs, Pair(p))
	}
	return pairs
}
