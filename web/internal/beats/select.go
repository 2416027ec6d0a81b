package beats

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/readings"
)

const (
	// followedRequests is how many requests of a chapter are told step by step. A shell loop may make thousands.
	followedRequests = 3
	// loadPause is how long after its last request a load counts as running.
	loadPause = 3 * sim.Second
)

func (s *Story) read(r *journal.Record) {
	if r.Turn != s.known.turn.number {
		s.known.turn = turnKnowledge{number: r.Turn}
	}

	switch r.Kind {
	case journal.Commanded, journal.Ineffective:
		s.readCommand(r)
	case journal.Violated:
		s.tell(r, topic{kind: violated}, 0, r.Seq)
	case journal.Sent:
		s.readSent(r)
	case journal.Received:
		s.known.turn.received = r.Packet
		s.known.turn.followed = s.carriesFollowed(r.Packet)
	case journal.Lost, journal.Held:
		s.readUndelivered(r)
	case journal.AtClient:
		s.readClient(r)
	case journal.AtMember:
		s.readMember(r)
	}
}

// readCommand starts a chapter. Commands at the same instant share one. The end of a load belongs to the chapter of
// that load, whose effects may still be to come.
func (s *Story) readCommand(r *journal.Record) {
	k := &s.known
	if s.toldInTurn(r) && cmdtext.Starter(r.Command) == "" { // One command is carrying out others.
		return
	}

	switch c := r.Command.(type) {
	case script.Restart:
		k.starting = c.Member
	case script.Split:
		k.splits++
	case script.Heal:
		k.splits = 0
	}

	switch c := k.chapter; {
	case stopsLoad(r.Command):
		k.loadUntil = min(k.loadUntil, r.At+s.window) // Its last requests are still under way.
	case cmdtext.Starter(r.Command) != "": // It follows from what the user did earlier.
	case c != nil && c.Command != nil && c.At == r.At && !bothShells(c.Command, r.Command):
		k.commands++
	default:
		s.startChapter(r)
	}

	detail := r.Seq
	if _, adds := r.Command.(script.ControllerAdd); adds && r.Kind == journal.Commanded {
		detail = 0 // One beat stands for all of a chapter's controllers.
	}
	s.tell(r, topic{kind: commanded}, 0, detail)
}

func (s *Story) startChapter(r *journal.Record) {
	k := &s.known
	crash, _ := r.Command.(script.Crash)
	k.chapter = &Chapter{At: r.At, Command: r.Command, onLeader: string(crash.Member) == k.leader.String()}
	k.asked = 0
	k.commands = 1

	// The home page stops its load to make room for the user's first request.
	if b := s.last(); b != nil && b.Began().At == r.At && stopsLoad(b.first().Command) {
		b.chapter = k.chapter
	}
}

func stopsLoad(c script.Command) bool {
	load, is := c.(script.Load)
	return is && load.Off()
}

func (s *Story) readSent(r *journal.Record) {
	if p := r.Packet; !p.From.IsMember() && !p.To.IsMember() {
		s.readKubernetes(r)
	} else if m := p.Raft(); m != nil && m.Type == raft.MsgApp && p.From == s.known.leader {
		s.known.commit = m.Commit
	}

	b := s.last()
	if b == nil || b.caused != (flight{}) || !s.isOpen(b, r.At) {
		return
	}
	if r.Packet.From == b.last().Where && r.Until > r.At && !r.Routine() {
		b.caused = flight{sent: r.At, midway: (r.At + r.Until) / 2}
	}
}

// carriesFollowed reports whether a message forwards a request that is followed, or a membership change.
func (s *Story) carriesFollowed(p *journal.Packet) bool {
	m := p.Raft()
	if m == nil || m.Type != raft.MsgProp || len(s.known.requests) == 0 {
		return false
	}
	return slices.ContainsFunc(m.Entries, func(e raft.Entry) bool {
		request, _, err := readings.DecodeEntry(&e)
		return e.Type != raft.EntryNormal || err == nil && s.known.follows(request)
	})
}

func (s *Story) readUndelivered(r *journal.Record) {
	k, p := &s.known, r.Packet
	m := p.Raft()
	matters := s.carriesFollowed(p)
	switch {
	case m == nil || !p.To.IsMember():
	case m.Type == raft.MsgApp && len(m.Entries) > 0:
		k.behind[p.To.Number()] = k.lastIndex
		matters = k.down&p.To.Bit() == 0 && k.followsEntries(m.Index+1, m.Index+raft.Index(len(m.Entries)))
	case m.Type == raft.MsgVote:
		matters = string(k.starting) == p.To.String() && k.down&p.To.Bit() != 0
	case m.Type == raft.MsgAppResp && k.down&p.To.Bit() == 0:
		k.behind[p.From.Number()] = k.lastIndex
		matters = s.inDetail(r)
	}

	if r.Kind == journal.Held || r.Rule == rule.MessageFault {
		s.tell(r, topic{kind: messageFault, other: p.From, variant: uint8(r.Kind)}, p.To, r.Seq)
	} else if matters {
		s.tell(r, topic{kind: unreached, other: p.From, variant: uint8(m.Type)}, p.To, 0)
	}
}

