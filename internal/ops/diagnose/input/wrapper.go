package input

import (
	"strings"
	"time"
)

// second is in µs, the unit of all times and durations in this package.
const second = 1_000_000

// unwrap removes what journald, syslog, kubectl, Compose or a container runtime has put around a line, and notes its
// time and origin in e. It reports false for a piece of a line whose end is still to come.
func (r *Reader) unwrap(e *Entry, s string) (content string, whole bool) {
	const layersMax = 6
	for range layersMax {
		before, more := s, false
		switch first, rest, _ := strings.Cut(s, " "); {
		case strings.HasPrefix(s, `{"level"`):
			return s, true
		case strings.HasPrefix(s, "{"):
			s, more = unwrapJSON(e, s)
		case strings.HasPrefix(s, `time="`) && strings.Contains(s, ` msg="{\"level\"`): // k0s logs etcd's lines as messages.
			at := strings.Index(s, ` msg="`) + len(" msg=")
			s = unquote(s[at:valueEnd(s, at)])
		case first == ">": // quoted in an email or an issue
			s = rest
		case strings.HasPrefix(first, "[pod/"): // kubectl logs --prefix
			e.Origin, _, _ = strings.Cut(first[len("[pod/"):], "/")
			s = rest
		case len(first) == 1 && isLeveled(s): // capnslog without its time, which looks like Compose
		case strings.HasPrefix(strings.TrimLeft(rest, " "), "| ") && first != "|" && first != "│": // docker compose logs
			e.Origin, s = first, strings.TrimLeft(rest, " ")[len("| "):]
		default:
			s, more = unwrapText(e, s)
		}
		if more && len(r.partial) < lineMax {
			r.partial += s
			return "", false
		}
		if s == before {
			break
		}
		s, r.partial = strings.TrimSpace(r.partial+s), ""
	}
	if i := strings.Index(s, `{"level":`); i > 0 && s[0] != '{' { // some other prefix, such as the file name from grep
		s = s[i:]
	}
	return s, true
}

// unwrapText removes one prefix that is not marked by its first word.
func unwrapText(e *Entry, s string) (content string, more bool) {
	if rest := withoutStamp(s); rest != s && rest != "" {
		return rest, false
	}
	content, more = unwrapDated(e, s)
	if content != s {
		return content, more
	}
	return unwrapLoosely(e, s), false
}

// unwrapJSON reads a line of Docker's json-file driver or of journalctl -o json, or a record that a log store exports.
func unwrapJSON(e *Entry, s string) (content string, more bool) {
	if inner, ok := strings.CutPrefix(s, `{"log":"{"`); ok { // Copying it has removed the backslashes.
		inner, _, _ = strings.Cut(inner, `\n","stream"`)
		return `{"` + inner, false
	}
	o := members(s)
	if log := o.raw("log"); log != "" {
		if at, _, ok := dated(o.text("time")); ok {
			e.At = at
		}
		const piece = 16 << 10 // Docker splits a longer line.
		return unquote(log), len(log) >= piece && !strings.HasSuffix(log, `\n"`)
	}
	if o.raw("MESSAGE") != "" {
		e.At, e.Origin = o.number("__REALTIME_TIMESTAMP"), o.text("_HOSTNAME")
		e.Server = isEtcdTag(o.text("SYSLOG_IDENTIFIER"))
		return o.text("MESSAGE"), false
	}
	isExported := o.raw("timestamp") != "" || o.raw("@timestamp") != "" || o.raw("_source") != ""
	if isExported && o.raw("msg") == "" && o.raw("error") == "" {
		for _, key := range [...]string{"_source", "jsonPayload", "textPayload", "line", "message", "@message"} {
			if line := o.text(key); line != "" {
				return line, false
			}
		}
	}
	return s, false
}

// unwrapDated reads a line of CRI, syslog, journalctl or kubectl logs --timestamps, all of which start with a time.
func unwrapDated(e *Entry, s string) (content string, more bool) {
	at, rest, ok := dated(s)
	if !ok {
		return s, false
	}
	e.At, rest = at, strings.TrimLeft(rest, " ")
	host, after, _ := strings.Cut(rest, " ")
	tag, message, _ := strings.Cut(after, " ")
	program := strings.TrimRight(tag, "[0123456789]:")
	switch {
	case host == "stderr" || host == "stdout":
		return message, tag == "P"
	case strings.HasSuffix(tag, "]:") && isHost(host) && isTag(program),
		strings.HasSuffix(tag, ":") && isHost(host) && isHost(program) && (host[0] >= 'a' || host[0] <= '9'):
		e.Origin, e.Program = host, program
		e.Server = isEtcdTag(program)
		return message, false
	case isLeveled(rest):
		return s, false // The time is etcd's own.
	}
	return rest, false
}

