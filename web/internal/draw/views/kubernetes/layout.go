package kubernetes

import (
	"math"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	minMemberRow      = 26 // the height of a member that has a log
	minServerHeight   = 74
	minDetailedServer = 170 // the height from which a server's card shows its members and its cached events

	// A card that is lower or narrower has less padding.
	minPaddedHeight = 110
	minPaddedWidth  = 150
)

// layout is where the parts are. On a wide picture, a write goes from left to right along the top, and watches bring
// it down to the components. Otherwise etcd is above the API servers.
type layout struct {
	wide, brief                               bool
	kubectl, etcd, manager, scheduler, stages scene.Rect
	servers, nodes                            []scene.Rect
	rows                                      []scene.Rect // of etcd's members
	bus                                       float64      // the height at which watches fan out
}

func bottom(r scene.Rect) float64     { return r.Y + r.H }
func right(r scene.Rect) float64      { return r.X + r.W }
func center(r scene.Rect) scene.Point { return scene.Point{X: r.X + r.W/2, Y: r.Y + r.H/2} }

// across divides a box into equal columns, and down into equal rows.
func across(box scene.Rect, n int, gap float64) (list []scene.Rect) {
	for i, step := 0, (box.W+gap)/float64(n); i < n; i++ {
		list = append(list, scene.Rect{X: box.X + float64(i)*step, Y: box.Y, W: step - gap, H: box.H})
	}
	return list
}

func down(box scene.Rect, n int, gap float64) (list []scene.Rect) {
	for i, step := 0, (box.H+gap)/float64(n); i < n; i++ {
		list = append(list, scene.Rect{X: box.X, Y: box.Y + float64(i)*step, W: box.W, H: step - gap})
	}
	return list
}

func arrangeWide(box scene.Rect, members, servers, nodes int) *layout {
	l := &layout{wide: true}
	cards, gap := min(max(box.H*0.22, 84), 140), min(max(box.H*0.09, 36), 60)
	height := min(box.H-cards-gap*1.4-stagesHeight, 440)
	height = max(height, 180, 60+minMemberRow*float64(members), minServerHeight*float64(servers))
	const leastWires, leastControllers = 68, 310 // the widths that their labels need
	left := 0.405*box.W + max(0.075*box.W, leastWires)
	l.etcd = scene.Rect{X: box.X + left, Y: box.Y, W: box.W - left, H: height}
	l.rows = down(scene.Rect{X: l.etcd.X + 22, Y: box.Y + 54, W: l.etcd.W - 36, H: height - 60}, members, 0)
	column := scene.Rect{X: box.X + 0.205*box.W, W: 0.2 * box.W, H: min(height, 230*float64(servers))}
	column.Y = box.Y + (height-column.H)/2
	l.servers = down(column, servers, 8)
	l.kubectl = scene.Rect{X: box.X, Y: column.Y, W: 0.16 * box.W, H: 132}
	l.bus = box.Y + height + gap*0.55
	controllers, machines := picture.Columns(scene.Rect{X: box.X, Y: box.Y + height + gap, W: box.W, H: cards},
		max(0.35, leastControllers/box.W), 28)
	l.manager, l.scheduler = picture.Columns(controllers, 0.54, 12)
	l.nodes = across(machines, nodes, 12)
	l.stages = scene.Rect{X: box.X, Y: bottom(machines) + gap*0.4, W: box.W, H: stagesHeight}
	return l
}

