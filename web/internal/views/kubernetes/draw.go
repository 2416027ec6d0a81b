package kubernetes

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/inspect"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	m.offer(c)
	if len(c.Frame.Servers) == 0 {
		invite(c)
		return
	}
	if c.Figure != nil {
		m.drawFigure(c)
		m.describe(c)
		return
	}
	plane, steps := picture.Columns(c.Area, 0.66, 44)
	stacked := c.Size.W < 1000
	if stacked {
		plane = c.Area
	}
	plane = c.Heading(plane, tr.T("Kubernetes keeps everything in etcd"),
		tr.T("Only the API server talks to etcd. Everything else watches the API server."))
	bottom := m.drawPlane(c, plane)
	if stacked {
		steps = picture.Below(c.Area, bottom+20)
	}
	c.Reach(max(bottom, m.drawTrace(c, steps)))
	m.describe(c)
}

// plane is where the components are.
type plane struct {
	kubectl, server, etcd, manager, scheduler, nodes scene.Rect
}

// arrange puts etcd beside the API server if there is room, and otherwise above it.
func arrange(box scene.Rect, servers int) (p plane) {
	serverHeight := 52 + 16*float64(servers-1)
	if box.W < 560 {
		width := (box.W - 36) / 2
		p.etcd = scene.Rect{X: box.X, Y: box.Y, W: box.W, H: 46 + 6*keyRow}
		p.server = scene.Rect{X: box.X + box.W - width, Y: box.Y + p.etcd.H + 22, W: width, H: serverHeight}
		p.kubectl = scene.Rect{X: box.X, Y: p.server.Y, W: width, H: 52}
		p.manager = scene.Rect{X: box.X, Y: p.server.Y + serverHeight + 24, W: width + 14, H: 52}
		p.scheduler = scene.Rect{X: p.manager.X + p.manager.W + 8, Y: p.manager.Y, W: width - 4, H: 52}
		p.nodes = picture.Below(box, p.manager.Y+52+26)
		return p
	}
	// Even at its smallest, etcd has room for the five keys of a Deployment with three pods.
	card, gap := min(max(box.H/7, 52), 72), min(max(box.H/8, 44), 70)
	left, right := picture.Columns(box, 0.52, 0.06*box.W)
	width := left.W * 0.43
	p.kubectl = scene.Rect{X: left.X, Y: box.Y, W: width, H: card}
	p.server = scene.Rect{X: left.X + left.W - width, Y: box.Y, W: width, H: max(card, serverHeight)}
	p.manager = scene.Rect{X: left.X, Y: box.Y + p.server.H + gap, W: width + 20, H: card}
	p.scheduler = scene.Rect{X: p.manager.X + p.manager.W + 10, Y: p.manager.Y, W: left.W - p.manager.W - 34, H: card}
	p.etcd = scene.Rect{X: right.X, Y: box.Y, W: right.W, H: p.manager.Y + card + gap/2 - box.Y}
	p.nodes = picture.Below(box, p.manager.Y+card+gap*1.3)
	return p
}

// drawPlane returns where it ends.
func (m *Model) drawPlane(c *picture.Canvas, box scene.Rect) float64 {
	p := arrange(box, len(c.Frame.Servers))
	s := p.server
	link := func(part Part, points ...scene.Point) {
		paint := picture.Paint{Stroke: picture.Edge}
		if m.Busy[part] {
			paint = picture.Paint{Stroke: picture.Data, Width: 4}
		}
		c.BeginAt("wire "+text.Decimal(int64(part)), 0, 0)
		c.Lines(paint, points)
	}
	level, under := s.Y+p.kubectl.H/2, s.Y+s.H
	link(Kubectl, scene.Point{X: p.kubectl.X + p.kubectl.W, Y: level}, scene.Point{X: s.X, Y: level})
	if p.etcd.X > s.X {
		link(Etcd, scene.Point{X: s.X + s.W, Y: level}, scene.Point{X: p.etcd.X, Y: level})
	} else {
		link(Etcd, scene.Point{X: s.X + s.W/2, Y: s.Y}, scene.Point{X: s.X + s.W/2, Y: p.etcd.Y + p.etcd.H})
	}
	bend, middle := (under+p.manager.Y)/2, p.manager.X+p.manager.W/2
	link(Manager, scene.Point{X: s.X + 24, Y: under}, scene.Point{X: s.X + 24, Y: bend}, scene.Point{X: middle, Y: bend},
		scene.Point{X: middle, Y: p.manager.Y})
	link(Scheduler, scene.Point{X: s.X + s.W/2, Y: under}, scene.Point{X: s.X + s.W/2, Y: p.scheduler.Y})
	if m.Kubelet {
		link(Kubelet, scene.Point{X: s.X + s.W - 9, Y: under}, scene.Point{X: s.X + s.W - 9, Y: p.nodes.Y - 12})
	}

	component(c, p.kubectl, "kubectl", tr.T("you"), true)
	m.drawServers(c, s)
	m.drawEtcd(c, p.etcd)
	component(c, p.manager, "controller manager", tr.T("creates pods"), m.Manager)
	component(c, p.scheduler, "scheduler", tr.T("picks nodes"), m.Scheduler)
	return m.drawNodes(c, p.nodes, s.X+s.W-9)
}

