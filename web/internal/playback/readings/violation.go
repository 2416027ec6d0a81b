package readings

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// guaranteeNames are those of Figure 3 of the paper.
var guaranteeNames = map[rule.ID]string{
	rule.ElectionSafety:     "Election Safety",
	rule.LeaderAppendOnly:   "Leader Append-Only",
	rule.LogMatching:        "Log Matching",
	rule.LeaderCompleteness: "Leader Completeness",
	rule.StateMachineSafety: "State Machine Safety",
}

// Guarantee returns the name of a rule that a checker enforces, for use in a sentence.
func Guarantee(id rule.ID) string {
	return cmp.Or(guaranteeNames[id], strings.ReplaceAll(id.String(), "-", " "))
}

// Evidence says what broke. It is shorter than the checker's account, which the table of checks has.
func Evidence(v *check.Violation) string {
	member := sim.Member(raft.ID(v.Node).Machine())
	switch v.Rule {
	case rule.ElectionSafety:
		return tr.T("%s is the second leader of term %d.", member, v.Term)
	case rule.LeaderAppendOnly:
		return tr.T("%s deleted its own entry %d while it was the leader.", member, v.Index)
	case rule.LogMatching:
		return tr.T("%s and another member have the same term at index %d, but their logs up to there differ.",
			member, v.Index)
	case rule.LeaderCompleteness:
		return tr.T("%s leads term %d without the entry that was committed at index %d.", member, v.Term, v.Index)
	case rule.StateMachineSafety:
		return tr.T("%s is wrong about what has been committed, at or after index %d.", member, v.Index)
	default:
		return tr.Of(v.Explanation())
	}
}
