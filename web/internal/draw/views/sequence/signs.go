package sequence

import (
	"cmp"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

func signColor(sign *wire.Sign) picture.Color {
	if sign.Chosen {
		return picture.DataInk
	}
	return cmp.Or(map[wire.Tone]picture.Color{wire.Good: picture.Good, wire.Bad: picture.Bad}[sign.Tone], picture.Ink)
}

// drawSign draws what happened at one host at one instant, as a labeled dot.
func (s *sheet) drawSign(sign *wire.Sign) {
	x, y, color := s.box.X+timesWidth, s.y(sign.At), signColor(sign)
	if i := s.lane(sign.Where); i >= 0 {
		x = s.x[i]
	}
	if sign.Until > 0 || s.isFolded(sign.Where) || y < s.top || y > s.bottom {
		return
	}
	s.Begin(sign.Select.String())
	s.Tooltip(sign.Title)
	s.Circle(x, y, 6, picture.Paint{Fill: color, Stroke: picture.Ground})
	s.label(sign, x, y, sign.Text, picture.Strong.Sized(12).In(color))
}

// label writes beside a lane, where it hides the fewest arrows.
func (s *sheet) label(sign *wire.Sign, x, y float64, label string, style picture.Style) {
	// A label that reaches another lane has to say which host it is about.
	if sign.Until == 0 && s.lane(sign.Where) >= 0 && slices.ContainsFunc(s.x, func(lane float64) bool {
		return lane != x && math.Abs(lane-x) < style.Width(label)+13
	}) {
		label = sign.Where + ": " + label
	}
	label = style.Fit(s.Named(label), s.box.W*0.6)

	best, least, width := scene.Rect{}, math.Inf(1), style.Width(label)
	for _, left := range []float64{x + 11, x - 11 - width} {
		for _, shift := range []float64{0, 9, -9, 16, -16} {
			box := scene.Rect{X: left, Y: y + shift - arrowLabelHeight/2, W: width, H: arrowLabelHeight}
			cost := math.Abs(shift)
			for i := range s.lines {
				if s.lines[i].crosses(box) {
					cost += crossingCost
					if s.lines[i].Arrow != nil { // It would seem to name that arrow.
						cost += misleadingCost
					}
				}
			}
			beside := math.Abs(shift) <= max(9, (s.y(sign.Until)-s.y(sign.At))/2)
			if cost < least && beside && s.isFree(box) {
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
