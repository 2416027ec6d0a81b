package timeline

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

func (r *recording) valueAt(m *etcd.Member, key string) state {
	if m == nil || !m.Up() {
		return state{phase: down}
	}
	kv, found, _ := m.Store().Get(key, 0) // The latest revision is never compacted.
	switch {
	case !found && len(m.Store().Generations(key)) > 0:
		return state{phase: deleted}
	case !found:
		return state{}
	case r.owed(key, kv.Value, r.world.Now()) != "":
		return state{phase: stale, text: kv.Value, number: kv.ModRevision}
	}
	return state{phase: current, text: kv.Value, number: kv.ModRevision}
}

// withPast tells a member that has lost a value from one that has yet to receive it.
func (l *lane) withPast(s state) state {
	if s.phase != stale {
		return s
	}
	for _, x := range slices.Backward(l.spans) {
		if x.phase == down {
			continue
		}
		if x.phase == reverted && x.text == s.text || x.phase == current && x.text != s.text && x.number > s.number {
			s.phase = reverted
		}
		break
	}
	return s
}

// withPending adds a put at the end of a member's log that it does not know to be committed.
func withPending(s state, m *etcd.Member, key string) state {
	if s.phase != current || m.Node().LastIndex() <= m.Node().Commit() {
		return s
	}
	entry, _ := m.Node().EntryAt(m.Node().LastIndex())
	if entry.Type != raft.EntryNormal || len(entry.Data) == 0 {
		return s
	}
	_, call, _ := readings.DecodeEntry(&entry) // An unreadable entry is no put.
	if put, is := call.(api.Put); is && put.Key == key {
		s.phase, s.next = superseded, put.Value
	}
	return s
}
