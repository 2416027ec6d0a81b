package plan

import (
	"errors"
	"math"
	"strconv"
	"strings"
)

var errAmount = errors.New("not an amount")

// parseAmount reads a number with an optional suffix, as Kubernetes and most people write it: 150k, 1.5M, 8Gi. If it is
// a size, a B may follow, and case does not matter. A count cannot end in m, which is a thousandth in Kubernetes.
func parseAmount(s string, isSize bool) (int64, error) {
	digits := strings.TrimRight(s, "kKmMgGtTiIbB")
	suffix := s[len(digits):]
	if isSize {
		suffix = strings.TrimSuffix(strings.ToUpper(suffix), "B")
	} else if suffix == "k" {
		suffix = "K"
	}
	letter, binary := strings.CutSuffix(suffix, "I")
	power := strings.Index("KMGT", letter) + 1
	switch {
	case suffix == "":
		power = 0
	case len(letter) != 1 || power == 0 || binary && !isSize:
		return 0, errAmount
	}
	base, unit := int64(1000), int64(1)
	if binary {
		base = 1024
	}
	for range power {
		unit *= base
	}
	whole, fraction, _ := strings.Cut(digits, ".")
	const decimalsMost = 3
	n, err := strconv.ParseInt(whole+fraction, 10, 64)
	if err != nil || len(fraction) > decimalsMost || n > math.MaxInt64/unit || n < -math.MaxInt64/unit {
		return 0, errAmount
	}
	tens := int64(1)
	for range len(fraction) {
		tens *= 10
	}
	if n*unit%tens != 0 && !binary {
		return 0, errAmount
	}
	return n * unit / tens, nil
}
