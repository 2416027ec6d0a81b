package quantity

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
)

// Each pair of cases is on the two sides of a point where kubectl changes the units.
func TestAge(t *testing.T) {
	const (
		minute = 60
		hour   = 60 * minute
		day    = 24 * hour
		year   = 365 * day
	)
	for seconds, want := range map[int64]string{
		-2: "<invalid>", -1: "0s",
		2*minute - 1: "119s", 2 * minute: "2m",
		10*minute - 1: "9m59s", 10*minute + 1: "10m",
		3*hour - 1: "179m", 3 * hour: "3h",
		8*hour - 1: "7h59m", 8*hour + minute: "8h",
		2*day - 1: "47h", 2 * day: "2d",
		8*day - 1: "7d23h", 8*day + hour: "8d",
		2*year - 1: "729d", 2 * year: "2y",
		8*year - 1: "7y364d", 8*year + day: "8y",
	} {
		if got := Age(sim.Time(seconds) * sim.Second); got != want {
			t.Errorf("%d s: got %s, want %s", seconds, got, want)
		}
	}
}
