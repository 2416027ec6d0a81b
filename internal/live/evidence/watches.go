package evidence

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/core/world"
)

// watches finds changes that a program has asked to be told about, and has missed.
//
// A watch that ends with an error waits for a successor: the next watch of its client that covers the same keys.
// Whatever changes between the two is a gap, unless the program reads those keys. A watch that the program cancels
// itself is forgotten, because nothing says that it still cares.
type watches struct {
	open         map[watchID]*openWatch
	needsLeader  map[uint64]bool // the streams that were opened with require-leader
	broken       []brokenWatch
	gaps         []Suspicion // that the program may still close by reading
	staleEarlier []Suspicion // of watches that have caught up or ended since
	watched      []Watched   // the first few ranges
}

type watchID struct {
	client sim.Host
	id     int64
}

type openWatch struct {
	client.Watch
	created   uint64     // the record
	next      int64      // the first revision that it has not been told about
	clearUpTo int64      // it is known to have missed nothing up to this revision
	stale     *Suspicion // while it is
	stalledIn *Effects   // in which it was last counted
}

type brokenWatch struct {
	Suspicion
	request watch.Request
	next    int64

	// twinnedAt is when another watch on the same keys was reopened, or 0. This one may follow, or the program may now
	// make do with one.
	twinnedAt sim.Time
}

const (
	// staleAfter is how long a change may stay hidden on a member that is cut off. With require-leader, etcd would
	// have ended the watch by then.
	staleAfter = 5 * sim.Second

	// relistWithin is the quiet spell in which a program that has reopened a watch can still read what it has missed.
	relistWithin = 5 * sim.Second

	maxBroken = 1000
)

func newWatches() watches {
	return watches{open: map[watchID]*openWatch{}, needsLeader: map[uint64]bool{}}
}

func (ws *watches) onRPC(rpc script.RPC) {
	switch {
	case rpc.Method == api.MethodWatch.Row().RPC && rpc.RequireLeader:
		ws.needsLeader[rpc.ID] = true
	case rpc.Method == script.RPCCancel:
		delete(ws.needsLeader, rpc.ID)
	}
}

func (c *Collector) onWatch(r *journal.Record) {
	e := r.Client
	id := watchID{r.Where, e.Watch.ID}
	w := c.watches.open[id]
	switch {
	case e.Kind == client.WatchCalled:
		c.requests++
		c.usage[r.Where.Number()-1].Requests++
	case e.Kind == client.WatchCreated:
		w = &openWatch{Watch: e.Watch, created: r.Seq, next: cmp.Or(e.Watch.Request.Start, e.Watch.Next)}
		c.watches.open[id] = w
		c.succeed(r.Where, w)
		c.noteWatched(r.Where, w)
	case e.Kind == client.WatchReceived && w != nil:
		w.next = max(w.next, e.Watch.Next)
	case e.Kind == client.WatchEnded:
		c.onWatchEnded(r, w)
		delete(c.watches.open, id)
	}
}

// onWatchEnded takes a nil watch if the member has never confirmed it.
func (c *Collector) onWatchEnded(r *journal.Record, w *openWatch) {
	err := r.Client.Text
	if w != nil {
		c.watches.retire(w)
	}
	if err == "" {
		return
	}

	switch effects := c.faults.effectsOfError(r.At, r.Where, err); {
	case effects == nil:
	case r.Client.Watch.Purpose.Local: // To the program, it is a request to the Lock or Election service.
		effects.Failed = append(effects.Failed, r.Seq)
		effects.Error = cmp.Or(effects.Error, err)
	default:
		effects.Broken = append(effects.Broken, r.Seq)
		effects.WatchError = cmp.Or(effects.WatchError, err)
	}
	if w == nil || c.isQueueing(r.Where, w) || len(c.watches.broken) == maxBroken {
		return
	}
	s := Suspicion{Client: r.Where, At: r.At, Key: w.Request.Key, End: w.Request.End, Record: r.Seq, Error: err}
	c.watches.broken = append(c.watches.broken, brokenWatch{Suspicion: s, request: w.Request, next: w.next})
}

// isQueueing reports whether a watch belongs to a lock or an election, whose library looks after it.
func (c *Collector) isQueueing(by sim.Host, w *openWatch) bool {
	return w.Purpose.Local || w.Request.End == "" && c.locks.isRivalsKey(by, w.Request.Key)
}

// succeed lets a new watch take over from those that have broken.
func (c *Collector) succeed(by sim.Host, w *openWatch) {
	keys := keyRange{w.Request.Key, w.Request.End}
	twin := c.watches.twinOf(by, keys, w.next)

	var waiting []brokenWatch
	for i, b := range c.watches.broken {
		own := keyRange{b.Key, b.End}
		if b.Client == by && own == keys {
			b.twinnedAt = w.Since
		}
		if i != twin && (b.Client != by || own == keys || !keys.contains(own)) {
			waiting = append(waiting, b)
			continue
		}
		gap := b.Suspicion
		gap.Kind, gap.Resumed, gap.Until = WatchGap, w.next, w.Since
		gap.Missed = c.history.unread(by, &b.request, b.next, w.next)
		if len(gap.Missed) > 0 && len(c.watches.gaps) < maxBroken {
			c.watches.gaps = append(c.watches.gaps, gap)
		}
	}
	c.watches.broken = waiting
}

