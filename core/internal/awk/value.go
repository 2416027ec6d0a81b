package awk

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
)

// value is a number, a string, or both: input that looks like a number compares as one. The zero value is that of an
// unset variable, which is both 0 and "".
type value struct {
	kind   valueKind
	text   string
	number float64
}

type valueKind uint8

const (
	both valueKind = iota
	onlyNumber
	onlyText
)

const (
	maxInteger = 1 << 62 // the magnitude at which integer clamps a value
	maxPlain   = 1e30    // from here on, even a whole number is printed with an exponent
)

func number(n float64) value { return value{kind: onlyNumber, number: n} }

func text(s string) value {
	n, _ := leadingNumber(s)
	return value{onlyText, s, n}
}

// input returns the value of a field or a command-line assignment.
func input(s string) value {
	n, whole := leadingNumber(s)
	if whole {
		return value{both, s, n}
	}
	return value{onlyText, s, n}
}

func boolean(b bool) value {
	if b {
		return number(1)
	}
	return number(0)
}

// leadingNumber returns the number that a string starts with, and whether that is all of it.
func leadingNumber(s string) (n float64, whole bool) {
	s = strings.Trim(s, " \t\n")
	sign := 0
	if s != "" && (s[0] == '-' || s[0] == '+') {
		sign = 1
	}
	size := numberLength(s[sign:])
	if size == 0 {
		return 0, false
	}
	n, _ = strconv.ParseFloat(s[:sign+size], 64) // a number out of range is infinite
	return n, sign+size == len(s)
}

// numberLength returns the length of the unsigned decimal number that s starts with.
func numberLength(s string) int {
	digits := func(i int) int {
		for i < len(s) && s[i] >= '0' && s[i] <= '9' {
			i++
		}
		return i
	}
	end := digits(0)
	if end < len(s) && s[end] == '.' {
		end = digits(end + 1)
		if end == 1 { // A point by itself is not a number.
			return 0
		}
	}
	if end > 0 && end+1 < len(s) && (s[end] == 'e' || s[end] == 'E') {
		exponent := end + 1
		if s[exponent] == '-' || s[exponent] == '+' {
			exponent++
		}
		if digits(exponent) > exponent {
			end = digits(exponent)
		}
	}
	return end
}

func (v value) String() string {
	switch {
	case v.kind != onlyNumber:
		return v.text
	case v.number == 0: // This keeps a negative zero from printing its sign.
		return "0"
	case v.number == math.Trunc(v.number) && math.Abs(v.number) < maxPlain:
		return strconv.FormatFloat(v.number, 'f', 0, 64)
	}
	return fmt.Sprintf("%.6g", v.number)
}

// integer truncates a value. Converting a float that is out of range would depend on the processor.
func (v value) integer() int {
	if math.IsNaN(v.number) {
		return 0
	}
	return int(max(min(v.number, maxInteger), -maxInteger))
}

func (v value) isTrue() bool {
	if v.kind == onlyText {
		return v.text != ""
	}
	return v.number != 0
}

func compare(a, b value) int {
	if a.kind == onlyText || b.kind == onlyText {
		return strings.Compare(a.String(), b.String())
	}
	return cmp.Compare(a.number, b.number)
}

// array remembers the order in which its keys were added, so that a loop over it is deterministic.
type array struct {
	keys   []string
	values map[string]*value
}

func (a *array) at(key string) *value {
	v, ok := a.values[key]
	if !ok {
		if a.values == nil {
			a.values = map[string]*value{}
		}
		v = new(value)
		a.keys, a.values[key] = append(a.keys, key), v
	}
	return v
}
