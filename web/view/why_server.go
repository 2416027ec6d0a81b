package view

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/narrate/why"
	"github.com/etcdscope/etcdscope/web/wire"
)

// whyServer explains an API server.
func whyServer(w *world.World, h sim.Host) *wire.Why {
	list := servers(w)
	if h.Number() > len(list) {
		return nil
	}
	v := &list[h.Number()-1]
	s, _ := w.Console().Server(h)
	title, text := why.Server(w, h, mostFollowed(w, followers(w), h))
	c := &wire.Why{Title: title.String(), At: -1, Actions: serverActions(w, h, v)}
	addText(c, text)
	if !v.Up {
		return c
	}
	cite(c, rule.OneEtcdWatch, rule.WatchCacheWindow)
	serverFacts(c, v)
	for _, r := range s.Cached() {
		at := s.Cache(r)
		watching := 0
		for _, x := range at.Watchers() {
			watching += max(x.Clients, 1)
			if x.Blocked {
				addText(c, why.Blocked(h, r))
				cite(c, rule.WatchCacheBudget)
			}
		}
		ring := at.Ring()
		addFact(c, r.Names().Plural, tr.T("%s, resourceVersion %d, %s, %d of %d events cached",
			countObjects(at.Objects().Len()), at.Version(), countWatches(watching), ring.Len, ring.Capacity))
	}
	return c
}

func countWatches(n int) string { return tr.N(n, "%s watch", "%s watches", tr.Grouped(int64(n))) }

func countObjects(n int) string { return tr.N(n, "%s object", "%s objects", tr.Grouped(int64(n))) }

func serverFacts(c *wire.Why, v *wire.Server) {
	addFact(c, "etcd", v.Endpoint)
	for _, p := range v.Ring.Places {
		who := p.Client
		if p.Label != p.Client {
			who += " × " + p.Label
		}
		if p.Gone {
			addFact(c, who, tr.T("at %d, would get 410 Gone", p.Version))
		} else {
			addFact(c, who, tr.T("at %d", p.Version))
		}
	}
}

func serverActions(w *world.World, h sim.Host, v *wire.Server) []wire.Button {
	if !v.Up {
		return []wire.Button{{Label: tr.T("Restart"), Command: "restart " + v.Name}}
	}
	actions := []wire.Button{{Label: tr.T("Crash"), Command: "crash " + v.Name},
		{Label: tr.T("Pause process"), Command: "pause " + v.Name}}
	if v.Paused {
		actions[1] = wire.Button{Label: tr.T("Resume process"), Command: "resume " + v.Name}
	}
	way := v.Name + " - " + v.Endpoint
	if to, ok := sim.ParseHost(v.Endpoint); ok && w.Network().Cut(h, to) {
		return append(actions, wire.Button{Label: tr.T("Reconnect to %s", v.Endpoint), Command: "mend " + way})
	}
	return append(actions, wire.Button{Label: tr.T("Disconnect from %s", v.Endpoint), Command: "cut " + way})
}

// programsText explains what runs at a client against API servers; false: nothing does.
func programsText(w *world.World, h sim.Host, c *wire.Why) bool {
	list := w.Console().Programs(h)
	for i := range list {
		addText(c, why.Awaiting(h, &list[i]))
	}
	all := followers(w)
	for i := range all {
		f := &all[i]
		if f.client != h {
			continue
		}
		at := placeAt(w, f.server, f.Resource, f.Version)
		addText(c, why.Follower{Name: f.is(), Client: h, Server: f.server, Resource: f.Resource, Version: f.Version,
			Evicted: at.gone}.Progress())
		if f.Version == 0 {
			cite(c, rule.WatchList)
		}
		cite(c, rule.OneEtcdWatch, rule.WatchCacheWindow)
		addFact(c, f.Resource.Names().Plural,
			tr.T("%s, %s behind, resuming from here: %s", countObjects(f.Objects), cmp.Or(at.behind, "?"), at.watch))
	}
	if len(c.Facts) > 0 {
		c.Actions = append(c.Actions, wire.Button{Label: tr.T("Stop its informers"),
			Command: "informer remove --client " + h.String()})
	}
	return len(list) > 0
}
