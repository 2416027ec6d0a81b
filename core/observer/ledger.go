package observer

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A client knows only whether it got a response. The ledger also knows what the cluster did with the request, so it can
// tell a write that timed out and was saved from one that timed out and was discarded. It outlives the journal's
// records, and is not part of a run's hash.

// The ledger's limits. It is copied with every clone of a world.
const (
	maxRequests  = 16
	maxIncidents = 16
)

// Experiment is a stretch of commands that belong together. It begins with a command that is given while nothing is
// wrong, so a fault, the writes during it and its repair are one experiment.
type Experiment struct {
	Began   sim.Time
	Acted   sim.Time // when its latest command was given
	Faulted bool     // something was wrong when one of its commands was given
	Rewound bool     // a cluster was restored, or a member started without data that it had written
}

// Request is a request of the user or of a real program, or a write for kubectl, and what the cluster did with it.
type Request struct {
	Operation client.Operation
	Record    uint64 // of the latest step that it took

	// The rest is known only for a write.
	Logged    sim.Set // the members that have had it in their logs
	Obscured  bool    // Logged may lack a member, because one crashed in the turn in which it appended entries
	Applied   bool
	Index     raft.Index // of its latest entry
	Term      raft.Term
	Revision  int64    // of the store once it was applied
	Changed   bool     // applying it made a new revision
	Refusal   string   // the error with which the store refused it
	Repeated  bool     // a leader has appended it more than once
	Elsewhere sim.Host // a member of another cluster that has applied it; the fields above know nothing of that
	Discarded uint64   // the record at which a member first removed it from its log, or 0
}

// Incident is something that happened to a lease, a lock, a watch or a process.
type Incident struct {
	At     sim.Time
	Record uint64
	Kind   IncidentKind
	Host   sim.Host        // the client or the member; 0 for a lease
	Key    string          // of the lock, of the watch, or the first one attached to the lease
	Err    string          // that ended the watch or the process
	Task   client.TaskKind // tells a lock from an election

	Lease lease.ID
	TTL   int64
	Keys  int // how many were attached
}

// Repeats reports whether the same has happened at another time.
func (i *Incident) Repeats(other Incident) bool {
	other.At, other.Record = i.At, i.Record
	return *i == other
}

// IncidentKind says what an Incident is about.
type IncidentKind uint8

// The kinds of incident.
const (
	LeaseExpired IncidentKind = iota // the leader has proposed to revoke it
	LockHeld                         // or an election was won
	WatchCanceled
	ProcessEnded // by itself, or it failed to start
	LockQueued   // behind the contender with the incident's key
	LockReleased // by its holder, or by a contender that was still waiting
)

type ledger struct {
	experiment Experiment
	requests   []Request
	incidents  []Incident // never written in place
	stalls     []stall    // likewise
	exits      []Incident // likewise; the latest ProcessEnded of each member that has not run since

	skipsExternal bool
}

// SkipRealRequests leaves real programs' requests out of the ledger. Only the page reads it, and that has its own
// replay, so a world that serves them can save the time.
func (o *Observer) SkipRealRequests() { o.ledger.skipsExternal = true }

// Experiment returns the experiment that is under way.
func (o *Observer) Experiment() Experiment { return o.ledger.experiment }

// Requests returns the latest requests, oldest first. They are valid until the world goes on.
func (o *Observer) Requests() []Request { return o.ledger.requests }

// Incidents returns the latest incidents, oldest first.
func (o *Observer) Incidents() []Incident { return o.ledger.incidents }

// Exit returns how a member has exited by itself or failed to start, unless it has run since.
func (o *Observer) Exit(h sim.Host) (exit Incident, found bool) {
	i := slices.IndexFunc(o.ledger.exits, func(x Incident) bool { return x.Host == h })
	if i < 0 {
		return Incident{}, false
	}
	return o.ledger.exits[i], true
}

