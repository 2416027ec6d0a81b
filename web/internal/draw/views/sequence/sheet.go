package sequence

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	namesHeight = 30.0
	timesWidth  = 78.0
	foldedWidth = 24.0
)

// sheet draws the part of a diagram that is in a window.
type sheet struct {
	*picture.Canvas
	*wire.Diagram
	folded []string
	cutOff cutOff
	live   bool  // it shows the present moment and can be clicked
	zero   int64 // if it shows one write, when that was sent: times count from there

	box         scene.Rect
	x           []float64 // of the lanes
	pitch       float64   // between two members' lanes
	rows        rows
	top, bottom float64 // of the window
	offset      float64 // from a row's distance to its place in the picture
	labels      []scene.Rect
	syncs       []scene.Rect // the boxes of disk writes
	lines       []line
}

func (s *sheet) placeLanes(box scene.Rect) {
	s.box = box
	times := timesWidth
	if s.zero != 0 {
		times = 44
	}
	open, room := 0.0, box.W-times
	weight := func(lane int) float64 { // On a phone, the members need the room for their labels.
		if box.W < 480 && len(s.Lanes) <= 6 && strings.HasPrefix(s.Lanes[lane].Name, "c") {
			return 0.4
		}
		return 1
	}
	for i := range s.Lanes {
		if s.isFolded(s.Lanes[i].Name) {
			room -= foldedWidth
		} else {
			open += weight(i)
		}
	}
	left := box.X + times
	s.pitch = room / max(open, 1)
	for i := range s.Lanes {
		width := room * weight(i) / max(open, 1)
		if s.isFolded(s.Lanes[i].Name) {
			width = foldedWidth
		}
		s.x, left = append(s.x, left+width/2), left+width
	}
}

func (s *sheet) window(top, height, scrolled float64) {
	s.top, s.bottom, s.offset = top, top+height, top-scrolled
}

func (s *sheet) isFolded(name string) bool { return slices.Contains(s.folded, name) }
func (s *sheet) shows(a *wire.Arrow) bool  { return !s.isFolded(a.From) && !s.isFolded(a.To) }
func (s *sheet) y(instant int64) float64   { return s.offset + s.rows.at(instant) }
func (s *sheet) clipped(y float64) float64 { return min(max(y, s.top), s.bottom) }

func (s *sheet) lane(name string) int {
	return slices.IndexFunc(s.Lanes, func(l wire.Lane) bool { return l.Name == name })
}

// instants returns those at which something is drawn.
func (s *sheet) instants() (list []instant) {
	for i := range s.Arrows {
		if a := &s.Arrows[i]; s.shows(a) {
			list = append(list, instant{at: a.Sent}, instant{s.arrival(a), true})
		}
	}
	for i := range s.Signs {
		if sign := &s.Signs[i]; !s.isFolded(sign.Where) {
			list = append(list, instant{max(sign.At, sign.Until), sign.Until == 0})
			if !s.Earlier || len(s.Arrows) == 0 || sign.At >= s.Arrows[0].Sent { // Otherwise it began above the top.
				list = append(list, instant{at: sign.At})
			}
		}
	}
	return list
}

// reserve claims the room for a label, unless it is taken or outside the window.
func (s *sheet) reserve(x, y, width float64) (scene.Rect, bool) {
	r := scene.Rect{X: x, Y: y - 8, W: width, H: 16}
	if !s.isFree(r) {
		return r, false
	}
	s.labels = append(s.labels, r)
	return r, true
}

func (s *sheet) isFree(r scene.Rect) bool {
	return s.isUnlabeled(r) && !slices.ContainsFunc(s.syncs, r.Overlaps)
}

func (s *sheet) isUnlabeled(r scene.Rect) bool {
	return r.X >= s.box.X && r.X+r.W <= s.box.X+s.box.W && r.Y >= s.top-2 && r.Y+r.H <= s.bottom+2 &&
		!slices.ContainsFunc(s.labels, r.Overlaps)
}

