package etcd

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/compact"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// process is what runs: everything that a crash takes. Its parts know only those below them: the loop and the applier
// nobody, streams and server these two, the process all. What one of them needs of another it finds in the turn; what
// is to be done above it, it returns.
type process struct {
	loop    loop
	applier applier
	server  server
	streams streams

	disk  diskCounters
	peers peerCounters

	incoming   []incoming
	compacting bool // a wake for the next batch of a compaction is under way

	shutdown      shutdown
	fastForwarded bool

	paused bool
	inbox  []input // what arrived while the process was paused
	ended  bool    // it crashed in the input under way
}

// inputKind and input are what reaches a process from outside, but for its ticks.
type inputKind uint8

const (
	inMessage inputKind = iota
	inRequest
	inWake
	inReported
	inUnreachable
	inStream
	inTaken
	inRelayed
	inRead // waits for the database only
	inSignal
)

type input struct {
	kind     inputKind
	msg      *raft.Message
	database *Database
	req      *Request
	since    sim.Time // when it came
	resp     *Response
	client   *ClientMessage
	signal   *sim.Signal
	stream   watch.StreamID // of which a message was taken
	links    *Links         // as the member sees the others at that instant; nil: it does not matter
	wake     sim.Wake
	to       raft.ID
	ok       bool
}

// kept returns the input as it can be kept for later: what the links are is as of now.
func (in *input) kept() input {
	c := *in
	if in.links != nil {
		links := *in.links
		c.links = &links
	}
	return c
}

func (p *process) clone() *process {
	c := *p
	c.loop, c.applier, c.server, c.streams = p.loop.clone(), p.applier.clone(), p.server.clone(), p.streams.clone()
	c.peers.peers = slices.Clone(p.peers.peers)
	c.incoming, c.inbox = slices.Clone(p.incoming), slices.Clone(p.inbox)
	return &c
}

func (p *process) fold(h uint64) uint64 {
	h = p.streams.fold(p.server.fold(p.applier.fold(p.loop.fold(h))))
	if s := p.shutdown; s.begun {
		h = rng.Fold(h, uint64(s.since), uint64(s.successor))
		h = rng.Optional(h, 0, rng.Bit(s.draining))
	}
	return rng.Fold(h, uint64(len(p.incoming)), rng.Bit(p.compacting), rng.Bit(p.paused), uint64(len(p.inbox)))
}

func (p *process) start(t *turn, initial *Initial) {
	stored := t.storage.wal.stored()
	entries := len(stored.Entries)
	if initial.ElectedBy != nil {
		stored = beforeElection(stored)
	}
	p.loop.tickedAt, p.server.handlers.at = t.now, never
	p.applier.load(t, &t.storage.backend.Database)
	p.streams = newStreams(t)
	p.server.compactor = compact.New(t.self.cfg.AutoCompaction, t.now, p.applier.store.Revision())
	p.applier.applied, p.loop.trimmed = t.storage.backend.index, t.storage.wal.snapshot.Index
	// A commit index alone is not synced: the backend may be ahead of it.
	stored.Applied = max(min(p.applier.applied, stored.HardState.Commit), stored.Snapshot.Index)
	stored.Conf = t.storage.backend.conf
	node, err := raft.New(t.self.raftConfig(), stored)
	if err != nil {
		panic(fmt.Sprintf("etcd: %v cannot start: %v", t.self.host, err))
	}
	p.loop.node = node
	t.logStart()
	t.out.event(Event{
		Kind: Started, Rule: rule.RestartFromDisk, Count: entries, Index: stored.Snapshot.Index + raft.Index(entries),
	})
	switch {
	case initial.ElectedBy != nil:
		p.replayTerm(t, initial)
	case initial.TimesOut:
		node.SetElectionTimer(node.RandomizedTimeout()-1, node.RandomizedTimeout())
	case len(stored.Conf.Voters) == 1:
		for range t.self.cfg.ElectionTicks - 1 { // etcd's fast-forward of a lone member: server.go, adjustTicks
			node.Tick()
		}
	}
	if t.self.cfg.Textbook {
		p.applier.cluster.assumePublished(t.self.cfg)
	} else {
		p.server.proposePublish(t)
	}
	p.armCompaction(t, t.now)
	p.round(t)
}

