package scene

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/internal/base/order"
)

// panel is the area of one side of a partition.
type panel struct {
	Rect
	members, clients []string

	cells []cell        // its shape in a steady layout, where Rect is the ground of all sides
	spots map[Size]spot // for its title, likewise
}

const (
	panelTitle = 34.0 // the height of the room for a panel's label
	panelPad   = 6.0

	maxPanelItemWidth = 180 // of a client's box, or of the label of a member that is alone in its panel
	maxPanelClients   = 2
	panelClientPitch  = 52 // from one client's box to the next
)

// follow lays out the machines again if the sides of the partition have changed.
func (l *Layout) follow(groups [][]string) {
	if slices.EqualFunc(l.groups, groups, slices.Equal) || len(l.Members) == 0 {
		return
	}
	if l.steady {
		l.reseat(groups)
		return
	}
	var members, clients, servers []string
	for _, m := range l.Members {
		members = append(members, m.Name)
	}
	for _, c := range l.Clients {
		clients = append(clients, c.Name)
	}
	for _, s := range l.Servers {
		servers = append(servers, s.Name)
	}
	order.Ascending(clients)
	*l = Layout{Size: l.Size, Scale: l.Scale, Regions: l.Regions, Holdings: l.Holdings, top: l.top, groups: groups}
	l.arrange(members, clients, servers)
}

// Sides returns the members on each side of a partition in the order in which they are drawn, largest side first.
// Members that joined later are on no side, and come last as a group of their own.
func Sides(members []string, groups [][]string) [][]string {
	sides := make([][]string, len(groups)+1)
	for _, name := range members {
		i := sideOf(groups, name)
		sides[i] = append(sides[i], name)
	}
	order.Stable(sides[:len(groups)], func(a, b []string) int { return len(b) - len(a) })
	return slices.DeleteFunc(sides, func(side []string) bool { return side == nil })
}

// sideOf returns the index of the group that has a machine, or the number of groups if none does.
func sideOf(groups [][]string, name string) int {
	for i, group := range groups {
		if slices.Contains(group, name) {
			return i
		}
	}
	return len(groups)
}

// arrangeSides gives each side a panel. A client that is on one side goes in its panel if there is room.
func (l *Layout) arrangeSides(sides [][]string, members, clients, servers []string) {
	// A small cluster with two sides needs less height, if every client is on one of them.
	const minRoomyHeight, minRoomyHeightIfSmall, maxSmallCluster = 400, 265, 3
	height := l.Size.H - l.top
	roomy := height >= minRoomyHeight ||
		height >= minRoomyHeightIfSmall && len(members) <= maxSmallCluster && len(sides) == 2 &&
			!slices.ContainsFunc(clients, func(c string) bool { return sideOf(l.groups, c) == len(l.groups) })
	l.Narrow = l.Narrow || roomy && !l.tiers

	outside := slices.Clone(clients)
	for _, side := range sides {
		p, group := panel{members: side}, sideOf(l.groups, side[0])
		if len(sides) == 2 && !l.tiers && roomy && group < len(l.groups) {
			p.clients = slices.DeleteFunc(slices.Clone(clients), func(c string) bool { return sideOf(l.groups, c) != group })
			p.clients = p.clients[:min(len(p.clients), maxPanelClients)]
			outside = slices.DeleteFunc(outside, func(c string) bool { return slices.Contains(p.clients, c) })
		}
		l.panels = append(l.panels, p)
	}

	l.lineUp(outside)
	free := l.placeServers(servers, l.placeClients(outside, len(members)))
	if len(outside) == 0 && !l.tiers { // Nothing is beside the panels, so they are centered.
		free.X = (l.Size.W - free.W) / 2
	}
	if len(outside) > 0 && l.Narrow && !l.tiers { // The panels' labels leave room for requests.
		top := l.Clients[0].Y + l.Clients[0].H + 14
		free.Y, free.H = top, free.Y+free.H-top
	}

	l.Centre = Point{free.X + free.W/2, free.Y + free.H/2}
	l.fitSides(free, len(members))
	if l.Narrow && !l.tiers {
		l.slideToSides()
	}
	order.Sort(l.Members, func(a, b Place) int {
		return slices.Index(members, a.Name) - slices.Index(members, b.Name)
	})
	for _, p := range l.panels {
		w := min(p.W-2*panelPad, maxPanelItemWidth)
		for i, name := range p.clients {
			y := p.Y + panelTitle + 4 + float64(i)*panelClientPitch
			l.Clients = append(l.Clients, Box{name, Rect{p.X + (p.W-w)/2, y, w, 46}})
		}
	}
}

// panelOf returns the index of the panel whose side a client is on, or -1 if the client reaches all sides.
func (l *Layout) panelOf(client string) int {
	side := sideOf(l.groups, client)
	if side == len(l.groups) {
		return -1
	}
	return slices.IndexFunc(l.panels, func(p panel) bool { return sideOf(l.groups, p.members[0]) == side })
}

// lineUp orders the clients that are outside the panels by their sides. A column is next to the first side only, so
// they form a row above the panels if any belongs to another.
func (l *Layout) lineUp(clients []string) {
	if l.tiers || !slices.ContainsFunc(clients, func(c string) bool { return l.panelOf(c) > 0 }) {
		return
	}
	l.Narrow = true
	order.Stable(clients, func(a, b string) int { return max(l.panelOf(a), 0) - max(l.panelOf(b), 0) })
}