// twinOf returns the index of the broken watch on the same keys that a new one continues, or -1. Of several, that is
// the one that it fits best, so that two watches that resume correctly are not taken for each other.
func (ws *watches) twinOf(by sim.Host, keys keyRange, start int64) int {
	misfit := func(b brokenWatch) int64 {
		if b.next >= start {
			return b.next - start
		}
		return math.MaxInt32 + start - b.next
	}
	best := -1
	for i, b := range ws.broken {
		isTwin := b.Client == by && keyRange{b.Key, b.End} == keys
		if isTwin && (best < 0 || misfit(b) < misfit(ws.broken[best])) {
			best = i
		}
	}
	return best
}

func (c *Collector) reviewWatches(w *world.World) {
	c.reviewGaps(w.Now())
	c.watches.broken = slices.DeleteFunc(c.watches.broken, func(b brokenWatch) bool {
		return b.twinnedAt != 0 && c.faults.quietSince(b.twinnedAt, w.Now()) >= relistWithin
	})
	if f := c.faults.latest(); f != nil && !f.isRecovered {
		byCreation := func(a, b watchID) int { return cmp.Compare(c.watches.open[a].created, c.watches.open[b].created) }
		for _, id := range slices.SortedFunc(maps.Keys(c.watches.open), byCreation) {
			c.reviewLag(w, id.client, c.watches.open[id])
		}
	}
}

func (c *Collector) reviewGaps(now sim.Time) {
	var open []Suspicion
	for _, gap := range c.watches.gaps {
		gap.Missed = slices.DeleteFunc(gap.Missed, func(missed Change) bool { return c.history.hasRead(gap.Client, missed) })
		switch {
		case len(gap.Missed) == 0:
		case c.faults.quietSince(gap.Until, now) < relistWithin:
			open = append(open, gap)
		default:
			gap.Until = now
			c.raise(gap)
		}
	}
	c.watches.gaps = open
}

// reviewLag looks at how far a watch is behind during a fault.
func (c *Collector) reviewLag(w *world.World, by sim.Host, x *openWatch) {
	// A quiet watch may have had no event for a very long time, and the history since then has to be read only once.
	from := max(x.next, x.clearUpTo+1, c.faults.latest().revision+1)
	missed := c.history.unread(by, &x.Request, from, math.MaxInt64)
	var lag sim.Time
	if len(missed) > 0 {
		lag = w.Now() - max(missed[0].At, x.Since)
	} else {
		x.clearUpTo = c.history.revision
	}
	if lag >= Slow && !x.Purpose.Local {
		if effects := c.faults.latest().effectsOn(by); effects != x.stalledIn {
			x.stalledIn = effects
			effects.Stalled = append(effects.Stalled, x.created)
		}
	}

	isGuarded := c.watches.needsLeader[x.Purpose.Ref]
	if lag < staleAfter || isGuarded || c.isQueueing(by, x) || !isStranded(w, by, x.Endpoint) {
		c.watches.retire(x)
		return
	}
	x.stale = &Suspicion{Kind: StaleWatch, Client: by, At: w.Now() - lag, Key: x.Request.Key, End: x.Request.End,
		Record: x.created, Member: x.Endpoint, Missed: missed, Until: w.Now()}
}

// isStranded reports whether a member is cut off from the leader, knows that it has none, and could tell a client so.
func isStranded(w *world.World, client, member sim.Host) bool {
	m := w.Members()[member.Number()-1]
	leader := sim.Member(slices.Index(w.Members(), w.Leader()) + 1)
	isCut := func(a, b sim.Host) bool { return w.Network().Cut(a, b) || w.Network().Cut(b, a) }
	if w.Leader() == nil || !m.Up() || m.Paused() {
		return false
	}
	return m.Node().Lead() == raft.None && isCut(leader, member) && !isCut(client, member)
}

// retire ends a watch's stale spell, if it has one.
func (ws *watches) retire(w *openWatch) {
	if w.stale != nil {
		ws.staleEarlier = merged(ws.staleEarlier, []Suspicion{*w.stale})
		w.stale = nil
	}
}

func (ws *watches) stale() []Suspicion {
	var current []Suspicion
	for _, w := range ws.open {
		if w.stale != nil {
			current = append(current, *w.stale)
		}
	}
	slices.SortFunc(current, byBeginning)
	return merged(slices.Clone(ws.staleEarlier), current)
}

func (ws *watches) losses(now sim.Time, h *history) (list []loss) {
	for _, b := range ws.broken {
		s := b.Suspicion
		s.Kind, s.Until = LostWatch, now
		s.Missed = h.unread(s.Client, &b.request, b.next, math.MaxInt64)

		// A program that has gone over to polling has not read the latest changes yet.
		if b.twinnedAt == 0 && len(s.Missed) > 0 && now-s.Missed[0].At >= relistWithin {
			list = append(list, loss{s, Recovery})
		}
	}
	return list
}

func (c *Collector) noteWatched(by sim.Host, w *openWatch) {
	const maxWatched = 20
	keys := Watched{by, w.Request.Key, w.Request.End}
	if len(c.watches.watched) < maxWatched && !slices.Contains(c.watches.watched, keys) && !c.isQueueing(by, w) {
		c.watches.watched = append(c.watches.watched, keys)
	}
}

// idle returns the watched ranges in which nothing has changed since an instant.
func (ws *watches) idle(since sim.Time, h *history) (list []Watched) {
	if h.isTruncated {
		return nil
	}
	for _, w := range ws.watched {
		isAmong := func(c Change) bool { return c.At >= since && keyRange{w.Key, w.End}.has(c.Key) }
		if !slices.ContainsFunc(h.changes, isAmong) {
			list = append(list, w)
		}
	}
	return list
}