// arrangeBrief is arrangeWide for the width of a figure, where the members have no logs.
func arrangeBrief(box scene.Rect, members, servers, nodes int) *layout {
	l := &layout{wide: true}
	height := max(206, 56+36*float64(members), minServerHeight*float64(servers))
	l.etcd = scene.Rect{X: box.X + 0.64*box.W, Y: box.Y, W: 0.36 * box.W, H: height}
	l.rows = down(scene.Rect{X: l.etcd.X + 22, Y: box.Y + 50, W: l.etcd.W - 32, H: height - 56}, members, 0)
	l.servers = down(scene.Rect{X: box.X + 0.28*box.W, Y: box.Y, W: 0.25 * box.W, H: height}, servers, 8)
	l.kubectl = scene.Rect{X: box.X, Y: box.Y, W: 0.235 * box.W, H: 172}
	l.bus = box.Y + height + 26
	controllers, machines := picture.Columns(scene.Rect{X: box.X, Y: l.bus + 18, W: box.W, H: 116}, 0.49, 16)
	l.manager, l.scheduler = picture.Columns(controllers, 0.51, 8)
	l.nodes = across(machines, nodes, 8)
	return l
}

func arrangeStacked(box scene.Rect, members, servers, nodes int) *layout {
	l := &layout{}
	const margin = 10 // for wires
	spare := min(max(box.H-520, 0), 200)
	rows := max(float64(members)*minMemberRow, min(float64(members)*60, 120+spare/2))
	l.etcd = scene.Rect{X: box.X + margin, Y: box.Y, W: box.W - margin, H: 46 + rows}
	l.rows = down(scene.Rect{X: l.etcd.X + 14, Y: box.Y + 43, W: l.etcd.W - 20, H: rows}, members, 0)
	band := scene.Rect{X: box.X, Y: bottom(l.etcd) + 20, W: box.W, H: max(92+spare/4, minServerHeight*float64(servers))}
	kubectl, column := picture.Columns(band, 0.5, 24)
	kubectl.H = min(kubectl.H, 120)
	if servers > 1 {
		column.W -= margin
	}
	l.kubectl, l.servers, l.bus = kubectl, down(column, servers, 8), bottom(band)+12
	band.Y, band.H = bottom(band)+24, 48
	l.manager, l.scheduler = picture.Columns(band, 0.5, 24)
	band.Y, band.H = bottom(band)+20, 76+spare/4
	l.nodes = across(band, nodes, 6)
	l.stages = scene.Rect{X: box.X, Y: bottom(band) + 8, W: box.W, H: stagesHeight}
	if box.W < minNamedStage*float64(stages) { // Only one stage is named, on a single line.
		l.stages.H -= 22
	}
	return l
}

// arrangeTight is arrangeStacked for a lesson on a phone. The controllers are left out if they don't fit.
func arrangeTight(box scene.Rect, members, servers, nodes int) *layout {
	const margin, head, row, nodeHeight, controllersHeight = 10, 44, 22, 68, 60
	const gaps, usualBand = 14 + 20, 92
	l := &layout{}
	rows := float64(members) * row
	l.etcd = scene.Rect{X: box.X + margin, Y: box.Y, W: box.W - margin, H: head + rows + 3}
	l.rows = down(scene.Rect{X: l.etcd.X + 14, Y: box.Y + head, W: l.etcd.W - 20, H: rows}, members, 0)

	band := scene.Rect{X: box.X, Y: bottom(l.etcd) + 14, W: box.W, H: minServerHeight * float64(servers)}
	spare := box.H - l.etcd.H - band.H - nodeHeight - gaps
	hasControllers := spare >= controllersHeight
	if hasControllers {
		spare -= controllersHeight
	}
	band.H += max(min(spare, usualBand+cardLine-band.H), 0)
	kubectl, column := picture.Columns(band, 0.5, 24)
	if servers > 1 {
		column.W -= margin
	}
	l.kubectl, l.servers, l.bus = kubectl, down(column, servers, 8), bottom(band)+10

	band.Y = bottom(band) + 20
	l.manager.Y = band.Y // Wires lead straight to the cards in this row.
	if hasControllers {
		band.H = controllersHeight - 16
		l.manager, l.scheduler = picture.Columns(band, 0.5, 24)
		band.Y += controllersHeight
	}
	band.H = nodeHeight
	l.nodes = across(band, nodes, 6)
	return l
}

