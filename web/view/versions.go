package view

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	versionsMost = 40
	behindMost   = 1000 // as many changes are counted
)

// Kubernetes shows side by side up to which resourceVersion members, API servers and their clients know everything.
func Kubernetes(run *run.Run, _ Lens) *wire.Kubernetes {
	w, v := run.World(), &wire.Kubernetes{}
	all := followers(w)
	newest := newestStore(w)
	for i, m := range w.Members() {
		row := wire.VersionRow{Who: sim.Member(i + 1).String(), About: shownRole(m).Text(), Watch: tr.T("down"),
			Tone:   wire.Bad,
			Select: selectHost(sim.Member(i + 1))}
		if !w.Appeared(sim.Member(i + 1)) {
			row.About = tr.T("not started")
			row.Watch = row.About
			row.Tone = wire.Plain
		}
		if m.Up() {
			row.Version = m.Store().Revision()
			row.Behind, row.Watch, row.Tone = tr.Grouped(newest.Revision()-row.Version), tr.T("OK"), wire.Good
		}
		v.Rows = append(v.Rows, row)
	}
	if newest == nil { // No member has a database.
		return v
	}
	v.Scale = wire.VersionScale{Compacted: max(newest.CompactRevision(), 0), Newest: newest.Revision()}
	told := toBeTold(w, all)
	for i := range len(w.Callers()) - len(w.Clients()) {
		cacheRows(w, v, sim.Server(i+1), told, newest)
	}
	for i := range told {
		f := &told[i]
		at := placeAt(w, f.server, f.Resource, f.Version)
		row := wire.VersionRow{Who: f.client.String(), About: f.is(), Version: f.Version, Behind: at.behind, Watch: at.watch,
			Tone: at.tone, Select: selectHost(f.client)}
		if f.Version == 0 {
			row.Behind, row.Watch, row.Tone = "", tr.T("listing"), wire.Plain
		}
		v.Rows = append(v.Rows, row)
		if at.gone && f.Version > 0 {
			v.Scale.Gone = append(v.Scale.Gone, row)
		}
	}
	v.Scale.Text = scaleText(&v.Scale)
	v.Load = cacheLoad(w, all)
	v.Ways = ways(w)
	v.Asked = requestLoads(w)
	v.More = max(len(v.Rows)-versionsMost, 0)
	v.Rows = v.Rows[:len(v.Rows)-v.More]
	return v
}

// toBeTold leaves out what a program follows besides its first resource and is fine: a controller manager follows all.
func toBeTold(w *world.World, all []follower) (list []follower) {
	for i := range all {
		f := &all[i]
		if i == 0 || !f.with(&all[i-1]) || placeAt(w, f.server, f.Resource, f.Version).tone == wire.Bad {
			list = append(list, *f)
		}
	}
	return list
}

func selectHost(h sim.Host) wire.Selection { return wire.Selection{Of: wire.SelectHost, Host: h} }

// newestStore is the data of the member that has applied most.
func newestStore(w *world.World) (s *mvcc.Store) {
	for _, m := range w.Members() {
		if s == nil || m.Up() && m.Store().Revision() > s.Revision() {
			s = m.Store()
		}
	}
	return s
}

// cacheRows adds the caches of an API server that programs follow; if there are none that of pods.
func cacheRows(w *world.World, v *wire.Kubernetes, h sim.Host, all []follower, newest *mvcc.Store) {
	s, paused := w.Console().Server(h)
	shown := false
	for _, r := range kubeapi.AllResources() {
		followed := false
		for i := range all {
			followed = followed || all[i].server == h && all[i].Resource == r
		}
		if !followed && (shown || r != mostFollowed(w, all, h)) {
			continue
		}
		shown = true
		row := wire.VersionRow{Who: h.String(), About: tr.T("%s cache", r.Names().Plural), Watch: tr.T("down"),
			Tone:   wire.Bad,
			Select: selectHost(h)}
		if s.Running() {
			c := s.Cache(r)
			row.Version = c.Version()
			row.Behind = missing(newest, r, row.Version)
			_, ready := c.Ready()
			switch {
			case paused:
				row.Watch = tr.T("paused")
			case !ready:
				row.Watch = tr.T("not ready")
			case readings.IsStale(w, c, r):
				row.Behind = ""
				row.Watch = tr.T("stale cache")
			default:
				row.Watch, row.Tone = tr.T("OK"), wire.Good
				v.Scale.Cached = max(v.Scale.Cached, c.Oldest())
			}
		}
		v.Rows = append(v.Rows, row)
	}
}

