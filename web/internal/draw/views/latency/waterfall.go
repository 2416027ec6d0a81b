package latency

import (
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Waterfall is one write. Its times are in µs since the client sent it, or made the call if it has not.
type Waterfall struct {
	Request   uint64 // 0: there is none
	Client    string
	Sent      int64 // on the run's clock
	OfLoad    bool
	Leader    string
	Receiver  string // the member that the request has reached
	Bars      []Bar
	Committed int64 // 0: not yet
	Applied   int64 // when the leader acted on the commit; 0: not yet
	Connected int64 // how long it took to open a connection before that
	Acks      int   // the disks that had the entry then
	Voters    int
	Took      int64 // so far, if it has no outcome yet
	Done      bool
	Err       string
	Result    topic.Request
	Elapsed   int64 // until now
}

// Bar is a step of a write at one host.
type Bar struct {
	Host     string
	Step     Step
	From, To int64 // To is -1 while the end is unknown
}

// Step is what a Bar stands for.
type Step uint8

// The steps.
const (
	Connect Step = iota
	Request
	Forward
	Append
	DiskQueue
	Fsync
	Ack
	Notify // the leader tells the client's member that the entry is committed
	Reply
	Busy // the entry is committed, but the leader has to finish an fsync of later ones
	Unanswered
	Leaderless // the member holds the request until it knows a leader
)

const (
	holdFor       = 2 * sim.Second // under load, so that a waterfall can be read before the next replaces it
	settlesWithin = 5 * sim.Second // after the reply, a slow follower is followed no longer
	searchedMost  = 2000           // operations
)

// follow chooses a write and traces it. It keeps the last waterfall once the journal has forgotten its records.
func (m *Model) follow(r *run.Run) {
	w, now := r.World(), inspect.Now(r)
	since, later := now.Since(m.traced)
	op := chooseWrite(w)
	if op == nil || !later {
		m.Write = Waterfall{}
	}
	if op == nil {
		return
	}
	changed := sim.Time(0) // A write from before the latest command does not show its effect.
	if done := w.Commanded(); len(done) > 0 && done[len(done)-1].At <= op.Call {
		changed = done[len(done)-1].At
	}
	if m.Write.Done && op.Request.Load != 0 && since < holdFor && m.Write.Sent >= int64(changed) {
		return
	}
	if first := remembered(w); first <= op.Call {
		m.Write, m.traced = trace(w, m.typical(w, op, max(first, changed, op.Call-sim.Second))), now
	} else if !m.Write.Done {
		m.Write.keepWaiting(w.Now(), op)
	}
}

// keepWaiting updates an unfinished waterfall without the journal. Once its write has ended, it cannot be completed.
func (w *Waterfall) keepWaiting(now sim.Time, op *client.Operation) {
	if op.Request.ID != w.Request || op.Outcome != client.Waiting {
		*w = Waterfall{}
		return
	}
	w.Took = int64(now-op.Call) - w.Connected
	w.Elapsed = w.Took
}

// remembered returns the time of the journal's oldest record.
func remembered(w *world.World) sim.Time {
	if first := w.Journal().At(max(w.Journal().First(), 1)); first != nil {
		return first.At
	}
	return w.Now()
}

// typical replaces a load's write with the one since a time that is closest to the median. The latest write to have
// settled is usually one of the fastest. A failure stays, and so does a write among too few to have a useful median.
func (m *Model) typical(w *world.World, best *client.Operation, since sim.Time) *client.Operation {
	const enough = 20
	usual := func(op *client.Operation) bool { return op.Request.Load != 0 && op.Request.Changes() && op.Err == "" }
	if !usual(best) || m.Count < enough {
		return best
	}
	off := func(op *client.Operation) int64 {
		return max(int64(op.Return-op.Call)-m.P50, m.P50-int64(op.Return-op.Call))
	}
	history, settled := w.Observer().History(), best.Return
	for i := history.Len() - 1; i >= max(history.First(), history.Len()-searchedMost); i-- {
		if op := history.Ref(i); usual(op) && op.Call >= since && op.Return <= settled && off(op) < off(best) {
			best = op
		}
	}
	return best
}

// chooseWrite returns the user's write that is under way, or else the latest write that has an outcome. Under load it
// goes back a little, so that the followers have finished too.
func chooseWrite(w *world.World) (latest *client.Operation) {
	for _, c := range w.Clients() {
		open := c.Open()
		for i := range open {
			if op := &open[i]; op.Request.Changes() && op.Request.Load == 0 && !op.Purpose.Routine() {
				return op
			}
		}
	}
	history := w.Observer().History()
	for i := history.Len() - 1; i >= max(history.First(), history.Len()-searchedMost); i-- {
		op := history.Ref(i)
		if !op.Request.Changes() || op.Purpose.Routine() {
			continue
		}
		if latest != nil && op.Request.Load != 0 && op.Call < remembered(w) {
			break
		}
		if op.Request.Load == 0 || op.Err != "" || w.Now()-op.Return > 2*(op.Return-op.Call) {
			return op
		}
		if latest == nil {
			latest = op
		}
	}
	return latest
}

// tracer collects the bars of a write from the journal.
type tracer struct {
	Waterfall
	op       *client.Operation
	entry    raft.Index
	decided  bool           // some leader has committed an entry at that index
	syncing  sim.Set        // the members whose fsync was under way at that moment
	inFlight map[uint64]int // the bars of messages, by packet
}

func trace(w *world.World, op *client.Operation) Waterfall {
	j, end := w.Journal(), w.Now()
	t := tracer{op: op, inFlight: map[uint64]int{}, Waterfall: Waterfall{Request: op.Request.ID, Err: op.Err,
		Client: op.Request.Client.String(), Voters: len(inspect.Voters(w)), Done: op.Outcome != client.Waiting,
		Result: topic.RequestOf(op), Sent: int64(op.Call), OfLoad: op.Request.Load != 0,
		Took: int64(w.Now() - op.Call), Elapsed: int64(w.Now() - op.Call)}}
	if t.Done {
		t.Took, end = int64(op.Return-op.Call), op.Return+settlesWithin
	}
	first := max(j.First(), 1)
	first += uint64(sort.Search(int(j.Next()-first), func(i int) bool { return j.At(first+uint64(i)).At >= op.Call }))
	t.begin(op.Request.Client, Connect, op.Call)
	t.entry = readings.EntryOf(w, op.Request.ID, first)
	for seq := first; seq < j.Next() && j.At(seq).At <= end && !t.isOverwritten(j.At(seq)); seq++ {
		switch r := j.At(seq); r.Kind {
		case journal.AtMember:
			t.atMember(r)
		case journal.Sent:
			t.sent(r)
		case journal.Received, journal.Lost:
			t.landed(r)
		}
	}
	if i := t.find(op.Request.Client, Request); t.Err != "" && i >= 0 && t.find(op.Request.Client, Reply) < 0 {
		t.Bars = append(t.Bars, Bar{t.Client, Unanswered, max(t.Bars[i].From, t.Bars[i].To), t.Took})
	}
	if t.Done {
		t.end(op.Endpoint, Leaderless, op.Return)
		t.end(op.Endpoint, Forward, op.Return)
	}
	t.omitConnection()
	return t.Waterfall
}

// isOverwritten reports whether a leader appends another entry at the index of the committed write. It can if the
// members that elected it have lost their data.
func (t *tracer) isOverwritten(r *journal.Record) bool {
	e := &r.Member.Raft
	appends := r.Kind == journal.AtMember && r.Member.Kind == etcd.RaftEvent && e.Kind == raft.ProposalAppended
	return appends && t.Committed > 0 && e.Index <= t.entry
}

// omitConnection starts the time at the request. Long-running clients open their connection only once.
func (w *Waterfall) omitConnection() {
	if w.Bars[0].To < 0 {
		return
	}
	w.Connected, w.Bars = w.Bars[0].To, w.Bars[1:]
	times := []*int64{&w.Committed, &w.Applied, &w.Took, &w.Elapsed}
	for i := range w.Bars {
		times = append(times, &w.Bars[i].From, &w.Bars[i].To)
	}
	for _, at := range times {
		if *at > 0 {
			*at -= w.Connected
		}
	}
}

// timing counts from the call again, as the story does.
func (w *Waterfall) timing() *topic.Write {
	t := &topic.Write{Request: w.Result, Connected: sim.Time(w.Connected), Took: sim.Time(w.Connected + w.Took)}
	if w.Committed > 0 {
		t.Committed = sim.Time(w.Connected + w.Committed)
	}
	return t
}

// heldUp reports whether the leader's own disk has kept it from acting on the followers' quorum.
func (w *Waterfall) heldUp() bool {
	return w.Committed > 0 && slices.ContainsFunc(w.Bars, func(b Bar) bool {
		return b.Host == w.Leader && (b.Step == Fsync || b.Step == Busy) && (b.To < 0 || b.To > w.Committed)
	})
}

func (t *tracer) find(h sim.Host, step Step) int {
	return slices.IndexFunc(t.Bars, func(b Bar) bool { return b.Step == step && b.Host == h.String() })
}

// begin starts a bar, unless the host has one for that step already.
func (t *tracer) begin(h sim.Host, step Step, at sim.Time) bool {
	if t.find(h, step) >= 0 {
		return false
	}
	t.Bars = append(t.Bars, Bar{h.String(), step, int64(at - t.op.Call), -1})
	return true
}

func (t *tracer) end(h sim.Host, step Step, at sim.Time) {
	if i := t.find(h, step); i >= 0 && t.Bars[i].To < 0 {
		t.Bars[i].To = int64(at - t.op.Call)
	}
}

func (t *tracer) atMember(r *journal.Record) {
	e := &r.Member
	covers := func(first, last raft.Index) bool { return t.entry != 0 && first <= t.entry && t.entry <= last }
	if !t.decided && e.Kind == etcd.SyncStarted {
		t.syncing |= r.Where.Bit()
	} else if !t.decided && e.Kind == etcd.SyncDone {
		t.syncing &^= r.Where.Bit()
	}

	switch {
	case e.Kind == etcd.AwaitsLeader && e.Request == t.Request:
		t.begin(r.Where, Leaderless, r.At)
	case e.Kind == etcd.Proposed && e.Request == t.Request && t.Leader == "":
		t.end(r.Where, Leaderless, r.At)
		t.begin(r.Where, Forward, r.At)
	case e.Kind == etcd.SyncStarted && e.Index != 0 && covers(e.Index, e.Last):
		t.end(r.Where, DiskQueue, r.At)
		t.begin(r.Where, Fsync, r.At)
	case e.Kind == etcd.SyncDone && e.Index != 0 && covers(e.Index, e.Last):
		t.end(r.Where, Fsync, r.At)
	case e.Kind == etcd.SyncDone && t.Committed > 0 && t.Applied == 0 && r.Where.String() == t.Leader &&
		t.syncing&r.Where.Bit() != 0:
		t.begin(r.Where, Busy, t.op.Call+sim.Time(t.Committed))
		t.end(r.Where, Busy, r.At)
	case e.Kind == etcd.Crashed:
		t.end(r.Where, DiskQueue, r.At)
		t.end(r.Where, Fsync, r.At)
	case e.Kind == etcd.Applied && e.Request == t.Request:
		t.end(r.Where, Notify, r.At)
		if t.Applied == 0 && r.Where.String() == t.Leader {
			t.Applied = int64(r.At - t.op.Call)
		}
	case e.Kind != etcd.RaftEvent:
	case e.Raft.Kind == raft.ProposalAppended && covers(e.Raft.Index, e.Raft.Last):
		t.Leader = r.Where.String()
		t.begin(r.Where, DiskQueue, r.At)
		t.end(t.op.Endpoint, Forward, r.At)
	case e.Raft.Kind == raft.EntriesCommitted && t.Leader != "" && !t.decided && t.entry <= e.Raft.Last:
		t.decided = true
		if r.Where.String() != t.Leader { // The bars are about the previous leader, which learns of this only later.
			return
		}
		t.Committed, t.Acks = int64(r.At-t.op.Call), int(e.Raft.Have)
		if t.op.Endpoint != r.Where && t.op.Endpoint != 0 {
			t.begin(t.op.Endpoint, Notify, r.At)
		}
	}
}

func (t *tracer) sent(r *journal.Record) {
	p, host, step := r.Packet, sim.Host(0), Request
	switch m := p.Raft(); {
	case p.Request() != nil && p.Request().ID == t.Request && p.From == t.op.Request.Client:
		host = p.From
		t.end(host, Connect, r.At)
	case p.Response() != nil && p.Response().ID == t.Request && p.To == t.op.Request.Client:
		host, step = p.To, Reply
	case m == nil || t.entry == 0:
	case m.Type == raft.MsgApp && len(m.Entries) > 0 && m.Entries[0].Index <= t.entry &&
		t.entry <= m.Entries[len(m.Entries)-1].Index:
		host, step = p.To, Append
	case m.Type == raft.MsgAppResp && !m.Reject && m.Index >= t.entry && t.find(p.From, DiskQueue) >= 0:
		host, step = p.From, Ack
	}
	if host != 0 && t.begin(host, step, r.At) {
		t.inFlight[p.ID] = len(t.Bars) - 1
	}
}

func (t *tracer) landed(r *journal.Record) {
	if i, ok := t.inFlight[r.Packet.ID]; ok {
		t.Bars[i].To = int64(r.At - t.op.Call)
		if t.Bars[i].Step == Request && r.Kind == journal.Received {
			t.Receiver = r.Packet.To.String()
		}
		if t.Bars[i].Step == Append && r.Kind == journal.Received {
			t.begin(r.Packet.To, DiskQueue, r.At)
		}
	}
}
