package watches

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// chart is the layout of the rows. On a narrow picture each row has its name above it instead of beside it.
type chart struct {
	*picture.Canvas
	box     scene.Rect
	axis    picture.Axis
	y       float64 // the top of the next row
	height  float64 // of a row
	stacked bool
}

const eventsRoom = 74.0

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	m.offer(c)
	if len(m.Direct)+len(m.Caches) == 0 {
		invite(c)
		return
	}
	about, rows := tr.T("A watch receives every change in order, and can resume only while the history is kept."),
		1+len(m.Direct)
	for i := range m.Caches {
		about = tr.T("One watch on etcd feeds the API server's cache. The cache feeds every client.")
		rows += 1 + len(m.Caches[i].Watchers)
	}
	title := tr.T("Who has seen what")
	if c.Fits() { // A narrow axis has no name.
		title = tr.T("Who has seen which revision")
	}
	box := c.Introduce(c.Area, title, about)
	if c.Figure != nil && !c.Fits() && c.IsNarrow() {
		c.Write(box.X+box.W/2, box.Y+4, tr.T("revision"), picture.Small.Centered())
		box = picture.Below(box, box.Y+14)
	}
	h := &chart{Canvas: c, box: box, y: box.Y + 24, stacked: c.IsNarrow(),
		axis: picture.Axis{Low: m.oldestShown(c), High: max(m.Furthest, 2), Start: box.X + 230, End: box.X + box.W - 120}}
	if m.Furthest == 1 {
		h.axis.Low, h.axis.High = 0, 1
	}
	if m.Furthest <= m.axis {
		h.axis.Low, h.axis.High = 1, m.axis
	}
	h.height = min(max((box.H-24-eventsRoom)/float64(rows), 42), 190)
	if c.Tight { // It has no cards for the events.
		h.height = max((box.H-24)/float64(rows), 38)
	}
	if c.Figure != nil {
		rest := h.y - c.Area.Y
		if c.Has("events") {
			rest += eventsRoom
		}
		h.height, h.axis.End = c.Stretch(50, 140, rows, rest), box.X+box.W-90
	}
	if h.stacked {
		h.axis.Start, h.axis.End, h.height = box.X+24, box.X+box.W-10, min(max(h.height, 54), c.Stretch(76, 110, 1, 0))
		if c.Figure != nil && !c.Fits() && len(m.Caches) > 0 { // An informer has labels above and below its line.
			h.height = 72
		}
	}

	ticks := h.axis.Ticks(picture.Small.Width(text.Decimal(m.Furthest)) + 44)
	ticks = slices.DeleteFunc(ticks, func(revision int64) bool { return revision == 0 })
	c.Begin("axis")
	c.TickLabels(h.axis, box.Y+8, ticks, text.Decimal)
	if !h.stacked {
		c.GridLines(h.axis, h.y, h.y+float64(rows)*h.height, ticks)
		name := tr.T("revision")
		if len(m.Caches) > 0 {
			name = tr.T("revision (resourceVersion)")
		}
		c.WriteIn(box.X, box.Y+8, 190, name, picture.Note)
	}
	root := h.y
	m.drawHistory(h)
	for i := range m.Direct {
		h.branch(m.Direct[i].ID, root, 1, m.Direct[i].Blocked)
		h.watcher(&m.Direct[i], 1, m.Compacted, m.Revision,
			tr.T("revision %d was compacted", m.Direct[i].Seen+1), tr.T("too old"))
	}
	for i := range m.Caches {
		h.cache(&m.Caches[i], root)
	}
	c.Reach(m.drawEvents(h))
	m.describe(c)
}

// oldestShown zooms in on the stretch in which something is happening.
func (m *Model) oldestShown(c *picture.Canvas) int64 {
	oldest := m.Revision - 20
	if c.Figure == nil {
		oldest = m.Revision - eventsMost*3/4 // so that their cards fit under their revisions
	}
	note := func(watchers []inspect.Watcher) {
		for i := range watchers {
			if watchers[i].Seen > 0 {
				oldest = min(oldest, cmp.Or(watchers[i].Before, watchers[i].Seen))
			}
		}
	}
	note(m.Direct)
	for i := range m.Caches {
		if c := &m.Caches[i]; c.State == Ready {
			oldest = min(oldest, c.Oldest)
		}
		note(m.Caches[i].Watchers)
	}
	if m.Whole {
		return 1
	}
	return max(oldest-(m.Furthest-oldest)/4, 1)
}

