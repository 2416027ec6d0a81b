// Package latency is the Latency view: one write as a waterfall, and how long all recent writes took.
//
//	client c1    [request]                   [reply]
//	leader n1             [ fsync     ]     |
//	follower n2           [net][ fsync ][ack]| committed: 2 of 3
//	follower n3           [net][ fsync, not waited for     ]
package latency

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/chunk"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the Latency view.
var View = viewdef.View{ID: "latency", Title: tr.Mark("Latency"), Pace: 50, Concerns: concerns,
	Occasional: true, New: func() viewdef.Model { return &Model{} }}

func concerns(c script.Command) bool {
	switch c.(type) {
	case script.Load, script.Disk, script.Latency, script.CheckPerf:
		return true
	}
	return false
}

// Model is one write in detail, and the recent ones in summary. Times are in µs.
type Model struct {
	Axis int64 // the least length of the waterfall's time axis, in µs

	Write      Waterfall
	Count      int
	PerSecond  int
	P50, P99   int64
	Buckets    []Bucket
	Spent      [resources]int64 // by a typical write
	Direct     int64            // the typical latency of writes sent to the leader; 0: there were none
	Forwarded  int64            // likewise for writes sent to a follower
	SlowDisks  []string
	Slowest    string // a member whose clients wait far longer than the others, if there is one
	SlowestP50 int64
	Medians    []Median
	Backlog    topic.Backlog
	Now        sim.Time
	Period     topic.Period // that is summarized
	Compared   topic.Period // that Medians are about
	Failed     int          // writes that failed or timed out in the last second

	traced inspect.Moment // when Write was made
}

// Median is the median latency of the writes that were sent to a member.
type Median struct {
	Member string
	Took   int64
}

// Bucket counts the writes that took at least From and less than To.
type Bucket struct {
	From, To int64
	Count    int
}

// What a write spends its time on.
const (
	network = iota
	cpu
	leaderDisk
	followers
	applying
	resources
)

var resourceOf = [monitor.Stages]int{monitor.Connect: network, monitor.ToMember: network, monitor.Queued: cpu,
	monitor.Forwarded: network, monitor.DiskBusy: leaderDisk, monitor.Fsync: leaderDisk, monitor.Quorum: followers,
	monitor.Apply: applying, monitor.Answer: network}

// recent is the length of the period that is summarized. It ends with the latest write.
const recent = 10 * sim.Second

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w := r.World()
	m.SlowDisks = nil
	for i, member := range w.Members() {
		if d := member.Disk(); d.Slow > 1 || d.Stalled {
			m.SlowDisks = append(m.SlowDisks, sim.Member(i+1).String())
		}
	}
	m.summarize(w)
	m.follow(r)
	m.Now, m.Backlog = w.Now(), topic.BacklogOf(w)
	m.Failed, m.PerSecond = lastSecond(w)
	if m.Write.Err != "" && m.PerSecond == 0 { // The summary would describe the cluster before its outage.
		m.Count = 0
	}
}

// breakDown finds the stages of a typical write that went straight to the leader. A forwarded write also waits for the
// follower's disk, in stages that look like network and apply time, so those count only if there are no others.
func (m *Model) breakDown(done *chunk.List[monitor.Breakdown], from, to sim.Time) {
	const maxSampled = 500             // Of more writes than this, only a sample is examined.
	var writes [2][]*monitor.Breakdown // direct, then forwarded
	stride := 1 + m.Count/maxSampled
	for i, n := done.Len()-1, 0; i >= done.First() && done.Ref(i).At >= from; i-- {
		if b := done.Ref(i); b.Changes && b.At <= to {
			n++
			if n/sim.MaxMembers%stride == 0 { // in runs, because clients take the members in turn
				forwarded := min(b.Stages[monitor.Forwarded], 1)
				writes[forwarded] = append(writes[forwarded], b)
			}
		}
	}
	m.Direct = 0
	m.Spent, m.Forwarded = typicalStages(writes[1])
	if writes[0] != nil {
		m.Spent, m.Direct = typicalStages(writes[0])
	}
}

