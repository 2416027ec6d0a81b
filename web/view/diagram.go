package view

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// At how many instants messages leave on each side of the diagram's middle: more than are in sight, so that there is
// something to scroll to. Instants take room, messages do not: hundreds may leave at one. It begins at a record whose
// number is a multiple of diagramGrid, so that it seldom moves as time passes.
const (
	diagramSide = 80
	diagramGrid = 256
)

// diagram is what is put together for one frame.
type diagram struct {
	*wire.Diagram
	journal *journal.Journal
	chosen  wire.Selection
	sent    map[uint64]int  // places in Arrows, by the ids of messages
	others  [sim.Hosts]bool // who is no member and takes part
	said    map[[2]sim.Host]position
	replies map[uint64]int // places in Arrows, by the IDs of the requests that they answer
}

// Diagram returns the messages of a branch around the moment that is shown, also those that lie ahead.
func Diagram(run *run.Run, lens Lens) *wire.Diagram {
	w, j := run.World(), run.Head().Journal()
	if j.At(w.Journal().Next()-1) == nil { // it no longer goes back so far
		j = w.Journal()
	}
	d := newDiagram(w, j)
	d.chosen, d.End = lens.Select, int64(run.Head().Now())
	d.addMembers(run.Head()) // one may be added ahead
	if lens.Trace != 0 {
		d.trace(run, lens.Trace)
	} else {
		d.around(cmp.Or(lens.Around, w.Now()))
	}
	d.assume(w)
	d.nameLateReplies(w)
	d.order()
	d.bundle()
	return d.Diagram
}

func newDiagram(w *world.World, j *journal.Journal) *diagram {
	d := &diagram{journal: j, sent: map[uint64]int{}, said: map[[2]sim.Host]position{}, replies: map[uint64]int{},
		Diagram: &wire.Diagram{Now: int64(w.Now()), Hop: int64(w.Preset().Peer[1].At), Names: readings.Names(w)}}
	d.addMembers(w)
	return d
}

// addMembers gives a lane to each member of a world that has none.
func (d *diagram) addMembers(w *world.World) {
	for i := len(d.Lanes); i < len(w.Members()); i++ {
		d.Lanes = append(d.Lanes, wire.Lane{Name: sim.Member(i + 1).String()})
	}
}

// assume takes from a world what the members are that have been the same for longer than the journal goes back.
func (d *diagram) assume(w *world.World) {
	for i, m := range w.Members() {
		if l := &d.Lanes[i]; len(l.States) == 0 && m.Up() {
			l.States = []wire.LaneState{{Role: shownRole(m), Term: uint64(m.Node().Term())}}
		} else if len(l.States) == 0 && standing(w, sim.Member(i+1), m) == wire.IsMember {
			l.States = []wire.LaneState{{Role: wire.RoleDown}}
		}
		for k, s := range d.Lanes[i].States {
			if s.Role == wire.RoleFollower && shownRole(m) == wire.RoleLearner {
				d.Lanes[i].States[k].Role = wire.RoleLearner
			}
		}
	}
}

// around takes in what happened around an instant.
func (d *diagram) around(at sim.Time) {
	j := d.journal
	first, next := max(j.First(), 1), j.Next()
	middle := first + uint64(sort.Search(int(next-first), func(i int) bool { return j.At(first+uint64(i)).At > at }))
	side := func(seq uint64, way int) uint64 { // the first record beyond it
		for n, last := 0, at; first <= seq && seq < next; seq += uint64(way) {
			if r := j.At(seq); r.At != last && begins(r) {
				if n, last = n+1, r.At; n > diagramSide {
					break
				}
			}
		}
		return seq
	}
	from, to := max(first, side(middle-1, -1)/diagramGrid*diagramGrid), side(middle, 1)
	d.Earlier, d.Later = from > first, to < next
	d.states(from)
	d.takeRunningSyncs(from)
	for seq := from; seq < to; seq++ {
		if r := j.At(seq); !routine(r) || confirmsRead(r) {
			d.take(r)
		}
	}
}

// traceMost is how many causes are followed back.
const traceMost = 100

// confirmsRead reports whether a record is about one of the heartbeats that a linearizable read waits for.
func confirmsRead(r *journal.Record) bool {
	return r.Packet != nil && r.Packet.Raft() != nil && len(r.Packet.Raft().Context) > 0
}

