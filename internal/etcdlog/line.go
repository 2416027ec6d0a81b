// Package etcdlog holds the lines that a simulated member logs, in etcd 3.6's JSON format.
//
// Lines are derived from what a member does. They never affect a run, and they are not part of its hashes.
package etcdlog

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
)

// Line is one line of a member's log.
type Line struct {
	At          sim.Time
	Since       sim.Time // when what it reports began
	Record      uint64   // the journal record that led to it, or 0
	Host        sim.Host
	Kind        Kind
	Version     version.Etcd
	Incarnation uint32 // which start of the member wrote it
	Plain       bool   // the message is printed by itself, not as JSON
	PID         int    // of that process, under hosts=
	Message     string
	Fields      string // JSON members, each with a comma before it
}

// The methods that add to a line do nothing on nil, which stands for a line that sampling has dropped.

// Format fills in the verbs of the line's message.
func (l *Line) Format(values ...any) *Line {
	if l != nil {
		l.Message = fmt.Sprintf(l.Message, values...)
	}
	return l
}

// By records which version of etcd wrote the line.
func (l *Line) By(v version.Etcd) *Line {
	if l != nil {
		l.Version = v
	}
	return l
}

// From records when what the line reports began.
func (l *Line) From(since sim.Time) *Line {
	if l != nil {
		l.Since = since
	}
	return l
}

func (l *Line) field(name, value string) *Line {
	l.Fields += `,"` + name + `":` + value
	return l
}

// Text adds a string field.
func (l *Line) Text(name, value string) *Line {
	if l == nil {
		return nil
	}
	return l.field(name, Quote(value))
}

// List adds a field with a list of strings.
func (l *Line) List(name string, values ...string) *Line {
	if l == nil {
		return nil
	}
	quoted := make([]string, len(values))
	for i, v := range values {
		quoted[i] = Quote(v)
	}
	return l.field(name, "["+strings.Join(quoted, ",")+"]")
}

// Number adds a numeric field.
func (l *Line) Number(name string, n int64) *Line {
	if l == nil {
		return nil
	}
	return l.field(name, strconv.FormatInt(n, 10))
}

// Bool adds a field that is true or false.
func (l *Line) Bool(name string, on bool) *Line {
	if l == nil {
		return nil
	}
	return l.field(name, strconv.FormatBool(on))
}

// ID adds a member, cluster or lease ID in hexadecimal.
func (l *Line) ID(name string, id uint64) *Line { return l.Text(name, strconv.FormatUint(id, 16)) }

// Span adds a duration.
func (l *Line) Span(name string, d sim.Time) *Line { return l.Text(name, Duration(d)) }

// Size adds a size twice, as etcd does: in bytes and for people.
func (l *Line) Size(name string, bytes int64) *Line {
	return l.Number(name+"-bytes", bytes).Text(name, humanSize(bytes))
}

// String returns the line as etcd writes it, without a line end.
func (l *Line) String() string {
	if l.Plain {
		return l.Message
	}
	row := &rows[l.Kind]
	logger := ""
	if strings.HasPrefix(row.caller, "v3@") { // The caller is in the Raft library.
		logger = `"logger":"raft",`
	}
	return `{"level":"` + row.level.String() + `","ts":"` + Timestamp(l.At) + `",` + logger + `"caller":"` + l.caller() +
		`","msg":` + Quote(l.Message) + l.Fields + "}"
}

// Quote returns a JSON string. Like etcd's logger, it leaves <, > and & as they are.
func Quote(s string) string {
	if !strings.ContainsAny(s, "<>&") {
		return json.String(s).Compact()
	}
	var b strings.Builder
	for s != "" {
		n := strings.IndexAny(s+"<", "<>&")
		part := json.String(s[:n]).Compact()
		b.WriteString(part[1:len(part)-1] + s[n:min(n+1, len(s))])
		s = s[min(n+1, len(s)):]
	}
	return `"` + b.String() + `"`
}

// Timestamp returns an instant as etcd logs it. A run begins at midnight UTC on January 1, 2026.
func Timestamp(at sim.Time) string {
	const day = 24 * sim.Hour
	const lastDay = 31 // A longer run stays on January 31.
	return fmt.Sprintf("2026-01-%02dT%02d:%02d:%02d.%06dZ", int64(min(1+at/day, lastDay)), int64(at%day/sim.Hour),
		int64(at%sim.Hour/sim.Minute), int64(at%sim.Minute/sim.Second), int64(at%sim.Second))
}

// Duration returns a duration as Go prints it, such as 138.497ms or 1m0s.
func Duration(d sim.Time) string {
	decimal := func(n, unit sim.Time) string {
		fraction := strconv.FormatInt(int64(unit+n%unit), 10)[1:]
		return strings.TrimSuffix(strconv.FormatInt(int64(n/unit), 10)+"."+strings.TrimRight(fraction, "0"), ".")
	}
	switch {
	case d <= 0:
		return "0s"
	case d < sim.Millisecond:
		return decimal(d, 1) + "µs"
	case d < sim.Second:
		return decimal(d, sim.Millisecond) + "ms"
	case d < sim.Minute:
		return decimal(d, sim.Second) + "s"
	}
	text := decimal(d%sim.Hour/sim.Minute, 1) + "m" + decimal(d%sim.Minute, sim.Second) + "s"
	if d >= sim.Hour {
		text = decimal(d/sim.Hour, 1) + "h" + text
	}
	return text
}

// humanSize returns a size in SI units with one decimal below 10, such as 8.4 MB or 61 kB.
func humanSize(bytes int64) string {
	unit, name := int64(1), "B"
	for _, next := range []string{"kB", "MB", "GB", "TB"} {
		if bytes/unit >= 1000 {
			unit, name = unit*1000, next
		}
	}
	if tenths := (bytes/max(unit/100, 1) + 5) / 10; unit > 1 && tenths < 100 {
		return fmt.Sprintf("%d.%d %s", tenths/10, tenths%10, name)
	}
	return fmt.Sprintf("%d %s", (bytes+unit/2)/unit, name)
}

// Sampler drops repeated lines as etcd's logger does: in each second it keeps the first 100 of a kind, and then every
// 100th. The zero value is ready to use.
type Sampler struct {
	second sim.Time
	counts [kinds]uint16
}

// Add appends a line to a list and returns it to be filled in, or returns nil if sampling drops it.
func (s *Sampler) Add(list *[]Line, at sim.Time, kind Kind) *Line {
	const first = 100
	if second := at / sim.Second; second != s.second {
		*s = Sampler{second: second}
	}
	s.counts[kind]++
	if s.counts[kind] == 2*first { // Going back to the limit lets this line through, and every 100th after it.
		s.counts[kind] = first
	}
	if s.counts[kind] > first {
		return nil
	}
	*list = append(*list, Line{At: at, Since: at, Kind: kind, Message: rows[kind].message})
	return &(*list)[len(*list)-1]
}