// unwrapLoosely removes a prefix that has been edited or cut: one that ends with a program and its process ID, a node's
// address as talosctl prints it, or whatever is before the level of capnslog.
func unwrapLoosely(e *Entry, s string) string {
	const prefixMax = 100
	start := s[:min(len(s), prefixMax)]
	if isKlog(s) || isLeveled(s) {
		return s
	}
	if end := strings.Index(start, "]: "); end > 0 {
		name := strings.TrimRight(start[:end], "0123456789")
		program, found := strings.CutSuffix(name[strings.LastIndexByte(name, ' ')+1:], "[")
		if found && len(name) < end && isTag(program) && program == strings.ToLower(program) {
			e.Program, e.Server = program, isEtcdTag(program)
			return s[end+len("]: "):]
		}
	}
	const ipv4Dots = 3
	if address, rest, ok := strings.Cut(s, ": "); ok && strings.Count(address, ".") == ipv4Dots &&
		strings.Trim(address, "0123456789.") == "" {
		return rest
	}
	if i := ownTime(s, prefixMax); i > 0 {
		return s[i:]
	}
	if _, _, isDated := dated(s); !isDated {
		for _, level := range [...]string{" C | ", " E | ", " W | "} {
			if i := strings.Index(start, level); i > 0 && s[0] != '|' {
				return s[i+1:]
			}
		}
	}
	return s
}

func isHost(s string) bool {
	const lowerCaseBit = 0x20
	for _, c := range []byte(s) {
		lower := c | lowerCaseBit
		if (lower < 'a' || lower > 'z') && (c < '0' || c > '9') && c != '-' && c != '.' && c != '_' {
			return false
		}
	}
	return s != ""
}

// dated reads the time that s starts with: 2006-01-02T15:04:05.999Z07:00 with a space or slashes in place of T and the
// hyphens, or syslog's Jan 2 15:04:05. A time without a zone counts as UTC, and one without a year as in 2000.
func dated(s string) (at int64, rest string, ok bool) {
	const months = "janfebmaraprmayjunjulaugsepoctnovdec"
	const monthLetters, defaultYear = 3, 2000
	year, month, day := int64(defaultYear), int64(0), int64(0)
	switch {
	case len(s) < len("Jan 2 15:04:05"):
		return 0, s, false
	case digits(s) == 4 && (s[4] == '-' || s[4] == '/') && s[7] == s[4]:
		year, month, day = integer(s), integer(s[len("2006-"):]), integer(s[len("2006-01-"):])
		rest = s[len("2006-01-02T"):]
	default: // journalctl names the month in the user's language.
		name, after, _ := strings.Cut(s, " ")
		number, after, _ := strings.Cut(strings.TrimLeft(after, " "), " ")
		if len(name) >= monthLetters && len(name) <= len("févr.") && len(number) <= 2 && integer(number) > 0 {
			month = int64(strings.Index(months, strings.ToLower(name[:monthLetters]))/monthLetters + 1)
			day, rest = integer(number), after
		}
	}
	if len(rest) < len("15:04:05") || digits(rest) != 2 || rest[2] != ':' || rest[5] != ':' {
		return 0, s, false
	}
	seconds := time.Date(int(year), time.Month(month), int(day), 0, 0, 0, 0, time.UTC).Unix() +
		integer(rest)*3600 + integer(rest[len("15:"):])*60 + integer(rest[len("15:04:"):])
	at, rest = seconds*second, rest[len("15:04:05"):]
	if hasPrefix(rest, ".", ",") {
		const microDigits = 6
		n := digits(rest[1:])
		at, rest = at+integer((rest[1:1+n] + "000000")[:microDigits]), rest[1+n:]
	}
	if hasPrefix(rest, "+", "-") && len(rest) >= len("+0700") {
		minutes := strings.TrimPrefix(rest[len("+07"):], ":")
		n := min(2, len(minutes))
		offset := (integer(rest[1:3])*60 + integer(minutes[:n])) * 60 * second
		if rest[0] == '+' {
			offset = -offset
		}
		return at + offset, minutes[n:], true
	}
	return at, strings.TrimPrefix(rest, "Z"), true
}
