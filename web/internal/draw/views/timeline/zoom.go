package timeline

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// A zoom magnifies the start of the axis, so that a cause that takes milliseconds fits beside an effect that takes
// seconds. The magnified part also shows the messages that carry a write.
//
//	     0      10 ms     20 ms  //   1 s    2 s
//	n1   [ 3 ][ 5 in its log ][ down             ]
//	           ↘
//	n2   [ 3    ][ 5 in its log          ][ 5    ]

const (
	zoomShare   = 0.55 // of the axis
	zoomHeading = 18.0
	hopRoom     = 12.0 // added between lanes
)

// hop is a message that carries a request or log entries.
type hop struct {
	from, to    sim.Host
	sent, ended sim.Time
	lost        bool
}

func (r *recording) noteHop(x *journal.Record) {
	if x.Kind != journal.Received && x.Kind != journal.Lost || len(r.hops) == requestsMost {
		return
	}
	p, m := x.Packet, x.Packet.Raft()
	replicates := m != nil && m.Type == raft.MsgApp && len(m.Entries) > 0
	writes := p.Request() != nil && slices.ContainsFunc(r.requests, func(q request) bool {
		return q.put != nil && q.Request.ID == p.Request().ID
	})
	if p.Sent >= r.origin && (replicates || writes) {
		r.hops = append(r.hops, hop{from: p.From, to: p.To, sent: p.Sent, ended: x.At, lost: x.Kind == journal.Lost})
	}
}

func (s *sheet) zoomed() bool { return s.zoom > 0 && int64(s.zoom) < s.axis.High }

// scales returns the two parts of a zoomed axis.
func (s *sheet) scales() (magnified, rest picture.Axis) {
	seam := s.axis.Start + zoomShare*(s.axis.End-s.axis.Start)
	magnified = picture.Axis{High: int64(s.zoom), Start: s.axis.Start, End: seam}
	rest = picture.Axis{Low: int64(s.zoom), High: s.axis.High, Start: seam, End: s.axis.End}
	return magnified, rest
}

// position returns where an instant is on the axis, even if it is still to come.
func (s *sheet) position(at sim.Time) float64 {
	elapsed := int64(at - s.origin)
	if !s.zoomed() {
		return s.axis.At(elapsed)
	}
	magnified, rest := s.scales()
	if elapsed <= magnified.High {
		return magnified.At(elapsed)
	}
	return rest.At(elapsed)
}

// cardTime returns the instant that a request's card points at. A magnified request is long, so its card is at the
// reply, which would otherwise seem to come before its cause.
func (s *sheet) cardTime(q *request) sim.Time {
	if s.zoomed() && q.Outcome != client.Waiting && q.Return <= min(s.now, s.origin+s.zoom) {
		return q.Return
	}
	return q.Call
}

// drawZoomedAxis draws both scales, and the break between them.
func (s *sheet) drawZoomedAxis(bottom float64) {
	const clearance, tickGap = 22, 40
	magnified, rest := s.scales()
	seam, top := rest.Start, s.Area.Y+zoomHeading
	headings := []string{tr.T("first %s", picture.Duration(magnified.High)), tr.T("afterward")}
	for i, axis := range []picture.Axis{magnified, rest} {
		ticks := slices.DeleteFunc(axis.TimeTicks(max(s.Area.W/12, tickGap)), func(tick int64) bool {
			return math.Abs(axis.At(tick)-seam) < clearance
		})
		s.WriteIn((axis.Start+axis.End)/2, s.Area.Y+6, axis.End-axis.Start-8, headings[i], label.Centered())
		s.TickLabels(axis, top+6, ticks, picture.Duration)
		s.GridLines(axis, top+18, bottom, ticks)
	}
	for _, x := range []float64{seam - 2, seam + 2} {
		s.Line(x, s.Area.Y, x, bottom, picture.Paint{Stroke: picture.Edge, Width: 1})
	}
}

// drawHops draws the messages of the magnified part, from the edge of one lane to that of another.
func (s *sheet) drawHops(legend *picture.Legend) {
	if !s.zoomed() {
		return
	}
	laneOf := func(host sim.Host) int {
		return slices.IndexFunc(s.lanes, func(l lane) bool { return l.host == host })
	}
	s.Begin("hops")
	x, y := s.explain(legend, tr.T("the write is sent"), picture.Ink)
	s.drawHop(scene.Point{X: x - 6, Y: y - 6}, scene.Point{X: x + 6, Y: y + 6})

	anyLost := false
	for _, h := range s.hops {
		sender, receiver := laneOf(h.from), laneOf(h.to)
		if sender < 0 || receiver < 0 || h.ended > min(s.now, s.origin+s.zoom) {
			continue
		}
		from := scene.Point{X: s.x(h.sent), Y: s.edge(sender, receiver)}
		to := scene.Point{X: s.x(h.ended), Y: s.edge(receiver, sender)}
		s.drawHop(from, to)
		if h.lost {
			s.Cross(to.X, to.Y)
			anyLost = true
		}
	}
	if anyLost {
		s.Cross(s.explain(legend, tr.T("lost"), picture.Bad))
	}
}

// edge returns the height at which a lane faces another.
func (s *sheet) edge(lane, other int) float64 {
	band := s.bands[lane]
	switch {
	case band.H < bandHeight: // It is only a line.
		return band.Y + band.H/2
	case lane < other:
		return band.Y + band.H
	}
	return band.Y
}

func (s *sheet) drawHop(from, to scene.Point) {
	const headLength, headAngle = 9, 0.45
	direction := math.Atan2(to.Y-from.Y, to.X-from.X)
	head := []scene.Point{to}
	for _, angle := range []float64{direction - headAngle, direction + headAngle} {
		head = append(head, scene.Point{X: to.X - headLength*math.Cos(angle), Y: to.Y - headLength*math.Sin(angle)})
	}
	s.Line(from.X, from.Y, to.X, to.Y, picture.Paint{Stroke: picture.Ink})
	s.Lines(picture.Paint{Fill: picture.Ink}, head)
}