func component(c *picture.Canvas, box scene.Rect, name, role string, running bool) {
	paint, note := picture.Paint{Fill: picture.Panel, Stroke: picture.Edge}, picture.Note
	if !running {
		paint.Fill, paint.Dashed, role, note = picture.Soft, true, tr.T("not started"), note.In(picture.Bad)
		c.Clickable(name, box, tr.T("Start the control plane"), inspect.Play("controlplane start"))
	}
	c.BeginAt(name, box.X, box.Y)
	c.Box(box, 9, paint)
	c.WriteIn(box.X+box.W/2, box.Y+box.H/2-9, box.W-8, name, picture.Strong.Centered())
	c.WriteIn(box.X+box.W/2, box.Y+box.H/2+10, box.W-8, role, note.Centered())
}

func (m *Model) drawServers(c *picture.Canvas, box scene.Rect) {
	servers := c.Frame.Servers
	c.BeginAt("servers", box.X, box.Y)
	c.Box(box, 9, picture.Paint{Fill: picture.DataSoft, Stroke: picture.Data, Width: 2})
	y := box.Y + box.H/2 - 1 - 8*float64(len(servers))
	c.WriteIn(box.X+box.W/2, y, box.W-8, tr.N(len(servers), "API server", "API servers"), picture.Strong.Centered())
	menu := action.Menu{Title: tr.N(len(servers), "API server", "API servers")}
	for i := range servers {
		s, style := &servers[i], picture.Note.In(picture.Bad).Centered()
		state, item := "", action.Control{Label: tr.T("Crash %s", s.Name), Action: inspect.Play("crash " + s.Name)}
		switch {
		case !s.Up:
			state, item = tr.T("down"),
				action.Control{Label: tr.T("Restart %s", s.Name), Action: inspect.Play("restart " + s.Name)}
		case s.Paused:
			state, item = tr.T("paused"),
				action.Control{Label: tr.T("Resume %s", s.Name), Action: inspect.Play("resume " + s.Name)}
		case !m.Quorum || m.Stranded[s.Name] != "":
			state = tr.T("no etcd")
		case !s.Ready:
			state = tr.T("not ready")
		default:
			state, style = tr.T("ready"), picture.Note.Centered()
		}
		c.WriteIn(box.X+box.W/2, y+19+16*float64(i), box.W-8, s.Name+": "+state, style.Sized(12.5))
		menu.Items = append(menu.Items, item)
	}
	c.Clickable("servers", box, menu.Title, menu)
}

const keyRow = 21.0

