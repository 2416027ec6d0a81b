// Package text writes numbers, and times and sizes as a person reads them on the page, in its cards and events. Times
// are in µs of simulated time. What etcdctl prints is in core/ctl, and what the language reads back in core/sim.
package text

// Units of time, µs.
const (
	millisecond = 1_000
	second      = 1_000_000
	minute      = 60 * second
	hour        = 60 * minute
)

// Clock writes an instant to the millisecond: "3.216 s", from a minute on "2:03.216", from an hour on "1:02:03.216".
func Clock[T ~int64](at T) string {
	t := int64(at)
	fraction := "." + padded(t%second/millisecond, 3)
	if t >= minute {
		return Whole(t) + fraction
	}
	return Decimal(t/second) + fraction + " s"
}

// Whole writes an instant without its fraction of a second: "2:03", from an hour on "1:02:03".
func Whole[T ~int64](at T) string {
	t := int64(at)
	if t >= hour {
		return Decimal(t/hour) + ":" + padded(t%hour/minute, 2) + ":" + padded(t%minute/second, 2)
	}
	return Decimal(t/minute) + ":" + padded(t%minute/second, 2)
}

// Span writes how long something takes, with two digits or more if it is short: "1.9 s", "41 ms", "5 min", "1 h 5 min".
func Span[T ~int64](span T) string {
	d := int64(span)
	switch {
	case -d >= millisecond:
		return "-" + Span(-d)
	case d >= hour:
		return Decimal(d/hour) + " h" + rest(d%hour/minute, " min")
	case d >= 2*minute:
		return Decimal(d/minute) + " min" + rest(d%minute/second, " s")
	case d >= 10*second:
		return Decimal(d/second) + " s"
	case d >= second:
		return tenths(d, second) + " s"
	case d >= 10*millisecond:
		return Decimal(d/millisecond) + " ms"
	case d >= millisecond:
		return tenths(d, millisecond) + " ms"
	}
	return Decimal(d) + " µs"
}

func rest(n int64, unit string) string {
	if n == 0 {
		return ""
	}
	return " " + Decimal(n) + unit
}

func tenths(d, unit int64) string {
	return Decimal(d/unit) + "." + Decimal(d%unit*10/unit)
}

func padded(n int64, width int) string {
	s := Decimal(n)
	for len(s) < width {
		s = "0" + s
	}
	return s
}
