package experiment

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/commentary"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/internal/ui/firstscreen"
)

// shownEntries is how many positions of the logs fit in the picture.
const shownEntries = 3

// logsOf returns the same last positions of each member's log. A position is a write: a new leader's empty entry is a
// mark before the next one, and the entries with which members announce their addresses are left out.
func logsOf(w *world.World, since sim.Time) (logs [][]firstscreen.Entry) {
	length := shownEntries
	for _, h := range hosts() {
		logs = append(logs, logOf(w, h, since))
		length = max(length, len(logs[len(logs)-1]))
	}
	for i, log := range logs {
		padding := slices.Repeat([]firstscreen.Entry{{State: firstscreen.Absent}}, length-len(log))
		logs[i] = append(log, padding...)[length-shownEntries:]
	}
	return logs
}

func logOf(w *world.World, h sim.Host, since sim.Time) (log []firstscreen.Entry) {
	m := member(w, h)
	next := firstscreen.Entry{State: firstscreen.Absent}
	add := func(e *raft.Entry, state firstscreen.State) {
		next.State, next.Text, next.Term = state, writeIn(e), uint64(e.Term)
		log = append(log, next)
		next = firstscreen.Entry{State: firstscreen.Absent}
	}

	last := readings.LastIndex(m)
	for i := raft.Index(1); i <= last; i++ {
		e, has := readings.EntryAt(m, i)
		if discarded := discardedAt(w, h, i, since); discarded != "" {
			next.Replaced = discarded
		}
		switch {
		case !has || e.Type != raft.EntryNormal:
		case len(e.Data) == 0:
			next.Elected = len(log) > 0 // The first election is before the visitor's time.
		case writeIn(&e) != "":
			add(&e, stateOf(w, h, &e))
		}
	}

	for _, f := range w.InFlight() {
		if f.To != h || f.Raft() == nil || f.Raft().Type != raft.MsgApp || !m.Up() {
			continue
		}
		for _, e := range f.Raft().Entries {
			if e.Index == last+1 && writeIn(&e) != "" {
				add(&e, firstscreen.OnItsWay)
				last++
			}
		}
	}
	if next.Elected || next.Replaced != "" {
		log = append(log, next)
	}
	return log
}

// writeIn names the write in an entry, as in "replicas=3", or returns "".
func writeIn(e *raft.Entry) string {
	if e.Type != raft.EntryNormal || len(e.Data) == 0 {
		return ""
	}
	_, call, _ := readings.DecodeEntry(e) // One that is unreadable is no write.
	if put, isPut := call.(api.Put); isPut {
		return put.Key + "=" + put.Value
	}
	return ""
}

func stateOf(w *world.World, h sim.Host, e *raft.Entry) firstscreen.State {
	m := member(w, h)
	synced, _ := m.Directory().WAL().Synced()
	switch {
	case e.Index > synced:
		return firstscreen.Writing
	case readings.IsCommitted(w, m, e):
		return firstscreen.Committed
	case !m.Up() || commentary.Reached(w, h).Len() < commentary.Majority || w.Observer().Committed() >= uint64(e.Index):
		return firstscreen.Stranded
	}
	return firstscreen.OnDisk
}

// discardedAt names the write that a member has removed from an index of its log, if it was sent since an instant.
func discardedAt(w *world.World, h sim.Host, index raft.Index, since sim.Time) string {
	for _, r := range w.Observer().Requests() {
		if r.Index == index && r.Discarded != 0 && r.Logged&h.Bit() != 0 && r.Operation.Call >= since {
			return nameOf(r.Operation.Request)
		}
	}
	return ""
}
