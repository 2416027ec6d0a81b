package quantity

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/sim"
)

// Age writes a time with two or three digits that matter (apimachinery pkg/util/duration, HumanDuration).
func Age(d sim.Time) string {
	seconds := int64(d / sim.Second)
	minutes, hours := seconds/60, seconds/3600
	days := hours / 24
	switch {
	case seconds < -1:
		return "<invalid>"
	case seconds < 2*60:
		return unit(max(seconds, 0), "s", 0, "")
	case minutes < 10:
		return unit(minutes, "m", seconds%60, "s")
	case minutes < 3*60:
		return unit(minutes, "m", 0, "")
	case hours < 8:
		return unit(hours, "h", minutes%60, "m")
	case hours < 48:
		return unit(hours, "h", 0, "")
	case days < 8:
		return unit(days, "d", hours%24, "h")
	case days < 2*365:
		return unit(days, "d", 0, "")
	case days < 8*365:
		return unit(days/365, "y", days%365, "d")
	}
	return unit(days/365, "y", 0, "")
}

func unit(n int64, name string, rest int64, small string) string {
	s := strconv.FormatInt(n, 10) + name
	if rest != 0 {
		s += strconv.FormatInt(rest, 10) + small
	}
	return s
}
