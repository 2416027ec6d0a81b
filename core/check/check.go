// Package check judges runs: was what happened allowed?
//
// There are three judges. Safety holds a group of Raft members to the five properties of the Raft paper's Figure 3,
// after every event of the simulation. Store does the same with the changes that members apply and with what clients
// receive: there is one history, and watches, answers and leases keep etcd's guarantees. Linearizable checks, after the
// run, that the answers are those of a store with strict serializability. The judges change nothing. What is wrong they
// return as a Violation, with the rule that was broken.
//
// The package shares no type with what it judges. Its caller reports plain facts (member 2 appended an entry of term 3
// at index 7), from which it keeps its own picture. A judge that read the machines' own structures would share their
// mistakes.
//
// Reading order: safety.go (what is reported to it, and when), log.go, leaders.go, commits.go; history.go, watch.go,
// answer.go, lease.go, view.go; then operation.go and key_operation.go, register.go, linearizable.go, segment.go,
// revisions.go, indeterminate.go, explain.go.
package check

import (
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Violation is a rule that was broken, and how.
type Violation struct {
	Rule  rule.ID
	Text  string // who, where and what was seen, as a sentence
	Node  uint64 // the member at which it was seen; 0: not at one member
	Term  uint64 // 0: not about a term
	Index uint64 // 0: not about an entry
	Since uint64 // the term of the earlier election, commit or entry that it contradicts; 0: it contradicts none

	text msg.Frozen // Text for translation
}

func violation(id rule.ID, text msg.Text) *Violation {
	return &Violation{Rule: id, Text: text.String(), text: text.Freeze()}
}

// Explanation is Text for translation.
func (v *Violation) Explanation() msg.Text { return v.text.Or(v.Text) }

// since adds the term of what a violation contradicts.
func (v *Violation) since(term uint64) *Violation {
	v.Since = term
	return v
}

// Error makes a Violation an error, for tests and for the end of a run.
func (v *Violation) Error() string { return v.Rule.String() + ": " + v.Text }
