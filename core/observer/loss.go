package observer

import (
	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Data that was lost by hand: a member was started without what it had written. Raft guarantees nothing about that
// member's votes and entries from before, but everything else. So what a violation contradicts decides whether the loss
// explains it.

// loss is what was lost by hand in the cluster that is judged.
type loss struct {
	who   sim.Host // was first started without what it had promised; 0: nobody was
	term  uint64   // the highest that anybody was in at the last such start: what is newer nobody has lost
	at    int      // how many operations had got their outcome at the first
	shown bool     // a rule was broken by it: members may disagree about what was written up to then
	mixed bool     // one runs that has applied nothing newer, and so may disagree
}

// lose records that a member starts without what it had written.
func (o *Observer) lose(h sim.Host) {
	l := &o.loss
	if l.who == 0 {
		l.who, l.at = h, o.history.Len()
	}
	l.term = o.judges.Safety.Term()
	o.ledger.experiment.Rewound = true
}

// Lost reports whether guarantees may be broken because data was lost by hand: somebody was started without what it had
// written, or no rule is checked any more.
func (o *Observer) Lost() bool { return o.cluster.off || o.loss.who != 0 }

// excuses reports whether the loss explains a violation. One of Raft's rules contradicts an election or a commit: of
// those after the loss nothing was forgotten. Those of the store and of watches know no terms: they are excused as long
// as somebody runs who has applied nothing newer. So is, once the loss has shown, what is found in logs: two of them
// are right then.
func (o *Observer) excuses(at *Moment, v *check.Violation) bool {
	l := &o.loss
	if l.who == 0 {
		return false
	}
	switch v.Rule {
	case rule.ElectionSafety:
		return v.Since <= l.term
	case rule.LeaderAppendOnly, rule.LogMatching, rule.LeaderCompleteness, rule.StateMachineSafety,
		rule.ApplyInOrder:
		return (v.Since > 0 && v.Since <= l.term) || (l.shown && (l.mixed || o.mixed(at)))
	}
	return l.mixed || o.mixed(at)
}

// excuse marks on the timeline, once, that a rule is broken because of the loss.
func (o *Observer) excuse(at *Moment, v *check.Violation) {
	l := &o.loss
	if !l.shown {
		l.shown, l.mixed, o.restored = true, true, true
		o.timeline.fault(at, msg.New("%v was restarted without data that it had written, which violates %v. Older data is "+
			"no longer checked. %v", l.who, v.Rule, v.Explanation()))
	}
}

// old reports whether a member has applied nothing that is newer than the loss.
func (o *Observer) old(m *etcd.Member) bool {
	if !m.Up() || o.Outside(m) {
		return false
	}
	term, ok := m.Node().TermAt(m.Applied())
	return !ok || uint64(term) <= o.loss.term
}

// mixed reports whether any member that runs is old.
func (o *Observer) mixed(at *Moment) bool {
	for _, m := range at.Members {
		if o.old(m) {
			return true
		}
	}
	return false
}

// reconcile lets the judges begin anew once no old member runs any more, if the loss has shown.
func (o *Observer) reconcile(at *Moment) {
	l := &o.loss
	if !l.shown {
		return
	}
	was := l.mixed
	if l.mixed = o.mixed(at); was && !l.mixed {
		o.judges.LogsAnew()
		o.founded, o.soleSince = at.Now, -1
	}
}

// carried reports whether an answer after the loss came from somebody who had applied nothing newer: what was lost may
// show in it.
func (o *Observer) carried() bool {
	l := &o.loss
	if l.who == 0 {
		return false
	}
	for i := max(l.at, o.history.First()); i < o.history.Len(); i++ {
		if op := o.history.Ref(i); op.Outcome == client.Acknowledged && op.Response.Header.RaftTerm <= l.term {
			return true
		}
	}
	return false
}
