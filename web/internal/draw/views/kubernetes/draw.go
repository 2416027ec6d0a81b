package kubernetes

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/cluster"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

// The widths from which the parts are side by side instead of stacked.
const (
	minWide           = 880
	minWideWhenLow    = 750 // if the whole view is also much wider than it is tall
	minWidePresenting = 730
	minWideBrief      = 680
)

const (
	maxFigureHeight = 720
	cardLine        = 16 // the height of a line of text in a card
)

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	m.offer(c)
	p := m.progress(c.Frame)
	m.describe(c, &p)
	box, nodes := c.Area, m.machines()
	if c.Has("steps") {
		c.Reach(m.drawTrace(c, picture.Below(box, box.Y+8)))
		return
	}
	if c.Figure != nil {
		box.H = c.Stretch(380, maxFigureHeight, 1, 0)
	}
	presenting := c.Frame.Story.Presenting
	if presenting && c.Fits() {
		box.H = c.Stretch(0, maxFigureHeight, 1, 0)
	}
	if presenting && c.Fits() || c.Tight { // The other parts get the room of the stages.
		box.H += stagesHeight
	}

	arrange := arrangeStacked
	tooLowToStack := presenting && box.W >= minWidePresenting ||
		c.Figure == nil && box.W >= minWideWhenLow && box.H < 0.8*box.W
	if box.W >= minWide || tooLowToStack {
		arrange = arrangeWide
	}
	if c.Has("brief") && box.W >= minWideBrief {
		arrange = arrangeBrief
	}
	if c.Tight && c.Figure != nil {
		arrange, box.H = arrangeTight, c.Stretch(0, maxFigureHeight, 1, 2)
	}
	l := arrange(box, len(m.Log.Rows), max(len(m.Servers), 1), len(nodes))
	l.brief = c.Has("brief")
	if presenting && l.wide { // No console shows the rest of a long answer.
		l.kubectl.H = bottom(l.servers[len(l.servers)-1]) - l.kubectl.Y
	}

	m.drawEtcd(c, l)
	all := m.drawWires(c, l, nodes)
	for i := range l.rows {
		m.drawMember(c, l, i)
	}
	m.drawKubectl(c, l.kubectl)
	m.drawServers(c, l)
	if l.manager.W > 0 {
		m.drawControllers(c, l, &p)
	}
	for i := range nodes {
		m.drawNode(c, &nodes[i], l.nodes[i], &p)
	}
	c.Reach(max(l.stages.Y-4, bottom(l.nodes[0])))
	if !c.Fits() && !l.brief && !c.Tight { // A lesson lists its commands there.
		m.drawStages(c, l.stages, &p)
		c.Reach(bottom(l.stages) - 4)
	}
	m.drawMessages(c, all)
}

// machines returns the nodes to draw. Before there are any, those are the ones that the control plane would start.
func (m *Model) machines() (nodes []Node) {
	if len(m.Nodes) > 1 { // The first holds the pods that have no node yet.
		return m.Nodes[1:]
	}
	for name := range strings.SplitSeq(script.Nodes, ",") {
		nodes = append(nodes, Node{Name: name})
	}
	return nodes
}

var (
	plain   = picture.Paint{Fill: picture.Panel, Stroke: picture.Rule}
	active  = picture.Paint{Fill: picture.Panel, Stroke: picture.Data, Width: 2}
	broken  = picture.Paint{Fill: picture.Panel, Stroke: picture.Bad, Dashed: true}
	missing = picture.Paint{Stroke: picture.Edge, Width: 1, Dashed: true}
)

// card draws a titled box, and returns the room below the title.
func card(c *picture.Canvas, id string, box scene.Rect, title string, paint picture.Paint) scene.Rect {
	pad := 12.0
	if box.H < minPaddedHeight || box.W < minPaddedWidth {
		pad = 7
	}
	c.Begin(id)
	c.Box(box, 11, paint)
	c.WriteIn(box.X+pad, box.Y+pad+8, box.W-pad-2, title, picture.Strong)
	return scene.Rect{X: box.X + pad, Y: box.Y + pad + 18, W: box.W - 2*pad, H: box.H - 2*pad - 18}
}

