package quorum

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	gaugeHeight = 104.0
	tableHeight = 112.0
	noteHeight  = 24.0 // under a member
)

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	m.describe(c)
	m.offer(c)
	if c.Figure != nil {
		m.drawFigure(c)
		return
	}
	box := c.Heading(c.Area, tr.T("Quorum"), tr.T("A write succeeds only if more than half of the members store it."))
	count := len(c.Frame.Members)
	perRow := min(count, max(int(box.W/68), 1))
	rows := (count + perRow - 1) / perRow
	perRow = (count + rows - 1) / rows
	step := min(box.W/float64(perRow), 150)
	radius := min(step/2-5, max((box.H-gaugeHeight-tableHeight-70)/float64(rows)/2-noteHeight/2, 28), 56)
	rowHeight := 2*radius + noteHeight
	gap := max((box.H-float64(rows)*rowHeight-gaugeHeight-tableHeight)/3.5, 6)

	y := box.Y + gap/2
	m.drawMembers(c, scene.Rect{X: box.X, Y: y, W: box.W, H: rowHeight}, perRow, step, radius)
	y += float64(rows)*rowHeight + gap
	m.drawGauge(c, picture.Below(box, y))
	y += gaugeHeight + gap
	m.drawSizes(c, picture.Below(box, y))
	c.Reach(y + tableHeight)
}

// describe sets the caption and the text alternative.
func (m *Model) describe(c *picture.Canvas) {
	line, hint := m.Quorum.Count(), tr.T("Click a member to crash or restart it.")
	next := nextToStart(c.Frame)
	candidate := slices.IndexFunc(c.Frame.Members, func(x wire.Member) bool { return x.Role == wire.RolePreCandidate })
	switch {
	case next != "":
		hint = tr.T("Start %s next, with its own etcd command.", next)
	case c.Figure != nil:
	case m.Quorum.Exists():
		line = line.With(m.Backlog.Sentence())
	case candidate >= 0:
		line = line.With(m.Quorum.FutileCampaign(sim.Member(candidate + 1)))
	}
	c.Say(line)
	if line.Detail.IsZero() {
		c.Hint(hint)
	}

	verdict, _ := m.verdict()
	c.Text = verdict + ". " + c.Caption.Text + " " + m.margin()
}

// drawMembers centers the members in rows, the first of which is given.
func (m *Model) drawMembers(c *picture.Canvas, row scene.Rect, perRow int, step, radius float64) {
	for i := range c.Frame.Members {
		inRow := min(perRow, len(c.Frame.Members)-i/perRow*perRow)
		x := row.X + row.W/2 + (float64(i%perRow)-float64(inRow-1)/2)*step
		m.drawMember(c, &c.Frame.Members[i], x, row.Y+float64(i/perRow)*row.H+radius, radius, step)
	}
}

func (m *Model) need() int  { return inspect.Quorum(len(m.Voters)) }
func (m *Model) spare() int { return len(m.Connected) - m.need() }

func (m *Model) verdict() (string, picture.Color) {
	line, color := m.Quorum.Headline(), picture.Ink
	switch line.Tone {
	case wire.Good:
		color = picture.Good
	case wire.Bad:
		color = picture.Bad
	}
	return line.Text.String(), color
}

func (m *Model) margin() string { return m.Quorum.Margin().String() }