// draw lets the most important labels claim their room first.
func (s *sheet) draw() {
	start := len(s.Shapes)
	if s.live && (s.zero == 0 || s.Now < s.rows.instant(s.rows.height)) {
		s.drawInstant(s.Now, s.clock(s.Now))
		later := "↓ " + tr.T("still to come")
		if y := s.y(s.Now) + 20; s.y(s.Now) >= s.top && s.offset+s.rows.height > y+mostRow/2 {
			if _, free := s.reserve(s.box.X, y, picture.Small.Width(later)); free {
				s.Write(s.box.X, y, later, picture.Small.In(picture.DataInk).Haloed())
			}
		}
	}
	for i := range s.Signs {
		if sign, lane := &s.Signs[i], s.lane(s.Signs[i].Where); sign.Until > 0 {
			s.drawSync(sign)
		} else if lane >= 0 { // No label may lie under its dot.
			s.labels = append(s.labels, scene.Rect{X: s.x[lane] - 8, Y: s.y(sign.At) - 5, W: 16, H: 10})
		}
	}
	for i := range s.Arrows {
		if a := &s.Arrows[i]; s.shows(a) {
			s.drawArrow(a)
		}
	}
	for i := range s.Signs {
		s.drawSign(&s.Signs[i])
	}
	s.labelArrows()
	for i := range s.Signs {
		s.labelSync(&s.Signs[i])
	}
	arrows := len(s.Shapes)
	s.drawTimes()
	s.drawLanes()
	s.Shapes = slices.Concat(s.Shapes[:start], s.Shapes[arrows:], s.Shapes[start:arrows])
}

// clock writes an instant, to a tenth of a millisecond if messages are so fast that it takes that to tell them apart.
func (s *sheet) clock(at int64) string {
	const millisecond, second = 1000, 1_000_000
	if s.zero != 0 && at == s.zero && !s.live {
		return "0"
	}
	if s.zero != 0 {
		return tr.Span(at - s.zero)
	}
	if s.rows.hop >= millisecond || at >= 100*second {
		return tr.Clock(at)
	}
	return tr.Number(fmt.Sprintf("%d.%04d s", at/second, at%second/100))
}

func (s *sheet) drawInstant(at int64, label string) {
	y, style := s.y(at), picture.Strong.Sized(12).In(picture.OnData)
	if y < s.top || y > s.bottom {
		return
	}
	s.BeginAt("instant", 0, y)
	s.Line(s.x[0], y, s.box.X+s.box.W, y, picture.Paint{Stroke: picture.Edge, Width: 1, Dashed: true})
	if box, free := s.reserve(s.box.X, y, style.Width(label)+12); free {
		s.Box(scene.Rect{X: box.X, Y: y - 9, W: box.W, H: 18}, 4, picture.Paint{Fill: picture.Data})
		s.Write(box.X+6, y, label, style)
	}
}

func (s *sheet) drawTimes() {
	s.Begin("times")
	last, said := math.Inf(-1), ""
	for i, at := range s.rows.instants {
		y := s.y(at)
		if i > 0 && at-s.rows.instants[i-1] > idleHops*s.rows.hop {
			label, middle := tr.T("%s later", tr.Span(at-s.rows.instants[i-1])), (y+s.y(s.rows.instants[i-1]))/2
			if _, free := s.reserve(s.box.X, middle, picture.Small.Width(label)+6); free {
				s.Box(scene.Rect{X: s.box.X, Y: middle - 10, W: s.box.W, H: 20}, 4, picture.Paint{Fill: picture.Soft})
				s.Write(s.box.X+4, middle, label, picture.Small)
			}
		}
		if label := s.clock(at); y-last >= 30 && label != said {
			if _, free := s.reserve(s.box.X, y, picture.Small.Width(label)); free {
				s.Write(s.box.X, y, label, picture.Small)
				last, said = y, label
			}
		}
	}
}

func (s *sheet) visit(box scene.Rect, label string, at int64, selection wire.Selection) {
	if s.live {
		s.Clickable(selection.String(), scene.Rect{X: box.X - 3, Y: box.Y - 2, W: box.W + 6, H: box.H + 4}, label,
			action.Visit{At: min(at, s.End), Selection: selection})
	}
}

// text lists the first of the messages that are in the window.
func (s *sheet) text() string {
	const most = 12
	parts := []string{tr.T("A sequence diagram of the messages between hosts.")}
	for i := range s.Arrows {
		if a := &s.Arrows[i]; s.shows(a) && s.y(a.Sent) >= s.top && s.y(a.Sent) <= s.bottom && len(parts) <= most {
			parts = append(parts, tr.T("%s to %s: %s.", a.From, a.To, a.Label))
		}
	}
	return strings.Join(parts, " ")
}
