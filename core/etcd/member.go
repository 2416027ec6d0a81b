package etcd

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Member is a machine with a disk, on which at most one etcd process runs. The zero Member is not usable; see New.
//
// Invariant: process is nil exactly while none runs; a crash takes it, and leaves storage.
type Member struct {
	self    processIdentity
	storage storage
	process *process
}

// turn begins an input.
func (m *Member) turn(now sim.Time, out *Output) turn {
	p := m.process
	return turn{now: now, out: out, self: &m.self, storage: &m.storage, loop: &p.loop, applier: &p.applier,
		calls: &p.server.requests.calls}
}

// reap takes away a process that has ended in an input.
func (m *Member) reap() {
	if m.process.ended {
		m.process = nil
	}
}

// input hands the process something that has arrived. It is lost where none runs; one that is stopped keeps it.
func (m *Member) input(now sim.Time, in *input, out *Output) {
	switch p := m.process; {
	case p == nil:
	case p.paused:
		in.since = now
		p.inbox = append(p.inbox, in.kept())
	default:
		t := m.turn(now, out)
		p.take(&t, in)
		m.reap()
	}
}

// Clone returns an independent copy. What is immutable (entries, messages, requests) is shared.
func (m *Member) Clone() *Member {
	c := &Member{self: m.self, storage: m.storage.clone()}
	c.self.twins = nil
	if m.process != nil {
		c.process = m.process.clone()
	}
	return c
}

// Fold goes on with a digest of the member's state: of its log, its store and its watchers by digests that they keep,
// of what is under way by numbers. What it counts for Prometheus is not in it.
func (m *Member) Fold(h uint64) uint64 {
	h = rng.Fold(m.storage.fold(h), uint64(m.self.incarnation), uint64(m.self.startedAt))
	if m.process == nil {
		return h
	}
	return m.process.fold(h)
}

// Start runs the process: the store is what the backend holds, Raft starts as a follower with the term, vote and log
// that were synced, and committed entries that the backend lacks are applied again (etcdserver/bootstrap.go).
func (m *Member) Start(now sim.Time, out *Output) { m.StartAs(now, &Initial{}, out) }

// StartAs is the first Start of a member whose directory was preloaded with the same state.
func (m *Member) StartAs(now sim.Time, start *Initial, out *Output) {
	m.self.incarnation++
	m.self.id, m.self.startedAt = m.storage.self, now
	m.process = new(process)
	t := m.turn(now, out)
	m.process.start(&t, start)
	m.reap()
}

// Crash stops the process as kill -9 and a power cut do: memory and what was not synced are gone, all of it or, if
// torn, half. The operating system closes the connections: clients learn of that from the network (core/world); members
// that wait for an answer get an error here.
func (m *Member) Crash(torn bool, out *Output) {
	if m.process == nil {
		m.storage.crash(torn, "", 0, out)
		return
	}
	t := m.turn(0, out)
	m.process.end(&t, torn, "")
	m.reap()
}

// SetDisk changes the disk's faults. A stalled fsync begins when the disk works again.
func (m *Member) SetDisk(now sim.Time, change func(*sim.Disk), out *Output) {
	change(&m.storage.disk)
	e := Event{Kind: DiskChanged, Text: m.storage.disk.Text()}
	if p := m.process; p != nil && p.loop.saving && p.loop.syncEnd == 0 {
		t := m.turn(now, out)
		e.Until = p.beginSync(&t)
	}
	out.event(e)
}

// NameDirectory sets the name by which error messages call the data directory.
func (m *Member) NameDirectory(name string) { m.self.dataDir = name }

// Disk returns the disk.
func (m *Member) Disk() *sim.Disk { return &m.storage.disk }

// Up reports whether the process runs, paused or not.
func (m *Member) Up() bool { return m.process != nil }

// Tick counts one interval of the process's ticker.
func (m *Member) Tick(now sim.Time, out *Output) {
	if m.process == nil || m.process.paused {
		return
	}
	t := m.turn(now, out)
	m.process.ticked(&t)
	m.reap()
}