// Acted is shown when the user has given a command, with the state of the run just before it.
func (o *Observer) Acted(now sim.Time, faulted, undecided bool) {
	e := &o.ledger.experiment
	if !faulted && !undecided && now > e.Acted {
		*e = Experiment{Began: now}
	}
	e.Acted = now
	e.Faulted = e.Faulted || faulted
}

func (l *ledger) clone() ledger {
	c := *l
	c.requests = slices.Clone(l.requests)
	return c
}

func (l *ledger) find(id uint64) *Request {
	// IDs grow, so the requests of a load, which are not kept, are turned away at once.
	for i := len(l.requests) - 1; i >= 0 && l.requests[i].Operation.Request.ID >= id; i-- {
		if l.requests[i].Operation.Request.ID == id {
			return &l.requests[i]
		}
	}
	return nil
}

func (l *ledger) clientEvent(at *Moment, h sim.Host, e *client.Event) {
	op, record := &e.Operation, at.Next-1
	switch e.Kind {
	case client.Called:
		isOwn := op.Purpose.Task != 0 || op.Purpose.External && !l.skipsExternal
		isKubectlsWrite := op.Purpose.Kubectl && op.Request.Changes()
		if isKubectlsWrite || isOwn && op.Request.Load == 0 && !op.Purpose.Routine() {
			l.add(Request{Operation: *op, Record: record})
		}
	case client.Returned:
		if r := l.find(op.Request.ID); r != nil {
			r.Operation = *op
			r.Record = record
		}
	case client.Held:
		l.note(Incident{At: at.Now, Record: record, Kind: LockHeld, Host: h, Key: e.Text, Task: e.TaskKind})
	case client.Queued:
		l.note(Incident{At: at.Now, Record: record, Kind: LockQueued, Host: h, Key: e.Text, Task: e.TaskKind})
	case client.Released:
		l.note(Incident{At: at.Now, Record: record, Kind: LockReleased, Host: h, Key: e.Text, Task: e.TaskKind})
	case client.WatchEnded:
		if h.IsClient() && e.Watch.Err != "" && e.Watch.ID > 0 {
			l.note(Incident{At: at.Now, Record: record, Kind: WatchCanceled, Host: h, Key: e.Watch.Request.Key,
				Err: e.Watch.Err})
		}
	}
}

// add makes room by forgetting the least interesting request: a read, then a write that simply succeeded.
func (l *ledger) add(r Request) {
	if len(l.requests) == maxRequests {
		least := 0
		for i := range l.requests {
			if l.requests[i].interest() < l.requests[least].interest() {
				least = i
			}
		}
		l.requests = slices.Delete(l.requests, least, least+1)
	}
	l.requests = append(l.requests, r)
}

func (r *Request) interest() int {
	switch {
	case !r.Operation.Request.Changes():
		return 0
	case r.Operation.Outcome == client.Acknowledged:
		return 1
	}
	return 2
}

func (l *ledger) note(incident Incident) {
	kept := l.incidents[max(0, len(l.incidents)+1-maxIncidents):]
	l.incidents = append(slices.Clip(kept), incident)
}

func (l *ledger) memberEvent(at *Moment, h sim.Host, e *etcd.Event, record uint64) {
	if exit, hasExited := l.processEvent(at, h, e, record); hasExited {
		l.note(exit)
	}
	switch {
	case e.Kind == etcd.Applied:
		l.applied(e, record)
	case e.Kind == etcd.LeaseExpired:
		l.expired(at, at.member(h), lease.ID(e.Request), record)
	case e.Kind == etcd.RaftEvent && (e.Raft.Kind == raft.ProposalAppended || e.Raft.Kind == raft.Appended):
		l.logged(at.member(h), h, &e.Raft)
	case e.Kind == etcd.RaftEvent && e.Raft.Kind == raft.Truncated:
		l.truncated(h, &e.Raft, record)
	}
}

