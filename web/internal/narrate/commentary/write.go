package commentary

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Write is the latest write of a client. Its methods are topics.
type Write struct{ Client sim.Host }

// Request returns what has become of the write, or nil if the client has sent none.
func (x Write) Request(w *world.World) *observer.Request {
	ledger := w.Observer().Requests()
	for i := range slices.Backward(ledger) {
		if ledger[i].Operation.Request.Client == x.Client {
			return &ledger[i]
		}
	}
	return nil
}

// IsOver reports whether the client has stopped waiting for an answer.
func (x Write) IsOver(w *world.World) bool {
	r := x.Request(w)
	return r == nil || r.Operation.Outcome != client.Waiting
}

// holders returns the members that have a write in their logs, and those of them that have it on disk.
func holders(w *world.World, r *observer.Request) (inLog, onDisk say.Hosts) {
	inLog = membersThat(w, func(_ sim.Host, m *etcd.Member) bool {
		entry, has := readings.EntryAt(m, r.Index)
		return has && proposes(&entry, r)
	})
	onDisk = membersThat(w, func(h sim.Host, m *etcd.Member) bool {
		synced, _ := m.Directory().WAL().Synced()
		return inLog.Has(h) && synced >= r.Index
	})
	return inLog, onDisk
}

// Copies returns how many members have the write on disk.
func (x Write) Copies(w *world.World) int {
	_, onDisk := holders(w, x.Request(w))
	return onDisk.Len()
}

func proposes(e *raft.Entry, r *observer.Request) bool {
	return e.Type == raft.EntryNormal && len(e.Data) > 0 && api.RequestOf(e.Data) == r.Operation.Request.ID
}

// carrying chooses the messages between members that have a write in them.
func carrying(r *observer.Request) func(*journal.Packet) bool {
	return func(p *journal.Packet) bool {
		return p.Raft() != nil && slices.ContainsFunc(p.Raft().Entries, func(e raft.Entry) bool { return proposes(&e, r) })
	}
}

func inLogs(r *observer.Request, members say.Hosts) claim.Claim {
	return claim.InLogs{Request: r.Operation.Request.ID, Members: sim.Set(members)}
}

// Sent is the write leaving its client.
func (x Write) Sent(w *world.World) Remark {
	sent := justSent(w, func(p *journal.Packet) bool { return p.From == x.Client && p.Request() != nil })
	if len(sent) == 0 {
		return Remark{}
	}

	op, to := &x.Request(w).Operation, sent[0].To
	name, asked := story.Subject(op)
	routed := claim.All{asked, claim.RoutedTo{Request: op.Request.ID, Member: to}}
	text := say.That(routed, "You send %s to %v.", name, to)
	if x.Client != Visitor {
		text = say.That(routed, "A teammate sends %s to %v.", name, to)
	}

	if isAlone(w, to) {
		text = text.And(say.That(alone(to), "That member is on its own."))
	} else if now := status.Of(w); now.Deposed != 0 && now.Leader == to {
		text = text.And(say.That(claim.Is(0, claim.Leader, to), "That is the new leader."))
	} else if Leads(member(w, to)) {
		text = text.And(say.That(claim.Has(to, claim.Leads), "That is the leader, which handles every write."))
	}
	return Remark{text, sent}
}

// Copied is a leader sending the write to a member that can receive it.
func (x Write) Copied(w *world.World) Remark {
	r := x.Request(w)
	sent := justSent(w, carrying(r))
	if len(sent) == 0 || !Leads(member(w, sent[0].From)) || isAlone(w, sent[0].From) {
		return Remark{}
	}

	leader := sent[0].From
	logged := claim.All{claim.Has(leader, claim.Leads), claim.Has(leader, claim.Logs).For(int64(r.Operation.Request.ID))}
	return Remark{say.That(logged, "%v adds the write to its log, and copies it to the others.", leader).
		And(say.That(claim.Always(status.CommitRules), "It is not safe yet.")), sent}
}

