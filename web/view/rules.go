package view

import (
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// preVotes reports whether a member holds a pre-vote before an election. Each has its own flag for that.
func preVotes(w *world.World, h sim.Host) bool {
	return status.InForce(w, rule.PreVote) && !w.Members()[h.Number()-1].Config().NoPreVote
}

// markSwitchedOff keeps a card from citing a rule as if members still followed it.
func markSwitchedOff(w *world.World, cited []wire.Rule) {
	for i := range cited {
		id, _ := rule.ByName(cited[i].Name)
		if id == rule.SyncBeforeAck {
			id = rule.PersistBeforeReply
		}
		if w.Off().Has(id) {
			cited[i].Sentence += " " + tr.T("This rule is switched off.")
		}
	}
}