// typicalStages averages the writes from p40 to p50. A mean of all would be ruled by a few slow ones.
func typicalStages(writes []*monitor.Breakdown) (spent [resources]int64, total int64) {
	order.Sort(writes, func(a, b *monitor.Breakdown) int { return cmp.Compare(a.Latency(), b.Latency()) })
	writes = writes[len(writes)*2/5 : (len(writes)+1)/2]
	for _, b := range writes {
		for stage, resource := range resourceOf {
			spent[resource] += int64(b.Stages[stage])
		}
	}
	for i := range spent {
		spent[i] /= int64(max(len(writes), 1))
		total += spent[i]
	}
	return spent, total
}

func (m *Model) summarize(w *world.World) {
	all := w.Observer().Monitor().Latency()
	m.Count, m.Buckets, m.Spent = 0, nil, [resources]int64{}
	end, done := sim.Time(-1), all.Breakdowns()
	for i := done.Len() - 1; i >= done.First() && end < 0; i-- {
		if b := done.Ref(i); b.Changes {
			end = b.At
		}
	}
	window := all.Window(max(end-recent, lastTuned(w, end)), max(end, 0), false)
	if window.Count == 0 {
		return
	}
	m.Count, m.P50, m.P99 = window.Count, int64(window.Percentile(50)), int64(window.Percentile(99))
	m.Period = topic.Period{From: window.From, To: window.To}
	m.findSlowest(w, window.From)
	m.breakDown(done, window.From, window.To)

	// Eight buckets to each doubling, whose bounds are also bounds of the monitor's own buckets.
	for i, from := 3*8, sim.Time(0); from <= window.Most; i++ {
		to := sim.Time(8+i%8) << (i / 8)
		if n := window.Between(from-1, to-1); n > 0 {
			m.Buckets = append(m.Buckets, Bucket{int64(max(from, to/2)), int64(to), n})
		}
		from = to
	}
}

// lastTuned returns when a disk or a link last changed before an instant, or 0. Earlier writes had another bottleneck.
func lastTuned(w *world.World, before sim.Time) sim.Time {
	for _, done := range slices.Backward(w.Commanded()) {
		switch done.Command.(type) {
		case script.Disk, script.Latency:
			if done.At < before {
				return done.At
			}
		}
	}
	return 0
}

// findSlowest compares the members by the median latency of the writes that were sent to them.
func (m *Model) findSlowest(w *world.World, since sim.Time) {
	const enough = 3
	history, took := w.Observer().History(), make([][]sim.Time, len(w.Members()))
	if oldest := max(history.First(), history.Len()-searchedMost); oldest > 0 {
		since = max(since, history.Ref(oldest).Return)
	}
	m.Compared = topic.Period{From: since, To: w.Now()}
	for i := history.Len() - 1; i >= history.First() && history.Ref(i).Return > since; i-- {
		if op := history.Ref(i); isTimed(op) && op.Err == "" && op.Endpoint.IsMember() {
			took[op.Endpoint.Number()-1] = append(took[op.Endpoint.Number()-1], op.Return-op.Call)
		}
	}
	m.Slowest, m.SlowestP50, m.Medians = "", 0, nil
	for i, list := range took {
		order.Ascending(list)
		if len(list) >= enough {
			m.Medians = append(m.Medians, Median{sim.Member(i + 1).String(), int64(list[len(list)/2])})
		}
	}
	for _, median := range m.Medians {
		if median.Took > max(m.SlowestP50, farLonger*m.fastest()) {
			m.Slowest, m.SlowestP50 = median.Member, median.Took
		}
	}
}

// farLonger is the factor by which a member has to be slower than the fastest to stand out.
const farLonger = 5

func (m *Model) fastest() int64 {
	return slices.MinFunc(m.Medians, func(a, b Median) int { return cmp.Compare(a.Took, b.Took) }).Took
}

// lastSecond counts the writes that have ended in the last second. The monitor would miss some of them under load.
func lastSecond(w *world.World) (failed, succeeded int) {
	history := w.Observer().History()
	for i := history.Len() - 1; i >= history.First() && history.Ref(i).Return > w.Now()-sim.Second; i-- {
		switch op := history.Ref(i); {
		case !isTimed(op):
		case op.Outcome == client.Acknowledged:
			succeeded++
		default:
			failed++
		}
	}
	return failed, succeeded
}

// isTimed reports whether an operation is one of the writes that the monitor times, which those of API servers are not.
func isTimed(op *client.Operation) bool { return op.Request.Changes() && op.Request.Client.IsClient() }
