package input

import (
	"strings"
	"unicode"
)

// A log viewer such as Rancher, Grafana or Kibana shows its own time before each line, in the user's format. Copying
// from it often glues the two together: "3/11/2025 9:27:10 PM2025-03-11 20:27:10.474170 E | rafthttp: …".

// withoutStamp removes such a time. It leaves one that dated can read, which may be the line's own.
func withoutStamp(s string) string {
	_, after, isDated := dated(s)
	if isDated && hasPrefix(after, " ", "\t") && !hasPrefix(after[1:], stampWords...) {
		return s
	}
	end := clockEnd(s)
	if end < 0 {
		return s
	}

	rest := s[end:]
	if hasPrefix(rest, ".", ",") {
		rest = skipDigits(rest[1:])
	}
	for _, word := range stampWords {
		if after, found := strings.CutPrefix(strings.TrimLeft(rest, " \u202f"), word); found {
			rest = after
		}
	}
	rest = strings.TrimLeft(strings.TrimPrefix(rest, "Z"), " ")
	if hasPrefix(rest, "+", "-") && digits(rest[1:]) > 0 {
		rest = skipDigits(strings.TrimPrefix(skipDigits(rest[1:]), ":"))
	}
	return strings.TrimLeft(rest, "] \t")
}

// stampWords can follow the time of day, in this order.
var stampWords = []string{"AM", "PM", "am", "pm", "UTC", "GMT"}

// skipDigits stops early at the year of a date that is glued to them.
func skipDigits(s string) string {
	n := digits(s)
	year := s[max(n-len("2006"), 0):]
	if _, _, ok := dated(year); ok {
		return year
	}
	return s[n:]
}

// clockEnd returns the position after the seconds of a time that has at most a date before it, or -1.
func clockEnd(s string) int {
	const dateMax = 40
	colon := strings.IndexByte(s[:min(len(s), dateMax)], ':')
	end := colon + len(":04:05")
	if colon < 1 || end >= len(s) || digits(s[colon-1:]) != 1 || digits(s[colon+1:]) != 2 || s[colon+3] != ':' ||
		digits(s[colon+4:]) < 2 || s[end] == ':' {
		return -1
	}

	const dateWords = " jan feb mar apr may jun jul aug sep oct nov dec mon tue wed thu fri sat sun st nd rd th at t "
	for word := range strings.FieldsFuncSeq(s[:colon], func(c rune) bool { return c > 'z' || !unicode.IsLetter(c) }) {
		if !strings.Contains(dateWords, " "+strings.ToLower(word[:min(3, len(word))])+" ") {
			return -1
		}
	}
	return end
}

// ownTime returns the position at which one of etcd's text lines starts after some unknown prefix, or 0.
func ownTime(s string, prefixMax int) int {
	for i := range min(len(s), prefixMax) {
		if s[i] != '2' {
			continue
		}
		_, rest, ok := dated(s[i:])
		if ok && isLeveled(rest) && (strings.Contains(rest, " | ") || strings.Contains(rest, ".go:")) {
			return i
		}
	}
	return 0
}
