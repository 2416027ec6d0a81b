package logs

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

var mono = picture.Code.Sized(12.5)

const (
	filterGap     = 8  // between pills, as in Canvas.Choices
	rowPadding    = 8  // on each side of a row's text
	maxOneLineRow = 30 // A taller row has its message on a second line.
)

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	m.describe(c)
	if c.Figure != nil {
		m.drawFigure(c)
		return
	}
	if (c.IsNarrow() || c.Tight) && m.Chosen != nil {
		c.Reach(m.drawChosen(c, c.Area))
		return
	}
	list, side := c.Area, scene.Rect{}
	if !c.IsNarrow() {
		list, side = picture.Columns(c.Area, 0.66, 32)
	}
	list = c.Heading(list, tr.T("etcd's logs"), tr.T("Select a line to see what it means."))
	m.drawRows(c, picture.Below(list, m.drawFilters(c, list)+10))
	switch {
	case c.IsNarrow():
	case m.Chosen != nil:
		c.Reach(m.drawChosen(c, side))
	default:
		m.drawFrequent(c, side)
	}
}

func (m *Model) caption(c *picture.Canvas) {
	var member sim.Host
	if m.Member > 0 {
		member = sim.Member(m.Member)
	}
	switch {
	case c.Figure != nil && (len(m.words) > 0 || !m.Warnings):
		c.Hint(tr.T("The latest lines of etcd's log."))
	case len(m.Frequent) == 0:
		c.Say(topic.NoWarnings(member))
		c.Hint(tr.T("Slow down a disk or crash a member to see what etcd logs."))
	default:
		top := m.Frequent[0]
		c.Say(topic.Warning{Member: member, Kind: top.Kind, Headline: headline(top.Message), IsRepeated: top.Count > 1,
			Quiet: sim.Time(m.Quiet)}.Line())
	}
}

// describe sets the caption, the text alternative and the buttons.
func (m *Model) describe(c *picture.Canvas) {
	const maxSpokenRows = 3
	m.caption(c)
	c.Text = c.Caption.Text
	for _, row := range m.Rows[max(len(m.Rows)-maxSpokenRows, 0):] {
		c.Text += " " + m.label(row) + "."
	}
	f := c.Frame
	c.Controls = []action.Control{{Label: tr.T("Crash leader"), Action: inspect.Elected(f, "crash leader", "run 10s"),
		Disabled: inspect.Leader(f) == nil && len(m.Repairs)+len(f.Links) > 0},
		{Label: tr.T("Stall a disk"), Disabled: !f.Members[0].Up,
			Action: inspect.Elected(f, "disk n1 stall", "put release v1 --endpoint n1", "run 500ms",
				"get release --endpoint n1", "run 2500ms", "disk n1 ok", "run 1s")},
		inspect.RepairAll(f, m.Repairs)}
	node := "n" + strconv.Itoa(max(m.Member, 1))
	switch config.Hosts(f.Run.Hosts) {
	case config.HostsEmpty: // etcd writes to wherever its command line has sent the log.
		return
	case config.HostsKubeadm:
		node = membernames.Names(f.Names).Show(node)
	}
	c.More = []action.Control{{Label: tr.T("Print in the console"), Action: action.Run{Output: true,
		Script: "kubectl logs -n kube-system " + script.Word("etcd-"+node) + " --tail 20"}}}
}

// headline shortens a message to its first clause.
func headline(message string) string {
	message, _, _ = strings.Cut(message, "; ")
	message, _, _ = strings.Cut(message, " (")
	return message
}

func (m *Model) name(row Row) string {
	if row.Member > len(m.Members) { // the run has gone back to before it was added
		return sim.Member(row.Member).String()
	}
	return m.Members[row.Member-1].Name
}

func (m *Model) label(row Row) string {
	return m.name(row) + " " + row.Kind.Level().String() + ": " + m.withNames(row.Message) + ", " + tr.Clock(row.At)
}

// drawFilters returns where they end.
func (m *Model) drawFilters(c *picture.Canvas, box scene.Rect) float64 {
	const maxPillName = 130
	members := []action.Control{{Label: tr.T("All members"), Action: action.Adjust{Setting: setMember}}}
	width := picture.PillWidth(members[0].Label) + filterGap
	for i, member := range m.Members {
		name := picture.Strong.Fit(c.Named(member.Name), maxPillName)
		members = append(members, action.Control{Label: name,
			Action: action.Adjust{Setting: setMember, Number: int64(i + 1)}})
		width += picture.PillWidth(name) + filterGap
	}
	levels := []action.Control{{Label: tr.T("All lines"), Action: action.Adjust{Setting: setWarnings}},
		{Label: tr.T("Warnings and errors"), Action: action.Adjust{Setting: setWarnings, Number: 1}}}
	level := 0
	if m.Warnings {
		level = 1
	}
	bottom := c.Choices("member", box, m.Member, members)
	rest := picture.Below(box, bottom+8)
	if needed := picture.PillWidth(levels[0].Label) + picture.PillWidth(levels[1].Label) + 9; width+needed+20 < box.W {
		rest = scene.Rect{X: box.X + box.W - needed, Y: box.Y, W: needed}
	}
	return c.Choices("level", rest, level, levels)
}

