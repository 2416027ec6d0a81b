package diagnose

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// Rule is an observation and what it says about each cause. It has either Messages or Find. Where several causes
// produce the same observation, the points reflect how often each is behind it in practice.
type Rule struct {
	ID     string
	Says   string // the observation, marked for translation
	Points Points
	Source string // where it is produced or documented; by default in etcd 3.6.16, with Go files below server/

	Hint      bool // it can rank a cause, but is too common to establish one
	Ambiguous bool // another cause can look the same from one side, so it alone makes no cause likely
	Absence   bool // it rests on lines that are missing, so it needs an unfiltered log and never makes a cause likely
	Unusual   bool // although it is weak, a healthy cluster does not produce it

	Messages []string                    // any of these, starting at a word in a line's message or error
	When     func(*input.Entry) bool     // a further condition on the line
	Repeats  int                         // the occasions within five minutes that it takes to count
	Measure  string                      // the field with a duration whose maximum is reported
	Detail   func(*input.Entry) msg.Text // describes the first line, in place of the number of lines
	Local    bool                        // the affected member is the one that wrote the line

	Find func(*Analysis, *Evidence) // quotes at least one line if the rule applies
}

// Points is how much an observation speaks for each cause, or against it.
type Points [causeCount]int8

// Suggests returns the causes that get the most points from a rule, or nearly as many.
func (r *Rule) Suggests() (list []*Cause) {
	best := int8(1)
	for _, points := range r.Points {
		best = max(best, points)
	}
	for points := best; points >= max(1, best-1); points-- {
		for id := range causeCount {
			if r.Points[id] == points {
				list = append(list, &Causes[id])
			}
		}
	}
	return list
}

// Rules is all rules.
var Rules = slices.Concat(memberRules, availabilityRules, latencyRules, clientRules, monitoringRules, limitRules,
	joinRules, crossRules, divergenceRules, flagRules, proxyRules, leaseRules)