// row names the next row, and returns the middle and the thickness of the bar that fits in it.
func (h *chart) row(depth int, name, detail string) (y, thickness float64) {
	x, top := h.box.X+float64(depth)*20, h.y
	h.y += h.height
	if h.stacked {
		x = h.box.X + float64(depth)*10
		name = picture.Strong.Fit(name, h.box.W*0.62)
		h.Write(x, top+10, name, picture.Strong)
		x += picture.Strong.Width(name) + 6
		h.WriteIn(x, top+10, h.box.X+h.box.W-x, detail, picture.Small)
		return top + 20 + (h.height-22)/2, min(h.height-28, 34)
	}
	y = top + h.height/2
	h.WriteIn(x, y-9, h.axis.Start-x-14, name, picture.Strong)
	if first, second, ok := strings.Cut(detail, " · "); ok && h.height >= 70 {
		detail = first
		h.WriteIn(x, y+26, h.axis.Start-x-14, second, picture.Note)
	}
	style := picture.Note
	if style.Width(detail) > h.axis.Start-x-14 {
		style = picture.Small
	}
	h.WriteIn(x, y+9, h.axis.Start-x-14, detail, style)
	return y, min(h.height-10, 44)
}

// branch draws the line from the row at parent to the next row, which is fed by it.
func (h *chart) branch(id string, parent float64, depth int, blocked bool) {
	x, from, to, reach := h.box.X+float64(depth)*20-14, parent+h.height/2+20, h.y+h.height/2-9, 9.0
	if h.stacked {
		x, from, to, reach = h.box.X+float64(depth)*10-8, parent+22, h.y+10, 5
	}
	h.Begin("branch " + id)
	paint := picture.Paint{Stroke: picture.Edge, Width: 1}
	if blocked {
		paint = picture.Paint{Stroke: picture.Bad, Dashed: true}
	}
	h.Lines(paint, []scene.Point{{X: x, Y: from}, {X: x, Y: to}, {X: x + reach, Y: to}})
}

func (m *Model) drawHistory(h *chart) {
	watches := len(m.Caches)
	for i := range m.Direct {
		if m.Direct[i].Link <= inspect.Paused {
			watches += m.Direct[i].Count
		}
	}
	h.BeginAt("etcd", 0, h.y)
	feeds := tr.N(watches, "feeds %s watch", "feeds %s watches", tr.Grouped(int64(watches)))
	if len(m.Caches) == 1 && len(m.Direct) == 0 { // The watches for other resources are not drawn.
		feeds = tr.T("feeds 1 watch for %s", m.Caches[0].Resource)
	}
	y, thickness := h.row(0, "etcd", feeds)
	if m.Stopped {
		h.WriteIn(h.axis.Start, y, h.axis.End-h.axis.Start, tr.T("down"), picture.Strong.In(picture.Bad).Haloed())
		return
	}
	edge := min(h.axis.At(m.Compacted), h.axis.End-6)
	gone := scene.Rect{X: h.axis.Start, Y: y - thickness/2, W: edge - h.axis.Start - 2, H: thickness}
	kept := scene.Rect{X: edge, Y: gone.Y, W: max(h.axis.At(m.Revision)-edge, 6), H: thickness}
	h.Box(gone, 7, picture.Paint{Fill: picture.Soft, Stroke: picture.Edge, Width: 1, Dashed: true})
	h.Box(kept, 7, picture.Paint{Fill: picture.History})
	h.WriteFirst(gone.X+gone.W/2, y, gone.W-12, picture.Note.Centered(),
		tr.T("compaction deleted the history before revision %d", m.Compacted), tr.T("compacted"))
	more := ""
	if max(m.Compacted, 1) < h.axis.Low {
		more = "← "
	}
	long := tr.T("history kept: revisions %d to %d", max(m.Compacted, 1), m.Revision)
	short := tr.T("history kept: %d to %d", max(m.Compacted, 1), m.Revision)
	if end := kept.X + kept.W; m.Furthest > m.Revision && h.axis.End-end > kept.W {
		h.WriteFirst(end+8, y, h.axis.End-end-8, picture.Strong.Haloed(), long, short)
		return
	}
	h.WriteFirst(kept.X+12, y, kept.W-18, picture.Strong, more+long, short, tr.T("history kept"), tr.T("kept"))
}

