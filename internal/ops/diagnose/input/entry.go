package input

import (
	"slices"
	"strconv"
	"strings"
	"time"
)

// Entry is a log line or an error message. Lines of etcd 3.4 get the message and the fields that 3.6 has for them.
type Entry struct {
	Line    Line
	At      int64  // µs since 1970
	Dated   bool   // At is from the log line itself, rather than a wrapper or a guess
	Origin  string // the host or pod that a wrapper names
	Level   string // in lower case, or "". Only etcd's own lines are "fatal".
	Program string // that a syslog wrapper names
	Command string // the latest that the input shows being typed
	Foreign bool   // it has the format of another program's log
	Cut     bool   // it is JSON that lacks its end
	Message string
	Context bool // an earlier line of the file was about etcd; the receiver sets it
	Server  bool // an etcd member wrote it
	Client  bool // etcdctl or etcd's client library wrote it

	fields object
	rest   string // what follows a JSON line

	endsInMessage bool
}

// Field returns the value of a field, or "".
func (e *Entry) Field(key string) string { return e.fields.text(key) }

// EndsInMessage reports whether a line of JSON is cut off in the middle of its message.
func (e *Entry) EndsInMessage() bool { return e.endsInMessage }

// Duration returns a field that holds a duration, in µs.
func (e *Entry) Duration(key string) int64 {
	s := e.Field(key)
	if e.Cut && e.fields[len(e.fields)-1].key == key && !strings.HasSuffix(s, "s") { // Its unit is missing.
		return 0
	}
	return Duration(s)
}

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
	if hasPrefix(s, `"level":`, `"msg":`) { // The start of the line was not copied.
		s = "{" + s
	}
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
	if e.Message == "trace" || strings.HasPrefix(e.Message, "trace[") {
		e.asTrace()
	}
	return true
}

// Trace is the message of a line that lists the steps of a slow operation.
const Trace = "trace"

// asTrace gives a trace the form that it has in etcd 3.7. Earlier releases put an ID and the operation in the message.
func (e *Entry) asTrace() {
	if _, operation, ok := strings.Cut(e.Message, "] "); ok {
		e.Message, e.fields = Trace, append(e.fields, field{"operation", operation})
	}
}

func (e *Entry) parseJSON(s string) bool {
	e.fields, e.rest = scan(e.fields, s)
	e.Message = e.Field("msg")
	if e.Message == "" || e.fields.raw("ts") == "" && e.fields.raw("level") == "" && e.fields[0].key != "msg" {
		return false
	}
	e.Level, e.Cut = strings.ToLower(e.Field("level")), e.rest == "" && !strings.HasSuffix(s, "}")
	e.endsInMessage = e.Cut && strings.HasSuffix(s, e.Message)
	ts := e.Field("ts")
	e.Dated = ts != ""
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
	rest = strings.TrimLeft(rest, " \t")
	if ok {
		e.At = at
	}
	if !isLeveled(rest) || !ok && rest[1] != ' ' {
		return false
	}
	if end := strings.IndexAny(rest, ": \t"); rest[end] == ':' && !strings.Contains(s[:len(s)-len(rest)], "/") {
		return false // Python logs like Raft, but with hyphens in the date.
	}
	e.Dated = ok
	if rest[1] == ' ' { // W | etcdserver: text
		e.Level = map[byte]string{'C': "fatal", 'E': "error", 'W': "warn", 'N': "info", 'I': "info", 'D': "debug"}[rest[0]]
		e.Message = rest[len("W | "):]
		if pkg, message, found := strings.Cut(e.Message, ": "); found && !strings.Contains(pkg, " ") {
			e.Message = message
		}
		e.translate()
		return true
	}
	// zap separates the level, logger, caller, message and fields with tabs, which pasting may turn into spaces.
	end := strings.IndexAny(rest, ": \t")
	e.Level, rest = strings.ToLower(rest[:end]), rest[end+1:]
	const maxCallerWords = 2 // the logger and the file; a later ".go:" is part of the message
	if caller := strings.Index(rest, ".go:"); caller >= 0 && len(strings.Fields(rest[:caller])) <= maxCallerWords {
		rest = rest[caller+len(".go:"):]
		rest = rest[digits(rest):]
	}
	if i := strings.Index(rest, `{"`); i >= 0 {
		e.fields, _ = scan(e.fields, rest[i:])
		rest = rest[:i]
	}
	e.Message = strings.TrimSpace(rest)
	if len(e.fields) == 0 {
		e.translate()
	}
	return true
}

// isLeveled reports whether s starts with a log level.
func isLeveled(s string) bool {
	s = strings.TrimLeft(s, " \t")
	if len(s) > len("W | ") && strings.HasPrefix(s[1:], " | ") {
		return strings.IndexByte("CEWNID", s[0]) >= 0
	}
	end := strings.IndexAny(s, ": \t")
	switch strings.ToLower(s[:max(end, 0)]) {
	case "debug", "info", "warn", "warning", "error", "dpanic", "panic", "fatal":
		return s[end] != ':' || s[1] < 'a' // not "Error:" or "panic:"
	}
	return false
}

// packages are what etcd 3.4 puts before a message. Errors that clients see start with "etcdserver: " too.
var packages = []string{"etcdserver", "etcdmain", "embed", "rafthttp", "wal", "mvcc"}

// plain reads free text: a client's error, a panic, or a message of etcd without its time and level.
func (e *Entry) plain(s string) {
	e.Message = s
	e.Level = foreignLevel(s)
	if hasPrefix(s, "panic: ", "fatal error: ", "unexpected fault address ") {
		e.Level = "panic"
	}
	e.Foreign = isKlog(s) || strings.HasPrefix(s, `time="`)
	if pkg, rest, ok := strings.Cut(strings.Trim(s, `"`), ": "); ok && slices.Contains(packages, pkg) {
		e.Message = rest
		if !e.translate() {
			e.Message = s
		} else {
			e.Server = true
			return
		}
	}
	if e.translate() || hasPrefix(s, "[WARNING] Deprecated", "WARNING: 2") { // etcd 3.4 and its gRPC library
		e.Server = true
	}
}
