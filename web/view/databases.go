package view

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/narrate/why"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Databases shows the members' database files.
func Databases(run *run.Run, _ Lens) *wire.Databases {
	w, v := run.World(), &wire.Databases{}
	for i, m := range machines(w) {
		d := wire.Database{Name: sim.Member(i + 1).String(), Up: m.Up()}
		if m.Up() {
			s := m.Store()
			d.Size, d.InUse, d.Free, d.Rows = s.Size(), s.SizeInUse(), s.FreePages(), s.Rows()
			d.Max, d.Compacted, d.Note = max(m.Quota(), 0), max(s.CompactRevision(), 0), compaction(s)
		}
		v.Rows = append(v.Rows, d)
	}
	if m, _ := storeOf(w, wire.Selection{}); m != nil {
		for _, a := range m.Alarms() {
			v.Alarms = append(v.Alarms,
				tr.T("%s on %s", alarmNames[a.Alarm], etcd.AlarmOwner(a)))
		}
	}
	return v
}

// whyVersion explains a version of a key.
func whyVersion(run *run.Run, lens Lens) *wire.Why {
	w, rev, key := run.World(), lens.Select.Number, lens.Select.Key
	m, h := storeOf(w, wire.Selection{})
	if m == nil {
		return nil
	}
	c := &wire.Why{Title: tr.T("%s at revision %d", readings.Legible(key), rev), At: -1}
	version := why.VersionOf(w, h, key, rev)
	addText(c, version.Nature())
	if version.Change == nil {
		cite(c, rule.CompactionKeepsNewest)
		return c
	}
	versionFacts(c, version.Change)
	addText(c, version.Fate(lens.Revision))
	cite(c, rule.CompactionKeepsNewest)
	applied(c, run, m, h, rev)
	return c
}

func versionFacts(c *wire.Why, x *mvcc.Change) {
	cite(c, rule.RevisionPerWrite)
	if x.Deleted {
		cite(c, rule.TombstoneEndsGeneration)
		return
	}
	addFact(c, tr.T("value"), readings.Excerpt(x.KV.Value))
	if x.KV.Lease != 0 {
		addFact(c, tr.T("lease"), fmt.Sprintf("%x", x.KV.Lease))
	}
}

// firstApplied returns the record of a member's entry that made a revision, as far as the journal goes back: the first
// of the member's behind the newest that has not come so far.
func firstApplied(run *run.Run, h sim.Host, rev int64) *journal.Record {
	applied := func(r *journal.Record) bool {
		return r.Where == h && r.Kind == journal.AtMember && r.Member.Kind == etcd.Applied
	}
	j := run.World().Journal()
	seq := max(j.First(), 1)
	before := run.Newest(fmt.Sprintf("before revision %d at %v", rev, h),
		func(r *journal.Record) bool { return applied(r) && r.Member.Revision < rev })
	if before != nil {
		seq = max(seq, before.Seq+1)
	}
	for ; seq < j.Next(); seq++ {
		if r := j.At(seq); r != nil && applied(r) {
			if r.Member.Revision == rev {
				return r
			}
			return nil
		}
	}
	return nil
}

// applied says which entry a revision is, and who asked for it, as far as the journal goes back.
func applied(c *wire.Why, run *run.Run, m *etcd.Member, h sim.Host, rev int64) {
	first := firstApplied(run, h, rev)
	if first == nil {
		return
	}
	c.At = int64(first.At)
	c.Causes = causes(run, first.Seq)
	addFact(c, tr.T("log entry"), fmt.Sprint(first.Member.Index))
	addFact(c, tr.T("applied on %v", h), tr.Clock(first.At))
	if e, ok := readings.EntryAt(m, first.Member.Index); ok {
		if id, call, err := readings.DecodeEntry(&e); err == nil {
			addFact(c, tr.T("request"), fmt.Sprintf("%d: %s", id, readings.Call(call)))
		}
	}
	for seq := first.Cause; seq != 0; {
		r := run.Record(seq)
		if r == nil {
			return
		}
		if r.Where != 0 && !r.Where.IsMember() {
			addFact(c, tr.T("sent by"), r.Where.String())
			return
		}
		seq = r.Cause
	}
}
