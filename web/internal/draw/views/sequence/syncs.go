package sequence

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// placeSync returns where the visible part of a disk write's box is, if there is any.
func (s *sheet) placeSync(sign *wire.Sign) (x, top, end float64, visible bool) {
	if sign.Until == 0 || s.isFolded(sign.Where) {
		return 0, 0, 0, false
	}
	top, end = s.clipped(s.y(sign.At)), s.clipped(s.y(sign.Until))
	return s.x[s.lane(sign.Where)], top, end, top < end
}

func syncPaint(sign *wire.Sign) picture.Paint {
	if sign.Waits {
		return picture.Paint{Fill: picture.Soft, Stroke: picture.Muted, Width: 1, Dashed: true}
	}
	return picture.Paint{Fill: picture.Panel, Stroke: signColor(sign)}
}

// drawSync draws a box for as long as a disk write took. Its top is open if it began before what is shown.
func (s *sheet) drawSync(sign *wire.Sign) {
	x, top, end, visible := s.placeSync(sign)
	if !visible {
		return
	}
	s.Begin(sign.Select.String())
	s.Tooltip(sign.Title)
	box := scene.Rect{X: x - 8, Y: top, W: 16, H: end - top}
	s.syncs = append(s.syncs, box)
	s.Box(box, 3, syncPaint(sign))
	if s.y(sign.At) < s.top || sign.At < s.rows.instants[0] {
		s.Box(scene.Rect{X: x - 10, Y: top - 2, W: 20, H: 5}, 0, picture.Paint{Fill: picture.Ground})
		s.Lines(picture.Paint{Stroke: signColor(sign)},
			[]scene.Point{{X: x - 4, Y: top + 10}, {X: x, Y: top + 5}, {X: x + 4, Y: top + 10}})
	}
}

// labelSync writes a disk write's duration. Between close lanes it would seem to name an arrow, so there it goes
// on the box.
func (s *sheet) labelSync(sign *wire.Sign) {
	x, top, end, visible := s.placeSync(sign)
	if !visible {
		return
	}
	took := tr.Span(sign.Until - sign.At)
	label := "fsync " + took
	if sign.Waits {
		label = tr.T("waits %s", took)
	}
	s.Begin("label " + sign.Select.String())
	if s.pitch > 120 {
		s.label(sign, x, (top+end)/2, label, picture.Small)
		return
	}
	if s.Figure != nil && !s.Fits() && !sign.Waits { // Nothing else in a figure says what the box is.
		took = "fsync"
	}
	best, least, width := scene.Rect{}, math.Inf(1), picture.Small.Width(took)+8
	for y := top; y+16 <= end && width < s.pitch; y += 2 {
		tag := scene.Rect{X: x - width/2, Y: y, W: width, H: 16}
		around := scene.Rect{X: tag.X, Y: y - 4, W: width, H: 24}
		if off := math.Abs(y + 8 - (top+end)/2); off < least && tag.X+width+3 <= s.Size.W &&
			!slices.ContainsFunc(s.labels, tag.Overlaps) &&
			!slices.ContainsFunc(s.lines, func(l line) bool { return l.Arrow != nil && l.crosses(around) }) {
			best, least = tag, off
		}
	}
	if best.W > 0 {
		s.labels = append(s.labels, best)
		s.Box(best, 3, syncPaint(sign))
		s.Write(x, best.Y+8, took, picture.Small.In(picture.Ink).Centered())
		s.visit(best, took+": "+sign.Title, sign.At, sign.Select)
	}
}