func (h *chart) cache(c *Cache, root float64) {
	id, top, clients := c.Server+" "+c.Resource, h.y, 0
	for i := range c.Watchers {
		clients += c.Watchers[i].Count
	}
	h.branch(id, root, 1, c.Blocked)
	h.BeginAt("cache "+id, 0, top)
	y, thickness := h.row(1, tr.T("API server %s", c.Server),
		tr.N(clients, "caches %s for %s client", "caches %s for %s clients", c.Resource, tr.Grouped(int64(clients))))
	if c.State != Ready {
		h.WriteIn(h.axis.Start, y, h.axis.End-h.axis.Start, c.trouble(), picture.Strong.In(picture.Bad).Haloed())
	} else {
		end := h.axis.At(c.Newest)
		window := scene.Rect{X: min(h.axis.At(c.Oldest), end-8), Y: y - thickness/2, H: thickness}
		window.W = end - window.X
		if below := h.y + float64(len(c.Watchers))*h.height; !h.stacked {
			h.Box(scene.Rect{X: window.X, Y: y, W: window.W, H: below - y}, 0, picture.Paint{Fill: picture.WatchSoft})
		}
		h.Box(window, 7, picture.Paint{Fill: picture.WatchSoft, Stroke: picture.Watch})
		style := picture.Strong.In(picture.Watch)
		wordings := []string{tr.T("watch cache: a watch can resume from %d to %d", c.Oldest, c.Newest),
			tr.T("watch cache: %d to %d", c.Oldest, c.Newest), tr.T("watch cache")}
		if h.Fits() { // A lesson quotes the numbers, so they go beside a short bar.
			wordings[2] = tr.T("cache: %d to %d", c.Oldest, c.Newest)
		} else if c.Oldest == c.Newest {
			wordings[0], wordings[1] = tr.T("watch cache: nothing before %d", c.Oldest), tr.T("watch cache")
		}
		if !h.WriteFirst(window.X+12, y, window.W-18, style, wordings...) &&
			!h.WriteFirst(window.X-8, y, window.X-8-h.axis.Start, style.Right().Haloed(), wordings...) {
			h.WriteFirst(end+8, y, h.axis.End-end-8, style.Haloed(), wordings[1:]...)
		}
	}
	for i := range c.Watchers {
		h.branch(c.Watchers[i].ID, top, 2, c.Watchers[i].Blocked)
		h.watcher(&c.Watchers[i], 2, c.Oldest, c.Newest, tr.T("410 Gone: it must list again"), "410 Gone")
	}
}

func (c *Cache) trouble() string {
	switch c.State {
	case Down:
		return tr.T("down: its cache is lost")
	case Paused:
		return tr.T("paused")
	}
	return tr.T("filling its cache from etcd")
}

// watcher draws a client's position in a source that holds the revisions from oldest to newest. The
// wordings for a client that has missed history go from the longest to the shortest.
func (h *chart) watcher(w *inspect.Watcher, depth int, oldest, newest int64, ifGone ...string) {
	top := h.y
	h.BeginAt("watcher "+w.ID, 0, top)
	y, _ := h.row(depth, w.Name, w.Subject+" · "+w.LinkText())
	x, color, status := h.axis.At(w.Seen), picture.Watch, w.Status()
	labeled := w.Before > 0 && w.Before < w.Since && w.Since == w.Seen // by its relist
	if coarse := h.axis.High-h.axis.Low > 8; h.Fits() && !labeled && (w.Missing > 0 || w.Gone || coarse) {
		h.Write(min(x, h.box.X+h.box.W-20), y+26, tr.T("at %d", w.Seen), picture.Small.Centered().Haloed())
	} else if h.Figure != nil && !h.Fits() && (!h.stacked || depth == 2) && coarse && w.Gone {
		h.Write(x, y+23, tr.T("at %d", w.Seen), picture.Small.Centered().Haloed())
	}
	if w.Gone {
		if w.Link == inspect.Offline && h.Figure != nil { // It has received no error.
			ifGone = []string{tr.T("too far behind to resume"), tr.T("too far behind"), tr.T("too old")}
		}
		color, status = picture.Bad, ifGone[0]
	} else if w.Link == inspect.Canceled || w.Ahead || w.Stale {
		color = picture.Bad
	}
	if h.stacked {
		y += 6
	}
	h.Line(min(h.axis.At(w.Since), x), y, x, y, picture.Paint{Stroke: picture.Watch, Width: 3.5, Round: true})
	h.relist(w, y)
	for _, e := range w.Events {
		if e.Revision >= h.axis.Low && h.axis.High-h.axis.Low <= 60 {
			h.Circle(h.axis.At(e.Revision), y, 4.5, picture.Paint{Fill: picture.Watch})
		}
	}
	if w.Gone {
		end := max(h.axis.At(oldest), x)
		h.resumable(h.axis.At(oldest), h.axis.At(newest), y)
		h.Line(x, y, end, y, picture.Paint{Stroke: color, Width: 2, Dashed: true})
	} else if w.Missing > 0 {
		h.Line(x, y, max(h.axis.At(newest), x), y, picture.Paint{Stroke: color, Width: 2, Dashed: true})
		for _, revision := range w.Missed {
			if h.axis.High-h.axis.Low <= 60 {
				h.Circle(h.axis.At(revision), y, 4.5, picture.Paint{Fill: picture.Ground, Stroke: color})
			}
		}
	}
	style, right := picture.Strong.Sized(12.5).In(color), h.box.X+h.box.W
	if w.Gone {
		h.writeBefore(h.axis.At(oldest), x, y-17, style.Haloed(), ifGone)
	} else if w.Missing > 0 || !h.WriteFirst(x+16, y, right-x-16, style, status) {
		status = style.Fit(h.Named(status), right-h.axis.Start)
		left := x + 14
		if left+style.Width(status) > right-24 {
			left = max(x-14-style.Width(status), h.axis.Start)
		}
		h.Write(left, y-17, status, style.Haloed())
	}
	if h.Fits() && w.Count > 1 && h.height >= 70 {
		h.crowd(w.Count, x, y+15)
	}
	h.BeginAt("cursor "+w.ID, x, y)
	h.Circle(x, y, 9, picture.Paint{Fill: color, Stroke: picture.Ground, Width: 2})
	h.Clickable(w.ID, scene.Rect{X: h.box.X, Y: top + 1, W: h.box.W, H: h.height - 2}, w.Name+": "+status, w.Actions())
}

