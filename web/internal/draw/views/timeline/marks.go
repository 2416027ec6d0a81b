package timeline

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// shownMarks returns the marks of a lane up to the moment that is shown.
func (s *sheet) shownMarks(l *lane) []mark {
	if n := slices.IndexFunc(l.marks, func(m mark) bool { return m.at > s.now }); n >= 0 {
		return l.marks[:n]
	}
	return l.marks
}

// drawHeartbeats draws a tick for each heartbeat, and measures the gaps that etcd considers too long.
func (s *sheet) drawHeartbeats(l *lane, band scene.Rect) {
	y, marks, free := band.Y+10, s.shownMarks(l), band.X
	var ticks [][]scene.Point
	for i, m := range marks {
		x := s.x(m.at)
		ticks = append(ticks, []scene.Point{{X: x, Y: y - 9}, {X: x, Y: y + 9}})
		if i == 0 || m.at-marks[i-1].at <= 2*s.world.Members()[0].Config().Tick {
			continue
		}
		from, gap := s.x(marks[i-1].at), tr.T("none for %s", tr.Span(m.at-marks[i-1].at))
		if m.by != marks[i-1].by {
			gap = tr.T("%s, until %s takes over", gap, m.by)
		}
		s.Line(from, y, x, y, picture.Paint{Stroke: picture.Slow, Dashed: true})
		if left := min(max((from+x-label.Width(gap))/2, band.X), s.axis.End-label.Width(gap)); left >= free {
			s.Write(left, y+19, gap, label.In(picture.Slow).Haloed())
			free = left + label.Width(gap) + 6
		}
		s.Text += " " + gap + ";"
	}
	s.Lines(picture.Paint{Stroke: picture.Leader, Width: 2, Round: true}, ticks...)
}

var quoted = picture.Tick.Heavy()

// quote lays out the text of a log lane's first line, below its mark.
func (s *sheet) quote(l *lane, band scene.Rect) (box scene.Rect, lines []string) {
	if l.first == nil {
		return box, nil
	}
	lines = quoted.Wrap(inspect.Gist(l.first), s.Area.W-20)
	for _, line := range lines {
		box.W = max(box.W, quoted.Width(line)+20)
	}
	box.X = max(min(s.position(l.first.At)-box.W/2, s.axis.End-box.W), s.Area.X)
	box.Y, box.H = band.Y+band.H+4, float64(len(lines))*quoted.LineHeight()+10
	return box, lines
}

// drawLog draws a mark for each line. The lane goes on to the present, so that warnings are seen to stop.
func (s *sheet) drawLog(l *lane, band scene.Rect) {
	y, marks := band.Y+band.H/2, s.shownMarks(l)
	s.Line(band.X, y, s.x(s.now), y, picture.Paint{Stroke: picture.Edge})
	if len(marks) == 0 {
		s.WriteIn(band.X+8, y-9, band.W-8, tr.T("no matching line"), picture.Small.Haloed())
		s.Text += " " + tr.T("no matching line") + ";"
		return
	}
	ink, fill := picture.Slow, picture.SlowSoft
	if level := l.first.Kind.Level(); level > etcd.LogInfo+1 { // worse than a warning
		ink, fill = picture.Bad, picture.BadSoft
	} else if level == etcd.LogInfo {
		ink, fill = picture.Muted, picture.Panel
	}
	box, lines := s.quote(l, band)
	s.Line(s.x(marks[0].at), y, s.x(marks[0].at), box.Y, picture.Paint{Stroke: ink})
	s.Box(box, 7, picture.Paint{Fill: fill, Stroke: ink, Width: 1})
	for i, line := range lines {
		s.Write(box.X+box.W/2, box.Y+5+(float64(i)+0.5)*quoted.LineHeight(), line, quoted.In(ink).Centered())
	}
	for _, m := range marks {
		x := s.x(m.at)
		s.Lines(picture.Paint{Fill: ink, Stroke: picture.Ground, Width: 1},
			[]scene.Point{{X: x, Y: y - 9}, {X: x + 8, Y: y + 6}, {X: x - 8, Y: y + 6}})
	}
	s.Text += " " + inspect.Gist(l.first) + " (" + tr.Grouped(int64(len(marks))) + "×);"
}

// drawBacklog draws the entries that wait to be applied, against etcd's limit.
func (s *sheet) drawBacklog(l *lane, band scene.Rect) {
	floor, peak := band.Y+band.H, int64(0)
	height := picture.Axis{High: backlogLimit * 7 / 4, Start: floor, End: band.Y + 12}
	for _, x := range l.spans {
		height.High = max(height.High, x.number)
	}
	var lines [][]scene.Point // one for each stretch in which the member was up
	up := false
	for i, x := range l.spans {
		if x.from > s.now {
			break
		}
		if x.phase != down && !up {
			lines = append(lines, nil)
		}
		up = x.phase != down
		if up {
			y, line := height.At(x.number), &lines[len(lines)-1]
			*line = append(*line, scene.Point{X: s.x(x.from), Y: y}, scene.Point{X: s.x(s.end(l.spans, i)), Y: y})
			peak = max(peak, x.number)
		}
	}
	s.Lines(picture.Paint{Fill: picture.History}, picture.Areas(lines, floor)...)
	s.Lines(picture.Paint{Stroke: picture.Data, Width: 2}, lines...)
	if up {
		line := lines[len(lines)-1]
		s.Circle(line[len(line)-1].X, line[len(line)-1].Y, 4, picture.Paint{Fill: picture.Data})
	}
	y, limit := height.At(backlogLimit), tr.T("limit: %s", tr.Grouped(backlogLimit))
	s.Line(band.X, y, s.axis.End, y, picture.Paint{Stroke: picture.Bad, Dashed: true})
	s.WriteIn(band.X, band.Y+6, band.W, tr.T("entries that %s has yet to apply", l.host), picture.Small.Haloed())
	s.WriteIn(band.X, y-9, band.W, limit, picture.Small.In(picture.Bad).Haloed())
	s.Text += " " + tr.T("peak: %s", tr.Grouped(peak)) + ", " + limit + ";"
}
