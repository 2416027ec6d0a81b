package timeline

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// recording plays a run again and looks at it after every turn. The journal has events, but not the states between.
type recording struct {
	world    *world.World
	tape     []world.Timed
	origin   sim.Time
	read     uint64 // the first journal record that has not been read
	full     bool   // it has stopped early
	lanes    []lane
	requests []request
	arrows   []arrow
	hops     []hop
	discard  mark        // when a member first dropped entries that conflict with the leader's
	lease    lease.Lease // the first that was granted
	holder   sim.Host    // the client that asked for it
	leased   bool        // it has had keys
}

// A recording stops at any of these limits.
const (
	turnsMost    = 500_000
	spansMost    = 300 // in a lane
	requestsMost = 24
)

type lane struct {
	subject
	spans []span
	lock  state // what a client believes

	marks         []mark
	first         *etcd.LogLine // that is marked
	linesRead     int
	defragmenting bool
}

// span is a state that lasts until the next span begins.
type span struct {
	from sim.Time
	state
}

type state struct {
	phase  phase
	text   string // a value, a lock's key, an isolated member, or the links that are cut
	next   string // the value that supersedes it, or the members that an isolated one can't reach
	number int64  // a term, a value's revision, a delay, a backlog, or when a lease or an fsync ends
}

type phase uint8

const (
	nothing phase = iota
	down
	paused
	following
	learning
	leaderless
	leading
	deposed // it believes that it leads, but it is cut off or another has been elected
	current
	superseded // current, but the log has a newer value that is not committed
	stale
	reverted // stale, although it once had a newer value
	deleted
	queued
	holding
	mistaken  // it believes that it holds a lock whose key is gone
	overslept // the same, while it is paused
	writable
	stopped
	cut
	isolated // the cut links are all those of one member
	alive
	ended
	delayed
	congested // all links are equally slow
	diskHealthy
	diskSlow
	slowSync
	diskStalled
	diskFull
	defragmenting
)

func record(head *world.World, origin sim.Time, lanes []lane) *recording {
	r := &recording{tape: slices.Clone(head.Commanded()), origin: origin, lanes: lanes, read: 1}
	r.world, _ = world.New(head.Config(), r.tape) // The run was made from the same configuration.
	return r
}

// leadsTo reports whether the recording is of the past of a world.
func (r *recording) leadsTo(head *world.World) bool {
	return r.world.Now() <= head.Now() && slices.EqualFunc(r.tape, head.Commanded(), func(a, b world.Timed) bool {
		return a.At == b.At && a.Command.String() == b.Command.String()
	})
}

func (r *recording) extend(to sim.Time) {
	for w, there := r.world, false; !there && !r.full && w.Broken() == nil; {
		there = w.Advance(to, 1)
		for j := w.Journal(); r.read < j.Next(); r.read++ {
			if x := j.At(r.read); x != nil && x.Kind == journal.AtClient {
				r.note(x.Where, x.Client)
			} else if x != nil {
				r.noteSymptoms(x)
				r.noteLeadership(x)
				r.noteCheck(x)
				r.noteHop(x)
			}
		}
		r.full = w.Turn() > turnsMost || len(r.requests) > requestsMost
		for i := range r.lanes {
			l := &r.lanes[i]
			l.enter(max(w.Now(), r.origin), r.stateOf(l))
			r.full = r.full || len(l.spans)+len(l.marks) > spansMost
		}
	}
}

func (l *lane) enter(at sim.Time, s state) {
	if n := len(l.spans); n > 0 && l.spans[n-1].from == at {
		l.spans = l.spans[:n-1]
	}
	if n := len(l.spans); n == 0 || l.spans[n-1].state != s {
		l.spans = append(l.spans, span{at, s})
	}
}

func (r *recording) note(host sim.Host, e *client.Event) {
	if e.Kind == client.Called || e.Kind == client.Returned {
		r.noteRequest(host, &e.Operation)
		return
	}
	lock, is := map[client.EventKind]phase{client.Queued: queued, client.Held: holding, client.Released: nothing}[e.Kind]
	for i := range r.lanes {
		if l := &r.lanes[i]; is && l.host == host {
			l.lock = state{phase: lock, text: e.Text}
		}
	}
}

func (r *recording) stateOf(l *lane) state {
	w := r.world
	switch l.kind {
	case keyLane:
		return r.valueAt(readings.Foremost(w), l.key)
	case clientLane:
		return r.clientState(l)
	case leaseLane:
		return r.leaseState()
	case heartbeatLane:
		return state{}
	case networkLane:
		return networkState(w)
	case writesLane:
		if w.Obstacle() == observer.NoObstacle {
			return state{phase: writable}
		}
		return state{phase: stopped}
	}
	if l.host.Number() > len(w.Members()) || !w.Appeared(l.host) {
		return state{}
	}
	m := w.Members()[l.host.Number()-1]
	switch l.kind {
	case copyLane:
		return withPending(l.withPast(r.valueAt(m, l.key)), m, l.key)
	case diskLane:
		return l.diskState(m)
	case backlogLane:
		return l.backlogState(m)
	case logLane:
		r.readLog(l)
	}
	return role(w, m)
}

func role(w *world.World, m *etcd.Member) state {
	switch {
	case !m.Up():
		return state{phase: down}
	case m.Paused():
		return state{phase: paused}
	case m == w.Leader() && !isCutOff(w, m):
		return state{phase: leading, number: int64(m.Node().Term())}
	case m.Leads():
		return state{phase: deposed}
	case m.Node().Lead() == raft.None:
		return state{phase: leaderless}
	case slices.Contains(m.Conf().Learners, m.ID()):
		return state{phase: learning}
	}
	return state{phase: following}
}

func (r *recording) clientState(l *lane) state {
	m, frozen := readings.Foremost(r.world), l.host.Number() <= len(r.world.Clients()) && r.world.Paused(l.host)
	switch lost := l.lock.phase == holding && m != nil && !m.Holds(l.lock.text); {
	case lost && frozen:
		return state{phase: overslept}
	case lost:
		return state{phase: mistaken}
	case frozen:
		return state{phase: paused}
	}
	return state{phase: l.lock.phase}
}

// leaseState reads the leader's timer, which is the only one that counts.
func (r *recording) leaseState() state {
	leader := r.world.Leader()
	if leader != nil && r.lease.ID == 0 && leader.Lessor().Len() > 0 {
		r.lease = leader.Lessor().Leases()[0]
	}
	m := readings.Foremost(r.world)
	if r.lease.ID == 0 || m == nil {
		return state{}
	}
	if _, exists := m.Lessor().Lookup(r.lease.ID); !exists {
		return state{phase: ended}
	}
	if len(m.Lessor().Keys(r.lease.ID)) > 0 {
		r.leased = true
	} else if r.leased { // Whether it expires no longer matters.
		return state{phase: ended}
	}
	if leader != nil {
		if l, exists := leader.Lessor().Lookup(r.lease.ID); exists && !l.Forever {
			return state{phase: alive, number: int64(l.Expiry)}
		}
	}
	return state{}
}