// resumable marks the range that a watcher would have to be in to resume.
func (h *chart) resumable(from, to, y float64) {
	const rise, margin = 7, 12
	h.Lines(picture.Paint{Stroke: picture.Watch},
		[]scene.Point{{X: from, Y: y - rise}, {X: from, Y: y + rise}, {X: to, Y: y + rise}, {X: to, Y: y - rise}})
	h.WriteFirst((from+to)/2, y-3, to-from-2*margin, picture.Small.In(picture.Watch).Centered(),
		tr.T("a watch can resume in this range"), tr.T("can resume here"))
}

// writeBefore labels the watcher at x with the first wording that ends before edge. Beyond the edge, the label would
// seem to describe the revisions that are still there.
func (h *chart) writeBefore(edge, x, y float64, style picture.Style, wordings []string) {
	left, right := h.axis.Start-12, edge-4
	if h.stacked {
		left = h.box.X + 16
	}
	for len(wordings) > 1 && style.Width(wordings[0]) > right-left {
		wordings = wordings[1:]
	}
	h.Write(max(min(x-8, right-style.Width(wordings[0])), left), y, wordings[0], style)
}

// crowd draws a dot for each of the watchers that share a row, unless there are too many to count.
func (h *chart) crowd(count int, x, top float64) {
	const perRow, most, pitch = 20, 100, 5.5
	left := min(x-8, h.box.X+h.box.W-perRow*pitch)
	for i := 0; i < count && count <= most; i++ {
		h.Circle(left+float64(i%perRow)*pitch, top+float64(i/perRow)*pitch, 2, picture.Paint{Fill: picture.Watch})
	}
}

// relist marks the stretch that a client has skipped by listing everything again.
func (h *chart) relist(w *inspect.Watcher, y float64) {
	if w.Before == 0 || w.Before >= w.Since {
		return
	}
	from, to := h.axis.At(w.Before), h.axis.At(w.Since)
	h.Line(from, y, to, y, picture.Paint{Stroke: picture.Edge, Width: 1, Dashed: true})
	h.Circle(from, y, 4.5, picture.Paint{Fill: picture.Watch})
	if w.Since < w.Seen { // Otherwise the client's dot is there.
		h.Box(scene.Rect{X: to - 3, Y: y - 12, W: 6, H: 24}, 2, picture.Paint{Fill: picture.Watch})
	}
	h.WriteFirst(to-12, y+12, to-12-h.axis.Start, picture.Small.Right().Haloed(),
		tr.T("relisted at %d, skipping the events after %d", w.Since, w.Before), tr.T("relisted at %d", w.Since))
}
