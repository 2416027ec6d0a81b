package certificates

import (
	"cmp"
	"math"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// The map has a column for each member, with its server certificate on top and its peer certificate below. Callers
// connect from above. Two members are joined by an arc that is deeper the further apart they are, so that each pair's
// badge has a place of its own.

const (
	tagHeight     = 40.0
	callerWidth   = 164.0 // at most
	memberWidth   = 124.0
	tagWidthLeast = 62.0 // a narrower tag has a symbol in place of its text
	tagGap        = 5.0
	tagLine       = 15.0
	callerHeading = 20.0
	callerHeight  = tagHeight + tagLine // its file's name may take two lines
	badgeRadius   = 10.0
	crowd         = 5 // with more members than this, healthy connections are drawn quietly
)

// plan is the layout of the map.
type plan struct {
	members, callers rank
	callerY, serverY float64 // the tops of the tags
	memberY, radius  float64
	peerY, arcStep   float64
	bottom           float64
	badges           []scene.Point // of the callers' connections
}

// plan fits the map to a height as far as it can. With 0, it takes what it needs.
func (m *Model) plan(c *picture.Canvas, box scene.Rect, height float64) plan {
	p := plan{members: rank{box: box, widthMost: memberWidth}, callers: rank{box: box, widthMost: callerWidth},
		callerY: box.Y + callerHeading}
	for _, member := range m.Members {
		p.members.names = append(p.members.names, member.Name)
	}
	for _, caller := range m.Callers {
		p.callers.names = append(p.callers.names, caller.Name)
	}

	const lineHeight, memberHeight = 46, 50
	const stretchLeast, stretchWide, stretchMost = 0.7, 1.3, 2
	levels := float64(len(m.Members) - 1)
	arcStep := max(30-2*levels, 18)
	fixed := callerHeading + callerHeight + 2*tagHeight + 2*partGap + 2*picture.LegendRow
	stretch := 1.0
	if height > 0 {
		stretch = min(max((height-fixed)/(lineHeight+memberHeight+levels*arcStep), stretchLeast), stretchMost)
	} else if box.W > 3*callerWidth {
		stretch = stretchWide
	}

	p.serverY = p.callerY + callerHeight + lineHeight*stretch
	if c.Has("peers") {
		p.serverY = box.Y - tagHeight
	} else if len(m.Callers) == 0 {
		p.serverY = box.Y + tagGap*stretch
	}
	p.memberY = p.serverY + tagHeight + memberHeight*stretch/2
	p.radius = min(memberHeight*stretch/2-tagGap, p.members.tagWidth()/2, 30)
	p.peerY = p.memberY + memberHeight*stretch/2
	p.arcStep = arcStep * stretch
	p.bottom = p.peerY + tagHeight + levels*p.arcStep + partGap
	return p
}

// rank is a row of hosts, each in a column of its own.
type rank struct {
	box       scene.Rect
	names     []string
	widthMost float64
}

func (r rank) index(name string) float64 { return float64(slices.Index(r.names, name)) }
func (r rank) step() float64             { return r.box.W / float64(len(r.names)) }
func (r rank) x(name string) float64     { return r.box.X + (r.index(name)+0.5)*r.step() }
func (r rank) tagWidth() float64         { return min(r.step()-tagGap, r.widthMost) }

func (r rank) tagBox(name string, y, height float64) scene.Rect {
	return scene.Rect{X: r.x(name) - r.tagWidth()/2, Y: y, W: r.tagWidth(), H: height}
}

// route returns a connection's line. A member's has only the half of the arc at the member that it dials, as in the
// Cluster view.
func (p *plan) route(conn Connection) (line []scene.Point) {
	to := p.members.x(conn.To)
	if !conn.IsPeer {
		start := scene.Point{X: p.callers.x(conn.From), Y: p.callerY + callerHeight}
		lean := p.members.tagWidth() / 4
		end := scene.Point{X: min(max(start.X, to-lean), to+lean), Y: p.serverY}
		return []scene.Point{start, end}
	}

	const segments = 14
	span := p.members.index(conn.From) - p.members.index(conn.To)
	middle := (p.members.x(conn.From) + to) / 2
	to += p.members.tagWidth() / 4 / span // Shorter arcs end further in.
	for i := range segments + 1 {
		sin, cos := math.Sincos(math.Pi / 2 * float64(i) / segments)
		line = append(line, scene.Point{X: middle + (to-middle)*sin, Y: p.peerY + tagHeight + math.Abs(span)*p.arcStep*cos})
	}
	return line
}

// placeBadge finds a place on a connection's line that is clear of the badges placed so far, or else the least crowded.
func (p *plan) placeBadge(conn Connection) scene.Point {
	line := p.route(conn)
	if conn.IsPeer {
		return line[0]
	}

	const enough = 2*badgeRadius + 4
	start, end := line[0], line[1]
	var best scene.Point
	most := -1.0
	for _, along := range []float64{0.45, 0.6, 0.3, 0.75} { // Lines that cross do so in the middle.
		at := scene.Point{X: start.X + along*(end.X-start.X), Y: start.Y + along*(end.Y-start.Y)}
		room := enough
		for _, other := range p.badges {
			room = min(room, math.Hypot(at.X-other.X, at.Y-other.Y))
		}
		if room > most {
			best, most = at, room
		}
	}
	p.badges = append(p.badges, best)
	return best
}

// drawMap returns where the map ends.
func (m *Model) drawMap(c *picture.Canvas, box scene.Rect, height float64) float64 {
	p := m.plan(c, box, height)
	worstLast := func(a, b Connection) int { return cmp.Compare(a.State, b.State) }
	c.Begin("connections")
	for _, conn := range order.Sorted(m.Connections, worstLast) {
		m.drawLine(c, &p, conn)
	}
	for _, conn := range m.Connections {
		m.drawButton(c, &p, conn)
	}
	for _, caller := range m.Callers {
		m.drawCaller(c, &p, caller)
	}
	for i := range m.Members {
		m.drawMember(c, &p, i)
	}
	return m.drawLegend(c, picture.Below(box, p.bottom))
}

// reverse returns the connection in the other direction, or else the same one.
func (m *Model) reverse(conn Connection) Connection {
	for _, other := range m.Connections {
		if other.From == conn.To && other.To == conn.From {
			return other
		}
	}
	return conn
}

// shown returns the connection whose checks are drawn, if any are.
func (m *Model) shown(c *picture.Canvas) Connection {
	if c.Has("map") || m.hidesChecks(c) {
		return Connection{}
	}
	return m.Detail.Connection
}

func (m *Model) drawLine(c *picture.Canvas, p *plan, conn Connection) {
	back := m.reverse(conn)
	paint := picture.Paint{Stroke: looks[conn.State].color, Dashed: looks[conn.State].dashed}
	switch {
	case m.shown(c) == conn || m.shown(c) == back:
		paint.Width = 3
	case conn.IsPeer && len(m.Members) > crowd && conn.State < AtRisk:
		paint.Stroke = picture.Rule
	}
	c.Lines(paint, p.route(conn))

	if conn.IsPeer && back == conn {
		rest := p.route(Connection{From: conn.To, To: conn.From, IsPeer: true})
		c.Lines(picture.Paint{Stroke: looks[Closed].color, Dashed: true}, rest)
	}
}

// drawButton draws a connection's badge. Two members share one, and a second click shows the other direction.
func (m *Model) drawButton(c *picture.Canvas, p *plan, conn Connection) {
	back := m.reverse(conn)
	if back.From < conn.From {
		return
	}
	at := p.placeBadge(conn)
	radius := badgeRadius
	if len(m.Members) > crowd {
		radius = 7
	}
	c.Begin("badge " + conn.id())
	if m.shown(c) == conn || m.shown(c) == back {
		c.Circle(at.X, at.Y, radius+4, picture.Paint{Fill: picture.Ground, Stroke: picture.Data, Width: 2})
	}
	drawBadge(c, at, radius, max(conn.State, back.State))
	if c.Has("map") {
		return
	}

	next := conn
	if m.shown(c) == conn || m.shown(c) != back && back.State > conn.State {
		next = back
	}
	reach := radius + 4
	c.Spots = append(c.Spots, picture.Spot{ID: "connection " + conn.id(), Round: true,
		Box:    scene.Rect{X: at.X - reach, Y: at.Y - reach, W: 2 * reach, H: 2 * reach},
		Label:  tr.T("Show the checks from %s to %s: %s", next.From, next.To, tr.Lookup(looks[next.State].label)),
		Action: action.Adjust{Setting: showChecks, Text: next.id()}})
}

func (m *Model) drawCaller(c *picture.Canvas, p *plan, caller Caller) {
	box := p.callers.tagBox(caller.Name, p.callerY, callerHeight)
	middle := box.X + box.W/2
	wordings := []string{caller.Program + " · " + caller.Name, caller.Program, caller.Name}
	if caller.Program == "kube-apiserver" {
		wordings = []string{tr.T("API server %s", caller.Name), caller.Name}
	}
	c.BeginAt("caller "+caller.Name, middle, box.Y)
	c.WriteFirst(middle, box.Y-callerHeading/2-1, box.W, picture.Strong.Centered(), wordings...)
	drawTag(c, box, caller.Tag, m.shown(c).From == caller.Name)
}

func (m *Model) drawMember(c *picture.Canvas, p *plan, i int) {
	member, shown := m.Members[i], m.shown(c)
	x := p.members.x(member.Name)
	involved := shown.From == member.Name || shown.To == member.Name
	stem := picture.Paint{Stroke: picture.Edge}

	c.BeginAt("member "+member.Name, x, p.memberY)
	if !c.Has("peers") {
		c.Line(x, p.serverY+tagHeight, x, p.memberY, stem)
		drawTag(c, p.members.tagBox(member.Name, p.serverY, tagHeight), member.Server, involved && !shown.IsPeer)
	}
	c.Line(x, p.memberY, x, p.peerY, stem)
	drawTag(c, p.members.tagBox(member.Name, p.peerY, tagHeight), member.Peer, involved && shown.IsPeer)

	width := min(picture.Title.Width(c.Named(member.Name))+partGap, p.members.tagWidth())
	extra := max(width-2*p.radius, 0)
	if i < len(c.Frame.Members) { // A costly view's model can be older than its frame.
		c.WideMember(x-extra/2, p.memberY, p.radius, extra, member.Name, c.Frame.Members[i].Role)
	}
}

func drawTag(c *picture.Canvas, box scene.Rect, t Tag, involved bool) {
	paint := picture.Paint{Fill: picture.Panel, Stroke: picture.Edge, Width: 1, Dashed: t.File == ""}
	note := picture.Small.Centered()
	if involved {
		paint.Stroke = picture.Data
		paint.Width = 2
	}
	if t.Faulty {
		paint.Fill = picture.BadSoft
		paint.Stroke = picture.Bad
		note = note.In(picture.Bad).Heavy()
	}
	c.Box(box, 6, paint)

	center := scene.Point{X: box.X + box.W/2, Y: box.Y + box.H/2}
	if box.W < tagWidthLeast {
		drawSymbol(c, center, t)
		return
	}
	width := box.W - 4
	name := picture.Body.Centered()
	if name.Width(t.File) > width-tagGap {
		name = name.Sized(picture.Small.Size)
	}
	var lines []string
	if cut := strings.IndexByte(t.File, '-') + 1; cut > 0 && box.H > tagHeight && name.Width(t.File) > width {
		lines = []string{t.File[:cut], t.File[cut:]}
	} else if t.File != "" {
		lines = []string{t.File}
	}
	y := center.Y - float64(len(lines))*tagLine/2
	for _, line := range lines {
		if name.Width(line) > width {
			line = strings.TrimSuffix(line, path.Ext(line))
		}
		c.WriteIn(center.X, y-1, width, line, name)
		y += tagLine
	}
	c.WriteIn(center.X, y+1, width, t.Note, note)
}

// drawSymbol stands for a certificate where there is no room for its name: two lines of writing and a seal.
func drawSymbol(c *picture.Canvas, at scene.Point, t Tag) {
	pen := picture.Paint{Stroke: picture.Muted, Round: true}
	switch {
	case t.Faulty:
		drawBadge(c, at, 8, Failed)
	case t.File != "":
		c.Line(at.X-7, at.Y-9, at.X+7, at.Y-9, pen)
		c.Line(at.X-7, at.Y-4, at.X+7, at.Y-4, pen)
		c.Circle(at.X+3, at.Y+6, 4, pen)
	}
}

// drawLegend explains the states that are in the picture, and returns where it ends.
func (m *Model) drawLegend(c *picture.Canvas, box scene.Rect) float64 {
	whole := c.Area
	c.Area = box // A legend wraps at the edge of the area.
	defer func() { c.Area = whole }()

	c.Begin("legend")
	legend := c.Legend(box.Y + partGap)
	for _, state := range []State{Open, AtRisk, Failed, Mended, Closed} {
		if slices.ContainsFunc(m.Connections, func(conn Connection) bool { return looks[conn.State] == looks[state] }) {
			x, y := legend.Add(tr.Lookup(looks[state].label), picture.Muted)
			drawBadge(c, scene.Point{X: x, Y: y}, 7, state)
		}
	}
	return legend.Bottom()
}