func ink(level etcd.LogLevel) picture.Color {
	if level == etcd.LogInfo {
		return picture.Muted
	}
	return picture.Bad
}

func (m *Model) drawRows(c *picture.Canvas, box scene.Rect) {
	const minWidthForOneLine, maxNameWidth, minRows = 560, 120, 3
	height, names := 26.0, 0.0
	if box.W < minWidthForOneLine {
		height = 42
	}
	for _, member := range m.Members {
		names = min(max(names, mono.Heavy().Width(member.Name)), maxNameWidth)
	}

	room := 0
	for left := box.H; room < len(m.Rows); room++ {
		left -= height + m.reasonHeight(m.Rows[len(m.Rows)-1-room], box.W)
		if left < 0 && room >= minRows {
			break
		}
	}
	rows := m.Rows[len(m.Rows)-room:]
	if len(rows) == 0 {
		c.Begin("empty")
		c.Paragraph(box.X, box.Y+8, box.W, tr.T("No line matches these filters."), picture.Note)
		return
	}
	line := scene.Rect{X: box.X, Y: box.Y, W: box.W}
	for i, row := range rows {
		line.Y, line.H = line.Y+line.H, height+m.reasonHeight(row, box.W)
		m.drawRow(c, "row "+strconv.Itoa(i), row, line, names)
		c.Reach(line.Y + line.H - 10)
	}

	c.Scroll = &picture.Scroll{}
	if hidden := m.Older + len(m.Rows) - len(rows); hidden > 0 {
		c.Scroll.Up = action.Adjust{Setting: scrollBy, Number: int64(min(hidden, max(room/3, 1)))}
		c.More = append(c.More, action.Control{Label: tr.T("Earlier"),
			Action: action.Adjust{Setting: scrollBy, Number: int64(min(hidden, room))}})
	}
	if m.Newer > 0 {
		const pastEnd = 1 << 20 // lines; the model stops at the newest one
		c.Scroll.Down = action.Adjust{Setting: scrollBy, Number: -int64(max(box.H/height/3, 1))}
		c.Controls = append(c.Controls, action.Control{Label: tr.T("Show the newest lines"), Primary: true,
			Action: action.Adjust{Setting: scrollBy, Number: -int64(m.Newer) - pastEnd}})
	}
}

// reasonHeight is the extra height of a row that says why a member exited. Such a row shows its whole detail.
func (m *Model) reasonHeight(row Row, width float64) float64 {
	if row.Detail == "" || !row.Kind.Exits() {
		return 0
	}
	return float64(len(picture.Tick.Wrap(m.withNames(row.Detail), width-2*rowPadding))) * picture.Tick.LineHeight()
}

// drawRow draws a line's time, member and level, and its message beside them or, in a tall row, below.
func (m *Model) drawRow(c *picture.Canvas, id string, row Row, box scene.Rect, names float64) {
	const minDetailWidth = 90
	c.Begin(id)
	level := row.Kind.Level()
	switch card := (scene.Rect{X: box.X, Y: box.Y + 1, W: box.W, H: box.H - 2}); {
	case m.Chosen != nil && m.Chosen.ID == row.ID:
		c.Box(card, 5, picture.Paint{Fill: picture.DataSoft, Stroke: picture.Data})
	case level > etcd.LogInfo:
		c.Box(card, 5, picture.Paint{Fill: picture.BadSoft})
	}

	x, y := box.X+rowPadding, box.Y+13
	c.Write(x, y, tr.Clock(row.At), picture.Tick)
	x += picture.Tick.Width(tr.Clock(m.Rows[len(m.Rows)-1].At)) + 12
	c.WriteIn(x, y, names+1, m.name(row), mono.Heavy())
	x += names + 12
	c.Write(x, y, level.String(), mono.In(ink(level)))
	reason := m.reasonHeight(row, box.W)
	x += 48
	if box.H-reason > maxOneLineRow {
		x, y = box.X+rowPadding, y+17
	}
	right := box.X + box.W - rowPadding
	if row.Repeats > 0 {
		count, style := strconv.Itoa(row.Repeats+1)+"×", mono.Heavy().In(picture.Bad)
		c.Write(x, y, count, style)
		x += style.Width(count) + 8
	}
	message := mono.Fit(m.withNames(row.Message), right-x)
	c.Write(x, y, message, mono)
	x += mono.Width(message) + 14
	if reason > 0 {
		c.Paragraph(box.X+rowPadding, y+9, box.W-2*rowPadding, m.withNames(row.Detail), picture.Tick)
	} else if right-x > minDetailWidth {
		c.WriteIn(x, y, right-x, m.withNames(row.Detail), picture.Tick)
	}
	c.Clickable(id, box, m.label(row), action.Adjust{Setting: choose, Text: row.ID})
}

