package sequence

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

func arrowColor(a *wire.Arrow) picture.Color {
	switch {
	case a.Fate == wire.Lost || a.Negative && a.Class == wire.ClassClient:
		return picture.Bad
	case a.Class == wire.ClassAck:
		return picture.Good
	case a.Class == wire.ClassWatch:
		return picture.Watch
	case a.Class == wire.ClassAppend || a.Class == wire.ClassClient:
		return picture.DataInk
	}
	return picture.Muted
}

func (s *sheet) drawArrow(a *wire.Arrow) {
	from := scene.Point{X: s.x[s.lane(a.From)], Y: s.y(a.Sent)}
	to := scene.Point{X: s.x[s.lane(a.To)], Y: s.y(max(a.Due, a.Sent))}
	side := math.Copysign(8, to.X-from.X)
	from.X, to.X = from.X+side, to.X-side
	if a.Fate != wire.Underway { // it stops short of the lane
		to = scene.Point{X: from.X + (to.X-from.X)*0.8, Y: max(to.Y, from.Y+leastRow)}
	}
	if to.Y < s.top || from.Y > s.bottom {
		return
	}
	along := func(share float64) scene.Point {
		return scene.Point{X: from.X + (to.X-from.X)*share, Y: from.Y + (to.Y-from.Y)*share}
	}
	first, last := 0.0, 1.0
	if drop := to.Y - from.Y; drop > 0 {
		first, last = max((s.top-from.Y)/drop, 0), min((s.bottom-from.Y)/drop, 1)
	}
	if first > 0 && to.Y < s.top+mostRow { // Its end alone would seem to come from the wrong lane.
		return
	}
	paint := picture.Paint{Stroke: arrowColor(a), Dashed: a.Fate != wire.Underway || s.live && a.Sent > s.Now}
	if a.Chosen {
		paint.Width = 3.5
	}
	selection := wire.Selection{Of: wire.SelectMessage, Number: int64(a.ID)}
	s.Begin(selection.String())
	s.Tooltip(a.Text)
	s.Lines(paint, []scene.Point{along(first), along(last)})
	if last == 1 && a.Fate == wire.Lost {
		s.Cross(to.X, to.Y)
		s.labels = append(s.labels, scene.Rect{X: to.X - 9, Y: to.Y - 9, W: 18, H: 18})
	} else if length := math.Hypot(to.X-from.X, to.Y-from.Y); last == 1 && length > 0 {
		dx, dy := (to.X-from.X)/length, (to.Y-from.Y)/length
		s.Lines(picture.Paint{Fill: paint.Stroke}, []scene.Point{to,
			{X: to.X - 10*dx + 4*dy, Y: to.Y - 10*dy - 4*dx}, {X: to.X - 10*dx - 4*dy, Y: to.Y - 10*dy + 4*dx}})
	}
	s.lines = append(s.lines, line{a, along(first), along(last)})
}

// line is the visible part of an arrow.
type line struct {
	*wire.Arrow
	from, to scene.Point
}

func (l *line) width() float64 { return math.Abs(l.to.X - l.from.X) }

func (l *line) at(x float64) float64 {
	return l.from.Y + (l.to.Y-l.from.Y)*(x-l.from.X)/(l.to.X-l.from.X)
}

func (l *line) crosses(r scene.Rect) bool {
	left, right := max(r.X, min(l.from.X, l.to.X)), min(r.X+r.W, max(l.from.X, l.to.X))
	return left < right && min(l.at(left), l.at(right)) < r.Y+r.H && max(l.at(left), l.at(right)) > r.Y
}

// labelArrows writes each arrow's name on it. The shortest go first, because they have the fewest places for one.
func (s *sheet) labelArrows() {
	slices.SortStableFunc(s.lines, func(a, b line) int { return cmp.Compare(a.width(), b.width()) })
	for i := range s.lines {
		l, more := &s.lines[i], ""
		if l.More > 0 {
			more = " ×" + strconv.Itoa(l.More+1)
		}
		if s.y(l.Sent) < s.top { // Its visible part may begin at another lane.
			more += ", " + tr.T("from %s", l.From)
		}
		style := picture.Small.In(arrowColor(l.Arrow)).Centered()
		word, _, found := strings.Cut(l.Short, ", ")
		if !found {
			word, _, _ = strings.Cut(l.Short, " ")
		}
		whole := l.Label
		if l.Short == tr.T("event") { // On its own, "PUT image" looks like a request.
			whole = tr.T("watch event: %s", whole)
		}
		for _, label := range [...]string{whole + more, l.Short + more, word} {
			width := style.Width(label) + 6
			if width > l.width()/2 && label != l.Short+more && label != word {
				continue
			}
			if box, ok := s.placeOn(l, width); ok {
				selection := wire.Selection{Of: wire.SelectMessage, Number: int64(l.ID)}
				s.labels = append(s.labels, box)
				s.Begin("label " + selection.String())
				s.Box(box, 4, picture.Paint{Fill: picture.Ground})
				s.Write(box.X+box.W/2, box.Y+box.H/2, label, style)
				s.visit(box, label+": "+l.Text, (l.Sent+max(l.Due, l.Sent))/2, selection)
				break
			}
		}
	}
}

// placeOn finds the free place for a label that hides the fewest lanes and other arrows. The label goes above an arrow
// that is too short to carry it.
func (s *sheet) placeOn(l *line, width float64) (best scene.Rect, ok bool) {
	least, slack, lift := math.Inf(1), l.width()-width-24, 0.0
	if slack < -18 {
		lift = 11
	}
	slack = max(slack, 0)
	for step := -5.0; step <= 5 && l.width() >= 12; step++ {
		x := (l.from.X+l.to.X)/2 + slack*step/10
		box, cost := scene.Rect{X: x - width/2, Y: l.at(x) - 7 - lift, W: width, H: 14}, math.Abs(step)
		if !s.isFree(box) {
			continue
		}
		for i := range s.lines {
			if other := &s.lines[i]; other != l && other.crosses(box) {
				if cost += 10; lift > 0 { // It would seem to name that arrow.
					cost = math.Inf(1)
				}
			}
		}
		if slices.ContainsFunc(s.x, func(lane float64) bool { return math.Abs(lane-x) < width/2+9 }) {
			cost += 25
		}
		if cost < least {
			best, least, ok = box, cost, true
		}
	}
	if !ok && l.Fate == wire.Lost { // There is room beyond its cross.
		best = scene.Rect{X: l.to.X + math.Copysign(width/2+10, l.to.X-l.from.X) - width/2, Y: l.to.Y - 7, W: width, H: 14}
		return best, s.isFree(best)
	}
	return best, ok
}
