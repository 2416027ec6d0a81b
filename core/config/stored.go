package config

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
)

// ParseStored is Parse for the settings of a link, a trace or a recording. Config.Pairs names every setting whose
// default can change, so data that leaves one out is older than that rule, and keeps the default of its day.
func ParseStored(pairs []Pair) (Config, error) {
	given := make([]script.Pair, len(pairs))
	for i, p := range pairs {
		given[i] = script.Pair{Key: p.Key, Value: p.Value}
	}

	pairs = slices.Clone(pairs)
	for _, p := range script.FormerDefaults.Missing(given) {
		pairs = append(pairs, Pair{p.Key, p.Value})
	}
	return Parse(pairs)
}
