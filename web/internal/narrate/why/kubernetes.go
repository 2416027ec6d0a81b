package why

import (
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// Server says what an API server is doing, and how far its cache of a resource has come.
func Server(w *world.World, h sim.Host, r kubeapi.Resource) (title, text say.Sentence) {
	server, isPaused := w.Console().Server(h)
	if !server.Running() {
		down := claim.Lacks(h, claim.WhyServing)
		return say.That(down, "%v is down", h), say.That(down, "Its caches were in memory and are lost, but the objects "+
			"are stored in etcd. When it restarts, it lists them again and its clients reconnect.")
	}
	if isPaused {
		paused := claim.Has(h, claim.Paused)
		return say.That(paused, "%v is paused", h), say.That(paused,
			"The process is frozen. Its clients wait, and give up on the connection after 45 s without a response.")
	}

	filled := claim.Has(h, claim.WhyCacheReady).For(int64(r))
	if _, isReady := server.Cache(r).Ready(); !isReady {
		return say.That(not(filled), "%v is waiting for etcd", h), say.That(not(filled),
			"Until its cache is filled, it responds to watches and most lists with 429 Too Many Requests.")
	}
	version := server.Cache(r).Version()
	cached := claim.All{filled, claim.Is(h, claim.WhyCacheVersion, version).For(int64(r))}
	return say.That(cached, "%s has cached %s up to resourceVersion %d", h, r.Names().Plural, version),
		say.That(filled, "It has one etcd watch for them, and fans each event out to its clients. It also keeps recent "+
			"events, so a client that reconnects soon enough misses nothing.")
}

// Blocked is about an API server that cannot send a watcher its events.
func Blocked(h sim.Host, r kubeapi.Resource) say.Sentence {
	return say.That(claim.Has(h, claim.WhyCacheBlocked).For(int64(r)), "A client watching %s is not reading its events.",
		r.Names().Plural)
}

// Awaiting says what a program on a client is waiting for, unless it follows a resource or generates load.
func Awaiting(h sim.Host, p *console.Program) say.Sentence {
	if len(p.Follows) > 0 || p.Load != nil {
		return say.Sentence{}
	}
	return say.That(claim.WhyAwaits{Client: h, Server: p.Server}, "%s is waiting for %v.", p.Name, p.Server)
}

// Follower is some identical programs on a client that follow a resource.
type Follower struct {
	Name           string // such as "1,000 informers for pods"
	Client, Server sim.Host
	Resource       kubeapi.Resource
	Version        int64
	Evicted        bool // the server's cache no longer goes back to that version
}

// Progress says how far the programs have come.
func (f Follower) Progress() say.Sentence {
	follows := claim.WhyFollows{Client: f.Client, Server: f.Server, Resource: f.Resource, Version: f.Version}
	switch {
	case f.Version == 0:
		return say.That(follows, "%s: listing every object from %v, then watching for changes.", f.Name, f.Server)
	case f.Evicted:
		evicted := claim.WhyEvicted{Server: f.Server, Resource: f.Resource, Version: f.Version}
		return say.That(claim.All{follows, evicted}, "%s: at resourceVersion %d, which is no longer in %v's cache. If the "+
			"watch breaks now, resuming fails with 410 Gone and everything has to be listed again.", f.Name, f.Version,
			f.Server)
	}
	return say.That(follows, "%s: has received every event up to resourceVersion %d.", f.Name, f.Version)
}
