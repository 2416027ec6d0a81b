package input

import (
	"strconv"
	"strings"
	"time"
)

// Entry is a log line or an error message. Lines of etcd 3.4 get the message and the fields that 3.6 has for them.
type Entry struct {
	Line    Line
	At      int64  // µs since 1970
	Origin  string // the host or pod that a wrapper names
	Level   string // in lower case, or ""
	Message string
	Server  bool // an etcd member wrote it
	Client  bool // etcdctl or etcd's client library wrote it

	fields object
	rest   string // what follows a JSON line
}

// Field returns the value of a field, or "".
func (e *Entry) Field(key string) string { return e.fields.text(key) }

// Duration returns a field that holds a duration, in µs.
func (e *Entry) Duration(key string) int64 { return Duration(e.Field(key)) }

// Duration reads a duration as Go prints it, or a number of seconds, and returns µs. It returns 0 for anything else.
func Duration(s string) int64 {
	if s != "" && !strings.HasSuffix(s, "s") {
		seconds, _ := strconv.ParseFloat(s, 64)
		return int64(seconds*second + 0.5)
	}
	d, _ := time.ParseDuration(s)
	return d.Microseconds()
}

// NumberAfter returns the number that follows a label in s, or 0.
func NumberAfter(s, label string) int64 {
	_, after, _ := strings.Cut(s, label)
	return integer(after)
}

// parse reads a line in one of etcd's log formats: JSON, zap's console format, capnslog, or that of Raft in 3.4.
func (e *Entry) parse(s string) bool {
	if s[0] == '{' {
		if !e.parseJSON(s) {
			e.fields, e.rest = e.fields[:0], ""
			return false
		}
	} else if !e.parseText(s) {
		return false
	}
	e.Client = e.Message == "retrying of unary invoker failed" || strings.HasSuffix(e.Field("logger"), "client")
	e.Server = !e.Client
	return true
}

func (e *Entry) parseJSON(s string) bool {
	e.fields, e.rest = scan(e.fields, s)
	e.Message = e.Field("msg")
	if e.Message == "" || e.fields.raw("ts") == "" && e.fields.raw("level") == "" {
		return false
	}
	e.Level = strings.ToLower(e.Field("level"))
	ts := e.Field("ts")
	if at, _, ok := dated(ts); ok {
		e.At = at
	} else if ts != "" {
		e.At = Duration(ts)
	}
	if e.fields[len(e.fields)-1].key == "msg" { // Raft puts its values in the text.
		e.translate()
	}
	return true
}

func (e *Entry) parseText(s string) bool {
	at, rest, ok := dated(strings.TrimPrefix(s, "raft"))
	if rest = strings.TrimLeft(rest, " \t"); ok {
		e.At = at
	}
	if !isLeveled(rest) || !ok && rest[1] != ' ' {
		return false
	}
	if rest[1] == ' ' { // W | etcdserver: text
		e.Level = map[byte]string{'C': "fatal", 'E': "error", 'W': "warn"}[rest[0]]
		e.Message = rest[4:]
		if pkg, message, found := strings.Cut(e.Message, ": "); found && !strings.Contains(pkg, " ") {
			e.Message = message
		}
		e.translate()
		return true
	}
	// zap separates the level, logger, caller, message and fields with tabs, which pasting may turn into spaces.
	end := strings.IndexAny(rest, ": \t")
	e.Level, rest = strings.ToLower(rest[:end]), rest[end+1:]
	if caller := strings.Index(rest, ".go:"); caller >= 0 && len(strings.Fields(rest[:caller])) <= 2 {
		rest = rest[caller+4+digits(rest[caller+4:]):]
	}
	if i := strings.Index(rest, `{"`); i >= 0 {
		e.fields, _ = scan(e.fields, rest[i:])
		rest = rest[:i]
	}
	if e.Message = strings.TrimSpace(rest); len(e.fields) == 0 {
		e.translate()
	}
	return true
}

// isLeveled reports whether s starts with a log level.
func isLeveled(s string) bool {
	if s = strings.TrimLeft(s, " \t"); len(s) > 4 && s[1:4] == " | " {
		return strings.IndexByte("CEWNID", s[0]) >= 0
	}
	end := strings.IndexAny(s, ": \t")
	switch strings.ToLower(s[:max(end, 0)]) {
	case "debug", "info", "warn", "warning", "error", "dpanic", "panic", "fatal":
		return s[end] != ':' || s[1] < 'a' // not "Error:" or "panic:"
	}
	return false
}

// plain reads free text: a client's error, a panic, or a message of etcd without its time and level.
func (e *Entry) plain(s string) {
	e.Message = s
	if strings.HasPrefix(s, "panic: ") {
		e.Level = "panic"
	}
	if e.translate() || hasPrefix(s, "[WARNING] Deprecated", "WARNING: 2") { // etcd 3.4 and its gRPC library
		e.Server = true
	}
}
