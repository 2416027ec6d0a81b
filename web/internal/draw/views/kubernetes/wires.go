package kubernetes

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// wires are the routes between the parts, by their ends and by whether they carry a watch.
type wires map[ends]route

type ends struct {
	from, to string
	watch    bool
}

func cut(f *wire.Frame, a, b string) bool {
	return slices.ContainsFunc(f.Links, func(l wire.Link) bool {
		return l.From == a && l.To == b || l.From == b && l.To == a
	})
}

func slowed(f *wire.Frame, a, b string) bool {
	return slices.ContainsFunc(f.Slow, func(l wire.Way) bool {
		return l.From == a && l.To == b || l.From == b && l.To == a
	})
}

var blockedPaint = picture.Paint{Stroke: picture.Bad, Width: 1.5, Dashed: true}

func (e ends) draw(c *picture.Canvas, paint picture.Paint, r route) {
	id := "wire " + e.from + " " + e.to
	if e.watch {
		id += " watch"
	}
	c.Begin(id)
	c.Lines(paint, r)
}

// drawMemberWires joins neighbors. The other links share their lane, so they are drawn only if they are broken, and
// not if a partition's line between the rows stands for them.
func (m *Model) drawMemberWires(c *picture.Canvas, l *layout, all wires) {
	for a := range m.Log.Rows {
		for b := range a {
			e := ends{from: m.Log.Rows[a].Name, to: m.Log.Rows[b].Name}
			all[e] = l.betweenMembers(a, b)
			there, back := inspect.Cut(c.Frame, e.from, e.to), inspect.Cut(c.Frame, e.to, e.from)
			blocked := there != wire.NotCut || back != wire.NotCut
			neighbors := b == a-1
			switch {
			case blocked && (neighbors || !parted(c.Frame, e.from, e.to)):
				e.draw(c, blockedPaint, all[e])
			case neighbors:
				e.draw(c, picture.Paint{Stroke: picture.Rule}, all[e])
			}
		}
	}
}

// parted reports whether two hosts are on different sides of a partition.
func parted(f *wire.Frame, a, b string) bool {
	return inspect.Cut(f, a, b) == wire.CutBySplit || inspect.Cut(f, b, a) == wire.CutBySplit
}

// drawWires draws the connections that exist. Those that work go on top, because wires share stretches.
func (m *Model) drawWires(c *picture.Canvas, l *layout, nodes []Node) wires {
	f, all := c.Frame, wires{}
	var whole []func()
	connect := func(e ends, host string, r route, color picture.Color, up bool) {
		all[e] = r
		switch {
		case cut(f, e.from, host) || color == picture.Bad:
			e.draw(c, blockedPaint, r)
		case !up: // The box of the process shows that it is down. Dashes would blame the network.
			e.draw(c, picture.Paint{Stroke: picture.Rule}, r)
		case slowed(f, e.from, host) || color == picture.Slow:
			e.draw(c, picture.Paint{Stroke: picture.Slow, Width: 2}, r)
		default:
			whole = append(whole, func() { e.draw(c, picture.Paint{Stroke: color, Width: 2}, r) })
		}
	}
	m.drawMemberWires(c, l, all)
	for i, s := range m.Servers {
		name, up := f.Servers[i].Name, f.Servers[i].Up
		if m.Command.Server == name {
			connect(ends{from: name, to: "kubectl"}, m.Command.Client, l.toKubectl(i), picture.Data, up)
		}
		for k := range m.Log.Rows {
			row := &m.Log.Rows[k]
			both := up && row.Role != wire.RoleDown
			if slices.Contains(s.Members, row.Name) {
				connect(ends{from: name, to: row.Name}, row.Name, l.toMember(i, k, false), picture.Data, both)
			}
			if s.Watched == row.Name && l.wide {
				connect(ends{name, row.Name, true}, row.Name, l.toMember(i, k, true), picture.Watch, both)
			}
		}
		if _, cache := serverParts(l.servers[i]); s.Watched == "" && l.wide && up { // It may use any of its members.
			paint := picture.Paint{Stroke: picture.Watch, Width: 2}
			if s.CutOff {
				paint = blockedPaint
			}
			y := center(cache).Y
			ends{name, "etcd", true}.draw(c, paint, through(right(l.servers[i]), y, l.etcd.X, y))
		}
		watches := func(part Part, node string, card scene.Rect) {
			if x := find(m.Components, part, node); x != nil && x.Server == name && card.W > 0 {
				r, color := l.toCard(i, card), picture.Watch
				switch x.Own {
				case console.LinkSlow:
					color = picture.Slow
				case console.LinkCut:
					color = picture.Bad
				}
				connect(ends{from: name, to: cardOf(part, node)}, x.Client, r, color, up)
				if part == Kubelet { // The messages of a kubelet for several nodes stay on the bus.
					all[ends{from: name, to: cardOf(part, "")}] = r[:len(r)-1]
				}
			}
		}
		watches(Manager, "", l.manager)
		watches(Scheduler, "", l.scheduler)
		for k := range nodes {
			watches(Kubelet, nodes[k].Name, l.nodes[k])
		}
	}
	for _, draw := range whole {
		draw()
	}
	return all
}

// at returns where a message is that has come a share of its way.
func (all wires) at(f Flight, watch bool, share float64) (scene.Point, bool) {
	for _, kind := range [...]bool{watch, false} {
		if r := all[ends{f.From, f.To, kind}]; r != nil {
			return r.along(share), true
		}
		if r := all[ends{f.To, f.From, kind}]; r != nil {
			return r.along(1 - share), true
		}
	}
	return scene.Point{}, false
}

// drawMessages draws a dot for each message that is slow enough to follow, except for heartbeats.
func (m *Model) drawMessages(c *picture.Canvas, all wires) {
	for i := range c.Frame.Messages {
		x := &c.Frame.Messages[i]
		k := slices.IndexFunc(m.Flights, func(f Flight) bool { return f.ID == x.ID })
		if k < 0 || x.Part == wire.TooBrief || x.Class == wire.ClassBeat || x.Due <= x.Sent {
			continue
		}
		share := min(float64(c.Frame.Playback.Now-x.Sent)/float64(x.Due-x.Sent), 1)
		if at, ok := all.at(m.Flights[k], x.Class == wire.ClassWatch, share); ok {
			color := map[wire.Class]picture.Color{wire.ClassWatch: picture.Watch, wire.ClassAck: picture.Good}[x.Class]
			c.BeginMoving(scene.MessageID(x.ID), at)
			c.Tooltip(x.Text)
			c.Circle(at.X, at.Y, 8, picture.Paint{Fill: cmp.Or(color, picture.Data), Stroke: picture.Panel, Width: 2})
		}
	}
}
