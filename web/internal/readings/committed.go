package readings

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/world"
)

// IsCommitted reports whether an entry has been committed, even if every member that knew it has crashed since.
func IsCommitted(w *world.World, e *raft.Entry) bool {
	if w.Observer().IsCommitted(uint64(e.Index), uint64(e.Term)) {
		return true
	}
	for _, m := range w.Members() {
		known := m.Directory().WAL().Committed()
		if m.Up() {
			known = m.Node().Commit()
		}
		if x, ok := EntryAt(m, e.Index); ok && x.Term == e.Term && e.Index <= known {
			return true
		}
	}
	return false
}