// Safe is the write being on the disks of a majority.
func (x Write) Safe(w *world.World) Remark {
	r := x.Request(w)
	inLog, onDisk := holders(w, r)
	if onDisk.Len() < Majority {
		return Remark{}
	}

	synced := claim.Each(onDisk.All(), func(h sim.Host) claim.Claim { return claim.AtLeast(h, claim.Synced, r.Index) })
	applied := claim.Not{Claim: claim.Unapplied{Request: r.Operation.Request.ID}}
	safe := claim.All{inLogs(r, inLog), synced, claim.After{Within: sim.Second, Claim: applied}}
	text := say.That(safe, "%v have it on disk. That is a majority, so the write is safe.", onDisk)
	if leader := status.Of(w).Leader; inLog.Has(leader) && !onDisk.Has(leader) {
		isWriting := claim.All{claim.Has(leader, claim.Leads), claim.AtMost(leader, claim.Synced, r.Index-1)}
		text = text.And(say.That(isWriting, "The leader's copy can come later."))
	}
	return Remark{Text: text}
}

// Answered is the OK leaving for the client.
func (x Write) Answered(w *world.World) Remark {
	sent := justSent(w, func(p *journal.Packet) bool {
		return p.To == x.Client && p.Response() != nil && p.Response().Err == ""
	})
	if len(sent) == 0 {
		return Remark{}
	}

	r, from := x.Request(w), sent[0].From
	id := r.Operation.Request.ID
	saved := claim.All{claim.Saved{Request: id, Revision: r.Revision}, claim.RoutedTo{Request: id, Member: from}}
	return Remark{say.That(saved, "Only then does %v answer OK.", from).
		And(say.That(claim.Always(status.CommitRules), "etcd waits for a majority, but not for every member.")), sent}
}

// Stranded is the write reaching a member that cannot pass it on.
func (x Write) Stranded(w *world.World) Remark {
	r := x.Request(w)
	isOnItsWay := slices.ContainsFunc(w.InFlight(), func(f world.Flight) bool { return f.From == x.Client })
	if isOnItsWay || x.IsOver(w) {
		return Remark{}
	}
	return Remark{x.stranded(w), justSent(w, carrying(r))}
}

// stranded says why the write has not got beyond the member that it was sent to, if that member is alone.
func (x Write) stranded(w *world.World) say.Sentence {
	r := x.Request(w)
	at := x.endpoint(w)
	if at == 0 || r.Applied || !isAlone(w, at) {
		return say.Sentence{}
	}

	name, asked := story.Subject(&r.Operation)
	inLog, _ := holders(w, r)
	stuck := claim.All{asked, alone(at), inLogs(r, inLog), claim.RoutedTo{Request: r.Operation.Request.ID, Member: at}}
	if inLog.Has(at) {
		return say.That(stuck, "%v has %s in its log, but cannot reach a second member to confirm it.", at, name)
	}
	return say.That(claim.All{stuck, claim.Lacks(at, claim.Leads)}, "%v has received %s, but cannot reach a leader.",
		at, name)
}

// endpoint returns the member that the write was sent to, or 0. The ledger learns that only when the write ends.
func (x Write) endpoint(w *world.World) sim.Host {
	op := x.Request(w).Operation
	for _, open := range w.Clients()[x.Client.Number()-1].Open() {
		if open.Request == op.Request {
			return open.Endpoint
		}
	}
	return op.Endpoint
}

// acknowledged says that the write has had its OK, if it has.
func (x Write) acknowledged(w *world.World) say.Sentence {
	op := &x.Request(w).Operation
	if op.Outcome != client.Acknowledged {
		return say.Sentence{}
	}
	name, asked := story.Subject(op)
	return say.That(claim.All{asked, story.Answered(op)}, "%s got an OK.", name)
}

// Replaced is a member removing the write from its log.
func (x Write) Replaced(w *world.World) Remark {
	r := x.Request(w)
	if r == nil || r.Discarded == 0 {
		return Remark{}
	}
	if record := w.Journal().At(r.Discarded); record == nil || record.At != w.Now() {
		return Remark{}
	}

	name, asked := story.Subject(&r.Operation)
	holder := say.Hosts(r.Logged).All()[0] // A write that reached a second member would not have been discarded.
	leader := say.HostOf(member(w, holder).Node().Lead())
	follows := claim.All{claim.Is(holder, claim.Follows, leader), claim.AtLeast(leader, claim.Term, r.Term+1)}
	had := claim.InLogs{Request: r.Operation.Request.ID, Members: r.Logged, Ever: true}
	return Remark{Text: say.That(follows, "%v was elected more recently, so %v follows it.", leader, holder).
		And(say.That(claim.All{asked, had, inLogs(r, 0)}, "%v drops %s to make its log match.", holder, name))}
}