// trace takes in nothing but what led to a record, and what members were meanwhile.
func (d *diagram) trace(run *run.Run, seq uint64) {
	var chain []*journal.Record
	for r := run.Record(seq); r != nil && len(chain) < traceMost; r = run.Record(r.Cause) {
		chain = append(chain, r)
	}
	if len(chain) == 0 {
		return // it is being looked for
	}
	d.Only = recordTitle(chain[0])
	from := chain[len(chain)-1].Seq
	d.states(from)
	for ; from < seq; from++ {
		if r := d.journal.At(from); r != nil && d.lane(r.Where) != nil {
			become(d.lane(r.Where), r)
		}
	}
	slices.Reverse(chain)
	for _, r := range chain {
		d.take(r)
	}
}

// begins reports whether a message of the diagram begins with a record.
func begins(r *journal.Record) bool { return r.Kind == journal.Sent && !routine(r) }

// states finds out what each member was at a record.
func (d *diagram) states(from uint64) {
	missing := len(d.Lanes)
	for seq := from; seq > max(d.journal.First(), 1) && missing > 0; seq-- {
		r := d.journal.At(seq - 1)
		if l := d.lane(r.Where); l != nil && len(l.States) == 0 && r.Member.Kind != etcd.Resumed {
			if become(l, r); len(l.States) > 0 {
				missing--
			}
		}
	}
}

// lane is that of a member; nil: another machine has none yet.
func (d *diagram) lane(h sim.Host) *wire.Lane {
	if h.IsMember() {
		return &d.Lanes[h-1]
	}
	return nil
}

// become takes in what a member has become by a record, if it is something else than before.
func become(l *wire.Lane, r *journal.Record) {
	if r.Kind != journal.AtMember || !turns(&r.Member) {
		return
	}
	var was, before wire.LaneState // a member that is resumed is what it was before it stood still
	if n := len(l.States); n > 0 {
		was, before = l.States[n-1], l.States[max(n-2, 0)]
	}
	s := wire.LaneState{From: int64(r.At), Term: max(was.Term, uint64(r.Member.Raft.Term)), Role: wire.RoleFollower}
	switch e := &r.Member; {
	case e.Kind == etcd.Crashed:
		s.Role = wire.RoleDown
	case e.Kind == etcd.Paused:
		s.Role = wire.RolePaused
	case e.Kind == etcd.Resumed:
		s.Role = before.Role
	case e.Kind == etcd.RaftEvent && e.Raft.Kind == raft.BecameLeader:
		s.Role = wire.RoleLeader
	case e.Kind == etcd.RaftEvent && e.Raft.Kind == raft.BecameCandidate:
		s.Role = wire.RoleCandidate
	case e.Kind == etcd.RaftEvent && e.Raft.Kind == raft.BecamePreCandidate:
		s.Role = wire.RolePreCandidate
	}
	if len(l.States) == 0 || s.Role != was.Role || s.Term != was.Term {
		l.States = append(l.States, s)
	}
}

// take takes a record in.
func (d *diagram) take(r *journal.Record) {
	if l := d.lane(r.Where); l != nil {
		become(l, r)
	}
	if r.Packet == nil {
		if s := signOf(r); s.Title != "" {
			s.Chosen = s.Select == d.chosen
			d.Signs = append(d.Signs, s)
		}
		return
	}
	if r.Kind == journal.Sent {
		d.sent[r.Packet.ID] = len(d.Arrows)
		d.others[r.Packet.From], d.others[r.Packet.To] = true, true
		a := wire.Arrow{Message: message(r.Packet), Repeat: d.repeats(r.Packet)}
		a.Due = int64(r.Until)
		if reply := r.Packet.Response(); reply != nil && !r.Packet.To.IsMember() {
			d.replies[reply.ID] = len(d.Arrows)
		}
		d.Arrows = append(d.Arrows, a)
	}
	i, ok := d.sent[r.Packet.ID]
	if !ok {
		return
	}
	a := &d.Arrows[i]
	a.Chosen = a.Chosen || d.isChosen(r)
	switch r.Kind {
	case journal.Received:
		a.Due = int64(r.At)
	case journal.Lost:
		a.Due, a.Fate = int64(r.At), wire.Lost
	case journal.Held:
		a.Due, a.Fate = int64(r.At), wire.Held
	}
}

// position is what an append or its acknowledgment says about the log.
type position struct {
	term         raft.Term
	last, commit raft.Index
}

// repeats reports whether a packet is an empty append or an acknowledgment that says the same as the one before it.
func (d *diagram) repeats(p *journal.Packet) bool {
	m, way := p.Raft(), [2]sim.Host{p.From, p.To}
	if m == nil || m.Type != raft.MsgApp && m.Type != raft.MsgAppResp || m.Reject {
		return false
	}
	before, now := d.said[way], position{m.Term, m.Index + raft.Index(len(m.Entries)), m.Commit}
	d.said[way] = now
	return now == before && len(m.Entries) == 0
}

