package certtool

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/text"
)

// date is a point in time, with its month by name.
type date struct{ year, month, day, clock string }

func dateOf(unix int64) date {
	stamp := pki.Timestamp(unix)
	month, _ := strconv.Atoi(stamp[5:7]) // A timestamp has digits there.
	return date{stamp[:4], "JanFebMarAprMayJunJulAugSepOctNovDec"[3*month-3:][:3], stamp[8:10], stamp[11:19]}
}

func opensslDate(unix int64) string {
	d := dateOf(unix)
	return fmt.Sprintf("%s %2s %s %s GMT", d.month, strings.TrimPrefix(d.day, "0"), d.clock, d.year)
}

func kubeadmDate(unix int64) string {
	d := dateOf(unix)
	return fmt.Sprintf("%s %s, %s %.5s UTC", d.month, d.day, d.year, d.clock)
}

const lifetimeMost = 7000 * pki.Year // keeps a date within four digits

// parseLifetime reads a positive time such as 365d or 8760h0m0s, in seconds.
func parseLifetime(lifetime string) (seconds int64, ok bool) {
	for lifetime != "" {
		digits, rest := text.Digits(lifetime)
		n, err := strconv.ParseInt(digits, 10, 32)
		if err != nil || rest == "" {
			return 0, false
		}
		unit := map[byte]int64{'s': 1, 'm': 60, 'h': 60 * 60, 'd': pki.Day}[rest[0]]
		seconds += n * unit
		if unit == 0 || seconds > lifetimeMost {
			return 0, false
		}
		lifetime = rest[1:]
	}
	return seconds, seconds > 0
}
