package link

import "github.com/etcdscope/etcdscope/core/config"

// Settings returns the configuration that the run was stored with.
func (r Run) Settings() (config.Config, error) {
	pairs := make([]config.Pair, len(r.Config))
	for i, p := range r.Config {
		pairs[i] = config.Pair(p)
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
