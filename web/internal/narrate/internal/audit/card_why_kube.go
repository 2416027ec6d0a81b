package audit

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

func whyCache(s subject) *cache.Cache {
	server, _ := s.w.Console().Server(s.host)
	return server.Cache(kubeapi.Resource(s.at))
}

func whyFollows(m *moment, c claim.WhyFollows) error {
	isThere := func(f console.Followed) bool { return f.Resource == c.Resource && f.Version == c.Version }
	for _, p := range m.Console().Programs(c.Client) {
		if p.Server == c.Server && slices.ContainsFunc(p.Follows, isThere) {
			return nil
		}
	}
	return fmt.Errorf("no program on %v is at version %d", c.Client, c.Version)
}

func init() {
	register(whyFollows)
	register(func(m *moment, c claim.WhyAwaits) error {
		awaits := func(p console.Program) bool { return p.Server == c.Server && len(p.Follows) == 0 && p.Load == nil }
		return unless(slices.ContainsFunc(m.Console().Programs(c.Client), awaits), "no program is waiting")
	})
	register(func(m *moment, c claim.WhyEvicted) error {
		_, known := whyCache(subject{w: m.World, host: c.Server, at: int64(c.Resource)}).Behind(c.Version)
		return unless(!known, "the cache still has version %d", c.Version)
	})

	ofRun[claim.WhyIsClient] = func(s subject) int64 {
		return bit(s.host.IsClient() && s.host.Number() <= len(s.w.Clients()))
	}
	ofRun[claim.WhyRequests] = func(s subject) (n int64) {
		records(s.w, func(r *journal.Record) { n += bit(r.Kind == journal.Sent && r.Packet.From == s.host) })
		return n
	}
	ofRun[claim.WhyServing] = func(s subject) int64 {
		server, _ := s.w.Console().Server(s.host)
		return bit(server.Running())
	}
	ofRun[claim.WhyCacheReady] = func(s subject) int64 {
		_, ready := whyCache(s).Ready()
		return bit(ready)
	}
	ofRun[claim.WhyCacheVersion] = func(s subject) int64 { return whyCache(s).Version() }
	ofRun[claim.WhyCacheBlocked] = func(s subject) int64 {
		return bit(slices.ContainsFunc(whyCache(s).Watchers(), func(w cache.Watcher) bool { return w.Blocked }))
	}
}
