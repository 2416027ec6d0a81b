// Package config is what a run is started with: members and clients, a preset of times, the seed, limits, and the rules
// that are switched off. A Config is a value, with a text form that stands in links and scripts:
//
//	members=5 clients=2 preset=wan seed=7 quota=64MiB
//
// Parse reads it, Config.Pairs prints it, Config.Validate says what is wrong with it. The keys with their limits are
// listed once, by core/script (Settings).
//
// Reading order: config.go, presets.go, costs.go, limits.go, checks.go, flags.go, sites.go, latencies.go,
// stored.go.
package config
