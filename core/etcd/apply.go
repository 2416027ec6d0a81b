package etcd

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
)

// applyHead applies the entries whose time has come, answers who waits for them, and goes on with the next.
func (p *process) applyHead(t *turn) {
	switch {
	case p.applier.applying == 0:
		return // a snapshot has taken their place
	case p.applier.locked():
		p.applier.defrag.apply = true
		p.applier.blocked(t)
	case !p.deferApply(t):
		p.applyBatch(t)
	default:
		p.applier.blocked(t)
	}
}

// applyBatch is applyHead once the database is free and the disk has done its part.
func (p *process) applyBatch(t *turn) {
	p.snapshotIfDue(t)
	batch := p.applier.take()
	for i := range batch {
		p.applyEntry(t, &batch[i])
	}
	p.applier.blockedSince = 0
	p.server.serveReads(t)
	p.server.appliedMore(t)
	p.serveEarly(t)
	p.applier.startApply(t)
	if p.loop.awaitsApply && !p.loop.changesGroup(t) {
		p.loop.awaitsApply = false
		p.finish(t)
		p.lateTick(t)
	}
}

// applyEntry changes the store as one entry says. After a restart Raft hands out entries that the backend already
// holds: of those only configuration counts (etcd's consistent index).
func (p *process) applyEntry(t *turn, e *raft.Entry) {
	known := e.Index <= p.applier.applied
	if !known {
		p.applier.applied, p.applier.appliedTerm = e.Index, e.Term
	}
	switch {
	case e.Type == raft.EntryConfChange:
		p.applyConf(t, e, known)
		if t.self.cfg.Textbook {
			p.applier.cluster.assumePublished(t.self.cfg)
		}
	case known:
	case len(e.Data) == 0:
		t.out.event(Event{Kind: Applied, Rule: rule.ApplyInOrder, Index: e.Index, Revision: p.applier.store.Revision()})
		p.server.askAgain(t)
		proposeVersion(t, e.Term)
		p.server.leases.promote(t)
	default:
		p.applyProposal(t, e)
	}
}

// applyProposal carries out what an entry asks for (etcdserver/server.go, applyEntryNormal). All members do the same;
// the one whose client waits answers.
func (p *process) applyProposal(t *turn, e *raft.Entry) {
	id, call, err := t.self.twins.decode(e)
	if err != nil {
		panic(err.Error())
	}
	before := p.applier.store.Revision()
	affords := p.applier.affords(t, call)
	var by api.Caller
	if p.applier.auth != nil {
		by = api.CallerOf(e.Data)
	}
	body, text := p.apply(t, id, by, call)
	p.streams.notify(t, before)
	refusal := text
	if text == "" && !affords {
		text = api.ErrNoSpace // although it was carried out
	}
	if !t.goesUnrecorded(by, call, text) {
		p.applier.counters.countApplied(call, text)
		t.logApplied(id, by, call, text)
	}
	why := rule.ApplyInOrder
	if p.applier.store.Revision() > before {
		why = rule.RevisionPerWrite
		t.storage.backend.changes++
	}
	t.out.event(Event{
		Kind: Applied, Rule: why, Index: e.Index, Request: id, Revision: p.applier.store.Revision(), Text: refusal,
	})
	if c, ok := call.(api.Compaction); ok && c.Physical && text == "" {
		p.server.physicals = append(p.server.physicals, physical{id, c.Revision})
		return
	}
	if text == "" && p.server.repeatsLogin(t, id, call) {
		return
	}
	resp := Response{ID: id, Reply: p.applier.reply(t, body), Err: text, Executed: refusal == ""}
	if text == api.ErrNoSpace && !p.applier.alarms.any(api.AlarmNoSpace) {
		t.logQuotaExceeded()
		p.server.raise(t, api.AlarmNoSpace, proposal{asker: p.server.requests.waiter(id).req, resp: resp})
		return
	}
	p.server.requests.answer(t, resp)
	p.server.returned(t, id, text)
}

// apply changes what the member holds as one call says. It returns etcd's error text, or nothing.
func (p *process) apply(t *turn, id uint64, by api.Caller, call api.Call) (body api.Body, err string) {
	if err := p.applier.refusedByAlarm(call); err != "" {
		return nil, err
	}
	if err := t.permitCall(by, call); err != "" {
		return nil, err
	}
	switch c := call.(type) {
	case api.Auth:
		return p.applier.applyAuth(t, c)
	case api.Publish:
		p.applyPublish(t, id, c)
	case api.ClusterVersion:
		p.applier.cluster.version = c.Version
	case api.Put:
		return p.applier.applyPut(c)
	case api.DeleteRange:
		return p.applier.applyDelete(c), ""
	case api.Txn:
		body, err = p.applier.applyTxn(c, t.self.cfg.traits())
		t.withoutLeases(c, body)
	case api.Compaction:
		return nil, p.applyCompaction(t, c)
	case api.LeaseGrant:
		if body, err = p.applier.applyGrant(t, c); err == "" {
			p.server.leases.arm(t)
		}
	case api.LeaseRevoke:
		if err = p.applier.applyRevoke(t, c); err == "" {
			p.server.release(t, lease.ID(c.ID))
		}
	case api.LeaseCheckpoint:
		p.applier.lessor.Checkpoint(t.now, lease.ID(c.ID), c.Remaining)
	case api.Alarm:
		return p.applier.applyAlarm(t, c), ""
	}
	return body, err
}
