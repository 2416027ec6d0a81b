package engine

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/compare"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// comparer carries out runs beside the person's, which it leaves as it is.
type comparer struct {
	comparison *compare.Comparison // nil: there is none
	done       bool
	lesson     sim.Time // where the lesson begins whose change it has: nobody has seen what lies before. 0: of none
}

// act answers an action that is about a comparison.
func (c *comparer) act(e *Engine, a *wire.Action, r *wire.Reply) {
	switch {
	case a.Kind == wire.Changes:
		r.Changes = view.Omissions(e.run)
	case a.Kind == wire.EndCompare:
		*c = comparer{}
	case a.Kind == wire.Compare:
		r.Compared = &wire.Compared{}
		if err := c.begin(e, clip(a.Text)); err != nil {
			r.Compared.Refused = sentence(err)
		}
	case c.comparison != nil:
		r.Compared = c.goOn(e, sim.Time(a.N))
	}
}

func (c *comparer) begin(e *Engine, change string) (err error) {
	*c = comparer{}
	if list := compare.Sizes(e.run.Config().Seed); change == wire.CompareSizes {
		c.comparison, err = compare.New(list[0].Settled(), list...)
		return err
	}
	if t := e.learns.Taken; t != nil && t.File().Change == change {
		c.lesson = e.learns.began
	}
	base := compare.Variant{Name: tr.T("your run"), Config: e.run.Config()}
	base.Tape, _ = e.run.Tape()
	if slices.ContainsFunc(base.Tape, isRequest) {
		return msg.Errorf("real programs would have reacted to the change, so their requests cannot be replayed with it")
	}
	other, err := base.With(change)
	if err == nil {
		base.Name += changedFrom(base.Config, other.Config)
		until := min(max(e.run.Head().Now(), base.Settled(), other.Settled()), script.TimeMax)
		c.comparison, err = compare.New(until, base, other)
	}
	return err
}

// changedFrom lists the original values of the settings that a variant changes, such as ", members=4".
func changedFrom(base, other config.Config) (list string) {
	changed := other.Pairs()
	for _, p := range base.Pairs() {
		if !slices.Contains(changed, p) {
			list += ", " + p.Key + "=" + p.Value
		}
	}
	return list
}

// goOn works for a while. At the end it shows the runs from an instant on.
func (c *comparer) goOn(e *Engine, at sim.Time) *wire.Compared {
	if !c.done && e.shortOfMemory() {
		c.comparison.Stop()
	}
	for end := e.now().Add(player.JobBudget); !c.done; c.done = c.comparison.Step() {
		if !e.now().Before(end) {
			return &wire.Compared{Percent: min(c.comparison.Percent(), 99)}
		}
	}
	if at < 0 && c.lesson > 0 {
		at = max(c.lesson, firstOtherOutcome(c.comparison))
	}
	v := view.Compared(c.comparison, min(at, c.comparison.Until))
	for i, s := range c.comparison.Sides {
		l := player.LinkOf(s.Config, s.Tape)
		l.At, l.UI.Panel = c.comparison.Until, "diagram"
		v.Sides[i].Link, _ = link.Encode(l) // a run that is too long for a link is not offered
	}
	return v
}

// firstOtherOutcome returns when the user made the first request that succeeded in only one of the runs, or 0.
func firstOtherOutcome(c *compare.Comparison) (at sim.Time) {
	type call struct {
		at   sim.Time
		by   sim.Host
		text string
	}
	succeeded := map[call]bool{}
	for side, s := range c.Sides {
		history := s.Run.Head().Observer().History()
		for i := history.First(); i < history.Len(); i++ {
			op := history.Ref(i)
			if op.Request.Load != 0 || op.Request.Client.IsServer() {
				continue
			}
			id, ok := call{op.Call, op.Request.Client, op.Asked()}, op.Outcome == client.Acknowledged
			if side == 0 {
				succeeded[id] = ok
			} else if first, both := succeeded[id]; both && first != ok && (at == 0 || op.Call < at) {
				at = op.Call
			}
		}
	}
	return at
}