// end stops the process.
func (p *process) end(t *turn, torn bool, why string) {
	waiting := p.server.unanswered(t)
	for _, in := range p.inbox {
		if in.req != nil {
			waiting = append(waiting, in.req)
		}
	}
	for _, req := range waiting {
		if req.Client.IsMember() { // a client's connection breaks as a whole
			t.answer(req, &Response{ID: req.ID, Err: api.ErrConnection, Executed: true})
		}
	}
	t.logEnd(why)
	t.storage.crash(torn, why, p.loop.node.Commit(), t.out)
	p.ended = true
}

// take does what an input asks for.
func (p *process) take(t *turn, in *input) {
	switch in.kind {
	case inMessage:
		p.receive(t, in.msg, in.database)
	case inRequest:
		p.request(t, in)
	case inWake:
		p.wake(t, in.wake.Kind, in.links)
	case inReported:
		p.reported(t, in.to, in.ok)
	case inUnreachable:
		p.peers.peer(in.to).failures++
		p.loop.node.ReportUnreachable(in.to)
		p.round(t)
	case inTaken:
		p.streams.taken(t, in.stream)
	case inRelayed:
		if !p.server.checker.onHash(in.resp, p.applier.cluster.id) {
			p.server.relayed(t, in.resp)
			p.round(t)
		}
	case inStream, inSignal:
		switch {
		case !p.server.publish.serving():
			p.server.publish.backlog = append(p.server.publish.backlog, in.kept())
		case in.kind == inStream:
			p.serveStream(t, in)
		default:
			p.onSignal(t, in.signal)
		}
	}
}

// ticked counts an interval of the ticker, now or when the loop is free.
func (p *process) ticked(t *turn) {
	if p.loop.busy() {
		p.loop.tickLate = true
		if t.storage.disk.Delays() { // In etcd the backend has its own timer, which does not wait for the Raft loop.
			p.commitBackend(t)
		}
		return
	}
	p.tick(t)
}

func (p *process) tick(t *turn) {
	p.loop.tickedAt = t.now
	if p.commitBackend(t); p.ended {
		return
	}
	p.loop.node.Tick()
	p.server.retryPublish(t)
	p.server.giveUp(t)
	p.server.autoCompact(t)
	p.server.checkHashes(t)
	p.streams.sampleLeader(t)
	if p.loop.lead == raft.None && p.streams.hub.Leaderless() {
		p.server.closeKeepAlives(t)
	}
	p.round(t)
}

// receive takes a message from another member.
func (p *process) receive(t *turn, msg *raft.Message, db *Database) {
	if p.applier.cluster.wasRemoved(msg.From) {
		t.out.Removed = msg.From
		t.logRejectedPeer(msg.From)
		return
	}
	if db != nil {
		p.incoming = append(p.incoming, incoming{msg.Snapshot.Index, db})
	}
	if why := p.loop.tooFar(msg); why != "" {
		p.end(t, false, why)
		return
	}
	from := p.peers.peer(msg.From)
	from.received += p.applier.cluster.wireSize(msg, db)
	if db != nil {
		from.snapsReceived++
	}
	if queue := &p.server.requests.forwarded; msg.Type == raft.MsgProp && p.loop.node.Lead() == raft.None {
		if len(*queue) < maxForwarded {
			*queue = append(*queue, msg)
		}
		return
	}
	// Raft returns an error only for proposals that it drops; the sender gets no answer, as in etcd.
	_ = p.loop.node.Step(*msg)
	p.round(t)
}

// request takes one of a client, or one that another member passes on.
func (p *process) request(t *turn, in *input) {
	switch {
	case asksForHash(in.req):
		answerHash(t, in.req)
	case in.req.Client.IsMember():
		p.servePeer(t, in.req, in.links)
	case !p.server.publish.serving():
		p.server.publish.backlog = append(p.server.publish.backlog, in.kept())
	default:
		p.serve(t, in.req, in.links)
	}
}

func (p *process) wake(t *turn, k uint8, links *Links) {
	switch k {
	case WakeSynced:
		p.synced(t)
	case WakeApplied:
		p.applyHead(t)
	case WakeExpire:
		p.server.expire(t, links)
	case WakeLeases:
		p.server.scanLeases(t)
	case WakeCompact:
		p.compactBatch(t)
	case WakeWatch:
		p.streams.wake(t)
	case WakeDefrag:
		p.copied(t)
	case WakeDisk:
		p.continueJob(t)
	case WakeLook:
		p.server.wakeLook(t)
	case WakeShutdown:
		p.continueShutdown(t)
	case WakeStop:
		if !t.storage.disk.Stalled {
			p.writeBackend(t)
		}
		p.end(t, false, whyRemoved)
	}
	p.round(t)
}
