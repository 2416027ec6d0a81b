package latency

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

const summaryHeight, tightSummaryHeight = 200.0, 184.0

const (
	sectionGap       = 16 // between parts that are stacked
	maxSummaryHeight = 320
	waterfallMargins = 48 // the height that the waterfall needs besides its rows
	minTwoLineRow    = 32 // the height from which a row has room for a note
)

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	m.offer(c)
	if m.Write.Request == 0 && m.Count == 0 {
		invite(c)
		return
	}
	if c.Figure != nil {
		m.drawFigure(c)
		return
	}
	top, least := c.Area, summaryHeight
	if c.Tight {
		least = tightSummaryHeight
	}
	if m.Count > 1 {
		top.H -= max(least, 0.4*top.H) + sectionGap
	}
	rest := picture.Below(c.Area, m.drawWaterfall(c, top)+sectionGap)
	c.Reach(rest.Y - sectionGap)
	if m.Count > 1 {
		m.drawSummary(c, rest, min(max(rest.H, least), maxSummaryHeight))
	}
	m.describe(c)
}

func (m *Model) drawSummary(c *picture.Canvas, box scene.Rect, height float64) {
	const minWidthForColumns = 620
	box.H = height
	left, right := picture.Columns(box, 0.56, 48)
	if c.Size.W < minWidthForColumns {
		left, right = box, box
		left.H, right.Y, right.H = summaryHeight, box.Y+summaryHeight+sectionGap, summaryHeight+20
		if c.Fits() {
			left.H = c.Stretch(125, 240, 1, right.H+sectionGap)
			right.Y = box.Y + left.H + sectionGap
		}
	}
	m.drawHistogram(c, left)
	if m.Slowest != "" {
		m.drawMedians(c, right)
	} else {
		m.drawSpent(c, right)
	}
	c.Reach(right.Y + right.H)
}

// duration keeps a decimal up to 100 ms, where dropping it would make a label disagree with the axis.
func duration(micros int64) string {
	if micros >= 1000 && micros < 9950 { // This rounds to the nearest 0.1 ms, unless that would reach 10 ms.
		micros += 50
	}
	if micros >= 10_000 && micros < 100_000 {
		return tr.Number(text.Decimal(micros/1000) + "." + text.Decimal(micros%1000/100) + " ms")
	}
	if micros >= 1_000_000 { // Span rounds down, which would turn nearly all of a 5 s timeout into 4.9 s.
		micros += 50_000
	}
	return tr.Span(micros)
}

func (b *Bar) look() (p picture.Paint, ink picture.Color, names []string) {
	p, ink = picture.Paint{Fill: picture.History}, picture.Ink
	switch b.Step {
	case Connect:
		return p, ink, []string{tr.T("waits for a connection"), tr.T("connecting")}
	case Request:
		return picture.Paint{Fill: picture.Data}, picture.OnData, []string{tr.T("request")}
	case Reply:
		return picture.Paint{Fill: picture.Data}, picture.OnData, []string{tr.T("reply")}
	case Unanswered:
		return picture.Paint{Fill: picture.BadSoft, Stroke: picture.Bad}, picture.Bad, []string{tr.T("no response")}
	case Leaderless:
		return picture.Paint{Fill: picture.SlowSoft, Stroke: picture.Slow}, ink,
			[]string{tr.T("waits for a leader"), tr.T("no leader")}
	case Fsync:
		return picture.Paint{Fill: picture.Disk}, picture.Panel, []string{tr.T("write to disk (fsync)"), "fsync"}
	case DiskQueue:
		return picture.Paint{Fill: picture.Panel, Stroke: picture.Disk}, ink,
			[]string{tr.T("waits for the disk"), tr.T("disk busy")}
	case Busy:
		return picture.Paint{Fill: picture.Panel, Stroke: picture.Disk}, ink, []string{tr.T("finishes another fsync first"),
			tr.T("disk busy")}
	case Forward:
		return p, ink, []string{tr.T("forward to the leader"), tr.T("forward")}
	case Append:
		return p, ink, []string{tr.T("network")}
	case Ack:
		return p, ink, []string{tr.T("ack")}
	}
	return p, ink, []string{tr.T("waits to learn of the commit and apply it"), tr.T("waits")}
}

