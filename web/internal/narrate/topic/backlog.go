package topic

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Backlog is the writes that have waited unusually long, or have recently timed out. They are in neither the store nor
// the latency metrics, so a view has to account for them.
type Backlog struct {
	Members  say.Hosts // that have an overdue write
	Waiting  int       // all the writes that wait for those
	TimedOut say.Hosts // the members that have left a load's write without a reply
	Numbered bool      // a load numbers its values, so some seem to be missing
}

// BacklogOf returns the backlog of the moment that a world shows.
func BacklogOf(w *world.World) (b Backlog) {
	const long, recent, searched = 100 * sim.Millisecond, 10 * sim.Second, 2000
	var served [sim.Hosts]sim.Time // when the newest write that a member has acknowledged was sent
	history := w.Observer().History()
	for i := history.Len() - 1; i >= max(history.First(), history.Len()-searched); i-- {
		op := history.Ref(i)
		if op.Return <= w.Now()-recent {
			break
		}
		switch {
		case !op.Request.Changes() || op.Endpoint == 0:
		case op.Outcome == client.Acknowledged:
			served[op.Endpoint] = max(served[op.Endpoint], op.Call)
		case op.Outcome == client.Indeterminate && op.Request.Load != 0:
			b.TimedOut = b.TimedOut.With(op.Endpoint)
		}
	}

	var waiting [sim.Hosts]int
	var stuck say.Hosts
	overdue := w.Now() - max(long, 40*readings.Median(w.Preset().Fsync))
	for _, c := range w.Clients() {
		open := c.Open()
		for i := range open {
			op := &open[i]
			if !op.Request.Changes() || op.Endpoint == 0 {
				continue
			}
			waiting[op.Endpoint]++
			if op.Call < overdue {
				b.Members = b.Members.With(op.Endpoint)
			}
			if served[op.Endpoint] < op.Call && op.Call < overdue {
				stuck = stuck.With(op.Endpoint)
			}
		}
	}
	if stuck != 0 { // The others have only lost writes in an election, and work again.
		b.Members = stuck
	}
	for _, h := range b.Members.All() {
		b.Waiting += waiting[h]
	}

	_, updater := readings.Background(w)
	b.Numbered = updater != 0
	return b
}

// IsEmpty reports whether there is nothing to account for.
func (b *Backlog) IsEmpty() bool { return b.Members|b.TimedOut == 0 }

func (b *Backlog) claim() claim.Claim {
	if b.Members != 0 {
		return claim.WritesOpen{To: sim.Set(b.Members), Count: b.Waiting}
	}
	return claim.WritesUnanswered{To: sim.Set(b.TimedOut)}
}

// Sentence describes the backlog, if there is one.
func (b *Backlog) Sentence() say.Sentence {
	switch {
	case b.IsEmpty():
		return say.Sentence{}
	case b.Members == 0:
		return say.That(b.claim(), "Some of the recent writes to %s got no reply.", b.TimedOut)
	}
	return say.Plural(b.claim(), b.Waiting, "%s write sent to %s is still waiting for a reply.",
		"%s writes sent to %s are still waiting for a reply.", say.Count(b.Waiting), b.Members)
}

// Gaps is Sentence for a view that lists the values of a key.
func (b *Backlog) Gaps() say.Sentence {
	if b.IsEmpty() || !b.Numbered {
		return b.Sentence()
	}
	return b.Sentence().And(say.That(b.claim(), "Values appear only once they are committed."))
}