// slideToSides moves each client in the row to the right until it is above its side, as far as the next one allows.
func (l *Layout) slideToSides() {
	end := l.Size.W - margin
	for i := len(l.Clients) - 1; i >= 0; i-- {
		c := &l.Clients[i]
		if p := l.panelOf(c.Name); p > 0 {
			c.X = max(c.X, min(l.panels[p].X+l.panels[p].W, end)-c.W)
		}
		end = c.X - panelPad
	}
}

// fitSides finds the largest members that fit. It gives up their labels before it makes them too small.
func (l *Layout) fitSides(free Rect, members int) {
	const maxRadius, maxRows = 48, 3
	for _, detail := range [...]struct {
		label Size
		least float64
	}{{Size{120, tallLabel}, 30}, {Size{108, 18}, 24}, {Size{}, least}} {
		l.Bare = detail.label.H == 0
		for l.R = min(l.largest(members), maxRadius); l.R >= detail.least; l.R -= 2 {
			for rows := 1; rows <= min(len(l.panels), maxRows); rows++ {
				l.dividePanels(free, rows)
				if l.fillPanels(detail.label) {
					return
				}
			}
		}
	}
	l.R = least
	l.dividePanels(free, 1+len(l.panels)/6)
	l.fillPanels(Size{})
}

func (l *Layout) panelGap() float64 {
	const maxSpacedPanels = 3
	if l.Small || len(l.panels) > maxSpacedPanels {
		return 14
	}
	return 32
}

// dividePanels sets the panels out in rows. A side with more members gets more width.
func (l *Layout) dividePanels(free Rect, rows int) {
	gap, n := l.panelGap(), len(l.panels)
	height := (free.H+gap)/float64(rows) - gap
	weight := func(p panel) float64 { return math.Pow(max(float64(len(p.members))-0.5, 1), 0.6) }
	for r := range rows {
		row, total, x := l.panels[r*n/rows:(r+1)*n/rows], 0.0, free.X
		for _, p := range row {
			total += weight(p)
		}
		for i := range row {
			width := (free.W - gap*float64(len(row)-1)) * weight(row[i]) / total
			row[i].Rect = Rect{x, free.Y + float64(r)*(height+gap), max(width, 0), max(height, 0)}
			x += width + gap
		}
	}
}

// fillPanels places every member with a label of some size below it, and reports whether they all fit.
func (l *Layout) fillPanels(label Size) bool {
	fits, out := true, l.R+3
	cell := Size{max(2*out+8, label.W), 2*out + max(label.H+4, 14)}
	l.Members = nil
	for _, p := range l.panels {
		top := panelTitle
		if len(p.clients) > 0 {
			top += panelClientPitch*float64(len(p.clients)) + min(max(p.H-260, 4), 24)
		}
		centers := Rect{p.X + panelPad + cell.W/2, p.Y + top + out, p.W - 2*panelPad - cell.W, p.H - top - cell.H - 2}
		points := polygon(len(p.members), centers, cell)
		for columns := 1; l.Bare && l.R <= cramped && columns <= len(points) && !spaced(points, cell); columns++ {
			points = lattice(len(points), columns, centers)
		}
		fits = fits && centers.W >= 0 && centers.H >= 0 && spaced(points, cell)
		w := label.W
		if len(points) == 1 && !l.Bare { // It has the panel to itself.
			w = max(w, min(p.W-2*panelPad, maxPanelItemWidth))
		}
		for i, at := range points {
			l.Members = append(l.Members, Place{Name: p.members[i], At: at,
				Label: Rect{at.X - w/2, at.Y + out + 2, w, label.H}})
		}
	}
	return fits
}

// polygon spreads points around a box, so that the line between any two passes no third. It keeps them within a few
// cells of each other.
func polygon(n int, box Rect, cell Size) []Point {
	most := (1.4 + 0.2*float64(n)) * max(cell.W, cell.H)
	w, h := min(box.W, most), min(box.H, most)
	box = Rect{box.X + (box.W-w)/2, box.Y + (box.H-h)/2, w, h}
	start := -math.Pi / 2
	if n == 4 || n%2 == 0 && w/cell.W > h/cell.H || n == 2 && w > 1.3*cell.W {
		start -= math.Pi / float64(n)
	}
	return around(n, start, box)
}

// around returns points at equal angles from a start, stretched until they touch the sides of a box.
func around(n int, start float64, box Rect) []Point {
	points, lo, hi := make([]Point, n), Point{1, 1}, Point{-1, -1}
	for i := range points {
		y, x := math.Sincos(start + 2*math.Pi*float64(i)/float64(n))
		points[i], lo, hi = Point{x, y}, Point{min(lo.X, x), min(lo.Y, y)}, Point{max(hi.X, x), max(hi.Y, y)}
	}
	for i, p := range points {
		points[i] = Point{box.X + box.W*share(p.X, lo.X, hi.X), box.Y + box.H*share(p.Y, lo.Y, hi.Y)}
	}
	return points
}

func lattice(n, columns int, box Rect) []Point {
	points := make([]Point, n)
	for i := range points {
		points[i] = Point{box.X + box.W*share(float64(i%columns), 0, float64(columns-1)),
			box.Y + box.H*share(float64(i/columns), 0, float64((n-1)/columns))}
	}
	return points
}

// spaced reports whether each point has a cell to itself.
func spaced(points []Point, cell Size) bool {
	for i, a := range points {
		for _, b := range points[:i] {
			if math.Abs(a.X-b.X) < cell.W && math.Abs(a.Y-b.Y) < cell.H {
				return false
			}
		}
	}
	return true
}