// span returns the length of the time axis. It shows a slow follower's end only if that leaves room for the rest.
func (w *Waterfall) span() int64 {
	const minPendingSpan = 2_000 // µs
	if !w.Done {
		return picture.RoundUp(max(w.Took*5/4, minPendingSpan))
	}
	end := w.Took
	for _, b := range w.Bars {
		if b.To < 0 {
			b.To = w.Elapsed
		}
		end = max(end, min(b.To, w.Took*3/2))
	}
	return max(end*21/20, 1)
}

// drawWaterfall returns where it ends.
func (m *Model) drawWaterfall(c *picture.Canvas, box scene.Rect) float64 {
	w := &m.Write
	if w.Request == 0 {
		return c.Heading(box, tr.T("Where one write spends its time"), tr.T("Write a key to see it here.")).Y
	}
	title := tr.T("Where one write spends its time")
	if inspect.Loaded(c.Frame) { // Many others have been sent since.
		title = tr.T("Your write, sent at %s", tr.Clock(w.Sent))
		if w.OfLoad && w.Receiver != "" {
			title = tr.T("A sample write, sent to %s at %s", w.Receiver, tr.Clock(w.Sent))
		} else if w.OfLoad {
			title = tr.T("A sample write, sent at %s", tr.Clock(w.Sent))
		}
	}
	about := inspect.IfDurable(c.Frame,
		tr.T("A member replies once a quorum has the write on disk and it has applied the write itself."))
	if w.Connected > 0 {
		about += " " + tr.T("Not shown: %s to connect.", duration(w.Connected))
	}
	box = c.Introduce(box, title, about)

	hosts, names := []string{w.Client}, []string{tr.T("client %s", w.Client)}
	if w.Leader != "" {
		hosts, names = append(hosts, w.Leader), append(names, tr.T("leader %s", w.Leader))
	}
	for i := range c.Frame.Members {
		if name := c.Frame.Members[i].Name; name != w.Leader {
			hosts, names = append(hosts, name), append(names, name)
			if c.Frame.Members[i].Role == wire.RoleFollower {
				names[len(names)-1] = tr.T("follower %s", name)
			}
		}
	}
	if w.Leader == "" {
		copy(names[1:], hosts[1:])
	}

	const minWidthForRoles = 480 // A narrower picture gives most rows only their host's name.
	gutter := 110.0
	if c.Size.W < minWidthForRoles {
		gutter, names = 30, slices.Clone(hosts)
		if w.Leader != "" {
			gutter, names[0], names[1] = 72, tr.T("client"), tr.T("leader %s", w.Leader)
		}
	}
	gutter += c.NameRoom()

	const maxRow = 88
	leastRow := 24.0
	if c.Tight {
		leastRow = 20
	}
	top, height := box.Y+22, min(max((box.H-waterfallMargins)/float64(len(hosts)), leastRow), maxRow)
	bottom := top + height*float64(len(hosts))
	axis := picture.Axis{High: max(w.span(), m.Axis), Start: box.X + gutter, End: box.X + box.W}
	ticks := axis.Ticks(72)
	c.Begin("axis")
	c.TickLabels(axis, box.Y+8, ticks, picture.Duration)
	c.GridLines(axis, top-2, bottom, ticks)
	w.drawCommit(c, box, axis, top+height, bottom)
	for i, host := range hosts {
		row := scene.Rect{X: box.X, Y: top + float64(i)*height, W: box.W, H: height}
		c.BeginAt("row "+host, row.X, row.Y)
		m.nameRow(c, host, names[i], row, gutter)
		w.drawBars(c, host, axis, row)
		w.drawHeldAck(c, host, axis, row)
		if i > 0 {
			if w.Done && !slices.ContainsFunc(w.Bars, func(b Bar) bool { return b.Host == host && b.To != b.From }) {
				note := tr.T("has not received it")
				if !c.Frame.Members[inspect.MemberNumber(host)-1].Up {
					note = readings.Absence(c.Frame, host)
				} else if host == w.Receiver {
					note = tr.T("received it, but did not add it to the log")
				}
				c.WriteIn(axis.Start+4, row.Y+height/2, axis.End-axis.Start, note, picture.Small.Haloed())
			}
			c.ClickableMachine(host, host, row, tr.T("Change the disk of %s", host), diskMenu(c.Frame, host))
		}
	}
	return bottom + 24
}

