package diagnose

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/messages"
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

// matcher finds the messages of all rules in one pass over a line. It lists them by a hash of their first two bytes.
type matcher [1 << (2 * letterBits)][]pattern

// The low bits of an ASCII letter say which letter it is, and the next bit is set in lower case.
const (
	letterBits   = 5
	letterMask   = 1<<letterBits - 1
	lowerCaseBit = 1 << letterBits
)

type pattern struct {
	text string
	rule int
}

// bucket is the same for upper and lower case.
func bucket(s string) int { return int(s[0]&letterMask)<<letterBits | int(s[1]&letterMask) }

var matchers = sync.OnceValue(func() *matcher {
	m := new(matcher)
	for i := range Rules {
		for _, message := range Rules[i].Messages {
			m[bucket(message)] = append(m[bucket(message)], pattern{message, i})
		}
	}
	return m
})

// find appends the rules with a message that starts at a word of s. The first letter can have either case.
func (m *matcher) find(rules []int, s string) []int {
	for i := range len(s) - 1 {
		if i > 0 && s[i-1] >= 'a' && s[i-1] <= 'z' {
			continue
		}
		for _, p := range m[bucket(s[i:])] {
			sameInitial := s[i]|lowerCaseBit == p.text[0]|lowerCaseBit
			if sameInitial && strings.HasPrefix(s[i+1:], p.text[1:]) && !slices.Contains(rules, p.rule) {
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
	detail    msg.Text // from the rule's Detail
	writers   []*source
	occasions []int64 // the times of the latest ones
	repeated  bool
	times     []int64 // of the first occasions
	isPlaced  bool    // one of the lines is clearly about etcd
	isServers bool    // a member wrote one of the lines
	episode   episode
}

func (h *hit) add(rule *Rule, e *input.Entry, writer *source) {
	const timesMax = 200
	h.count, h.isServers = h.count+1, h.isServers || e.Server
	if rule.Detail != nil && h.count == 1 {
		h.detail = rule.Detail(e)
	}
	h.episode.add(e, writer.author)
	h.isPlaced = h.isPlaced || isAboutEtcd(e)
	if n := len(h.times); n == 0 || n < timesMax && distance(h.times[n-1], e.At) >= burstGap {
		h.times = append(h.times, e.At)
	}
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
	h.occasions = append(h.occasions, e.At)
	if len(h.occasions) >= rule.Repeats {
		h.repeated, h.occasions = distance(h.occasions[0], e.At) <= burstWindow, h.occasions[1:]
	}
}

func distance(a, b int64) int64 { return max(a-b, b-a) }

// entry takes in a log line or a line of free text, and reports whether it is known to be about etcd.
func (a *Analysis) entry(e *input.Entry) (known bool) {
	a.distribution.observe(e.Line.Text)
	a.owner.observe(e.Line.Text)
	e.Server = e.Server || namesEtcdsFlag(e)
	if isForeign(e) {
		return false
	}
	if e.Server && e.Level != "info" && e.Level != "debug" && e.EndsInMessage() {
		e.Message = cmp.Or(messages.Complete(e.Message), e.Message)
	}
	if !e.Server && !e.Client && !e.Foreign && isServerMessage(e) {
		e.Server = true
	}
	e.Context = a.aboutEtcd
	a.aboutEtcd = a.aboutEtcd || e.Server || mentionsEtcd(e.Message)
	var buffer [8]int
	// Only the message and the error are searched. Other fields hold keys, which can contain anything.
	rules := a.matcher.find(a.matcher.find(buffer[:0], e.Message), e.Field("error"))
	if e.Message == "alarm raised" {
		rules = a.matcher.find(rules, e.Field("alarm"))
	}
	if (len(rules) > 0 || e.Command != "") && isToolError(e) {
		a.remark(e, &toolError)
		return true
	}
	writer := a.roster.observe(e)
	for _, i := range rules {
		if rule := &Rules[i]; rule.When == nil || rule.When(e) {
			a.hits[i].add(rule, e, writer)
			known = true
			a.exit.explained = a.exit.explained || isFatal(e)
		}
	}
	if e.Server {
		a.observe(e)
	} else if known {
		a.dials.observe(e)
	}
	if isFatal(e) && a.exit.line.Text == "" {
		a.exit.line = e.Line.Quote()
	}
	switch {
	case e.Message == overloaded:
	case known:
	case isLeaseConflict(e):
		a.remark(e, &leaseConflict)
		return true
	case e.Server && e.Level == "":
		// Some wrappers drop the level.
		if meaning := meaningOf(e); meaning != nil {
			a.remark(e, meaning)
		} else {
			a.ordinary++
		}
	case e.Server && (e.Level == "info" || e.Level == "debug"):
		a.ordinary++
	case e.Server || e.Level == "panic":
		if !a.exit.explained || !isFatal(e) { // Once the exit has a reason, more fatal lines add nothing.
			a.remark(e, meaningOf(e))
		}
		return true
	case messages.LookupError(problem(e)) != nil:
		a.remark(e, messages.LookupError(problem(e)))
		return true
	case isCanceled(e):
		a.remark(e, &grpcNoise)
		return true
	case e.Client || e.Level != "info" && isAboutEtcd(e) && (e.Level != "" || soundsWrong(e.Message)):
		a.remark(e, nil)
		return e.Client || mentionsEtcd(e.Message)
	}
	return known
}

// soundsWrong reports whether a line without a level reads like an error.
func soundsWrong(s string) bool {
	// Some words lack their first letter, so that they match in either case.
	return containsAny(s, "rror", "ailed", "ailure", "annot ", "nable to", "nhealthy", "timed out", "refused",
		"Degraded") &&
		!strings.Contains(s, "failureThreshold") && !strings.Contains(s, "No unhealthy members")
}

// observe passes a member's log line to the parts that follow the cluster's state.
func (a *Analysis) observe(e *input.Entry) {
	a.repairs.observe(e, &a.roster)
	if e.Level != "info" {
		a.peerDials.observe(e)
	}
	switch e.Message {
	case "starting an etcd server":
		a.config.startup(e)
	case "Running: ":
		a.config.arguments(e)
	case "finished scheduled compaction", "finished defragmenting directory":
		a.sizes.observe(e)
	case "server has been already initialized", "server has already been initialized",
		"the server is already initialized as member before, starting as etcd member...":
		a.exit.ranBefore = e.Line.Quote()
	default:
		if e.Field("logger") == "raft" || e.Message == "became" {
			a.raftLines++
		}
		a.latency.observe(e)
		a.timeline.observe(e, &a.roster)
	}
}

// isServerMessage recognizes the messages that people quote without the rest of the line.
func isServerMessage(e *input.Entry) bool {
	const shortest = 25 // Shorter messages, such as "server error", could be any program's.
	return containsAny(e.Message, "took too long", "slow fdatasync", "prober ", "send out heartbeat", overloaded) ||
		len(e.Message) >= shortest && messages.Lookup(e.Message) != nil
}

func containsAny(s string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(s, part) })
}

// evidence applies all rules.
func (a *Analysis) evidence() (list []Evidence) {
	suggested := a.suggestions()
	for i := range Rules {
		rule, h := &Rules[i], &a.hits[i]
		var e Evidence
		if rule.Absence && !a.isUnfiltered() {
			continue
		} else if rule.Find != nil {
			rule.Find(a, &e)
		} else if h.count > 0 {
			e = Evidence{Lines: h.lines, hint: !h.repeated, Worst: h.worst, Detail: lineCount(h.count)}
			e.vague = rule.When != nil && !h.isPlaced // Another program could have printed the same.
			if rule.Detail != nil {
				e.Detail = h.detail
			}
			if h.worst > 0 {
				e.Detail = msg.New("%v, up to %s", e.Detail, timeSpan(h.worst))
			}
			for _, writer := range h.writers {
				e.blame(a.roster.nameOf(writer))
			}
		}
		if len(e.Lines) > 0 {
			e.Rule, e.hint = rule, e.hint || rule.Hint
			e.standing = a.standingOf(&e, h)
			list = append(list, e)
		}
	}
	return append(list, suggested...)
}

func lineCount(n int) msg.Text { return msg.Plural(n, "%s line", "%s lines", count(n)) }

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
