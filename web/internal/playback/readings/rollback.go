package readings

import (
	"path"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/world"
)

// AheadOfEtcd reports whether a revision is beyond etcd's history, as it can be after a restore. A quorum's logs have
// every committed entry, and an entry adds at most one revision, so members that merely lag are not mistaken for that.
func AheadOfEtcd(w *world.World, revision int64) bool {
	behind := 0
	voters := Authority(w).Conf().Voters
	for _, id := range voters {
		m := w.Members()[id.Machine()-1]
		if m.ID() != id || m.Directory().Empty() {
			continue
		}
		if revision <= highestRevision(m) {
			return false
		}
		behind++
	}
	return behind > len(voters)/2
}

// highestRevision returns the most that a member's revision can be once it has applied its whole log.
func highestRevision(m *etcd.Member) int64 {
	if m.Up() {
		return m.Store().Revision() + int64(m.Node().LastIndex()) - int64(m.Applied())
	}
	last, _ := m.Directory().WAL().Synced()
	return latestStore(m).Revision() + max(int64(last)-int64(m.Directory().ConsistentIndex()), 0)
}

// latestStore returns a member's keys, from its disk if it is down.
func latestStore(m *etcd.Member) *mvcc.Store {
	if m.Up() {
		return m.Store()
	}
	db, _ := m.Directory().Database()
	return db.Store
}

// IsStale reports whether an API server's cache comes from a history that etcd no longer has.
func IsStale(w *world.World, c *cache.Cache, r kubeapi.Resource) bool {
	if _, ready := c.Ready(); !ready {
		return false
	}
	if AheadOfEtcd(w, c.Version()) {
		return true
	}
	m := Authority(w)
	return m.Incarnation() > 1 && !m.Directory().Empty() && r < kubeapi.CustomResources && differs(latestStore(m), c, r)
}

// comparedMost limits the work for one frame.
const comparedMost = 200

// differs reports whether a cache has other objects than etcd had at the cache's revision. That remains so after new
// writes have taken a restored etcd past that revision.
func differs(store *mvcc.Store, c *cache.Cache, r kubeapi.Resource) bool {
	if c.Version() > store.Revision() || c.Version() < store.CompactRevision() {
		return false
	}
	objects := c.Objects()
	stored := 0
	for kv := range store.All(r.Prefix(), mvcc.PrefixEnd(r.Prefix()), c.Version()) {
		stored++
		if stored > comparedMost {
			return false
		}
		namespace, name := path.Split(strings.TrimPrefix(kv.Key, r.Prefix()))
		if o := objects.Get(strings.TrimSuffix(namespace, "/"), name); o != nil && o.Version != kv.ModRevision {
			return true
		}
	}
	return stored != objects.Len()
}
