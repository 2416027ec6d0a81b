// Package storage is a diagram of where n1 has the latest writes: in memory, in the WAL and in the database file.
package storage

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the storage diagram.
var View = viewdef.View{ID: "storage", Diagram: true, Pace: viewdef.Brisk,
	New: func() viewdef.Model { return &Model{} }}

// Model is the latest puts, and how far each part of the member has come in the log.
type Model struct {
	writes                 []write
	up, unstarted          bool
	applied, synced, saved raft.Index
	replayFrom, replayTo   raft.Index // what the last start found only in the WAL; the first is not included
}

type write struct {
	api.Put
	outcome client.Outcome
	index   raft.Index // 0 if it is not in the log
}

const columns = 5

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	member, j := r.World().Members()[0], r.World().Journal()
	*m = Model{up: member.Up(), saved: member.Directory().ConsistentIndex(), writes: latestWrites(r.World(), member)}
	m.unstarted = !r.World().Appeared(sim.Member(1))
	m.synced, _ = member.Directory().WAL().Synced()
	if m.up {
		m.applied = member.Applied()
	}

	var saved raft.Index
	for seq := max(j.First(), 1); seq < j.Next(); seq++ {
		switch x := j.At(seq); {
		case x.Kind != journal.AtMember || x.Where != sim.Member(1):
		case x.Member.Kind == etcd.BackendCommit:
			saved = x.Member.Index
		case x.Member.Kind == etcd.Started && saved > 0:
			m.replayFrom, m.replayTo = saved, x.Member.Index
		}
	}
}

func latestWrites(w *world.World, member *etcd.Member) (writes []write) {
	const searched = 100 // operations, and twice as many entries
	history, ops := w.Observer().History(), slices.Clone(w.Clients()[0].Open())
	for i := max(history.First(), history.Len()-searched); i < history.Len(); i++ {
		ops = append(ops, history.At(i))
	}
	order.Stable(ops, func(a, b client.Operation) int { return cmp.Compare(a.Call, b.Call) })

	indexes, last := map[uint64]raft.Index{}, readings.LastIndex(member)
	for i := last; i > 0 && last-i < 2*searched; i-- {
		entry, _ := readings.EntryAt(member, i)
		if id, _, err := readings.DecodeEntry(&entry); err == nil {
			indexes[id] = i
		}
	}

	_, complete := readings.EntryAt(member, 1)
	complete = complete && last <= 2*searched // Otherwise, a write that was not found may be in an earlier entry.
	for i := range ops {
		known := complete || indexes[ops[i].Request.ID] > 0 || ops[i].Outcome == client.Waiting
		if put, is := ops[i].Request.Call.(api.Put); is && known {
			writes = append(writes, write{put, ops[i].Outcome, indexes[ops[i].Request.ID]})
		}
	}
	return writes[max(len(writes)-columns, 0):]
}