func (m *Model) drawEtcd(c *picture.Canvas, box scene.Rect) {
	edge, state, style := etcdColor, tr.T("%d of %d members · revision %d", m.Connected, m.Voters, m.Revision),
		picture.Note
	if !m.Quorum {
		edge, state, style = picture.Bad, tr.T("no quorum: %d of %d", m.Connected, m.Voters), picture.Strong.In(picture.Bad)
	}
	c.BeginAt("etcd", box.X, box.Y)
	c.Box(box, 9, picture.Paint{Fill: picture.Panel, Stroke: edge, Width: 2.5})
	c.Write(box.X+12, box.Y+20, "etcd", picture.Title)
	c.WriteIn(box.X+box.W-12, box.Y+20, box.W-70, state, style.Right())
	c.Clickable("etcd", box, tr.T("Show the Keys view"), action.Show{ID: "keys"})

	traced := func(k Key) bool { return k.Name == m.Trace.Key }
	list := func(rows int) (keys []Key, others int) {
		keys, others = slices.Clone(m.Keys[:max(min(len(m.Keys), rows), 0)]), m.Stored
		if i := slices.IndexFunc(m.Keys, traced); i >= len(keys) && len(keys) > 0 {
			keys[len(keys)-1] = m.Keys[i]
		}
		for _, key := range keys {
			if !key.Deleted {
				others--
			}
		}
		return keys, others
	}
	room := int((box.H - 44) / keyRow)
	keys, others := list(room)
	if others > 0 {
		keys, others = list(room - 1)
		rest := tr.N(others, "and %s more key", "and %s more keys", text.Grouped(int64(others)))
		if len(keys) == 0 {
			rest = tr.N(others, "%s key", "%s keys", text.Grouped(int64(others)))
		}
		c.WriteIn(box.X+12, box.Y+38+(float64(len(keys))+0.5)*keyRow, box.W-24, rest, picture.Small)
	}
	slices.SortStableFunc(keys, func(a, b Key) int { return strings.Compare(a.Name, b.Name) })
	for i, key := range keys {
		row, code := scene.Rect{X: box.X + 6, Y: box.Y + 38 + float64(i)*keyRow, W: box.W - 12, H: keyRow},
			picture.Code.Sized(12)
		c.BeginAt("key "+key.Name, row.X, row.Y)
		if traced(key) {
			c.Box(row, 4, picture.Paint{Fill: picture.DataSoft})
			code = code.In(picture.DataInk).Heavy()
		}
		if key.Deleted {
			code = code.In(picture.Muted).Struck()
		}
		c.WriteIn(row.X+6, row.Y+keyRow/2, row.W-10, key.Name, code)
	}
}

const etcdColor picture.Color = "var(--t2)"

// drawNodes draws the nodes below a line that joins them to the API server at x. It returns where they end.
func (m *Model) drawNodes(c *picture.Canvas, box scene.Rect, x float64) float64 {
	nodes := slices.DeleteFunc(slices.Clone(m.Nodes), func(n Node) bool { return n.Name == "" && n.Total == 0 })
	if len(nodes) > 0 && nodes[0].Name == "" {
		nodes = append(nodes[1:], nodes[0])
	}
	if len(nodes) == 0 {
		component(c, scene.Rect{X: box.X, Y: box.Y, W: box.W, H: 60}, tr.T("nodes"), "", false)
		return box.Y + 60
	}
	perRow := min(len(nodes), max(int(box.W/108), 2))
	rows := (len(nodes) + perRow - 1) / perRow
	width, height := (box.W+8)/float64(perRow), min(max((box.H+8)/float64(rows), 108), 186)
	if c.IsNarrow() { // the steps follow below, so there is no height to spare
		height = 96
	}
	for i := range nodes {
		card := scene.Rect{X: box.X + float64(i%perRow)*width, Y: box.Y + float64(i/perRow)*height, W: width - 8,
			H: height - 8}
		if middle := card.X + card.W/2; m.Kubelet && nodes[i].Name != "" && i < perRow {
			c.BeginAt("wire "+nodes[i].Name, 0, 0)
			c.Lines(picture.Paint{Stroke: picture.Edge},
				[]scene.Point{{X: x, Y: box.Y - 12}, {X: middle, Y: box.Y - 12}, {X: middle, Y: box.Y}})
		}
		nodes[i].draw(c, card)
	}
	return box.Y + float64(rows)*height - 8
}