// withNames replaces member IDs, which fill a row and say little, with names.
func (m *Model) withNames(s string) string {
	const maxAmbiguousID = 8 // digits; so short an ID could be part of some other text
	s = membernames.Verbatim(s)
	for _, member := range m.Members {
		if len(member.ID) > maxAmbiguousID {
			s = strings.ReplaceAll(s, member.ID, member.Name)
		}
	}
	return s
}

func (m *Model) drawFrequent(c *picture.Canvas, box scene.Rect) {
	const messageMargins = 68 // the width of a card that its message cannot use
	if len(m.Frequent) == 0 {
		c.Heading(box, tr.T("No warnings"), tr.T("A healthy cluster logs little: its start, elections and compactions."))
		return
	}
	box = c.Heading(box, tr.T("Warnings by frequency"), tr.T("One fault usually causes several different warnings."))
	y := box.Y
	for i, row := range m.Frequent {
		message := m.withNames(headline(row.Message))
		lines := len(mono.Wrap(message, box.W-messageMargins))
		card := scene.Rect{X: box.X, Y: y, W: box.W, H: float64(lines)*mono.LineHeight() + 14}
		if card.Y+card.H > box.Y+box.H {
			break
		}
		id := "frequent " + strconv.Itoa(i)
		c.Begin(id)
		c.Box(card, 7, picture.Paint{Fill: picture.Panel, Stroke: picture.Rule, Width: 1})
		c.Write(card.X+46, y+7+mono.LineHeight()/2, strconv.Itoa(row.Count)+"×", picture.Strong.In(picture.Bad).Right())
		c.Paragraph(card.X+58, y+7, card.W-messageMargins, message, mono)
		c.Clickable(id, card, message, action.Adjust{Setting: choose, Text: row.ID})
		y += card.H + 6
	}
}

// drawChosen explains a line, and returns where it ends.
func (m *Model) drawChosen(c *picture.Canvas, box scene.Rect) float64 {
	row := *m.Chosen
	c.Begin("chosen")
	y := c.Paragraph(box.X, box.Y, box.W, m.withNames(headline(row.Message)), picture.Title)
	y = c.Paragraph(box.X, y+2, box.W, tr.T("Logged by %s at %s", m.name(row), tr.Clock(row.At)), picture.Note)
	explanation := tr.Of(row.Kind.Explanation())
	y = c.Paragraph(box.X, y+10, box.W, explanation, picture.Body)
	c.Text = m.label(row) + ". " + explanation
	cause := action.Visit{At: row.Since, Selection: wire.Selection{Of: wire.SelectHost, Host: sim.Member(row.Member)}}
	if row.Since == row.At && row.Record != 0 {
		cause.Selection = wire.Selection{Of: wire.SelectRecord, Number: int64(row.Record)}
	}
	buttons := []action.Control{{Label: tr.T("Go to when it began (%s)", tr.Clock(row.Since)), Action: cause},
		{Label: tr.T("Close"), Action: action.Adjust{Setting: choose}}}
	if c.Frame.Lesson.OnCall { // A drill can't go back in time.
		buttons = buttons[1:]
	}
	y = c.Choices("chosen", picture.Below(box, y+12), 0, buttons)
	c.Begin("chosen line")
	if c.Tight {
		return c.Preformatted(box.X, y+14, box.W, row.Text, picture.Tick.In(picture.Ink))
	}
	y = c.Paragraph(box.X, y+14, box.W, tr.T("The whole line, one field per row:"), picture.Note) + 4
	for field := range strings.SplitSeq(strings.ReplaceAll(row.Text, `,"`, ",\n\""), "\n") {
		y = c.Paragraph(box.X, y, box.W, field, picture.Tick.In(picture.Ink))
	}
	return y
}