func (s *Story) readClient(r *journal.Record) {
	k, op := &s.known, &r.Client.Operation
	switch r.Client.Kind {
	case client.Called:
		if op.Purpose.External && !s.followsExternal(r) {
			return
		}
		if k.isBackground(r) {
			k.loadUntil = r.At + loadPause
		} else if k.asked < followedRequests {
			k.asked++
			k.unlogged = s.detailed && op.Request.Changes()
			k.reading = !op.Request.Changes()
			k.requests = remember(k.requests, op.Request.ID)
			s.tell(r, topic{kind: requested}, r.Where, op.Request.ID)
		}
	case client.Returned:
		if k.follows(op.Request.ID) {
			k.unlogged = false
			k.reading = false
			s.tell(r, topic{kind: answered}, r.Where, op.Request.ID)
		} else if !k.isBackground(r) && op.Outcome != client.Acknowledged {
			s.tell(r, topic{kind: answered}, r.Where, 0)
		}
	case client.WatchReceived:
		s.readWatchEvents(r)
	case client.WatchBroken, client.WatchEnded, client.Queued, client.Held, client.SessionLost:
		if r.Client.Kind != client.WatchBroken || r.At >= k.loadUntil {
			s.tell(r, topic{kind: notified, other: r.Where, variant: uint8(r.Client.Kind)}, r.Where, 0)
		}
	}
}

// isBackground reports whether a request comes from a load, a session or an API server.
func (k *knowledge) isBackground(r *journal.Record) bool {
	op := &r.Client.Operation
	return op.Request.Load != 0 || op.Purpose.Routine() || r.Where.IsServer() || k.isUpkeep(op)
}

func (s *Story) readWatchEvents(r *journal.Record) {
	m := r.Client.Message
	if m == nil || len(m.Events) == 0 || r.Where.IsServer() {
		return
	}

	t := topic{kind: notified, variant: uint8(r.Client.Kind)}
	if revision := m.Events[len(m.Events)-1].KV.ModRevision; revision == s.known.revision {
		t.number = uint64(revision)
	} else if r.At < s.known.loadUntil || s.known.apiServers&r.Where.Bit() != 0 {
		return
	}
	s.tell(r, t, r.Where, 0)
}

func (s *Story) readMember(r *journal.Record) {
	k, e := &s.known, &r.Member
	t := topic{kind: atMember, variant: uint8(e.Kind)}
	switch e.Kind {
	case etcd.RaftEvent:
		s.readElection(r)
		s.readReplication(r)
		s.readRepair(r)
	case etcd.Proposed:
		k.turn.followed = k.follows(e.Request)
	case etcd.Applied:
		if k.follows(e.Request) {
			k.revision = e.Revision
		}
	case etcd.AwaitsLeader:
		if k.follows(e.Request) {
			s.tell(r, t, r.Where, e.Request)
		}
	case etcd.ReadConfirmed:
		if k.asked > 0 && r.At >= k.loadUntil && k.confirmsOwnRead() {
			s.tell(r, topic{kind: readConfirmed}, r.Where, 0)
		}
	case etcd.Crashed:
		k.down |= r.Where.Bit()
		t.number = rng.Name(e.Text)
		s.tell(r, t, r.Where, 0)
	case etcd.Started:
		k.down &^= r.Where.Bit()
		k.starting = ""
		if r.Where == k.leader {
			k.leader = 0
		}
		if r.At > 0 {
			s.tell(r, t, r.Where, 0)
		}
	case etcd.Compacted:
		t.number = uint64(e.Revision)
		s.tell(r, t, 0, 0)
	case etcd.AlarmRaised, etcd.AlarmCleared:
		s.tell(r, t, 0, 0)
	case etcd.LeaseExpired:
		if k.apiServers == 0 || slices.Contains(k.leases, e.Request) { // API servers' leases expire all the time.
			s.tell(r, t, r.Where, k.unlessLoaded(r, e.Request))
		}
	case etcd.Paused, etcd.Resumed, etcd.DefragStarted, etcd.DefragDone:
		s.tell(r, t, r.Where, 0)
	case etcd.NotStarted, etcd.DefragFailed, etcd.HashesDiffer:
		k.starting = ""
		t.other = r.Where
		s.tell(r, t, r.Where, 0)
	}
}

// bothShells reports whether two commands are shell lines. Those often take no time and change nothing.
func bothShells(a, b script.Command) bool {
	_, first := a.(script.Shell)
	_, second := b.(script.Shell)
	return first && second
}
