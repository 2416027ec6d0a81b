package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// follower is programs of a client that are alike and follow a resource.
type follower struct {
	client sim.Host
	server sim.Host
	name   string
	count  int
	console.Followed
}

// followers are all of them, by client.
func followers(w *world.World) (list []follower) {
	for i := range w.Clients() {
		h := sim.Client(i + 1)
		for _, p := range w.Console().Programs(h) {
			for _, f := range p.Follows {
				list = append(list, follower{h, p.Server, readings.ProgramName(&p), p.Count, f})
			}
		}
	}
	return list
}

// with reports whether both are of one program.
func (f *follower) with(g *follower) bool {
	return f.client == g.client && f.name == g.name && f.count == g.count
}

// is says who the clients are: "1,000 informers for pods".
func (f *follower) is() string {
	return tr.T("%s for %s", programs(f.name, f.count), f.Resource.Names().Plural)
}

// programs names a number of identical clients.
func programs(name string, count int) string {
	if count <= 1 {
		return name
	}
	return tr.T("%s %ss", tr.Grouped(int64(count)), name)
}

// place is how far behind an API server a program is that has received everything up to a version.
type place struct {
	behind string // "0", "over 100"; "": that cannot be said
	lacks  int    // how many changes, if its cache has them all
	watch  string // what a watch from there would come to now
	gone   bool   // that is 410: the cache has dropped changes that the program lacks
	stale  bool   // the cache or the program has a history that etcd no longer has
	tone   wire.Tone
}

// placeAt judges a version by the cache that would serve a watch from there.
func placeAt(w *world.World, server sim.Host, r kubeapi.Resource, version int64) place {
	s, paused := w.Console().Server(server)
	switch {
	case !s.Running():
		return place{watch: tr.T("%v is down", server), tone: wire.Bad}
	case paused:
		return place{watch: tr.T("%v is paused", server), tone: wire.Bad}
	}
	c := s.Cache(r)
	if _, ready := c.Ready(); !ready {
		return place{watch: tr.T("429, cache not ready"), tone: wire.Bad}
	}
	if readings.IsStale(w, c, r) {
		return place{watch: tr.T("stale cache"), stale: true, tone: wire.Bad}
	}
	if readings.AheadOfEtcd(w, version) {
		return place{watch: tr.T("ahead of etcd"), stale: true, tone: wire.Bad}
	}
	n, known := c.Behind(version)
	if !known {
		return place{behind: atLeast(n), watch: "410 Gone", gone: true, tone: wire.Bad}
	}
	return place{behind: tr.Grouped(int64(n)), lacks: n, watch: tr.T("OK"), tone: wire.Good}
}

// activityMost is how much of a line is sent to the stage, which shows some words: a line can bring a whole file.
const activityMost = 120

// ofPrograms says what the programs of a client do that talk to an API server; false: there are none.
func ofPrograms(w *world.World, h sim.Host, v *wire.Client) bool {
	list := w.Console().Programs(h)
	if len(list) == 0 {
		last := cmp.Or(w.Console().LastKubectl(h), w.Console().LastShellKubectl(h))
		if last == nil || slices.ContainsFunc(w.Clients()[h.Number()-1].Watches(), func(x client.Watch) bool {
			return x.Since >= last.At
		}) {
			return false
		}
		stdout, stderr, exit := last.Text()
		v.Activity, v.Tone = tr.Clip(cmdtext.Describe(last.Command.String()).Shown, activityMost), wire.Good
		v.Note, _, _ = strings.Cut(strings.TrimSpace(stdout+stderr), "\n")
		if v.Note = tr.Clip(v.Note, activityMost); exit == 0 && (v.Note == "" || v.Note[0] == '{') {
			v.Note = tr.T("OK")
		}
		if exit != 0 {
			v.Tone = wire.Bad
		}
		if last.Server != 0 {
			v.Endpoint = last.Server.String()
		}
		return true
	}
	v.Endpoint = list[0].Server.String()
	var all []follower
	for _, f := range followers(w) {
		if f.client == h {
			all = append(all, f)
		}
	}
	var names []string
	var kubelets []console.Program
	for _, p := range list {
		v.Many = v.Many || p.Count > 1
		if n := p.Load; n != nil {
			v.Activity, v.Note, v.Tone = p.Name, tr.T("responded in %s", tr.Span(n.Newest)), wire.Good
			if n.Answered+n.Failed == 0 {
				v.Note, v.Tone = tr.T("no response yet"), wire.Plain
			}
			return true
		}
		if len(p.Follows) == 0 {
			v.Activity, v.Note, v.Endpoint = p.Name, tr.T("waiting for %v", p.Server), p.Server.String()
			return true
		}
		if len(p.Nodes) > 0 {
			kubelets = append(kubelets, p)
		} else {
			names = append(names, programs(p.Name, p.Count))
		}
	}
	if len(kubelets) == 1 {
		names = append(names, readings.Kubelet(kubelets[0].Nodes))
	} else if len(kubelets) > 1 { // The card has no room for all their nodes.
		names = append(names, tr.T("%d kubelets", len(kubelets)))
	}
	worst := &all[0]
	for i := range all {
		if at := placeAt(w, all[i].server, all[i].Resource, all[i].Version); at.tone == wire.Bad {
			worst = &all[i]
		}
	}
	v.Activity, v.Note = strings.Join(names, ", "), howFar(w, worst, v)
	if len(all) == 1 && all[0].count == 1 {
		v.Activity = worst.is()
	}
	return true
}