// atLeast says how many changes were counted when there may be more; "": not even one.
func atLeast(n int) string {
	if n == 0 {
		return ""
	}
	return tr.T("over %s", tr.Grouped(int64(n)))
}

// missing counts the changes of a resource in etcd behind a version.
func missing(s *mvcc.Store, r kubeapi.Resource, version int64) string {
	n, seen := 0, 0
	for kv := range s.Versions(version + 1) {
		if strings.HasPrefix(kv.Key, r.Prefix()) {
			n++
		}
		if seen++; seen == behindMost {
			return atLeast(n)
		}
	}
	return tr.Grouped(int64(n))
}

// scaleText says what the scale shows.
func scaleText(s *wire.VersionScale) string {
	switch {
	case len(s.Gone) > 0 && s.Gone[0].Version > s.Compacted:
		return tr.T("etcd still has revision %d, but the API server's cache does not.", s.Gone[0].Version)
	case len(s.Gone) > 0:
		return tr.T("etcd has compacted revision %d too.", s.Gone[0].Version)
	case s.Cached == 0:
		return tr.T("No API server has a cache that is ready.")
	}
	return tr.T("A watch can start anywhere in the green range.")
}

// cacheLoad compares what etcd has to do for all followers with what it would have to do without API servers.
func cacheLoad(w *world.World, all []follower) (v wire.CacheLoad) {
	var clients [kubeapi.CustomResources]int
	most := kubeapi.Pods
	for i := range all {
		f := &all[i]
		clients[f.Resource] += f.count
		v.Direct.Watches += f.count
		if i == 0 || !f.with(&all[i-1]) { // a program has one connection
			v.Direct.Connections += f.count
		}
		if clients[f.Resource] > clients[most] {
			most = f.Resource
		}
	}
	size := 0
	for i := range len(w.Callers()) - len(w.Clients()) {
		if s, _ := w.Console().Server(sim.Server(i + 1)); s.Running() {
			v.Cached.Watches += len(kubeapi.Resources())
			v.Cached.Messages++
			if last := s.Cache(most).Ring().Last; last != nil {
				size = max(size, strategy.Stored(last))
			}
		}
	}
	v.Cached.Connections = v.Cached.Watches // an API server has an etcd client for each resource
	v.Resource, v.Direct.Messages = most.Names().Singular, clients[most]
	v.Cached.Bytes, v.Direct.Bytes = v.Cached.Messages*size, v.Direct.Messages*size
	return v
}

// requestLoads says what has become of the loads of requests.
func requestLoads(w *world.World) (list []wire.Asked) {
	for i := range w.Clients() {
		for _, p := range w.Console().Programs(sim.Client(i + 1)) {
			if n := p.Load; n != nil {
				list = append(list, wire.Asked{Client: sim.Client(i + 1).String(), About: tr.T("%s to %v", p.Name, p.Server),
					Answered: n.Answered, Failed: n.Failed, Newest: tr.Span(n.Newest), Longest: tr.Span(n.Longest)})
			}
		}
	}
	return list
}

// ways says how long changes have taken from etcd to caches, and from these to clients.
func ways(w *world.World) (list []wire.Wait) {
	for hop, of := range [monitor.Hops]struct {
		changes string
		within  sim.Time // what the article that this page is about says of it
	}{
		monitor.ToServer: {tr.T("Event latency from etcd to API servers"), 10 * sim.Millisecond},
		monitor.ToClient: {tr.T("Event latency from API servers to clients"), 100 * sim.Millisecond},
	} {
		h := w.Observer().Monitor().Hop(hop)
		if h == nil || h.Count == 0 {
			continue
		}
		v := wire.Wait{Of: of.changes, Facts: []wire.Fact{
			{Label: tr.T("within %s", tr.Span(of.within)), Value: fmt.Sprintf("%d%%", 100*h.Between(0, of.within)/h.Count)},
			{Label: "p50", Value: tr.Span(h.Percentile(50))}, {Label: tr.T("max"), Value: tr.Span(h.Most)},
			{Label: tr.T("events"), Value: tr.Grouped(int64(h.Count))},
		}}
		bars(&v, h)
		list = append(list, v)
	}
	return list
}