// breakLong lets a word that is wider than a line, such as deployment.apps/web, wrap after a separator.
func breakLong(text string, style picture.Style, width float64) string {
	var words []string
	for word := range strings.FieldsSeq(text) {
		for style.Width(word) > width {
			end := strings.LastIndexAny(style.Fit(word, width), "./=_") + 1
			if end == 0 {
				break
			}
			words = append(words, word[:end])
			word = word[end:]
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

// wrapped writes at most a number of lines, and returns where they end.
func wrapped(c *picture.Canvas, box scene.Rect, words string, style picture.Style, most int) float64 {
	lines := style.Wrap(breakLong(words, style, box.W), box.W)
	for i, line := range lines[:min(len(lines), most)] {
		if i == most-1 {
			line = strings.Join(lines[i:], " ")
		}
		c.WriteIn(box.X, box.Y+8, box.W, line, style)
		box.Y += cardLine
	}
	return box.Y
}

func (m *Model) drawKubectl(c *picture.Canvas, box scene.Rect) {
	x := &m.Command
	paint, outcome, color := plain, x.Output, picture.Good
	switch {
	case x.Running:
		paint, outcome, color = active, tr.T("waiting %s", tr.Span(x.Waited)), picture.DataInk
		if x.Waited > longWait {
			color = picture.Slow
		}
	case x.Failed:
		paint.Stroke, color = picture.Bad, picture.Bad
	case x.Line == "":
		outcome, color = tr.T("no command yet"), picture.Muted
	case strings.HasPrefix(outcome, "NAME"): // This is only the header of a table.
		outcome = tr.T("OK")
	}
	in := card(c, "kubectl", box, "kubectl", paint)
	lines := int((in.H + 5) / cardLine)
	y := wrapped(c, in, strings.TrimPrefix(x.Line, "kubectl "), picture.Code.Sized(12), lines-2)
	wrapped(c, picture.Below(in, y+1), outcome, picture.Small.In(color).Heavy(), lines-int((y-in.Y)/cardLine+0.5))
	if len(m.Servers) > 0 {
		c.Clickable("kubectl", box, "kubectl",
			action.Menu{Title: "kubectl", Items: linkItems(c.Frame, m.sharing(x.Client), x.Client, x.Server)})
	}
}

func (m *Model) drawServers(c *picture.Canvas, l *layout) {
	if m.HasRealServer {
		in := card(c, "servers", l.servers[0], tr.T("API server"), missing)
		wrapped(c, in, tr.T("A real one is connected. It appears as a client in the Cluster view."), picture.Note, 5)
	} else if len(m.Servers) == 0 {
		in := card(c, "servers", l.servers[0], tr.T("API server"), missing)
		in.Y = center(in).Y - 22
		in.H = 42
		if c.Figure == nil {
			c.Box(in, 9, picture.Paint{Fill: picture.Data})
			twoLines(c, in, "", picture.Strong, c.Controls[0].Label, picture.Strong.In(picture.OnData))
			c.Clickable("example", in, c.Controls[0].Label, c.Controls[0].Action)
		}
	}
	for i := range m.Servers {
		m.drawServer(c, i, l.servers[i])
	}
	if l.wide && len(m.Components) > 0 && len(m.Servers) > 0 {
		c.Begin("bus")
		if write, cache := serverParts(l.servers[0]); len(m.Servers) == 1 {
			x, style := right(l.servers[0])+5, picture.Small.Heavy().Haloed()
			c.WriteIn(x, center(write).Y-14, l.etcd.X-x, tr.T("requests"), style.In(picture.DataInk))
			c.WriteIn(x, center(cache).Y+14, l.etcd.X-x, tr.T("watches"), style.In(picture.Watch))
		}
		x, style := right(l.servers[0]), picture.Small.In(picture.Watch)
		c.WriteFirst(x, l.bus-10-4*float64(len(m.Servers)-1), right(l.etcd)-x, style,
			tr.T("Each component watches the API server, and writes its result back through it."),
			tr.T("Each component watches the API server."))
	}
}

func (m *Model) drawServer(c *picture.Canvas, i int, box scene.Rect) {
	s, state := &m.Servers[i], &c.Frame.Servers[i]
	paint, fill, style, doing, key := plain, picture.Soft, picture.Note.Sized(12.5), state.Name+": "+tr.T("ready"), ""
	if trouble := m.serverTrouble(state); trouble != "" {
		paint, fill, style, doing = broken, picture.BadSoft, style.In(picture.Bad).Heavy(), state.Name+": "+trouble
		paint.Dashed = !state.Up || state.Paused
	} else if s.Writing != "" {
		resource, _, _ := strings.Cut(s.Writing, "/")
		fill, style, doing = picture.DataSoft, style.In(picture.DataInk).Heavy(), tr.T("writing %s", resource)
		key = readings.LastSegment(s.Writing)
	} else if s.Dialing {
		fill, style, doing = picture.SlowSoft, style.In(picture.Ink).Heavy(), tr.T("connecting to etcd")
	} else if s.Waiting {
		fill, style, doing = picture.DataSoft, style.In(picture.DataInk).Heavy(), tr.T("reading from etcd")
	} else if m.Command.Server != state.Name &&
		!slices.ContainsFunc(m.Components, func(x Component) bool { return x.Server == state.Name }) {
		doing = tr.T("no component uses it")
	}

	title := tr.T("API server %s", state.Name)
	in := card(c, state.Name, box, title, paint)
	write, cache := serverParts(box)
	c.Box(write, 8, picture.Paint{Fill: fill})
	if style.Width(doing) > write.W-4 { // The title has its name too.
		doing = strings.TrimPrefix(doing, state.Name+": ")
	}
	if key == "" {
		twoLines(c, write, "", style, doing, style)
	} else {
		twoLines(c, write, doing, style, key, picture.Tick)
	}

	c.Box(cache, 8, picture.Paint{Fill: picture.WatchSoft})
	name, revision, y := picture.Strong.Sized(12.5).In(picture.Watch), tr.T("revision %d", s.Revision), center(cache).Y
	if box.H >= minDetailedServer {
		c.WriteIn(in.X, in.Y+8, in.W, tr.T("connects to %s", strings.Join(s.Members, ", ")), picture.Note)
		y = cache.Y + 16
		c.WriteIn(cache.X+8, bottom(cache)-12, cache.W-16, tr.N(s.Cached, "%s recent event", "%s recent events",
			tr.Grouped(int64(s.Cached))), picture.Small)
		const maxEventSlots = 40
		slots := across(scene.Rect{X: cache.X + 8, Y: y + 12, W: cache.W - 16, H: cache.H - 52}, maxEventSlots, 2)
		for _, slot := range slots[:min(s.Cached, len(slots))] {
			c.Box(slot, 2, picture.Paint{Fill: picture.Watch})
		}
	}
	c.Write(cache.X+8, y, tr.T("Watch cache"), name)
	if s.Revision > 0 {
		c.WriteFirst(right(cache)-8, y, cache.W-20-name.Width(tr.T("Watch cache")), picture.Small.Right(), revision,
			tr.T("rev %d", s.Revision))
	}
	c.ClickableMachine(state.Name, state.Name, box, title, serverMenu(c.Frame, state, s.Members))
}

// drawComponent draws a component's card. It returns the room inside, and the style for its state.
func (m *Model) drawComponent(c *picture.Canvas, id string, box scene.Rect, title string, x *Component,
	busy bool) (scene.Rect, picture.Style) {
	paint, style := plain, picture.Note.Sized(12.5)
	switch {
	case x == nil:
		paint = missing
	case x.Link == inspect.Slow:
		paint.Stroke, style = picture.Slow, style.In(picture.Slow).Heavy()
	case x.Link != inspect.Online:
		paint, style = broken, style.In(picture.Bad).Heavy()
	case x.Part != Kubelet && m.blocked(c.Frame, x) != "":
		paint.Stroke, style = picture.Slow, style.In(picture.Slow).Heavy()
	case busy:
		paint = active
	}
	if x != nil {
		c.Clickable(id, box, title, m.componentMenu(c.Frame, x))
	}
	return card(c, id, box, title, paint), style
}

func (m *Model) drawControllers(c *picture.Canvas, l *layout, p *progress) {
	const minHeightForPods = 50
	x := find(m.Components, Manager, "")
	in, style := m.drawComponent(c, cardOf(Manager, ""), l.manager, "Controller manager", x, p.current == Controlled)
	pods := tr.N(m.Wanted, "%d pod wanted, %d in etcd", "%d pods wanted, %d in etcd", m.Wanted, m.Owned)
	if style.Width(pods) > in.W {
		pods = tr.T("%d wanted, %d in etcd", m.Wanted, m.Owned)
	}
	lines := min(max(int(in.H/cardLine), 1), 2)
	wrapped(c, in, cmp.Or(m.blocked(c.Frame, x), pods), style, lines)

	x, state := find(m.Components, Scheduler, ""), tr.T("nothing to place")
	in, style = m.drawComponent(c, cardOf(Scheduler, ""), l.scheduler, "Scheduler", x, p.current == Placed)
	waiting := &m.Nodes[0]
	if waiting.Total > 0 {
		state, lines = tr.T("%d unscheduled in etcd", waiting.Total), 1
		if style.Width(state) > in.W {
			state = tr.T("%d unscheduled", waiting.Total)
		}
	}
	wrapped(c, in, cmp.Or(m.blocked(c.Frame, x), state), style, lines)
	if in.H >= minHeightForPods {
		waiting.drawPods(c, picture.Below(in, in.Y+20))
	}
}

func (m *Model) drawNode(c *picture.Canvas, n *Node, box scene.Rect, p *progress) {
	x := find(m.Components, Kubelet, n.Name)
	in, style := m.drawComponent(c, cardOf(Kubelet, n.Name), box, n.Name, x, p.current == Runs && n.Running < n.Total)
	c.WriteFirst(right(in), in.Y-10, in.W-picture.Strong.Width(n.Name)-4, style.Right(),
		strings.TrimSuffix("kubelet: "+x.trouble(), ": "), x.trouble())
	n.drawPods(c, picture.Below(in, in.Y+4))
}

// drawPods draws each pod if there is room, and otherwise counts them.
func (n *Node) drawPods(c *picture.Canvas, box scene.Rect) {
	const podWidth, podHeight, maxPodHeight = 96, 38, 54 // The first two are the room that a pod takes in the grid.
	var slots []scene.Rect
	columns := max(int(box.W/podWidth), 1)
	for _, row := range down(box, max(min(int(box.H/podHeight), (n.Total+columns-1)/columns), 1), 4) {
		row.H = min(row.H, maxPodHeight)
		slots = append(slots, across(row, columns, 6)...)
	}
	crowded := n.Total > min(len(slots), len(n.Pods))
	someRunning := n.Running > 0 && n.Running < n.Total
	if crowded && columns > 1 && someRunning {
		halves := across(box, 2, 6)
		drawPod(c, "running on "+n.Name, halves[0], tr.N(n.Running, "%s pod", "%s pods", tr.Grouped(int64(n.Running))),
			"Running", true)
		box, n = halves[1], &Node{Name: n.Name, Total: n.Total - n.Running, Leaving: n.Leaving}
	}
	if crowded {
		state := tr.T("all Running")
		if n.Leaving > 0 {
			state = tr.T("%d Terminating", n.Leaving)
		} else if n.Running == 0 {
			state = "Pending"
		} else if n.Running < n.Total {
			state = tr.T("%d Pending", n.Total-n.Running)
		}
		drawPod(c, "pods on "+n.Name, box, tr.N(n.Total, "%s pod", "%s pods", tr.Grouped(int64(n.Total))),
			state, n.Running == n.Total)
		return
	}
	for i, pod := range n.Pods {
		name := pod.Name
		if c.Has("brief") { // The suffix is random, so it would differ between runs that a reader compares.
			name = generatedSuffix.ReplaceAllString(name, "")
		}
		drawPod(c, "pod "+pod.Name, slots[i], name, pod.Phase, pod.Phase == "Running")
	}
}

// generatedSuffix matches what a Deployment and its ReplicaSet add to the name of a pod.
var generatedSuffix = regexp.MustCompile(`-[4-9bcdf]{6,10}-\w{5}$`)

func drawPod(c *picture.Canvas, id string, box scene.Rect, name, state string, running bool) {
	paint, ink := picture.Paint{Fill: picture.Soft, Stroke: picture.Edge, Width: 1, Dashed: true}, picture.Muted
	if running {
		paint, ink = picture.Paint{Fill: picture.GoodSoft, Stroke: picture.Good}, picture.Good
	}
	code := picture.Code.Sized(12).Heavy()
	c.BeginAt(id, box.X, box.Y)
	c.Shapes[len(c.Shapes)-1].Layer = scene.LayerCut // It glides over the cards, to its node.
	c.Box(box, 8, paint)
	twoLines(c, box, cluster.Shortened(name, code, box.W-4), code, state, picture.Small.In(ink).Heavy())
}