// Receive takes a payload: a message from another member, a client's request or its message on a watch stream, or the
// leader's answer to a request that the member has passed on (api.ErrConnection if the connection failed). Links is
// what the member sees of the others at that instant.
func (m *Member) Receive(now sim.Time, p sim.Payload, links *Links, out *Output) {
	var in input
	switch p := p.(type) {
	case *PeerMessage:
		in = input{kind: inMessage, msg: &p.Message, database: p.Database}
	case *Request:
		in = input{kind: inRequest, req: p, links: links}
	case *Response:
		in = input{kind: inRelayed, resp: p}
	case *Refusal:
		in = input{kind: inRelayed, resp: &Response{ID: p.Request.ID, Err: api.ErrConnection}}
	case *ClientMessage:
		in = input{kind: inStream, client: p}
	}
	m.input(now, &in, out)
}

// Taken reports that a client has taken a message off a stream: there is room for another.
func (m *Member) Taken(now sim.Time, id watch.StreamID, out *Output) {
	m.input(now, &input{kind: inTaken, stream: id}, out)
}

// Signal takes a Preface, a Ping or a Cancel.
func (m *Member) Signal(now sim.Time, s *sim.Signal, out *Output) {
	m.input(now, &input{kind: inSignal, signal: s}, out)
}

// Reported reports that a snapshot reached its receiver, or did not. Incarnation is the sender's when it sent it.
func (m *Member) Reported(now sim.Time, incarnation uint32, to raft.ID, ok bool, out *Output) {
	if m.self.incarnation == incarnation {
		m.input(now, &input{kind: inReported, to: to, ok: ok}, out)
	}
}

// Unreachable reports that a message could not be delivered because nobody listens at the other end (rafthttp/peer.go).
// A leader then probes instead of streaming.
func (m *Member) Unreachable(now sim.Time, incarnation uint32, to raft.ID, out *Output) {
	if m.self.incarnation == incarnation {
		m.input(now, &input{kind: inUnreachable, to: to}, out)
	}
}

// Wake lets the member do what it asked to do at this instant. Links is what it sees of the others at that instant.
func (m *Member) Wake(now sim.Time, w sim.Wake, links *Links, out *Output) {
	if m.self.incarnation == w.Incarnation {
		m.input(now, &input{kind: inWake, wake: w, links: links}, out)
	}
}

// Campaign makes the member's election timer run out now.
func (m *Member) Campaign(now sim.Time, out *Output) error {
	t := m.turn(now, out)
	err := m.process.loop.node.Campaign()
	m.process.round(&t)
	m.reap()
	return err
}

// SwitchRules replaces Config.Off, without a restart.
func (m *Member) SwitchRules(off rule.Set) {
	cfg := *m.self.cfg
	cfg.Off = off
	m.Configure(&cfg)
	if m.Up() {
		m.Node().SwitchRules(m.self.raftConfig())
		m.Hub().SwitchRules(off)
	}
}

// Dismissed ends the process because the others refuse it as a removed member (rafthttp/stream.go, errMemberRemoved).
func (m *Member) Dismissed(out *Output) {
	if m.process != nil && !m.process.paused {
		t := m.turn(0, out)
		m.process.end(&t, false, whyRemoved)
		m.reap()
	}
}

// dismissalDelay is how often a member redials a peer, which is how it usually learns that it is refused
// (rafthttp/transport.go, DialRetryFrequency).
const dismissalDelay = 100 * sim.Millisecond

// RefusedByPeer reports that another member has refused a message because this one was removed. If a client has asked
// this very member for the removal, the process lasts long enough to apply it and to answer.
func (m *Member) RefusedByPeer(now sim.Time, out *Output) {
	if m.process == nil || !m.process.server.removesItself {
		m.Dismissed(out)
		return
	}
	t := m.turn(now, out)
	t.wake(now+dismissalDelay, WakeStop)
}