// howFar says how far programs are, and gives the client the tone of it.
func howFar(w *world.World, f *follower, v *wire.Client) string {
	at := placeAt(w, f.server, f.Resource, f.Version)
	switch v.Tone = at.tone; {
	case f.Version == 0:
		v.Tone = wire.Plain
		return tr.T("listing")
	case at.tone == wire.Bad && at.behind != "":
		return tr.T("would get %s", at.watch)
	case at.tone == wire.Bad:
		return at.watch
	case at.lacks == 0:
		return tr.T("up to date at %d", f.Version)
	}
	v.Tone = wire.Plain
	return tr.N(at.lacks, "%s event behind, at %d", "%s events behind, at %d", at.behind, f.Version)
}

// servers are the API servers.
func servers(w *world.World) (list []wire.Server) {
	all := followers(w)
	for i, c := range w.Callers()[len(w.Clients()):] {
		h := sim.Server(i + 1)
		s, paused := w.Console().Server(h)
		v := wire.Server{Name: h.String(), Up: s.Running(), Paused: paused, Endpoint: c.Endpoint().String()}
		r := mostFollowed(w, all, h)
		v.Resource = r.Names().Plural
		if !v.Up {
			v.Note = wire.Note{Text: tr.T("down, caches lost"), Brief: tr.T("down"), Tone: wire.Bad}
			list = append(list, v)
			continue
		}
		at := s.Cache(r)
		_, v.Ready = at.Ready()
		v.Version = at.Version()
		v.Ring = ringOf(w, h, r, at, all)
		v.Note = ringNote(&v, at.Ring())
		list = append(list, v)
	}
	return list
}

// mostFollowed is the resource that most programs follow at an API server. If nobody follows any it is pods, unless
// there are ConfigMaps and no pods.
func mostFollowed(w *world.World, all []follower, server sim.Host) kubeapi.Resource {
	var counts [kubeapi.CustomResources]int
	best := kubeapi.Pods
	if s, _ := w.Console().Server(server); s.Running() {
		if pods, maps := s.Cache(best).Objects(), s.Cache(kubeapi.ConfigMaps).Objects(); pods.Len() == 0 && maps.Len() > 0 {
			best = kubeapi.ConfigMaps
		}
	}
	for i := range all {
		if f := &all[i]; f.server == server && f.Resource != kubeapi.Events { // A real API server doesn't cache Events.
			if counts[f.Resource] += f.count; counts[f.Resource] > counts[best] {
				best = f.Resource
			}
		}
	}
	return best
}

func ringOf(w *world.World, h sim.Host, r kubeapi.Resource, c *cache.Cache, all []follower) wire.Ring {
	ring := c.Ring()
	v := wire.Ring{Oldest: ring.Oldest, Newest: ring.Newest, Fill: float64(ring.Len) / float64(ring.Capacity)}
	for i := range all {
		f := &all[i]
		if f.server != h || f.Resource != r || f.Version == 0 {
			continue
		}
		p := wire.RingPlace{Client: f.client.String(), Label: f.client.String(), Version: f.Version,
			Gone: placeAt(w, h, r, f.Version).gone}
		if f.count > 1 {
			p.Label = tr.Grouped(int64(f.count))
		}
		v.Places = append(v.Places, p)
	}
	return v
}

// ringNote says which changes a cache keeps.
func ringNote(v *wire.Server, r cache.Ring) wire.Note {
	switch {
	case v.Paused:
		return wire.Note{Text: tr.T("paused, not responding"), Brief: tr.T("paused"), Tone: wire.Bad}
	case !v.Ready:
		return wire.Note{Text: tr.T("filling its cache from etcd"), Brief: tr.T("not ready"), Tone: wire.Bad}
	case r.Len == 0:
		return wire.Note{Text: tr.T("no events yet"), Brief: tr.T("no events")}
	}
	brief := tr.T("cache: %d to %d", r.Oldest, r.Newest)
	return wire.Note{Text: brief + ", " + countEvents(r.Len), Brief: brief}
}
