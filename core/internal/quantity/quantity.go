// Package quantity parses Kubernetes resource quantities, such as 100m and 1.5Gi, and writes them in canonical form.
package quantity

import (
	"errors"
	"math"
	"math/big"
	"slices"
	"strconv"
	"strings"
)

// Quantity is an exact amount and the notation that it was written in. It is immutable.
type Quantity struct {
	nanos    *big.Int
	notation notation
}

type notation uint8

const (
	decimal    notation = iota // 12M
	binary                     // 12Mi
	scientific                 // 12e6
)

var (
	decimalSuffixes = [...]string{"n", "u", "m", "", "k", "M", "G", "T", "P", "E"} // from 10^-9, in steps of 1000
	binarySuffixes  = [...]string{"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"}

	errFormat = errors.New("quantities must match the regular expression " +
		"'^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'")
	errSuffix = errors.New("unable to parse quantity's suffix")
	errNumber = errors.New("unable to parse numeric part of quantity")
)

const (
	digits     = "0123456789"
	nanoDigits = 9
	maxDigits  = 1000 // bounds the work that one number can cause

	milliDigits  = 3
	suffixDigits = 3  // from one decimal suffix to the next
	suffixBits   = 10 // from one binary suffix to the next
)

// Parse reads a quantity. Its errors are the API server's.
func Parse(text string) (Quantity, error) {
	sign, rest := cutSign(text)
	whole, rest := span(rest, digits)
	fraction := ""
	if after, ok := strings.CutPrefix(rest, "."); ok {
		fraction, rest = span(after, digits)
	}
	_, exponent := span(rest, "eEinumkKMGTP")
	_, exponent = cutSign(exponent)
	if text == "" || strings.Trim(exponent, digits) != "" {
		return Quantity{}, errFormat
	}
	q, tens, twos, err := parseSuffix(rest)
	if err != nil {
		return q, err
	}
	if len(whole)+len(fraction) > maxDigits || max(tens, -tens) > maxDigits {
		return q, errNumber
	}
	q.nanos, _ = new(big.Int).SetString(sign+"0"+whole+fraction, 10) // only digits are left
	q.nanos.Lsh(q.nanos, twos)
	tens += nanoDigits - len(fraction)
	if tens >= 0 {
		q.nanos.Mul(q.nanos, pow10(tens))
	} else {
		q.nanos = divideUp(q.nanos, pow10(-tens))
	}
	if limit := new(big.Int).Mul(big.NewInt(math.MaxInt64), pow10(nanoDigits)); twos > 0 && q.nanos.Cmp(limit) > 0 {
		q.nanos = limit
	}
	return q, nil
}

// parseSuffix returns a suffix's notation and its factor as powers of ten and two.
func parseSuffix(suffix string) (q Quantity, tens int, twos uint, err error) {
	if i := slices.Index(decimalSuffixes[:], suffix); i >= 0 {
		return Quantity{notation: decimal}, suffixDigits*i - nanoDigits, 0, nil
	}
	if i := slices.Index(binarySuffixes[:], suffix); i >= 0 {
		return Quantity{notation: binary}, 0, suffixBits * uint(i), nil
	}
	exponent, err := strconv.ParseInt(suffix[1:], 10, 32)
	if err != nil || suffix[0] != 'e' && suffix[0] != 'E' {
		return q, 0, 0, errSuffix
	}
	return Quantity{notation: scientific}, int(exponent), 0, nil
}

func cutSign(s string) (sign, rest string) {
	if s != "" && (s[0] == '+' || s[0] == '-') {
		return s[:1], s[1:]
	}
	return "", s
}

// span splits s after its leading bytes that are in set.
func span(s, set string) (head, tail string) {
	tail = strings.TrimLeft(s, set)
	return s[:len(s)-len(tail)], tail
}

func pow10(n int) *big.Int { return new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(n)), nil) }

// divideUp divides and rounds away from zero.
func divideUp(a, b *big.Int) *big.Int {
	quotient, remainder := new(big.Int).QuoRem(a, b, new(big.Int))
	return quotient.Add(quotient, big.NewInt(int64(remainder.Sign())))
}

// factor divides n by base as often as that is exact, at most limit times.
func factor(n, base *big.Int, limit int) (rest *big.Int, times int) {
	for ; times < limit; times++ {
		quotient, remainder := new(big.Int).QuoRem(n, base, new(big.Int))
		if remainder.Sign() != 0 {
			break
		}
		n = quotient
	}
	return n, times
}

// RoundToMilli rounds up to a thousandth, the precision of resource requests and limits.
func (q Quantity) RoundToMilli() Quantity {
	milli := pow10(nanoDigits - milliDigits)
	q.nanos = new(big.Int).Mul(divideUp(q.nanos, milli), milli)
	return q
}

// Compare returns -1, 0 or 1 if q is less than, equal to or greater than other.
func (q Quantity) Compare(other Quantity) int { return q.nanos.Cmp(other.nanos) }

// Negative reports whether the amount is below zero.
func (q Quantity) Negative() bool { return q.nanos.Sign() < 0 }

// Whole reports whether the amount is an integer.
func (q Quantity) Whole() bool {
	_, times := factor(q.nanos, pow10(nanoDigits), 1)
	return times == 1
}

// String returns the canonical form: an integer with the largest suffix that keeps it exact.
func (q Quantity) String() string {
	if q.nanos.Sign() == 0 {
		return "0"
	}
	units, kibi := new(big.Int).Quo(q.nanos, pow10(nanoDigits)), big.NewInt(1<<suffixBits)
	if q.notation == binary && q.Whole() && units.CmpAbs(kibi) >= 0 {
		n, i := factor(units, kibi, len(binarySuffixes)-1)
		return n.String() + binarySuffixes[i]
	}
	if q.notation != scientific {
		n, i := factor(q.nanos, pow10(suffixDigits), len(decimalSuffixes)-1)
		return n.String() + decimalSuffixes[i]
	}
	n, i := factor(q.nanos, pow10(suffixDigits), maxDigits)
	return strings.TrimSuffix(n.String()+"e"+strconv.Itoa(suffixDigits*i-nanoDigits), "e0")
}