const whyRemoved = "the member has been permanently removed from the cluster"

// WasRemoved reports whether a process ended for that reason.
func WasRemoved(why string) bool { return why == whyRemoved }

// The endings of the errors with which a member exits when its data does not agree with the cluster's.
const (
	logLost      = "Was the raft log corrupted, truncated, or lost?"
	inconsistent = " found data inconsistency with peers"
)

// WasDamaged reports whether a process ended with one of those.
func WasDamaged(why string) bool {
	return strings.HasSuffix(why, logLost) || strings.HasSuffix(why, inconsistent)
}

// WasOutOfSpace reports whether a process ended because its disk was full.
func WasOutOfSpace(why string) bool { return strings.Contains(why, noSpace) }

// Pause stops the process as SIGSTOP does: the clock goes on, sockets fill, nothing is handled.
func (m *Member) Pause(out *Output) {
	m.process.paused = true
	out.event(Event{Kind: Paused, Rule: rule.PausedProcess})
}

// Resume lets a paused process go on. It finds one tick in its ticker, and what has arrived meanwhile.
func (m *Member) Resume(now sim.Time, out *Output) {
	p := m.process
	held := m.self.cfg.afterPause(now, p.inbox)
	p.paused, p.inbox = false, nil
	out.event(Event{Kind: Resumed, Rule: rule.PausedProcess, Count: len(held)})
	m.Tick(now, out)
	for i := range held {
		m.input(now, &held[i], out)
	}
}

// Paused reports whether the process is up but stopped.
func (m *Member) Paused() bool { return m.process != nil && m.process.paused }

// Leads reports whether the member believes to lead.
func (m *Member) Leads() bool { return m.process != nil && m.process.loop.holdsOffice() }

// Incarnation counts the starts of the process.
func (m *Member) Incarnation() uint32 { return m.self.incarnation }

// Node returns the member's Raft state, nil while it is down. It is for looking, not for touching.
func (m *Member) Node() *raft.Node {
	if m.process == nil {
		return nil
	}
	return m.process.loop.node
}

// Syncing returns when the running fsync ends; false if none runs.
func (m *Member) Syncing() (until sim.Time, ok bool) {
	if m.process == nil {
		return 0, false
	}
	return m.process.loop.syncEnd, m.process.loop.saving
}

// Pending returns how many proposals of clients wait for a leader. A member's own, such as that of its name, are nobody
// else's business.
func (m *Member) Pending() (n int) {
	if m.process == nil {
		return 0
	}
	for _, r := range m.process.server.requests.pending {
		if r.Client != 0 {
			n++
		}
	}
	return n
}

// Applied returns the last index that the store holds.
func (m *Member) Applied() raft.Index {
	if m.process == nil {
		return m.storage.backend.index
	}
	return m.process.applier.applied
}

// Store returns the member's applied state, nil while it is down. It is not to be changed.
func (m *Member) Store() *mvcc.Store {
	if m.process == nil {
		return nil
	}
	return m.process.applier.store
}

// Lessor returns the member's leases; nil while it is down. It is for looking.
func (m *Member) Lessor() *lease.Lessor {
	if m.process == nil {
		return nil
	}
	return &m.process.applier.lessor
}

// Hub returns the member's watchers, nil while it is down. It is for looking.
func (m *Member) Hub() *watch.Hub {
	if m.process == nil {
		return nil
	}
	return m.process.streams.hub
}

// Serving reports whether the process listens to clients.
func (m *Member) Serving() bool { return m.process != nil && m.process.server.publish.serving() }

// Mistakes returns why the member refuses a message of another one, in etcd's words: it may be meant for a member that
// was here before, or come from another cluster (rafthttp/http.go). A nil message is not refused.
func (m *Member) Mistakes(msg *PeerMessage) string {
	switch {
	case msg == nil:
	case msg.Cluster != m.ClusterID():
		return "cluster ID mismatch"
	case msg.To != m.ID():
		return "cannot process message to mismatch member"
	}
	return ""
}