// isChosen reports whether the record of a message belongs to what is selected: the message itself, the record, an
// operation that it asks for or answers, or an entry that it carries.
func (d *diagram) isChosen(r *journal.Record) bool {
	p, n := r.Packet, uint64(d.chosen.Number)
	switch d.chosen.Of {
	case wire.SelectMessage:
		return p.ID == n
	case wire.SelectRecord:
		return r.Seq == n
	case wire.SelectOperation:
		return p.Request() != nil && p.Request().ID == n || p.Response() != nil && p.Response().ID == n
	case wire.SelectEntry:
		return p.Raft() != nil && slices.ContainsFunc(p.Raft().Entries,
			func(e raft.Entry) bool { return uint64(e.Index) == n })
	}
	return false
}

// signOf is what the diagram shows of a record that is no message; without a title: nothing.
func signOf(r *journal.Record) wire.Sign {
	s := wire.Sign{At: int64(r.At), Where: r.Where.String(), Tone: tone(r),
		Select: wire.Selection{Of: wire.SelectRecord, Number: int64(r.Seq)}}
	e := &r.Member
	switch r.Kind {
	case journal.Commanded:
		s.Where, s.Glyph, s.Text = "you", "■", tr.Clip(cmdtext.OneLine(r.Command), commandMost)
	case journal.Violated:
		s.Glyph, s.Text = "!", r.Rule.String()
	case journal.AtClient:
		if r.Client.Kind != client.Returned || r.Client.Operation.Outcome == client.Acknowledged {
			return s // its answer says it
		}
		s.Glyph, s.Text = "×", tr.T("%s sent %s ago times out", api.RowOf(r.Client.Operation.Request.Call).Name,
			tr.Span(r.At-r.Client.Operation.Call))
		if r.Client.Operation.Outcome == client.Failed || r.Client.Operation.Response != nil {
			s.Text = tr.T("failed")
		}
	case journal.AtMember:
		switch {
		case e.Kind == etcd.SyncStarted:
			if s.Until = int64(e.Until); s.Until == 0 {
				s.Glyph, s.Text = "‖", tr.T("fsync stalled")
			}
		case e.Kind == etcd.Crashed && etcd.WasStopped(e.Text):
			s.Glyph, s.Text = "×", tr.T("shut down")
		case e.Kind == etcd.Crashed:
			s.Glyph, s.Text = "×", tr.T("crashed")
		case e.Kind == etcd.Started && r.At > 0:
			s.Glyph, s.Text = "○", tr.T("started")
		case e.Kind == etcd.Paused:
			s.Glyph, s.Text = "‖", tr.T("paused")
		case e.Kind == etcd.Resumed:
			s.Glyph, s.Text = "○", tr.T("resumed")
		case e.Kind == etcd.RaftEvent && e.Raft.Kind == raft.BecameLeader:
			s.Glyph, s.Text = "★", tr.T("leader, term %d", e.Raft.Term)
		case e.Kind == etcd.RaftEvent && e.Raft.Kind == raft.EntriesCommitted && e.Raft.Have > 0:
			s.Glyph, s.Text = "✓", tr.T("commit %d", e.Raft.Last)
		default:
			return s
		}
	}
	s.Title = tr.Clock(r.At) + " · " + recordTitle(r)
	return s
}

// order puts the lanes of clients, then of API servers, before those of members, if they take part.
func (d *diagram) order() {
	var others []wire.Lane
	for h := sim.Client(1); h < sim.Hosts; h++ {
		if d.others[h] {
			others = append(others, wire.Lane{Name: h.String()})
		}
	}
	d.Lanes = append(others, d.Lanes...)
}

// bundle makes one arrow of messages of a kind that would lie upon each other, as those of a batch do.
func (d *diagram) bundle() {
	kind := func(a *wire.Arrow) string {
		word, _, _ := strings.Cut(a.Label, " ")
		return word
	}
	kept, since := d.Arrows[:0], 0 // from where on those that are kept left at the same instant
	for _, a := range d.Arrows {
		if since < len(kept) && kept[since].Sent != a.Sent {
			since = len(kept)
		}
		if i := slices.IndexFunc(kept[since:], func(b wire.Arrow) bool {
			return a.From == b.From && a.To == b.To && a.Fate == b.Fate && a.Chosen == b.Chosen && kind(&a) == kind(&b) &&
				a.Negative == b.Negative && a.Repeat == b.Repeat && max(a.Due-b.Due, b.Due-a.Due) <= d.Hop/4
		}); i >= 0 {
			kept[since+i].More++
		} else {
			kept = append(kept, a)
		}
	}
	d.Arrows = kept
}