func (m *Model) nameRow(c *picture.Canvas, host, name string, row scene.Rect, width float64) {
	y := row.Y + row.H/2
	if slices.Contains(m.SlowDisks, host) && row.H >= minTwoLineRow {
		c.WriteFirst(row.X, y+8, width, picture.Small.In(picture.Slow), tr.T("slow disk"))
		y -= 8
	}
	c.WriteIn(row.X, y, width-6, name, picture.Strong)
}

// drawCommit marks where the write takes effect. Followers can form a quorum while the leader is still in an fsync,
// but etcd neither applies nor announces a commit until that ends.
func (w *Waterfall) drawCommit(c *picture.Canvas, box scene.Rect, axis picture.Axis, top, bottom float64) {
	at, label := w.Committed, tr.T("committed: %d of %d confirmed", w.Acks, w.Voters)
	brief := tr.T("committed")
	if w.heldUp() {
		at, brief = w.Applied, tr.T("commit takes effect")
		if !slices.ContainsFunc(w.Bars, func(b Bar) bool { return b.Step == Busy }) {
			label = tr.T("the commit takes effect after the leader's fsync")
		}
	}
	if at == 0 {
		return
	}
	x, style := axis.At(at), picture.Strong.In(picture.Good)
	c.BeginAt("commit", x, top)
	c.Line(x, top, x, bottom+20, picture.Paint{Stroke: picture.Good, Width: 2.5})
	if !c.WriteFirst(x+8, bottom+13, axis.End-x-8, style, label) {
		c.WriteFirst(x-8, bottom+13, x-8-box.X, style.Right(), label, brief, tr.T("commit"))
	}
}

func (w *Waterfall) drawBars(c *picture.Canvas, host string, axis picture.Axis, row scene.Rect) {
	const (
		minWidthForArrow    = 40  // of a bar that goes on beyond the axis
		minWidthAfterCommit = 72  // With less, a label goes before the commit line if there is more room there.
		minRoomAfterReply   = 110 // for the label of an fsync that is too short to carry it
	)
	free := int64(0)   // a follower can learn of the commit while it is still writing
	noteAt := axis.End // where the label of a short fsync begins, if the row has one
	for _, b := range w.Bars {
		if b.Host != host {
			continue
		}
		paint, ink, names := b.look()
		if b.To < 0 {
			b.To = w.Elapsed
		}
		took := " " + duration(b.To-b.From)
		if b.From < free { // Part of the bar is hidden, so its length would contradict the number.
			took = ""
		}
		names = append([]string{names[0] + took, names[len(names)-1] + took}, names...)
		if b.Step == Notify {
			names = slices.Insert(names, 1, tr.T("learns of the commit"))
		}
		replicates := b.Step >= Append && b.Step <= Ack
		endsAfterCommit := w.Committed > 0 && b.To > w.Committed
		if replicates && endsAfterCommit && !w.awaits(host) {
			paint, ink = picture.Paint{Stroke: picture.Edge, Width: 1}, picture.Muted
			names = append([]string{tr.T("%s: not needed for this write", names[1]),
				strings.TrimSpace(took + " " + tr.T("(not needed)")), tr.T("not needed")}, names...)
		}

		b.From, free = max(b.From, free), max(free, b.To)
		thickness := min(row.H-4, max(38, 0.6*row.H))
		box := scene.Rect{X: axis.At(b.From), Y: row.Y + (row.H-thickness)/2, W: axis.At(b.To) - axis.At(b.From) - 1,
			H: thickness}
		if box.W <= 0 {
			continue
		}
		c.BeginAt(host+" step "+strconv.Itoa(int(b.Step)), box.X, box.Y)
		c.Tooltip(names[0])
		c.Box(box, 5, paint)
		if b.To > axis.High && box.W > minWidthForArrow { // It goes on beyond the axis.
			c.Write(box.X+box.W-5, box.Y+box.H/2, "→", picture.Strong.In(ink).Right())
			box.W -= 20
		}

		label := box
		if x := axis.At(w.Committed); paint.Fill == "" && x > box.X { // clear of the commit line
			label.X, label.W = x, box.X+box.W-x
			if label.W < min(x-box.X, minWidthAfterCommit) {
				label.X, label.W = box.X, min(x-box.X, box.W)
			}
		}
		style, y := picture.Strong.Sized(12), box.Y+box.H/2
		if !c.WriteFirst(label.X+label.W/2, y, label.W-6, style.In(ink).Centered(), names...) && b.Step != Busy {
			end := box.X + box.W + 4
			if x := axis.At(w.Took) + 40; c.Fits() && b.Step == Fsync && b.To <= w.Took && x < axis.End-minRoomAfterReply {
				// A fixed axis leaves room there. Without the arrow, the fsync would seem to come after the reply.
				c.WriteFirst(x, y, axis.End-x, style.In(picture.Disk).Haloed(), "← "+names[0], "← "+names[1], "← fsync")
				noteAt = x
			}
			beside := names[len(names)-1:]
			if paint.Fill == "" && b.Step == Ack {
				beside = []string{beside[0] + " " + tr.T("(not needed)"), beside[0]}
			}
			c.WriteFirst(end, y, min(w.nextBar(&b, axis), noteAt)-end-2, style.In(picture.Muted).Haloed(), beside...)
		}
	}
}

