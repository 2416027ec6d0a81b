package view

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// takeRunningSyncs adds the disk writes that began before the diagram's first record and had not ended by then.
func (d *diagram) takeRunningSyncs(from uint64) {
	var found [sim.Hosts]bool
	for seq, missing := from, len(d.Lanes); seq > max(d.journal.First(), 1) && missing > 0; seq-- {
		r := d.journal.At(seq - 1)
		if kind := r.Member.Kind; r.Kind == journal.AtMember && !found[r.Where] &&
			(kind == etcd.SyncStarted || kind == etcd.SyncDone || kind == etcd.Crashed) {
			found[r.Where] = true
			missing--
			if kind == etcd.SyncStarted && r.Member.Until > 0 {
				d.Signs = append([]wire.Sign{signOf(r)}, d.Signs...)
			}
		}
	}
}

// nameLateReplies says which request a reply belongs to, if the client has sent another one since. Otherwise it would
// look like a quick reply to that one.
func (d *diagram) nameLateReplies(w *world.World) {
	const searched = 10_000 // operations
	const minLateHops = 40  // A reply is late only after this many times the usual delay of a message.
	rename := func(op *client.Operation) {
		i, ok := d.replies[op.Request.ID]
		if !ok {
			return
		}
		delete(d.replies, op.Request.ID)
		a := &d.Arrows[i]
		waited := a.Due - int64(op.Call)
		if waited < minLateHops*d.Hop || !slices.ContainsFunc(d.Arrows[:i], func(b wire.Arrow) bool {
			return b.From == a.To && b.Sent > int64(op.Call)+waited/2
		}) {
			return
		}
		reply := a.Short
		a.Short = tr.T("%s after %s", a.Short, tr.Span(waited))
		a.Label = a.Short + " (" + clipMiddle(asks(op.Request.Call), nameMost) + ")"
		if op.Outcome == client.Indeterminate && op.Response == nil {
			a.Short = tr.T("%s for an older %s, sent %s ago", reply, api.RowOf(op.Request.Call).Name, tr.Span(waited))
			a.Label = a.Short
		}
	}
	for _, c := range w.Callers() {
		open := c.Open()
		for i := range open {
			rename(&open[i])
		}
	}
	history := w.Observer().History()
	for i := history.Len() - 1; i >= max(history.First(), history.Len()-searched) && len(d.replies) > 0; i-- {
		rename(history.Ref(i))
	}
}
