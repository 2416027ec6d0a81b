package observer

import (
	"github.com/etcdscope/etcdscope/core/chunk"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
)

// history is the operations that have an outcome, in the order in which they got it. The oldest go when there are too
// many.
type history struct {
	chunk.List[client.Operation]
	outcomes [client.Outcomes]int // of all, those that were dropped included
	reported [client.Outcomes]int // the same, by Operation.Reported
	byClient [sim.MaxClients][client.Outcomes]int
	recent   []client.Operation // of a keyframe: the newest, which the list holds no more
	newest   [sim.Hosts]place   // by client, of what somebody has asked for
	written  int64              // the revision of the last answered write that a person gave
}

// place is where the operation with an ID is; ID 0: nowhere.
type place struct {
	id uint64
	at int
}

func (h *history) clone() history {
	c := *h
	c.List = h.List.Clone()
	return c
}

func (h *history) add(op *client.Operation, keep int) {
	if p := &h.newest[op.Request.Client]; op.Request.ID > p.id && !op.Purpose.Routine() {
		*p = place{op.Request.ID, h.Len()}
	}
	if (op.Purpose.Task != 0 || op.Purpose.External) && op.Outcome == client.Acknowledged && op.Request.Changes() {
		h.written = op.Response.Header.Revision
	}
	h.Append(*op)
	h.cut(keep)
	h.outcomes[op.Outcome]++
	h.reported[op.Reported()]++
	if c := op.Request.Client; c.IsClient() && !op.Purpose.Routine() {
		h.byClient[c.Number()-1][op.Outcome]++
	}
}

// Reported counts the operations that have ended, by the outcome that is shown to people.
func (o *Observer) Reported() [client.Outcomes]int { return o.history.reported }

// OutcomesOf counts the operations of a client that have an outcome and are not a matter of routine.
func (o *Observer) OutcomesOf(h sim.Host) [client.Outcomes]int {
	return o.history.byClient[h.Number()-1]
}

// NewestOf returns the newest operation of a client that has an outcome and is not a matter of routine; nil if there is
// none.
func (o *Observer) NewestOf(h sim.Host) *client.Operation {
	if p := o.history.newest[h]; p.id != 0 && p.at >= o.history.First() {
		return o.history.Ref(p.at)
	}
	return nil
}

// Written returns the revision of the last answered write that a person gave: loads have no task, API servers neither.
func (o *Observer) Written() int64 { return o.history.written }

// cut drops the oldest if there are more than are to be kept.
func (h *history) cut(keep int) {
	if h.Len()-h.First() > keep {
		h.DropFront(h.Len() - keep)
	}
}

// packedHistory is how many operations with an outcome a keyframe keeps, and how many latencies; what comes behind it
// is computed before anything is shown.
const packedHistory = 16

func (h *history) pack() { h.recent = h.Take(packedHistory) }

// unpack puts back what pack took.
func (h *history) unpack() {
	h.Give(h.recent)
	h.recent = nil
}

// retention says how much is kept that is only looked at.
type retention struct{ answers, breakdowns int }

// What is kept unless memory is short: more operations with an outcome than are ever shown, or checked for
// linearizability in the page.
const (
	keepAnswers    = 1 << 15
	keepBreakdowns = 1 << 14
)

// Thin halves what is kept only to be looked at, now and from now on.
func (o *Observer) Thin() {
	o.keep = retention{o.keep.answers / 2, o.keep.breakdowns / 2}
	o.history.cut(o.keep.answers)
	o.monitor.Latency().Keep(o.keep.breakdowns)
}

// KeepAs keeps from now on as much as another observer.
func (o *Observer) KeepAs(other *Observer) { o.keep = other.keep }

// Unify lets the judges hold once what they know of several members. It is for before a copy is packed.
func (o *Observer) Unify() { o.judges.Safety.Unify() }

// Pack leaves out of a copy what can be made anew, for a keyframe: Unpack does so, in a clone that is to go on.
func (o *Observer) Pack() {
	o.monitor.Pack(packedHistory)
	o.judges.Safety.Borrow()
	o.history.pack()
}

// Unpack makes a copy that was packed whole again.
func (o *Observer) Unpack() {
	o.monitor.Unpack()
	o.history.unpack()
}
