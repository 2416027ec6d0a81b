package status

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// CommitRules together make a committed entry permanent.
var CommitRules = []rule.ID{
	rule.ElectionRestriction, rule.CurrentTermCommit, rule.LogMatchingCheck, rule.PersistBeforeReply, rule.TermStepDown,
}

// InForce reports whether members follow a switchable rule at this instant.
func InForce(w *world.World, id rule.ID) bool { return w.Uses(id) && !w.Off().Has(id) }

// Lapsed returns the first of some rules that has been off in this run, or rule.None. Switching a rule back on does
// not undo what happened without it.
func Lapsed(w *world.World, ids ...rule.ID) rule.ID {
	earlier := w.SwitchedBack()
	for _, id := range ids {
		if w.Off().Has(id) || slices.Contains(earlier, id.String()) {
			return id
		}
	}
	return rule.None
}

// IsSound reports whether Raft's guarantees apply to the run: no rule that they need has been off, and no data has been
// lost by hand.
func IsSound(w *world.World) bool {
	return Lapsed(w, CommitRules...) == rule.None && Lapsed(w, rule.JointConsensus) == rule.None && !w.Observer().Lost()
}

// Assuming returns a sentence that depends on some rules, or a caveat if one of them has lapsed.
func Assuming(w *world.World, s say.Sentence, ids ...rule.ID) say.Sentence {
	id := Lapsed(w, ids...)
	if id == rule.None {
		return s
	}
	return say.That(claim.Not{Claim: claim.Always{id}}, "The usual guarantee may not hold, because %v was switched off.",
		id)
}
