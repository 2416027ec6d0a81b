package story

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

func (p *part) entries() say.Entries {
	return say.Entries{First: p.Member.Raft.Index, Last: p.Member.Raft.Last}
}

// ofEntries claims that the part's Raft event is about its range of entries.
func (p *part) ofEntries() claim.Claim {
	e := &p.Member.Raft
	return p.recorded(e.Kind, int64(e.Index), int64(e.Last))
}

func (b *Beat) replicationLine(w *world.World) say.Line {
	p, names := b.last(), b.subjects()
	e := &p.Member.Raft
	switch b.topic.kind {
	case forwarded:
		return say.That(b.inRaft(), "%v forwards the request to %v", p.Where, peerOf(e)).Plain().
			With(say.That(p.after(claim.Lacks(p.Where, claim.Leads)), "Only a leader can add entries to the log."))
	case proposed:
		has := p.leaves(claim.AtLeast(p.Where, claim.LastIndex, e.Last))
		return say.That(claim.All{p.ofEntries(), has}, "%v appends %v", p.Where, p.entries()).Plain().
			With(status.Assuming(w, say.That(claim.Always{rule.PersistBeforeReply},
				"An entry counts only once a quorum has it on disk."), rule.PersistBeforeReply))
	case appended:
		return b.appendedLine()
	case withheld:
		return withheldLine(p)
	case committed, replicated:
		return b.commitLine(w)
	case learnedCommit:
		know := b.each(func(p *part) claim.Claim { return p.after(claim.Is(p.Where, claim.Commit, e.Last)) })
		return say.Plural(know, names.Len(), "%v learns that entry %d is committed", "%v learn that entry %d is committed",
			names, e.Last).Plain().With(say.That(know, "The leader's messages carry its commit index."))
	}

	line := say.That(b.inRaft(), "%v applies the new membership", p.Where).Plain()
	if e.Against > 0 { // Both the old and the new voters need a quorum for a moment.
		return line
	}
	return line.With(say.That(p.recorded(e.Kind, int64(e.Need), int64(e.Have)),
		"A quorum is %d of the %d voting members.", int(e.Need),
		int(e.Have)))
}

func (b *Beat) appendedLine() say.Line {
	names, leader := b.subjects(), peerOf(&b.last().Member.Raft)
	accepted := b.each((*part).ofEntries)
	var entries say.Entries
	for i, h := range names.All() {
		first, last := b.about(h)
		own := say.Entries{First: first.Member.Raft.Index, Last: last.Member.Raft.Last}
		if i > 0 && own != entries {
			return say.That(accepted, "%v accept entries from %v", names, leader).Plain()
		}
		entries = own
	}
	return say.Plural(accepted, names.Len(), "%v accepts %v from %v", "%v accept %v from %v", names, entries,
		leader).Plain()
}

func withheldLine(p *part) say.Line {
	e := &p.Member.Raft
	index := e.Hint
	onQuorum := p.leaves(claim.Has(p.Where, claim.QuorumHas).For(int64(index)),
		claim.AtMost(p.Where, claim.Commit, index-1))
	isOld := p.after(claim.AtMost(p.Where, claim.EntryTerm, e.Term-1).For(int64(index)))
	return say.That(onQuorum, "A quorum has entry %d, but %v does not commit it yet", index, p.Where).Plain().
		With(say.That(isOld, "An entry from an earlier term can still be overwritten. It is committed only along "+
			"with one of the leader's own."))
}

func (b *Beat) commitLine(w *world.World) say.Line {
	p := b.last()
	e := &p.Member.Raft
	commits := claim.All{p.ofEntries(), p.leaves(claim.AtLeast(p.Where, claim.Commit, e.Last))}
	onQuorum := claim.All{commits, p.leaves(claim.Has(p.Where, claim.QuorumHas).For(int64(e.Last)))}
	if b.topic.kind == replicated {
		op := p.focus.turn.request.op
		asked := p.after(claim.Asked{Request: op.Request.ID, Client: op.Request.Client})
		return say.That(onQuorum, "A quorum of members stores the request").Good().
			With(say.Quote(asked, tr.Clip(readings.Asked(op), maxQuote)))
	}

	line := say.That(commits, "%v commits %v", p.Where, p.entries()).Good()
	switch {
	case e.LogTerm < e.Term && e.Index < e.Last:
		isOlder := p.before(claim.AtMost(p.Where, claim.EntryTerm, e.Term-1).For(int64(e.Index)))
		return line.With(say.That(claim.All{commits, isOlder},
			"Entry %d is the new leader's own. It covers all earlier ones, which may have been committed before.", e.Last))
	case e.FirstOfTerm && e.LogTerm == e.Term:
		isOwn := p.leaves(claim.Is(p.Where, claim.EntryTerm, e.Term).For(int64(e.Index)))
		return line.With(say.That(isOwn, "A new leader starts by committing an empty entry."))
	}
	return line.With(say.That(onQuorum, "A quorum has acknowledged entry %d.", e.Last)).
		With(given(w, func(c claim.Claim) say.Sentence {
			return say.That(c, "It now survives crashes and elections.")
		}, status.CommitRules...))
}

