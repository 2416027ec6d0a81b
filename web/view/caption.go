package view

import (
	"math"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// captionReach is how many records back the caption looks for what it describes, and for the beginning of the operation
// that is followed. Under a heavy load that is less than an operation takes: then no steps are shown.
const captionReach = 1500

// quietAfter is how long nothing may have happened, but for heartbeats, until the caption gives the verdict.
const quietAfter = 400 * sim.Millisecond

// caption chooses the narrator's sentence for what happened last, or the verdict once nothing does. While the run plays
// fast, it leaves out background writes.
func caption(w *world.World, now *status.Status, lead say.Line, fast bool) wire.Caption {
	if w.Broken() != nil {
		return wire.Caption{Text: lead.Text.Closed(), Next: lead.Detail.Closed()}
	}

	c := wire.Caption{Steps: steps(w, now)}
	if done := w.Commanded(); len(done) > 0 && done[len(done)-1].At == w.Now() {
		c.Play = tr.T("see what happens")
	}
	_, background := readings.Background(w)
	terse := fast && background != 0 || faultUnderLoad(w, now)
	if r := latest(w, now, c.Steps != nil, terse); r != nil {
		c.Text, c.Next = wordsOf(w, r)
		c.About = about(r)
		c.Why = wire.Selection{Of: wire.SelectRecord, Number: int64(r.Seq)}
		c.From, c.To = entriesOf(r)
		return c
	}

	c.Text, c.Next = lead.Text.Closed(), lead.Detail.Closed()
	c.Steps = nil
	switch {
	case now.Leader != 0:
		c.About = []string{now.Leader.String()}
	case now.Condition == status.FirstElection && w.Config().Hosts == "":
		c.About, c.Play = firstToAsk(w), tr.T("elect a leader")
	}
	return c
}

// wordsOf returns the two lines of a record's caption. A request or a shell's line is all in the first.
func wordsOf(w *world.World, r *journal.Record) (text, next string) {
	beat := story.Describe(r)
	_, isShell := r.Command.(script.Shell)
	switch {
	case isShell, r.Kind == journal.AtClient && r.Client.Kind == client.Called:
		return beat.Brief(w).String(), "" // A period would look like part of the command.
	case r.Kind == journal.AtClient:
		return beat.Brief(w).Closed(), ""
	}
	line := beat.Line(w)
	return line.Text.Closed(), line.Detail.String()
}

// latest returns the newest record that is worth a caption, or nil if that was too long ago. While an operation is
// followed, none is too old.
func latest(w *world.World, now *status.Status, following, terse bool) *journal.Record {
	j := w.Journal()
	oldest := max(j.First(), j.Next()-min(j.Next(), captionReach), 1)
	for seq := j.Next() - 1; seq >= oldest; seq-- {
		r := j.At(seq)
		if r == nil || w.Now()-r.At > quietAfter && !following {
			break
		}
		if story.IsDescribed(r) && !(terse && ofEveryWrite(r)) && !isDistraction(w, now, r) {
			return r
		}
	}
	return nil
}

// isDistraction reports whether a record would only hide something that matters more.
func isDistraction(w *world.World, now *status.Status, r *journal.Record) bool {
	if r.Kind != journal.AtMember {
		return r.Where.IsServer() && r.Kind == journal.AtClient
	}
	e := &r.Member
	switch e.Kind {
	case etcd.Started:
		return r.At == 0
	case etcd.Applied:
		return r.Where != r.Leader || w.Preset().Textbook
	}

	switch e.Raft.Kind {
	case raft.BecamePreCandidate, raft.BecameCandidate:
		return futile(w, now, r.Where)
	case raft.VoteGranted:
		return futile(w, now, say.HostOf(e.Raft.Peer)) && w.Leader() != w.Members()[e.Raft.Peer.Machine()-1]
	case raft.ProposalForwarded:
		cause := w.Journal().At(r.Cause)
		return cause != nil && cause.Kind == journal.AtMember && etcd.OwnID(cause.Member.Request)
	}
	from, to := entriesOf(r)
	return e.Kind != etcd.ReadConfirmed && names(w, r.Where, raft.Index(from), raft.Index(to))
}

// firstToAsk names the member whose election timeout ends first.
func firstToAsk(w *world.World) []string {
	var first []string
	least := int64(math.MaxInt64)
	for i, m := range w.Members() {
		if !m.Up() {
			continue
		}
		h := sim.Member(i + 1)
		if elapsed, timeout := timer(w, h, m); timeout-elapsed < least {
			first, least = []string{h.String()}, timeout-elapsed
		}
	}
	return first
}

// about names the machines that a record speaks of.
func about(r *journal.Record) []string {
	var list []string
	if r.Where != 0 {
		list = append(list, r.Where.String())
	}
	if c, ok := r.Command.(interface{ Hosts() []sim.Host }); ok {
		for _, h := range c.Hosts() {
			list = append(list, h.String())
		}
	}
	return list
}

// entriesOf are the entries of a log that a record speaks of.
func entriesOf(r *journal.Record) (from, to uint64) {
	if r.Kind != journal.AtMember {
		return 0, 0
	}
	e := &r.Member
	if e.Kind != etcd.RaftEvent {
		return uint64(e.Index), uint64(max(e.Index, e.Last))
	}
	switch e.Raft.Kind {
	case raft.Appended, raft.ProposalAppended, raft.EntriesCommitted:
		return uint64(e.Raft.Index), uint64(max(e.Raft.Index, e.Raft.Last))
	}
	return 0, 0
}

// names reports whether entries only publish the names of members: each that starts says its own. Nobody waits for
// that, and it would hide what the start leads to.
func names(w *world.World, h sim.Host, from, to raft.Index) bool {
	for i := from; i <= to; i++ {
		if w == nil || i == 0 {
			return false
		}
		e, ok := readings.EntryAt(w.Members()[h.Number()-1], i)
		if !ok || e.Type != raft.EntryNormal {
			return false
		}
		_, c, err := readings.DecodeEntry(&e)
		if _, publish := c.(api.Publish); err != nil || !publish {
			return false
		}
	}
	return true
}
