package sequence

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// arrowLabelHeight is the height of the label of an arrow or a sign.
const arrowLabelHeight = 14

// What a place for a label costs. The cheapest place wins.
const (
	crossingCost   = 10  // for each line that the label hides
	laneCost       = 25  // if it hides a lane
	coveringCost   = 100 // if the place is not free
	misleadingCost = 100 // if a sign's label would seem to name an arrow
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

// arrival returns when an arrow ends. One that is lost at once still gets a row of its own.
func (s *sheet) arrival(a *wire.Arrow) int64 {
	if a.Due > a.Sent {
		return a.Due
	}
	apart := s.lane(a.To) - s.lane(a.From)
	return a.Sent + int64(max(apart, -apart))
}

func (s *sheet) drawArrow(a *wire.Arrow) {
	from := scene.Point{X: s.x[s.lane(a.From)], Y: s.y(a.Sent)}
	to := scene.Point{X: s.x[s.lane(a.To)], Y: s.y(s.arrival(a))}
	side := math.Copysign(8, to.X-from.X)
	from.X, to.X = from.X+side, to.X-side
	if a.Fate != wire.Underway { // it stops short of the lane
		to.X -= math.Copysign(min(s.pitch, math.Abs(to.X-from.X))/5, side)
	}
	if to.Y < s.top || to.Y > s.bottom && from.Y > s.bottom-2*labelRow {
		return
	}
	if from.Y < s.top && to.Y < s.top+labelRow { // Its end alone would seem to come from the wrong lane.
		return
	}

	path, arrives := s.route(from, to), to.Y <= s.bottom
	paint := picture.Paint{Stroke: arrowColor(a), Dashed: a.Fate != wire.Underway || s.live && a.Sent > s.Now}
	if a.Chosen {
		paint.Width = 3.5
	}
	selection := wire.Selection{Of: wire.SelectMessage, Number: int64(a.ID)}
	s.Begin(selection.String())
	s.Tooltip(a.Text)
	s.Lines(paint, path)
	if arrives && a.Fate == wire.Lost {
		s.Cross(to.X, to.Y)
		s.labels = append(s.labels, scene.Rect{X: to.X - 9, Y: to.Y - 9, W: 18, H: 18})
	} else if arrives {
		s.Lines(picture.Paint{Fill: paint.Stroke},
			[]scene.Point{to, {X: to.X - side, Y: to.Y - 4}, {X: to.X - side, Y: to.Y + 4}})
	}
	if arrives {
		s.lines = append(s.lines, line{nil, path[0], path[1]})
	}
	s.lines = append(s.lines, line{a, path[len(path)-2], path[len(path)-1]})
}

// route returns the visible part of an arrow. It drops to the time of its arrival and then runs level, so that each
// message has a row of its own: straight arrows to a near and a far lane would lie on top of each other. An arrow that
// ends below the window is straight, to show where it is heading.
func (s *sheet) route(from, to scene.Point) []scene.Point {
	at := func(end scene.Point, y float64) scene.Point {
		return scene.Point{X: from.X + (end.X-from.X)*(y-from.Y)/max(end.Y-from.Y, 1), Y: y}
	}
	if to.Y > s.bottom {
		return []scene.Point{at(to, s.clipped(from.Y)), at(to, s.bottom)}
	}
	run := min((to.Y-from.Y)*s.pitch/400, s.pitch/3, math.Abs(to.X-from.X)/3)
	bend := scene.Point{X: from.X + math.Copysign(run, to.X-from.X), Y: to.Y}
	return []scene.Point{at(bend, s.clipped(from.Y)), bend, to}
}

// line is a straight part of an arrow.
type line struct {
	*wire.Arrow // nil: this part carries no label
	from, to    scene.Point
}

func (l *line) width() float64 { return math.Abs(l.to.X - l.from.X) }

func (l *line) at(x float64) float64 {
	return l.from.Y + (l.to.Y-l.from.Y)*(x-l.from.X)/(l.to.X-l.from.X)
}

func (l *line) crosses(r scene.Rect) bool {
	left, right := max(r.X, min(l.from.X, l.to.X)), min(r.X+r.W, max(l.from.X, l.to.X))
	return left < right && min(l.at(left), l.at(right)) < r.Y+r.H && max(l.at(left), l.at(right)) > r.Y
}

// labelArrows writes each arrow's name on it. Errors go first, then the shortest, which have the fewest places.
func (s *sheet) labelArrows() {
	rank := func(l line) float64 {
		if l.Arrow != nil && l.Negative {
			return 0
		}
		return l.width()
	}
	order.Stable(s.lines, func(a, b line) int { return cmp.Compare(rank(a), rank(b)) })
	for i := range s.lines {
		l, more := &s.lines[i], ""
		if l.Arrow == nil {
			continue
		}
		if l.More > 0 {
			more = " ×" + strconv.Itoa(l.More+1)
		}
		if s.y(l.Sent) < s.top && l.from.Y != l.to.Y { // Its visible part may begin at another lane.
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
		for k, label := range [...]string{whole + more, l.Short + more, word} {
			width := style.Width(label) + 4
			wholeTooWide := k == 0 && width > l.width()-30
			tooWide := label != word && width > l.width()-12
			if wholeTooWide || tooWide && l.Fate != wire.Lost { // A lost message has room beyond its cross.
				continue
			}
			if box, ok := s.placeOn(l, width, label == word); ok {
				selection := wire.Selection{Of: wire.SelectMessage, Number: int64(l.ID)}
				s.labels = append(s.labels, box)
				s.Begin("label " + selection.String())
				if l.crosses(box) || box.Y+box.H/2 == l.to.Y {
					s.Box(box, 4, picture.Paint{Fill: picture.Ground})
				}
				s.Write(box.X+box.W/2, box.Y+box.H/2, label, style.Haloed())
				s.visit(box, label+": "+l.Text, (l.Sent+max(l.Due, l.Sent))/2, selection)
				break
			}
		}
	}
}

// placeOn finds the free place for a label that hides the fewest lanes and other arrows. The label goes above an arrow
// that is too short to carry it. Only as a last resort does it cover a disk write.
func (s *sheet) placeOn(l *line, width float64, lastResort bool) (best scene.Rect, ok bool) {
	const minLabeledLine = 12
	least, slack, lift := math.Inf(1), l.width()-width-24, 0.0
	if slack < -12 {
		lift = 10
	}
	slack = max(slack, 0)
	inward := math.Copysign(min(s.pitch, l.width())/2, l.from.X-l.to.X)
	wanted := l.to.X + inward // near the end that tells it from others of its kind
	if l.Class == wire.ClassAck {
		wanted = l.from.X - inward
	}
	for step := -5.0; step <= 5 && l.width() >= minLabeledLine; step += 0.5 {
		x := (l.from.X+l.to.X)/2 + slack*step/10
		box := scene.Rect{X: x - width/2, Y: l.at(x) - arrowLabelHeight/2 - lift, W: width, H: arrowLabelHeight}
		cost := 5 * math.Abs(x-wanted) / l.width()
		if !s.isFree(box) {
			cost += coveringCost
			if !lastResort || lift > 0 || !s.isUnlabeled(box) {
				continue
			}
		}
		for i := range s.lines {
			if other := &s.lines[i]; other != l && other.crosses(box) {
				cost += crossingCost
				if lift > 0 && other.Arrow != nil { // It would seem to name that arrow.
					cost = math.Inf(1)
				}
			}
		}
		if slices.ContainsFunc(s.x, func(lane float64) bool { return math.Abs(lane-x) < width/2+9 }) {
			cost += laneCost
		}
		if cost < least {
			best, least, ok = box, cost, true
		}
	}
	if !ok && l.Fate == wire.Lost { // There is room beyond its cross.
		best = scene.Rect{X: l.to.X + math.Copysign(width/2+10, l.to.X-l.from.X) - width/2,
			Y: l.to.Y - arrowLabelHeight/2, W: width, H: arrowLabelHeight}
		return best, s.isFree(best)
	}
	return best, ok
}