func (m *Model) drawMember(c *picture.Canvas, member *wire.Member, x, y, radius, room float64) {
	paint, ink := picture.Paint{Fill: picture.Panel, Stroke: picture.Leader, Width: 2.5}, picture.Ink
	note, noteInk := tr.Lookup(member.Role.String()), picture.Muted
	label, command := tr.T("Crash %s", member.Name), "crash "
	switch {
	case !member.Up:
		paint, ink = picture.Paint{Fill: picture.Soft, Stroke: picture.Edge, Dashed: true}, picture.Muted
		noteInk, label, command = picture.Bad, tr.T("Restart %s", member.Name), "restart "
	case member.Paused:
		noteInk, label, command = picture.Bad, tr.T("Resume %s", member.Name), "resume "
	case slices.Contains(m.Voters, member.Name) && !slices.Contains(m.Connected, member.Name):
		paint.Stroke, paint.Fill, note, noteInk = picture.Bad, picture.BadSoft, tr.T("cut off"), picture.Bad
		if slices.Contains(m.PartlyLinked, member.Name) {
			note = tr.T("link cut")
		}
	case member.Role == wire.RolePreCandidate && c.Figure != nil && !c.Fits(): // No caption explains the term there.
		note = tr.T("no leader")
	case member.Role == wire.RoleLearner:
		paint.Stroke, paint.Width = picture.Edge, 1.5
	case member.Role == wire.RolePreCandidate && room < picture.Body.Width(note)+2:
		note = tr.T("pre-vote")
	case member.Role == wire.RoleLeader:
		paint.Fill, ink = picture.Leader, picture.OnLeader
	}
	if trouble := m.Slow[member.Name]; trouble != "" {
		note, noteInk = trouble, picture.Slow
	}
	if member.Standing == wire.Awaited {
		note, noteInk = tr.T("not started"), picture.Bad
	} else if member.Standing.Outside() || member.Stranger {
		note, noteInk = tr.T("not a member"), picture.Muted
	}
	c.BeginAt("member "+member.Name, x, y)
	c.Circle(x, y, radius, paint)
	c.Write(x, y, member.Name, picture.Title.Sized(min(radius*0.55, 24)).In(ink).Centered())
	if member.Standing == wire.Awaited && !slices.Contains(m.Voters, member.Name) {
		c.WriteFirst(x, y+radius/2+1, 1.5*radius, picture.Small.Centered(), tr.T("learner"))
	}
	style := picture.Small.Sized(min(max(radius/3.5, 12), 14)).In(noteInk).Centered()
	if room >= 60 || style.Width(note) <= room-2 { // With less room, too little of a long note would be left.
		c.WriteIn(x, y+radius+13, room-2, note, style)
	}
	click := action.Control{Label: label, Action: inspect.Play(command + member.Name)}
	if member.Unstarted {
		click = inspect.StartByHand(member.Name)
	}
	c.Spots = append(c.Spots, picture.Spot{ID: member.Name, Round: true, Label: click.Label, Machine: member.Name,
		Box: scene.Rect{X: x - radius, Y: y - radius, W: 2 * radius,
			H: 2 * radius}, Action: click.Action})
}

// drawGauge draws one block per voter, with a bracket under as many as make a quorum.
func (m *Model) drawGauge(c *picture.Canvas, box scene.Rect) {
	middle, step := box.X+box.W/2, min(box.W/float64(len(m.Voters)), c.Stretch(64, 145, 1, 0)+c.NameRoom())
	left := middle - step*float64(len(m.Voters))/2
	verdict, color := m.verdict()
	c.Begin("verdict")
	style := picture.Title.Sized(22).In(color).Centered()
	for style.Size > 15 && style.Width(verdict) > box.W {
		style.Size--
	}
	c.WriteIn(middle, box.Y+12, box.W, verdict, style)
	c.WriteIn(middle, box.Y+96, box.W, m.margin(), picture.Body.In(picture.Muted).Centered())
	missing := slices.DeleteFunc(slices.Clone(m.Voters),
		func(name string) bool { return slices.Contains(m.Connected, name) })
	order := m.fastestFirst()
	if c.Fits() { // The blocks are about as wide as the members above them.
		order = m.Connected
	}
	for i, name := range slices.Concat(order, missing) {
		paint, ink := picture.Paint{Fill: picture.Panel, Stroke: picture.Bad, Dashed: true}, picture.Bad
		if i < len(m.Connected) {
			paint, ink = picture.Paint{Fill: picture.Good}, picture.Panel
			if m.spare() < 0 {
				paint, ink = picture.Paint{Fill: picture.GoodSoft, Stroke: picture.Good}, picture.Ink
			}
			if h, _ := sim.ParseHost(name); (m.Quorum.Stalled | m.Quorum.Diverged).Has(h) {
				paint, ink = picture.Paint{Fill: picture.BadSoft, Stroke: picture.Bad}, picture.Bad
			}
		}
		block := scene.Rect{X: left + float64(i)*step + 4, Y: box.Y + 34, W: step - 8, H: 26}
		c.BeginAt("block "+name, block.X, block.Y)
		c.Box(block, 5, paint)
		c.WriteFirst(block.X+block.W/2, block.Y+block.H/2, block.W-2, picture.Strong.Sized(12).In(ink).Centered(), name)
	}
	from, to, y := left+4, left+float64(m.need())*step-4, box.Y+67
	c.BeginAt("threshold", to, box.Y)
	c.Lines(picture.Paint{Stroke: picture.Ink}, []scene.Point{{X: from, Y: y - 4}, {X: from, Y: y}, {X: to, Y: y},
		{X: to, Y: y - 4}})
	label := tr.T("quorum: any %d", m.need())
	if m.need() == len(m.Voters) {
		label = tr.T("quorum: %d", m.need())
	}
	c.Write((from+to)/2, y+10, label, picture.Strong.Centered())
}