func (b *Beat) repairLine(w *world.World) say.Line {
	p, names := b.last(), b.subjects()
	e := &p.Member.Raft
	n, peer := names.Len(), peerOf(e)
	switch b.topic.kind {
	case rejected:
		differ := b.each(func(p *part) claim.Claim {
			e := &p.Member.Raft
			return p.before(claim.Not{Claim: claim.Is(p.Where, claim.EntryTerm, e.LogTerm).For(int64(e.Index))})
		})
		return say.Plural(b.inRaft(), n, "%v rejects %v's append", "%v reject %v's append", names, peer).Plain().
			With(say.Plural(differ, n, "Its log has no entry %d from term %d.", "Their logs have no entry %d from term %d.",
				e.Index, e.LogTerm))
	case backedUp:
		return b.backedUpLine()
	case truncated:
		return truncatedLine(w, p)
	case caughtUp:
		have := b.each(func(p *part) claim.Claim {
			return p.leaves(claim.Has(p.Where, claim.SeesUpToDate).For(int64(p.subject)))
		})
		return say.Plural(have, n, "%v has caught up", "%v have caught up", names).Good()
	case snapshotSent:
		return say.That(b.inRaft(), "%v sends %v a snapshot", p.Where, peer).Plain().
			With(say.That(claim.All{b.inRaft(), p.after(claim.AtLeast(p.Where, claim.FirstIndex, 2))},
				"The entries that %v needs have been discarded.", peer))
	case snapshotRestored:
		replaced := p.after(claim.AtLeast(p.Where, claim.Commit, e.Index))
		return say.That(b.inRaft(), "%v installs the snapshot", p.Where).Plain().
			With(say.That(replaced, "It replaces the log through entry %d.", e.Index))
	}
	discarded := b.each(func(p *part) claim.Claim {
		return claim.All{p.recorded(raft.LogCompacted, int64(e.Index)),
			p.after(claim.AtLeast(p.Where, claim.FirstIndex, e.Index))}
	})
	return say.Plural(discarded, n, "%v discards its log through entry %d", "%v discard their logs through entry %d",
		names,
		e.Index).Plain().With(say.That(discarded, "A snapshot covers those entries."))
}

func (b *Beat) backedUpLine() say.Line {
	p, names := b.last(), b.subjects()
	next, goesBack := p.Member.Raft.Last, b.each((*part).ofEntries)
	line := say.That(goesBack, "%v goes back to entry %d for %v", p.Where, next, names).Plain()
	for _, h := range names.All() {
		if _, last := b.about(h); last.Member.Raft.Last != next {
			line = say.That(goesBack, "%v goes further back for %v", p.Where, names).Plain()
		}
	}
	return line.With(say.That(goesBack, "It is looking for where their logs agree."))
}

// truncatedLine names the user's write, if one is among the entries.
func truncatedLine(w *world.World, p *part) say.Line {
	e := &p.Member.Raft
	line := say.That(p.ofEntries(), "%v discards %v", p.Where, p.entries()).Plain()
	for _, r := range w.Observer().Requests() {
		put, isPut := OnlyPut(r.Operation.Request.Call)
		if !isPut || r.Operation.Purpose.Kubectl || r.Discarded != p.Seq {
			continue
		}
		id := r.Operation.Request.ID
		removed := claim.All{claim.Asked{Request: id, Client: r.Operation.Request.Client, Key: put.Key, Value: put.Value},
			p.before(claim.Has(p.Where, claim.Logs).For(int64(id))), p.after(claim.Lacks(p.Where, claim.Logs).For(int64(id)))}
		line = say.That(removed, "%v discards %s", p.Where, Pair(put)).Bad()
	}
	return line.With(say.That(p.ofEntries(), "From entry %d on, its log conflicts with %v's, and the leader's log wins.",
		e.Index, peerOf(e)))
}