func (n *Node) draw(c *picture.Canvas, card scene.Rect) {
	name, paint := n.Name, picture.Paint{Fill: picture.Panel, Stroke: picture.Edge}
	if name == "" {
		name, paint = tr.T("no node yet"), picture.Paint{Stroke: picture.Edge, Dashed: true}
	}
	c.BeginAt("node "+n.Name, card.X, card.Y)
	c.Box(card, 9, paint)
	name = picture.Strong.Fit(name, card.W-20)
	c.Write(card.X+10, card.Y+18, name, picture.Strong)
	if n.Name != "" {
		c.WriteFirst(card.X+card.W-10, card.Y+18, card.W-26-picture.Strong.Width(name), picture.Small.Right(), "kubelet")
	}
	const podHeight = 46.0
	inside := scene.Rect{X: card.X + 8, Y: card.Y + 34, W: card.W - 16, H: podHeight - 6}
	if n.Total > min(int((card.H-34)/podHeight), len(n.Pods)) {
		drawPod(c, "pods on "+n.Name, inside, tr.N(n.Total, "%s pod", "%s pods", text.Grouped(int64(n.Total))),
			tr.T("%s running", text.Grouped(int64(n.Running))), n.Running == n.Total)
		return
	}
	for _, pod := range n.Pods {
		drawPod(c, "pod "+pod.Name, inside, pod.Name, pod.Phase, pod.Phase == "Running")
		inside.Y += podHeight
	}
}

func drawPod(c *picture.Canvas, id string, box scene.Rect, name, state string, running bool) {
	paint, ink := picture.Paint{Fill: picture.Soft, Stroke: picture.Edge, Width: 1, Dashed: true}, picture.Muted
	if running {
		paint, ink = picture.Paint{Fill: picture.GoodSoft, Stroke: picture.Good}, picture.Good
	}
	code := picture.Code.Sized(12)
	if first, last := strings.IndexByte(name, '-'), strings.LastIndexByte(name, '-'); code.Width(name) > box.W-12 &&
		first < last {
		name = name[:first] + "…" + name[last+1:] // without the ReplicaSet's hash
	}
	c.BeginAt(id, box.X, box.Y)
	c.Box(box, 7, paint)
	c.WriteIn(box.X+7, box.Y+12, box.W-12, name, code)
	c.WriteIn(box.X+7, box.Y+28, box.W-12, state, picture.Small.In(ink).Heavy())
}

// drawTrace lists the steps of the latest command, and returns where they end.
func (m *Model) drawTrace(c *picture.Canvas, box scene.Rect) float64 {
	t := &m.Trace
	if len(t.Steps) == 0 {
		return c.Heading(box, tr.T("One command, step by step"),
			tr.T("Deploy something to follow the request to etcd and back.")).Y
	}
	box = c.Introduce(box, tr.T("One command, step by step"),
		tr.T("The first %s are shown. Watches trigger the purple steps.", text.Span(tracedFor)))
	code := picture.Code.Sized(12).In(picture.DataInk)
	y := c.Paragraph(box.X, box.Y-8, box.W, code.Fit(t.Command, 1.7*box.W), code) + 12
	gap := min(max((box.H-60)/8-36, 8), 22)
	for i := range t.Steps {
		s, color := &t.Steps[i], picture.Data
		switch {
		case s.Failed:
			color = picture.Bad
		case s.Kind >= Notified:
			color = picture.Watch
		}
		top, sentence := y, t.sentence(s)
		c.BeginAt("step "+text.Decimal(int64(i)), box.X, top)
		c.Circle(box.X+11, top+10, 11, picture.Paint{Fill: color})
		c.Write(box.X+11, top+10, text.Decimal(int64(i+1)), picture.Strong.Sized(12).In(picture.Panel).Centered())
		if s.At > 0 {
			c.WriteIn(box.X+box.W, top+10, 58, "+"+text.Span(s.At), picture.Small.Right())
		}
		y = c.Paragraph(box.X+32, top+1, box.W-32-60, sentence, picture.Body)
		if s.Kind == Stored || s.Failed {
			y = c.Paragraph(box.X+32, y, box.W-32, s.Detail, code)
		}
		y = max(y, top+22)
		c.Clickable("step "+text.Decimal(int64(i)), scene.Rect{X: box.X - 4, Y: top - 3, W: box.W + 8, H: y - top + 6},
			sentence,
			action.Explain{Selection: wire.Selection{Of: wire.SelectRecord, Number: int64(s.Record)}})
		y += gap
	}
	return y - gap
}
