package article

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/sim"
)

// servers measures what API servers spare etcd, how long changes take through one, and how many it keeps.
func (r *Report) servers(s Size) {
	const clients, round = 100, 400 // a loop of the shell has no more rounds
	objects := round * max(s.Seconds/10, 1)
	g := r.begin(1)
	g.do("apiserver add")
	g.do("run until a1.ready == true within 10s")
	g.do("informer add configmaps --count %d --client c2", clients)
	g.do("run until c2.synced == true within 10s")
	for made := 0; made < objects; made += round {
		g.do("shell 'for i in $(seq %d %d); do kubectl create configmap m$i > /dev/null; done'", made+1, made+round)
	}
	g.do("run until c2.objects configmaps == %d within 10s", objects)

	watches := g.watches(kubeapi.ConfigMaps.Prefix())
	const caching, reconnection = "Watch Caching in the API Server", "Watch Connection Reconnection"
	r.claim(Claim{caching, fmt.Sprintf("Watches on etcd for %d clients of an API server", clients), "1",
		fmt.Sprint(watches), watches == 1, ""})
	for hop, c := range [monitor.Hops]struct {
		text string
		most sim.Time
	}{
		monitor.ToServer: {"From etcd to the API server's cache", 10 * sim.Millisecond},
		monitor.ToClient: {"From the API server to its clients", 100 * sim.Millisecond},
	} {
		h := g.Observer().Monitor().Hop(hop)
		r.claim(Claim{caching, c.text, fmt.Sprintf("< %d ms", c.most/sim.Millisecond),
			fmt.Sprintf("p50 %s, p99 %s", ms(h.Percentile(50)), ms(h.Percentile(99))), h.Percentile(50) < c.most, ""})
	}
	server, _ := g.Console().Server(sim.Server(1))
	ring := server.Cache(kubeapi.ConfigMaps).Ring()
	r.claim(Claim{reconnection, "Events that the API server keeps for clients that reconnect", "thousands",
		fmt.Sprintf("%d of %d, received within %d s; capacity %d", ring.Len, objects, ring.Span/sim.Second,
			ring.Capacity), ring.Len == objects,
		"it keeps 100, and grows up to 102,400 to cover the last 75 s"})
}

// watches counts the watches on all members that begin at a key.
func (g *rig) watches(key string) (n int) {
	for _, m := range g.Members() {
		for _, s := range m.Hub().Streams() {
			for _, w := range m.Hub().Watchers(s.ID, m.Store()) {
				if w.Key == key {
					n++
				}
			}
		}
	}
	return n
}