// fastestFirst orders the connected members so that the leader and the healthy disks make up the quorum.
func (m *Model) fastestFirst() []string {
	rank := func(name string) int {
		if name == m.Leader {
			return -1
		}
		return len(m.Slow[name])
	}
	return order.Sorted(m.Connected, func(a, b string) int { return rank(a) - rank(b) })
}

// drawSizes draws the table of cluster sizes. A column starts a cluster of its size.
func (m *Model) drawSizes(c *picture.Canvas, box scene.Rect) {
	const rowHeight = 28.0
	names := []string{tr.T("Members"), tr.T("Quorum"), tr.T("Can lose")}
	gutter := 0.0
	for _, name := range names {
		gutter = max(gutter, picture.Note.Width(name)+8)
	}
	gutter = min(gutter, box.W/4)
	step := min((box.W-gutter)/sim.MaxMembers, 56)
	left := box.X + (box.W-gutter-step*sim.MaxMembers)/2
	c.Begin("sizes")
	for i, name := range names {
		c.WriteIn(left, box.Y+rowHeight*(float64(i)+0.5), gutter-4, name, picture.Note)
	}
	c.WriteIn(box.X+box.W/2, box.Y+3*rowHeight+18, box.W, tr.T("Every cluster size. Pick one to start over."),
		picture.Small.Centered())
	for size := 1; size <= sim.MaxMembers; size++ {
		column := scene.Rect{X: left + gutter + float64(size-1)*step + 1, Y: box.Y, W: step - 2, H: 3 * rowHeight}
		paint, ink := picture.Paint{Fill: picture.Panel, Stroke: picture.Rule, Width: 1}, picture.Ink
		if size == len(m.Voters) {
			paint, ink = picture.Paint{Fill: picture.Data}, picture.OnData
		}
		id := "size " + strconv.Itoa(size)
		c.Begin(id)
		c.Box(column, 7, paint)
		for i, n := range []int{size, inspect.Quorum(size), size - inspect.Quorum(size)} {
			style := picture.Body.In(ink).Centered()
			style.Bold = i == 0
			c.Write(column.X+column.W/2, box.Y+rowHeight*(float64(i)+0.5), strconv.Itoa(n), style)
		}
		c.Clickable(id, column, tr.N(size, "Start a new cluster with %d member", "Start a new cluster with %d members", size),
			resize(size, &c.Frame.Run))
	}
}

func (m *Model) offer(c *picture.Canvas) {
	victim := "" // followers go first, so that the leader is seen to lose its quorum
	for _, name := range m.Connected {
		if victim == "" || name != m.Leader {
			victim = name
		}
	}
	repair := inspect.RepairAll(c.Frame, m.Repairs)
	repair.Primary = m.spare() < 0 && !repair.Disabled
	c.Controls = []action.Control{{Label: tr.T("Crash a member"), Action: inspect.Play("crash " + victim),
		Primary: m.spare() >= 0 && nextToStart(c.Frame) == "", Disabled: victim == ""},
		repair, {Label: tr.T("Write a key"), Action: action.Open{Form: action.Put}}}
}

// nextToStart names a member that the cluster expects and the user has yet to start, or returns "".
func nextToStart(f *wire.Frame) string {
	for i := range f.Members {
		if m := &f.Members[i]; m.Unstarted && m.Standing == wire.Awaited {
			return m.Name
		}
	}
	return ""
}
