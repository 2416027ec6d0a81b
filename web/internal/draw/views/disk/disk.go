// Package disk is the Disk view: what fills the database file, and how close it is to its quota.
//
// The grid shows one member's file, with the free pages where the model has them. The model does not know which of the
// other pages hold history and which hold current values, so those squares are grouped by kind.
package disk

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// View is the Disk view.
var View = viewdef.View{ID: "disk", Title: tr.Mark("Disk"), Tables: []string{"stores"}, Pace: viewdef.Brisk,
	Costly: true, Concerns: concerns, New: func() viewdef.Model { return &Model{} }}

func concerns(c script.Command) bool {
	return inspect.Calls[api.Compaction](c) || inspect.Calls[api.Defragment](c) || inspect.Calls[api.Alarm](c)
}

// Model is the members' database files, one of them in detail.
type Model struct {
	Files               []wire.Database
	FreeMaps            [][]uint8 // for each file, from mvcc.Store.FreeMap
	Shown               int       // an index into Files; -1: every member is down
	Quota               int64
	Usage               inspect.Usage
	Revision, Compacted int64
	Compacting          bool
	Alarm               bool // NOSPACE
	AnyAlarm            bool
	Quorum              topic.Quorum
	Disarmed            bool          // by the latest command
	Wrote               topic.Request // the latest command, if it was a put and succeeded
	Deleted             topic.Request // the user's latest change, if it was a delete and the file is much as it left it
	Size, InUse         []picture.Sample
	Tiles               []Tile // the newest key versions of a small file
	Stored              int    // how many key versions the file holds, tombstones included

	chosen int // a member's number; 0: the foremost
}

// Adjust implements viewdef.Adjustable. The only setting is the member that is shown.
func (m *Model) Adjust(a action.Adjust) { m.chosen, m.Usage = int(a.Number), inspect.Usage{} }

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, lens view.Lens) {
	w := r.World()
	member := readings.Foremost(w)
	for _, other := range w.Members() { // The file that has raised the alarm is the one to show.
		if hasFullFile(other) && (!hasFullFile(member) || member.Store().Size() < min(other.Store().Size(), member.Quota())) {
			member = other
		}
	}
	m.Files, m.Shown = view.Databases(r, lens).Rows, -1
	m.FreeMaps = freeMaps(w)
	if n := m.chosen; n > 0 && n <= len(m.Files) && m.Files[n-1].Up {
		member = w.Members()[n-1]
	}
	if member == nil {
		return
	}
	if hasFullFile(member) { // It stays in sight during the recovery.
		m.chosen = slices.Index(w.Members(), member) + 1
	}
	s := member.Store()
	m.Shown, m.Revision = slices.Index(w.Members(), member), s.Revision()
	file := m.Files[m.Shown]
	m.Quota, m.Compacted, m.Compacting = file.Max, file.Compacted, file.Note != ""
	m.Alarm = slices.ContainsFunc(member.Alarms(), func(a api.AlarmInfo) bool { return a.Alarm == api.AlarmNoSpace })
	done := w.Commanded()
	m.Disarmed = !m.Alarm && len(done) > 0 && strings.HasPrefix(done[len(done)-1].Command.String(), "alarm disarm")
	m.AnyAlarm, m.Quorum = len(member.Alarms()) > 0, topic.QuorumOf(status.Of(w))
	m.readLastChange(w, s)
	m.Usage.Update(s, lens.Pace.Rate > 0)
	m.Size, m.InUse = m.series(w, etcd.DBSize, s.Size()), m.series(w, etcd.DBInUse, s.SizeInUse())
	m.Tiles, m.Stored = m.readTiles(s), s.Rows()
}

// readLastChange looks for the user's latest request that could change the file.
func (m *Model) readLastChange(w *world.World, s *mvcc.Store) {
	const searched = 2000 // operations
	m.Wrote, m.Deleted = topic.Request{}, topic.Request{}
	history, done := w.Observer().History(), w.Commanded()
	for i := history.Len() - 1; i >= max(history.First(), history.Len()-searched); i-- {
		op := history.Ref(i)
		if op.Request.Load != 0 || op.Purpose.Routine() {
			continue
		}
		if _, puts := op.Request.Call.(api.Put); puts && op.Outcome == client.Failed { // It is newer news than a delete.
			return
		}
		if op.Outcome != client.Acknowledged {
			continue
		}
		request := topic.RequestOf(op)
		switch op.Request.Call.(type) {
		case api.Put:
			last := done[len(done)-1]
			if inspect.Calls[api.Put](last.Command) && op.Call >= last.At {
				m.Wrote = request
			}
			return
		case api.DeleteRange:
			reply, _ := op.Response.Body.(api.DeleteReply)
			if reply.Deleted > 0 && m.Compacted < request.Revision && request.Revision <= m.Revision &&
				!isDefragmentedSince(w, op.Call) && !status.HasGrownSince(s, request.Revision) {
				m.Deleted = request
				return
			}
		case api.Defragment:
			return
		}
	}
}

// isDefragmentedSince reports whether a defragmentation may have changed a file since an instant, even one that has not
// been answered.
func isDefragmentedSince(w *world.World, at sim.Time) bool {
	return slices.ContainsFunc(w.Observer().Requests(), func(r observer.Request) bool {
		_, defragments := r.Operation.Request.Call.(api.Defragment)
		return defragments && (r.Operation.Outcome == client.Waiting || r.Operation.Return >= at)
	})
}

func freeMaps(w *world.World) [][]uint8 {
	maps := make([][]uint8, len(w.Members()))
	for i, member := range w.Members() {
		maps[i] = []uint8{0}
		if member.Up() {
			maps[i] = member.Store().FreeMap(freeMapLength)
		}
	}
	return maps
}

// series returns a gauge over time, up to its present value. It leaves out the samples between equal ones.
func (m *Model) series(w *world.World, gauge etcd.Gauge, present int64) (list []picture.Sample) {
	gap := false // the member has been down since the last sample
	add := func(at sim.Time, value int64) {
		n := len(list)
		level := n >= 2 && list[n-1].Value == value && list[n-2].Value == value
		if level && !gap && !list[n-1].Gap {
			list = list[:n-1]
		}
		list = append(list, picture.Sample{At: int64(at), Value: value, Gap: gap})
		gap = false
	}
	if samples := w.Observer().Monitor().Samples(sim.Member(m.Shown + 1)); samples != nil {
		for i := samples.First(); i < samples.Len(); i++ {
			if s := samples.Ref(i); s.Up {
				add(s.At, s.Gauges[gauge])
			} else {
				gap = true
			}
		}
	}
	add(w.Now(), present)
	return list
}

// hasFullFile reports whether a member's file is within 1% of its quota. Files differ, and any one raises the alarm.
func hasFullFile(m *etcd.Member) bool {
	return m.Up() && m.Quota() > 0 && m.Store().Size() >= m.Quota()-m.Quota()/100
}
