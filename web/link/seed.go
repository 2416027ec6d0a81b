package link

import "strconv"

// SeedOf returns the seed that a link to a run sets, or 0 if it sets none or cannot be read.
func SeedOf(fragment string) uint64 {
	run, err := Decode(fragment, func(string) bool { return false })
	if err != nil {
		return 0
	}
	for _, setting := range run.Config {
		if seed, err := strconv.ParseUint(setting.Value, 10, 64); err == nil && setting.Key == "seed" {
			return seed
		}
	}
	return 0
}
