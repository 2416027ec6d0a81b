package thumbnail

import (
	"math/bits"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

func (c *canvas) server(at point, host sim.Host) {
	const side = 44
	c.chip(point{at.x - side/2, at.y}, side, side, "accent", "on-accent", host.String())
}

// watchers draws the watches that fan out from a member or an API server. A large group is cut to a few.
func watchers(c *canvas, w *world.World) {
	const mostOfGroup, mostLabeled = 5, 2
	var source sim.Host
	var streams []stroke
	var clients []sim.Host
	add := func(from, to sim.Host, count int, paused bool) {
		source = from
		s := link(w, from, to, "watch")
		if paused {
			s = stroke{color: "warn", dashed: true}
		}
		for range min(max(1, count), mostOfGroup) {
			streams = append(streams, s)
			clients = append(clients, to)
		}
	}
	for _, watcher := range w.Clients() {
		for _, watch := range watcher.Watches() {
			add(watch.Endpoint, watcher.Host, watch.Watchers, false)
		}
		for _, program := range w.Console().Programs(watcher.Host) {
			if len(program.Follows) > 0 {
				add(program.Server, watcher.Host, program.Count, program.Paused)
			}
		}
	}

	from := point{56, centerY}
	pitch := min(60, 120/max(1, len(streams)))
	for i, s := range streams {
		to := point{224, spread(centerY, pitch, i, len(streams))}
		c.curve(from, to, s)
		c.circle(to, pitch*3/10, "watch", stroke{color: "watch"})
		if len(streams) <= mostLabeled {
			c.label(to, 14, "panel", clients[i].String())
		}
	}
	if source.IsMember() {
		c.member(from, 22, w.Members()[source.Number()-1])
	} else {
		c.server(from, source)
	}
}

// controlPlane draws kubectl, the API servers and the members.
func controlPlane(c *canvas, w *world.World) {
	var servers []sim.Host
	for _, caller := range w.Callers() {
		if caller.Host.IsServer() {
			servers = append(servers, caller.Host)
		}
	}

	members := w.Members()
	place := func(i int) point { return point{238, spread(centerY, 41, i, len(members))} }
	for i, host := range servers {
		at := point{centerX, spread(centerY, 60, i, len(servers))}
		c.curve(point{80, centerY}, at, stroke{color: "history"})
		for j, m := range members {
			c.curve(at, place(j), link(w, host, c.hostOf(m), "history"))
		}
		c.server(at, host)
	}
	for i, m := range members {
		c.member(place(i), 16, m)
	}
	c.chip(point{18, centerY}, 66, 30, "line", "ink", "kubectl")
}

// requests draws a sample of the run's requests as bars, whose height is the logarithm of their latency.
func requests(c *canvas, w *world.World) {
	const bars, pitch, baseline = 15, 16, 120
	operations := w.Observer().History()
	count := operations.Len() - operations.First()
	shown := min(bars, count)
	for i := range shown {
		op := operations.At(operations.First() + i*count/shown)
		latency := op.Return - op.Call
		color := "accent"
		if op.Outcome != client.Acknowledged {
			color = "danger"
		} else if latency > 100*sim.Millisecond {
			color = "warn"
		}
		h := 20 + 6*bits.Len64(uint64(latency/sim.Millisecond))
		c.box(point{spread(centerX, pitch, i, shown) - 6, baseline - h/2}, 12, h, color)
	}
}