// route is the corners of a wire.
type route []scene.Point

func through(xy ...float64) (r route) {
	for i := 0; i < len(xy); i += 2 {
		r = append(r, scene.Point{X: xy[i], Y: xy[i+1]})
	}
	return r
}

// along returns the point at a share of the route's length.
func (r route) along(share float64) scene.Point {
	length := func(i int) float64 { return math.Hypot(r[i+1].X-r[i].X, r[i+1].Y-r[i].Y) }
	left := 0.0
	for i := range len(r) - 1 {
		left += share * length(i)
	}
	for i := range len(r) - 1 {
		if t := left / length(i); t < 1 {
			return scene.Point{X: r[i].X + t*(r[i+1].X-r[i].X), Y: r[i].Y + t*(r[i+1].Y-r[i].Y)}
		}
		left -= length(i)
	}
	return r[len(r)-1]
}

// serverParts returns the boxes of a server's current write and of its watch cache.
func serverParts(card scene.Rect) (write, cache scene.Rect) {
	if card.H < minDetailedServer {
		title := 26.0
		if card.H >= minPaddedHeight {
			title = 34
		}
		both := down(scene.Rect{X: card.X + 6, Y: card.Y + title, W: card.W - 12, H: card.H - title - 5}, 2, 3)
		return both[0], both[1]
	}
	write = scene.Rect{X: card.X + 12, Y: card.Y + 52, W: card.W - 24, H: card.H * 0.22}
	cache = write
	cache.H = card.H * 0.35
	cache.Y = bottom(card) - 12 - cache.H
	return write, cache
}

func (l *layout) toKubectl(server int) route {
	write, _ := serverParts(l.servers[server])
	first, _ := serverParts(l.servers[0])
	x := right(l.kubectl)
	return through(l.servers[server].X, center(write).Y, x+6, center(write).Y, x+6, center(first).Y, x, center(first).Y)
}

func (l *layout) toMember(server, member int, watch bool) route {
	s, row, lane := l.servers[server], l.rows[member], 3*float64(server)
	port, cache := serverParts(s)
	y := center(row).Y
	if l.wide {
		x := l.etcd.X - 18 - 3*lane
		y -= 4
		if watch {
			port, x, y = cache, x+5, y+8
		}
		const minJog = 8
		if math.Abs(y-center(port).Y) < minJog { // A smaller step would look like a mistake.
			y = center(port).Y
		}
		return through(right(s), center(port).Y, x, center(port).Y, x, y, row.X+4, y)
	}
	gap, left := bottom(l.etcd)+10-lane, l.etcd.X-10+lane
	start := through(center(s).X, s.Y, center(s).X, gap)
	if server > 0 {
		start = through(right(s), center(port).Y, right(s)+3+lane, center(port).Y, right(s)+3+lane, gap)
	}
	return append(start, through(left, gap, left, y, row.X+4, y)...)
}

// toCard leads from a server's watch cache to the top of a component's card.
func (l *layout) toCard(server int, card scene.Rect) route {
	s, lane := l.servers[server], 4*float64(server)
	_, cache := serverParts(s)
	y := l.bus - lane
	r := through(center(s).X, bottom(s), center(s).X, y)
	if server < len(l.servers)-1 {
		r = through(s.X, center(cache).Y, s.X-12+lane, center(cache).Y, s.X-12+lane, y)
	}
	if card.Y > l.manager.Y {
		x := l.scheduler.X - 12 + lane
		r, y = append(r, through(x, y, x, card.Y-10)...), card.Y-10
	}
	return append(r, through(center(card).X, y, center(card).X, card.Y)...)
}

func (l *layout) betweenMembers(a, b int) route {
	x, from, to := l.rows[a].X, center(l.rows[a]).Y, center(l.rows[b]).Y
	lane := (x + l.etcd.X) / 2
	return through(x+4, from, lane, from, lane, to, x+4, to)
}