// heldAck returns when a follower's ack reached a leader that was still in its own fsync, or 0.
func (w *Waterfall) heldAck(host string) int64 {
	i := slices.IndexFunc(w.Bars, func(b Bar) bool { return b.Host == host && b.Step == Ack })
	if i < 0 || !w.heldUp() || w.awaits(host) || w.Bars[i].To < 0 || w.Bars[i].To > w.Committed {
		return 0
	}
	return w.Bars[i].To
}

// drawHeldAck shows why a quorum of fast followers does not help a slow leader.
func (w *Waterfall) drawHeldAck(c *picture.Canvas, host string, axis picture.Axis, row scene.Rect) {
	const minNoteWidth = 100
	acked := w.heldAck(host)
	from, to, y := axis.At(acked)+36, axis.At(w.Applied)-4, row.Y+row.H/2 // after the ack's own label
	if acked == 0 || to-from < minNoteWidth || row.H < minTwoLineRow {
		return
	}
	c.BeginAt(host+" held", from, y)
	c.Line(from-32, y+10, to, y+10, picture.Paint{Stroke: picture.Slow, Dashed: true})
	c.WriteFirst((from+to)/2, y-2, to-from, picture.Strong.Sized(12).In(picture.Slow).Centered().Haloed(),
		tr.T("confirmed, but the leader is busy with its own disk"), tr.T("confirmed, but the leader is busy"),
		tr.T("leader is busy"))
}

// nextBar returns where the next bar in the same row begins, or else the end of the axis.
func (w *Waterfall) nextBar(after *Bar, axis picture.Axis) float64 {
	x := axis.End
	if after.To <= w.Committed && after.Host != w.Client {
		x = axis.At(w.Committed)
	}
	for _, b := range w.Bars {
		if b.Host == after.Host && b.Step != after.Step && (b.To < 0 || b.To > after.From) {
			x = min(x, axis.At(b.From))
		}
	}
	return x
}

// awaits reports whether the reply has to wait for a member's disk, because it leads or the client talks to it.
func (w *Waterfall) awaits(host string) bool {
	for _, b := range w.Bars {
		if b.Host == host && b.Step == Forward {
			return true
		}
	}
	return host == w.Leader
}
