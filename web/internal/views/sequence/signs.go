package sequence

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// drawSign draws what happened at one host: a box for as long as a disk write took, or a labeled dot.
func (s *sheet) drawSign(sign *wire.Sign) {
	x, y, end := s.box.X+timesWidth, s.y(sign.At), s.y(max(sign.At, sign.Until))
	if i := s.lane(sign.Where); i >= 0 {
		x = s.x[i]
	}
	if s.isFolded(sign.Where) || end < s.top || y > s.bottom {
		return
	}
	color := map[wire.Tone]picture.Color{wire.Good: picture.Good, wire.Bad: picture.Bad}[sign.Tone]
	if sign.Chosen {
		color = picture.DataInk
	} else if color == "" {
		color = picture.Ink
	}
	s.Begin(sign.Select.String())
	s.Tooltip(sign.Title)
	if sign.Until > 0 {
		s.Box(scene.Rect{X: x - 8, Y: s.clipped(y), W: 16, H: s.clipped(end) - s.clipped(y)}, 3,
			picture.Paint{Fill: picture.Panel, Stroke: color})
		if y < s.top || len(s.rows.instants) > 0 && sign.At < s.rows.instants[0] { // It began earlier, so its top is open.
			s.Box(scene.Rect{X: x - 10, Y: s.clipped(y) - 2, W: 20, H: 5}, 0, picture.Paint{Fill: picture.Ground})
			s.Lines(picture.Paint{Stroke: color}, []scene.Point{{X: x - 4, Y: s.clipped(y) + 10}, {X: x, Y: s.clipped(y) + 5},
				{X: x + 4, Y: s.clipped(y) + 10}})
		}
		if middle := (s.clipped(y) + s.clipped(end)) / 2; end-y > 30 {
			s.label(sign, x, middle, "fsync "+text.Span(sign.Until-sign.At), picture.Small)
		}
		return
	}
	s.Circle(x, y, 6, picture.Paint{Fill: color, Stroke: picture.Ground})
	s.label(sign, x, y, sign.Text, picture.Strong.Sized(12).In(color))
}

// label writes beside a lane, where it hides the fewest arrows.
func (s *sheet) label(sign *wire.Sign, x, y float64, label string, style picture.Style) {
	coversLane := func() bool {
		return s.lane(sign.Where) >= 0 && slices.ContainsFunc(s.x, func(lane float64) bool {
			return lane != x && math.Abs(lane-x) < style.Width(label)+13
		})
	}
	if sign.Until > 0 && coversLane() {
		label = text.Span(sign.Until - sign.At)
	}
	if coversLane() {
		label = sign.Where + ": " + label
	}
	label = style.Fit(label, s.box.W*0.6)
	best, least, width := scene.Rect{}, math.Inf(1), style.Width(label)
	for _, left := range []float64{x + 11, x - 11 - width} {
		for _, shift := range []float64{0, -8, 8} {
			box, cost := scene.Rect{X: left, Y: y + shift - 7, W: width, H: 14}, math.Abs(shift)
			for i := range s.lines {
				if s.lines[i].crosses(box) {
					cost += 10
				}
			}
			apart := box // A bare duration between two disk writes could belong to either.
			if apart.W += 10; left < x {
				apart.X -= 10
			}
			if cost < least && s.isFree(box) && (sign.Until == 0 || !slices.ContainsFunc(s.labels, apart.Overlaps)) {
				best, least = box, cost
			}
		}
	}
	if best.W > 0 {
		s.labels = append(s.labels, best)
		s.Box(best, 3, picture.Paint{Fill: picture.Ground})
		s.Write(best.X, best.Y+best.H/2, label, style)
		s.visit(best, label+": "+sign.Title, sign.At, sign.Select)
	}
}
