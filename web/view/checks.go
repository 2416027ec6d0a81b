package view

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// liveRules are judged after every turn: the Raft paper's, and etcd's guarantees about what clients receive.
var liveRules = []rule.ID{
	rule.ElectionSafety, rule.LeaderAppendOnly, rule.LogMatching, rule.LeaderCompleteness, rule.StateMachineSafety,
	rule.OneHistory, rule.AnswerAtRevision, rule.LeaseKept, rule.LeaseTakesKeys,
	rule.WatchFilter, rule.WatchOrdered, rule.WatchUnique, rule.WatchAtomic, rule.WatchReliable, rule.WatchResumable,
	rule.WatchBookmarkable,
	rule.WatchPrevKV, rule.WatchIsCreate,
}

// kubernetesRules are judged likewise, once there is an API server.
var kubernetesRules = []rule.ID{
	rule.ViewIsHistory, rule.ViewHasEachChange, rule.BookmarkIsReached, rule.ListSeesWrites, rule.UpdateOfNewest,
}

// listedRules are those that are judged in a world, and whichever has stopped it.
func listedRules(w *world.World) []rule.ID {
	list := slices.Clone(liveRules)
	if _, err := w.Host("a1"); err == nil {
		list = append(list, kubernetesRules...)
	}
	if b := w.Broken(); b != nil && !slices.Contains(list, b.Rule) {
		list = append(list, b.Rule)
	}
	return list
}

// Checks lists the rules and whether they hold.
func Checks(run *run.Run, lens Lens) *wire.Checks { return checks(run.World(), lens.Linear) }

func checks(w *world.World, linear Linear) *wire.Checks {
	rules := listedRules(w)
	v := &wire.Checks{Good: true, Summary: tr.T("All %d rules hold", len(rules))}
	broken := w.Broken()
	checked := tr.T("checked after each of %s steps", tr.Grouped(int64(w.Turn())))
	for _, id := range rules {
		c := check(id, wire.Holds, checked)
		if broken != nil && broken.Rule == id {
			c.State, c.Detail = wire.Broken, tr.Of(broken.Explanation())
			v.Good, v.Summary = false, tr.T("Violated: %v", id)
		}
		v.Rows = append(v.Rows, c)
	}
	v.Rows = append(v.Rows, check(rule.Linearizable, linear.State, linear.Detail))
	switch {
	case !v.Good:
	case linear.State == wire.Holds:
		v.Summary = tr.T("All %d rules hold · linearizable", len(rules))
	case linear.State == wire.Broken:
		v.Good, v.Summary = false, tr.T("Violated: %v", rule.Linearizable)
	}
	for _, name := range w.Switched() {
		id, _ := rule.ByName(name)
		v.Rows = append(v.Rows, check(id, wire.SwitchedOff, tr.T("turned off for this run, unlike in real etcd")))
	}
	return v
}

func check(id rule.ID, state wire.Verdict, detail string) wire.Check {
	t := id.Text()
	return wire.Check{Name: t.Name, Sentence: tr.Lookup(t.Sentence), Ref: t.Ref, State: state, Detail: detail}
}

// checksPill is what all checks together say.
func checksPill(c *wire.Checks) wire.Pill {
	if c.Good {
		return wire.Pill{Value: c.Summary, Tone: wire.Good}
	}
	return wire.Pill{Value: c.Summary, Tone: wire.Bad}
}
