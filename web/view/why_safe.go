package view

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// safeSince returns when a write that was acknowledged was committed; false if it was none, or too long ago for the
// figures of its stages, or data have been lost by hand since, or a rule that protects it has lapsed.
func safeSince(w *world.World, op *client.Operation) (sim.Time, bool) {
	if w == nil || op.Outcome != client.Acknowledged || w.Observer().Lost() || lapsed(w, commitRules...) != rule.None {
		return 0, false
	}
	b, ok := w.Observer().Monitor().Latency().Breakdown(op.Request.ID, op.Return)
	return b.Committed, ok && b.Changes && b.Committed > 0
}

// safeText says since when a write has been durable.
func safeText(since sim.Time) string {
	return tr.T("The write has been safe since %s, when its leader committed it.", tr.Clock(since))
}
