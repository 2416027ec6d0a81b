package diagnose

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// Durations, in µs.
const (
	millisecond = 1000
	second      = 1000 * millisecond
	minute      = 60 * second
)

// A rule with Repeats needs that many occasions within burstWindow. One hiccup delays all the requests in flight and is
// logged once for each peer, so lines less than burstGap apart are one occasion.
const (
	burstWindow = 5 * minute
	burstGap    = 250 * millisecond
)

// overloaded is the second line of etcd 3.4's warning about a late heartbeat.
const overloaded = "server is likely overloaded"

// quotesMax is how many lines are quoted for one rule.
const quotesMax = 3

// matcher finds the messages of all rules in one pass over a line. It lists them by their first byte.
type matcher [256][]pattern

type pattern struct {
	text string
	rule int
}

func newMatcher() (m matcher) {
	for i := range Rules {
		for _, message := range Rules[i].Messages {
			m[message[0]] = append(m[message[0]], pattern{message, i})
		}
	}
	return m
}

// find appends the rules with a message that starts at a word of s.
func (m *matcher) find(rules []int, s string) []int {
	for i := range len(s) {
		if i > 0 && s[i-1] >= 'a' && s[i-1] <= 'z' {
			continue
		}
		for _, p := range m[s[i]] {
			if i+1 < len(s) && s[i+1] == p.text[1] && strings.HasPrefix(s[i:], p.text) && !slices.Contains(rules, p.rule) {
				rules = append(rules, p.rule)
			}
		}
	}
	return rules
}

// hit is what the lines that match a rule come to.
type hit struct {
	id        string // of the rule
	count     int
	worst     int64 // of the rule's Measure
	lines     []input.Line
	writers   []*source
	occasions []int64 // the times of the latest ones
	repeated  bool
}

func (h *hit) add(rule *Rule, e *input.Entry, writer *source) {
	h.count++
	if len(h.lines) < quotesMax {
		h.lines = append(h.lines, e.Line.Quote())
	}
	if d := e.Duration(rule.Measure); d > h.worst {
		h.worst, h.lines[len(h.lines)-1] = d, e.Line.Quote()
	}
	if rule.Local && len(h.writers) < membersMax && !slices.Contains(h.writers, writer) {
		h.writers = append(h.writers, writer)
	}
	if n := len(h.occasions); h.repeated || n > 0 && distance(h.occasions[n-1], e.At) < burstGap {
		return
	}
	if h.occasions = append(h.occasions, e.At); len(h.occasions) >= rule.Repeats {
		h.repeated, h.occasions = distance(h.occasions[0], e.At) <= burstWindow, h.occasions[1:]
	}
}

func distance(a, b int64) int64 { return max(a-b, b-a) }

// entry takes in a log line or a line of free text, and reports whether a rule knows it.
func (a *Analysis) entry(e *input.Entry) (known bool) {
	if isForeign(e) {
		return false
	}
	var buffer [8]int
	// Only the message and the error are searched. Other fields hold keys, which can contain anything.
	rules := a.matcher.find(a.matcher.find(buffer[:0], e.Message), e.Field("error"))
	if e.Level == "" && len(rules) > 0 && !e.Client && isServerMessage(e.Message) {
		e.Server = true
	}
	writer := a.roster.observe(e)
	for _, i := range rules {
		if rule := &Rules[i]; rule.When == nil || rule.When(e) {
			a.hits[i].add(rule, e, writer)
			known = true
		}
	}
	if !e.Server {
		return known
	}
	a.observe(e)
	severe := e.Level == "panic" || e.Level == "fatal"
	if severe && len(rules) == 0 && a.crash.Text == "" {
		a.crash = e.Line.Quote()
	}
	if warns := severe || e.Level == "warn" || e.Level == "error"; (warns || e.Level == "" && known) &&
		e.Message != overloaded {
		a.warnings++
		if len(rules) == 0 && !isRoutine(e.Message) {
			if a.unruled++; len(a.examples) < quotesMax {
				a.examples = append(a.examples, e.Line.Quote())
			}
		}
	}
	return known
}

// observe passes a member's log line to the parts that follow the cluster's state.
func (a *Analysis) observe(e *input.Entry) {
	switch e.Message {
	case "starting an etcd server":
		a.config.startup(e)
	case "finished scheduled compaction", "finished defragmenting directory":
		a.sizes.observe(e)
	default:
		a.latency.observe(e)
		a.timeline.observe(e, &a.roster)
	}
}

// isForeign reports whether another program has logged a line that is not about etcd. A journal has many of those, and
// some have the same errors.
func isForeign(e *input.Entry) bool {
	if e.Server || e.Client {
		return false
	}
	klog := len(e.Message) > len("E0102 ") && strings.Contains("IWEF", e.Message[:1]) &&
		strings.Trim(e.Message[1:5], "0123456789") == ""
	return (e.Origin != "" || klog || strings.HasPrefix(e.Message, `time="`)) && e.Level != "panic" &&
		!containsAny(e.Message+e.Origin, "etcd", ":2379", "too old resource version")
}

// isServerMessage recognizes the warnings that people quote without the rest of the line.
func isServerMessage(s string) bool {
	return containsAny(s, "took too long", "slow fdatasync", "prober ", "send out heartbeat")
}

// isRoutine reports whether a warning is a remark on the configuration, or part of a normal start or shutdown.
func isRoutine(message string) bool {
	return containsAny(message, "single port", "simple token is not", "deprecated",
		"closed TCP streaming", "closed an existing TCP", "grpc server due to error", "serving from embedded etcd",
		"failed to find remote peer", "failed to find member", "stopped publish", "check file permission",
		"failed to apply request", "grpc: Server.process", "failed to get version", "insecure client requests",
		"not recommended", "gRPC stream", "established TCP", "stopped TCP", "http2Server.", "stream reader",
		"stream writer", "addrConn.", "schema version", "skipped attributes update", "ignore already")
}

func containsAny(s string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(s, part) })
}

// evidence applies all rules.
func (a *Analysis) evidence() (list []Evidence) {
	for i := range Rules {
		rule, h := &Rules[i], &a.hits[i]
		var e Evidence
		if rule.Find != nil {
			rule.Find(a, &e)
		} else if h.count > 0 {
			e = Evidence{Lines: h.lines, hint: !h.repeated, Detail: msg.Plural(h.count, "%s line", "%s lines", count(h.count))}
			if h.worst > 0 {
				e.Detail = msg.New("%v, up to %s", e.Detail, text.Span(h.worst))
			}
			for _, writer := range h.writers {
				e.blame(writer.name())
			}
		}
		if len(e.Lines) > 0 {
			e.Rule, e.hint = rule, e.hint || rule.Hint
			list = append(list, e)
		}
	}
	return list
}

func count[N int | int64](n N) string { return text.Grouped(int64(n)) }

// quote adds lines to the evidence, up to a limit.
func (e *Evidence) quote(lines ...input.Line) {
	for _, l := range lines {
		if l.Text != "" && len(e.Lines) < quotesMax+1 && !slices.Contains(e.Lines, l) {
			e.Lines = append(e.Lines, l)
		}
	}
}

// blame adds an affected member, unless its name is "".
func (e *Evidence) blame(name string) {
	if name != "" && len(e.Members) < clusterMax && !slices.Contains(e.Members, name) {
		e.Members = append(e.Members, name)
	}
}

// hit returns the lines that match the rule with an ID.
func (a *Analysis) hit(id string) *hit {
	return &a.hits[slices.IndexFunc(a.hits, func(h hit) bool { return h.id == id })]
}
