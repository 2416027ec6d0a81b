package readings

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/world"
)

// IsCommitted reports whether a member's entry has been committed, even if every member that knew it has crashed since.
func IsCommitted(w *world.World, holder *etcd.Member, e *raft.Entry) bool {
	if !w.Observer().Outside(holder) && w.Observer().IsCommitted(uint64(e.Index), uint64(e.Term)) {
		return true
	}
	for _, m := range w.Members() {
		if m.History() != holder.History() { // A restored cluster uses the same indexes and terms for other entries.
			continue
		}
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