// processEvent keeps track of which members have exited by themselves, and returns the exit if an event is one.
func (l *ledger) processEvent(at *Moment, h sim.Host, e *etcd.Event, record uint64) (exit Incident, hasExited bool) {
	switch {
	case e.Kind == etcd.NotStarted, e.Kind == etcd.Crashed && e.Text != "" && !etcd.WasStopped(e.Text):
		exit = Incident{At: at.Now, Record: record, Kind: ProcessEnded, Host: h, Err: e.Text}
		l.exits = append(l.exitsWithout(h), exit)
		return exit, true
	case e.Kind == etcd.Started:
		l.exits = l.exitsWithout(h)
	}
	return Incident{}, false
}

func (l *ledger) exitsWithout(h sim.Host) []Incident {
	return slices.DeleteFunc(slices.Clone(l.exits), func(x Incident) bool { return x.Host == h })
}

func (l *ledger) applied(e *etcd.Event, record uint64) {
	r := l.find(e.Request)
	if r == nil || r.Applied {
		return
	}
	r.Applied = true
	r.Index = e.Index
	r.Revision = e.Revision
	r.Changed = e.Rule == rule.RevisionPerWrite
	r.Refusal = e.Text
	r.Record = record
}

// outsiderEvent is memberEvent for a member that is not in the cluster that the run follows.
func (l *ledger) outsiderEvent(at *Moment, h sim.Host, e *etcd.Event, record uint64) {
	l.processEvent(at, h, e, record)
	if e.Kind != etcd.Applied || e.Rule != rule.RevisionPerWrite {
		return
	}
	if r := l.find(e.Request); r != nil && r.Elsewhere == 0 {
		r.Elsewhere = h
	}
}

// logged notes which of the open writes are among the entries that a member has appended.
func (l *ledger) logged(m *etcd.Member, h sim.Host, e *raft.Event) {
	isOpen := func(r Request) bool {
		return !r.Applied && r.Operation.Call >= l.experiment.Began && r.Operation.Request.Changes()
	}
	if !slices.ContainsFunc(l.requests, isOpen) {
		return
	}
	if !m.Up() {
		for i := range l.requests {
			r := &l.requests[i]
			r.Obscured = r.Obscured || isOpen(*r)
		}
		return
	}

	for i := e.Index; i <= e.Last; i++ {
		entry, _ := m.Node().EntryAt(i)
		if entry.Type != raft.EntryNormal {
			continue
		}
		r := l.find(api.RequestOf(entry.Data))
		if r == nil || r.Applied {
			continue
		}
		r.Logged |= h.Bit()
		// A leader whose disk is full crashes in the turn of its append, so a follower may be the first to show it.
		if e.Kind == raft.ProposalAppended || r.Index == 0 {
			r.Repeated = r.Index != 0
			r.Index = i
			r.Term = entry.Term
		}
	}
}

func (l *ledger) truncated(h sim.Host, e *raft.Event, record uint64) {
	for i := range l.requests {
		r := &l.requests[i]
		isAmong := r.Logged&h.Bit() != 0 && e.Index <= r.Index && r.Index <= e.Last
		if isAmong && !r.Applied && r.Discarded == 0 {
			r.Discarded = record
		}
	}
}

// expired notes a lease once, although a leader that cannot commit the revocation proposes it again and again.
func (l *ledger) expired(at *Moment, leader *etcd.Member, id lease.ID, record uint64) {
	isNoted := slices.ContainsFunc(l.incidents, func(i Incident) bool {
		return i.Kind == LeaseExpired && i.Lease == id && i.At >= l.experiment.Began
	})
	if isNoted || !leader.Up() {
		return
	}

	granted, _ := leader.Lessor().Lookup(id)
	keys := leader.Lessor().Keys(id)
	incident := Incident{At: at.Now, Record: record, Kind: LeaseExpired, Lease: id, TTL: granted.TTL, Keys: len(keys)}
	if len(keys) > 0 {
		incident.Key = keys[0]
	}
	l.note(incident)
}
