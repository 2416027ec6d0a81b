package sketch

import (
	"math"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// The height of the line that a request follows, and of the labels above and below it.
const pathY, aboveY, belowY = 78.0, 18.0, 136.0

// linkGap is the distance between a link and the shapes at its ends.
const linkGap = 6

// path draws a request's way from a client through one member to its disk.
func path(s *sketch) {
	w, radius, box := s.Size.W, 40.0, 96.0
	if s.isNarrow() {
		radius, box = 30, 58
	}
	client := scene.Rect{X: w * 0.04, Y: pathY - 22, W: box, H: 44}
	member, disk := w*0.55, w*0.96-radius*0.8
	if s.fault.mark >= stopped { // The fault is not on the way from the client, so that link can be shorter.
		member = w * 0.45
	}
	s.Box(client, 10, picture.Paint{Fill: picture.Panel, Stroke: picture.Data})
	s.WriteIn(client.X+box/2, pathY, box-4, tr.T("client"), picture.Body.Centered())
	switch s.finding.Cause.Index() {
	case diagnose.TLS, diagnose.DNS, diagnose.AddressChanged:
		s.Write(client.X+box/2, pathY+36, tr.T("or peer"), picture.Note.Centered())
	default:
	}
	s.link(client.X+box+linkGap, member-radius-linkGap)
	s.process(member, radius)
	s.disk(member+radius+linkGap, disk, radius*0.8)
	s.Reach(belowY + 4)
}

// link draws the connection from the client.
func (s *sketch) link(from, to float64) {
	ink, ground := s.colors()
	middle, plain := (from+to)/2, picture.Paint{Stroke: picture.Data, Width: 2}
	switch s.fault.mark {
	case broken, locked, bulkIn:
		s.Line(from, pathY, middle, pathY, plain)
		s.Line(middle, pathY, to, pathY, picture.Paint{Stroke: picture.Edge, Dashed: true})
		switch s.fault.mark {
		case locked:
			s.padlock(middle)
		case bulkIn:
			s.Box(scene.Rect{X: middle - 36, Y: pathY - 32, W: 56, H: 64}, 6,
				picture.Paint{Fill: picture.DataSoft, Stroke: picture.Data})
			s.Line(middle+28, pathY-44, middle+28, pathY-9, picture.Paint{Stroke: ink, Width: 4, Round: true})
			s.Line(middle+28, pathY+9, middle+28, pathY+44, picture.Paint{Stroke: ink, Width: 4, Round: true})
		default:
			s.Cross(middle, pathY)
		}
	case unanswered:
		s.arrow(from, to, pathY-11, plain)
		s.arrow(to, from, pathY+11, picture.Paint{Stroke: ink, Dashed: true})
		s.Cross(middle, pathY+11)
	case flood:
		for x := to - 12; x > from; x -= 14 + max(0, middle-x)/3 {
			for _, dy := range [...]float64{-14, 0, 14} {
				s.Box(scene.Rect{X: x, Y: pathY + dy - 5, W: 10, H: 10}, 2, picture.Paint{Fill: ground, Stroke: ink})
			}
		}
	case bulkOut:
		s.arrow(from, to, pathY-32, plain)
		s.Lines(picture.Paint{Fill: ground, Stroke: ink}, []scene.Point{{X: to, Y: pathY - 12}, {X: from + 26, Y: pathY - 12},
			{X: from + 26, Y: pathY - 24}, {X: from, Y: pathY + 4}, {X: from + 26, Y: pathY + 32},
			{X: from + 26, Y: pathY + 20}, {X: to, Y: pathY + 20}})
	default:
		s.arrow(from, to, pathY, plain)
		return
	}
	s.say(middle, aboveY)
}

func (s *sketch) padlock(x float64) {
	s.Circle(x, pathY-9, 9, picture.Paint{Fill: picture.Panel, Stroke: picture.Bad, Width: 3})
	s.Box(scene.Rect{X: x - 14, Y: pathY - 8, W: 28, H: 23}, 4, picture.Paint{Fill: picture.Bad})
	s.Circle(x, pathY+3, 3, picture.Paint{Fill: picture.Panel})
}

// process draws the member.
func (s *sketch) process(x, radius float64) {
	const maxStacked = 3 // circles, if several members are affected
	ink, ground := s.colors()
	paint, name := picture.Paint{Fill: picture.Panel, Stroke: picture.Leader, Width: 2}, "etcd"
	switch s.fault.mark {
	case stopped, signaled, memoryFull, diskFull, diskLost, diskLocked:
		paint = picture.Paint{Fill: picture.Soft, Stroke: picture.Bad, Dashed: true}
	case frozen:
		paint = picture.Paint{Fill: ground, Stroke: ink, Width: 2}
	case unanswered:
		paint, name = picture.Paint{Fill: picture.Soft, Stroke: picture.Edge, Dashed: true}, "etcd?"
	default:
	}
	for behind := float64(min(len(s.finding.Members), maxStacked) - 1); behind > 0; behind-- {
		s.Circle(x+2*behind, pathY-5*behind, radius, paint)
	}
	s.Circle(x, pathY, radius, paint)
	s.Write(x, pathY, name, picture.Title.Centered())
	if members := s.finding.Members; len(members) == 1 {
		s.WriteIn(x, belowY, s.Size.W*0.5, members[0], picture.Code.Centered())
	} else if len(members) > 1 {
		s.Write(x, belowY, tr.T("%d members", len(members)), picture.Note.Centered())
	}

	corner := scene.Point{X: x + radius*0.72, Y: pathY - radius*0.72}
	switch s.fault.mark {
	case frozen:
		s.Circle(corner.X, corner.Y, 11, picture.Paint{Fill: ink})
		for _, dx := range [...]float64{-3, 3} {
			s.Line(corner.X+dx, corner.Y-4, corner.X+dx, corner.Y+4, picture.Paint{Stroke: picture.Panel, Width: 2.5})
		}
	case memoryFull:
		for i := range 5 {
			s.Box(scene.Rect{X: x - radius*0.6 + float64(i)*radius*0.25, Y: pathY + 11, W: radius * 0.2, H: radius / 4}, 1.5,
				picture.Paint{Fill: ink})
		}
		s.Cross(corner.X, corner.Y)
	case signaled:
		s.Circle(corner.X, corner.Y, 11, picture.Paint{Fill: ink})
		s.Box(scene.Rect{X: corner.X - 4.5, Y: corner.Y - 4.5, W: 9, H: 9}, 1, picture.Paint{Fill: picture.Panel})
	case stopped:
		s.Cross(corner.X, corner.Y)
	default:
		return
	}
	s.say(x, aboveY)
}

// disk draws the member's disk around x, and the way to it.
func (s *sketch) disk(from, x, half float64) {
	ink, ground := s.colors()
	to, paint := x-half-linkGap, picture.Paint{Fill: picture.Panel, Stroke: picture.Disk}
	middle := (from + to) / 2
	s.Line(from, pathY, to, pathY, picture.Paint{Stroke: picture.Edge, Width: 2})
	label := x
	switch s.fault.mark {
	case diskSlow:
		paint, label = picture.Paint{Fill: ground, Stroke: ink, Width: 2}, middle
		for at := to - 14; at > from+4; at -= 18 {
			s.Box(scene.Rect{X: at, Y: pathY - 7, W: 14, H: 14}, 3, picture.Paint{Fill: ground, Stroke: ink})
		}
	case diskFull:
		paint = picture.Paint{Fill: ink, Stroke: picture.Panel}
	case diskLost:
		paint = picture.Paint{Fill: picture.Soft, Stroke: ink, Dashed: true}
	case diskLocked:
		label = middle
		s.padlock(middle)
	default:
	}
	s.cylinder(x, half, paint)
	s.Write(x, belowY, tr.T("disk"), picture.Note.Centered())
	if s.fault.mark == diskLost {
		s.Cross(x, pathY+6)
	}
	if s.fault.mark >= diskSlow { // The fault is on the disk.
		s.say(label, aboveY)
	}
}

func (s *sketch) cylinder(x, half float64, p picture.Paint) {
	// arc returns half of an ellipse around y: the lower one from left to right, or the upper one from right to left.
	arc := func(y, direction float64) (points []scene.Point) {
		const steps = 16
		for i := range steps + 1 {
			sin, cos := math.Sincos(math.Pi * float64(i) / steps)
			points = append(points, scene.Point{X: x - direction*half*cos, Y: y + direction*half*0.3*sin})
		}
		return points
	}
	top, bottom := pathY-half*0.75, pathY+half*0.75
	s.Lines(p, append(arc(bottom, 1), arc(top, -1)...))
	p.Fill = ""
	s.Lines(p, arc(top, 1))
}
