package diagnose

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/messages"
)

// Remark explains the warnings or errors of one kind that no rule matches.
type Remark struct {
	Meaning *messages.Meaning // nil if the message is unknown
	Line    input.Line        // the first
	Count   int
	Fatal   bool // the process exited

	message string // without its digits, if it is unknown
}

// remarksMax limits the remarks on unknown messages. Known ones are limited by the number of meanings.
const remarksMax = 20

// maxAllRemarks limits remarks of every kind, including fatal errors, which remarksMax lets through.
const maxAllRemarks = 10 * remarksMax

// grpcNoise is the meaning of the warnings of etcd's gRPC library, which are not in etcd's source.
var grpcNoise = messages.Meaning{ID: "grpc", Harmless: true,
	Says: msg.Mark("The gRPC library reports a connection that closed or could not be opened. This is normal " +
		"when clients disconnect or a member stops.")}

var toolError = messages.Meaning{ID: "tool",
	Says: msg.Mark("etcdctl or etcdutl could not use a file or a flag that it was given. This is about the machine " +
		"where you ran it, or about the snapshot file, and says nothing about the cluster.")}

var cutOff = messages.Meaning{ID: "cut-off",
	Says: msg.Mark("The line is cut off, and what is left of it is not enough. Copy the whole line; with journalctl, " +
		"add `--no-pager`.")}

var experimentalIgnored = messages.Meaning{ID: "experimental-ignored",
	Says: msg.Mark("etcd ignores this experimental setting, so what it turned on is now off. etcd 3.7 " +
		"has none of them, and ignores those in a config file without a warning. Use the flag or feature gate " +
		"that replaced it.")}

// meaningOf returns what a member's message means, or nil.
func meaningOf(e *input.Entry) *messages.Meaning {
	message := strings.TrimPrefix(strings.TrimPrefix(e.Message, "panic: "), "[WARNING] ")
	switch m, reason := messages.Lookup(message), e.Field("error"); {
	case m != nil && m.ID == "stopping" && reason != "" && !containsAny(reason, "closed", "stopped", "cancel", "EOF"):
		return meaningWithID("listener-failed") // etcd logs the same when a listener ends for any other reason.
	case m != nil && m.Harmless && strings.HasPrefix(e.Field("environment-variable"), "ETCD_EXPERIMENTAL_"):
		return &experimentalIgnored
	case m != nil:
		return m
	case strings.HasPrefix(message, "Deprecated "): // etcd 3.4 prints this without its logger.
		return meaningWithID("deprecated")
	}
	if containsAny(message, "grpc: Server.", "http2Server.", "addrConn.", "transport: loopyWriter") {
		return &grpcNoise
	}
	return messages.LookupError(problem(e)) // Many clients log in the same format as etcd.
}

func meaningWithID(id string) *messages.Meaning {
	return &messages.Meanings[slices.IndexFunc(messages.Meanings, func(m messages.Meaning) bool { return m.ID == id })]
}

// remark records a warning or an error that no rule matches.
func (a *Analysis) remark(e *input.Entry, meaning *messages.Meaning) {
	if meaning == nil && e.Cut {
		meaning = &cutOff
	}
	if meaning == nil || meaning == &cutOff {
		a.unknown++
	}
	kind := Remark{Meaning: meaning, Fatal: isFatal(e)}
	if meaning == nil {
		kind.message = shape(e.Message)
	}
	if meaning == nil || !meaning.Harmless {
		a.unruled++
	}
	i := slices.IndexFunc(a.remarks, func(r Remark) bool { return r.Meaning == meaning && r.message == kind.message })
	full := meaning == nil && !kind.Fatal && len(a.remarks) >= remarksMax || len(a.remarks) >= maxAllRemarks
	if i < 0 && full {
		return
	} else if i < 0 {
		i, a.remarks = len(a.remarks), append(a.remarks, kind)
	}
	r := &a.remarks[i]
	r.Count++
	if r.Count == 1 || kind.Fatal && !r.Fatal { // The first fatal line takes the place of a mere warning.
		r.Line, r.Fatal = e.Line.Quote(), kind.Fatal
	}
}

func isFatal(e *input.Entry) bool { return e.Level == "fatal" || e.Level == "panic" }

// shape returns the start of a message without its digits, so that repetitions of it are equal.
func shape(message string) string {
	const longest = 120
	return strings.Clone(strings.Map(func(c rune) rune {
		if c >= '0' && c <= '9' {
			return -1
		}
		return c
	}, message[:min(len(message), longest)]))
}

// IsHarmless reports whether the lines are no sign of trouble.
func (r *Remark) IsHarmless() bool {
	const lasting = 30 // lines of a kind that is normal only for a moment
	return r.Meaning != nil && r.Meaning.Harmless && !r.Fatal &&
		(r.Count < lasting || r.Meaning.ID != "unknown-peer" && r.Meaning.ID != "storage-version")
}

// weight orders remarks: fatal errors, then other known trouble, then unknown lines, and then harmless ones.
func (r *Remark) weight() int {
	switch {
	case r.Fatal:
		return 3
	case r.IsHarmless():
		return 0
	case r.Meaning == nil:
		return 1
	}
	return 2
}

// suggestions removes the remarks whose meaning points to a cause, and returns them as evidence.
func (a *Analysis) suggestions() (list []Evidence) {
	const fatalPoints = strong + 2
	a.remarks = slices.DeleteFunc(a.remarks, func(r Remark) bool {
		if r.Meaning == nil || r.Meaning.Suggests == nil {
			return false
		}
		rule := &Rule{ID: "message-" + r.Meaning.ID, Says: r.Meaning.Says, Source: "etcd's log", Hint: !r.Fatal,
			Unusual: true}
		if r.Meaning.Refusal {
			rule.Source = "api/v3rpc/rpctypes/error.go"
		}
		for id := range causeCount {
			if slices.Contains(r.Meaning.Suggests, Causes[id].ID) {
				rule.Points[id] = enough
				if r.Fatal {
					rule.Points[id] = fatalPoints
				}
			}
		}
		a.unruled -= r.Count
		a.exit.explained = a.exit.explained || r.Fatal
		list = append(list, Evidence{Rule: rule, Lines: []input.Line{r.Line}, Detail: lineCount(r.Count), hint: rule.Hint})
		return true
	})
	slices.SortStableFunc(a.remarks, func(x, y Remark) int { return y.weight() - x.weight() })
	return list
}
