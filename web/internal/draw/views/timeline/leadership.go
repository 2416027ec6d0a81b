package timeline

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// arrow is a message that ends the term of a working leader: its own handover, or a reply with a higher term.
type arrow struct {
	at       sim.Time
	from, to sim.Host
	handover bool
}

func (r *recording) noteLeadership(x *journal.Record) {
	if x.Kind == journal.AtMember && x.Member.Kind == etcd.RaftEvent && x.Member.Raft.Kind == raft.Truncated &&
		x.At >= r.origin && r.discard.by == 0 {
		r.discard = mark{x.At, x.Where}
	}
	if x.Kind != journal.Sent || x.At < r.origin || x.Packet.Raft() == nil {
		return
	}
	p, m, leader := x.Packet, x.Packet.Raft(), r.world.Leader()
	deposes := m.Type == raft.MsgAppResp && leader != nil && m.To == leader.ID() && m.Term > leader.Node().Term()
	if (deposes || m.Type == raft.MsgTimeoutNow) && inspect.Linked(r.world, p.From, p.To) && len(r.arrows) < spansMost {
		r.arrows = append(r.arrows, arrow{x.At, p.From, p.To, !deposes})
	}
}

// actedOn reports whether an arrow has had its effect on the receiver, who may never get the message.
func (l *lane) actedOn(a arrow) bool {
	return slices.ContainsFunc(l.spans, func(x span) bool {
		return a.at <= x.from && x.from < a.at+sim.Second &&
			(a.handover && x.phase == leading || !a.handover && x.phase == leaderless)
	})
}

// drawLeadership draws the arrows, or else the first discarded write.
func (s *sheet) drawLeadership(legend *picture.Legend) {
	laneOf := func(host sim.Host) int {
		return slices.IndexFunc(s.lanes, func(l lane) bool { return l.kind == roleLane && l.host == host })
	}
	explained := false
	s.Begin("arrows")
	for _, a := range s.arrows {
		from, to := laneOf(a.from), laneOf(a.to)
		if a.at > s.now || from < 0 || to < 0 || !s.lanes[to].actedOn(a) {
			continue
		}
		color, words := picture.Bad, tr.T("%s's higher term deposes %s", a.from, a.to)
		if a.handover {
			color, words = picture.Good, tr.T("%s hands leadership to %s", a.from, a.to)
		}
		half := math.Copysign(8, float64(to-from)) // of a line of text, which the arrow keeps clear of
		s.drawArrow(s.x(a.at), s.bands[from].Y+bandHeight/2+half, s.bands[to].Y+bandHeight/2-half, color)
		if !explained {
			x, y := s.explain(legend, words, color)
			s.drawArrow(x, y-half, y+half, color)
			explained = true
		}
	}
	if lane := laneOf(s.discard.by); lane >= 0 && s.discard.at <= s.now && len(s.cards) > 0 && !explained {
		s.Cross(s.x(s.discard.at), s.bands[lane].Y)
		s.Cross(s.explain(legend, tr.T("%s discards its uncommitted write", s.discard.by), picture.Bad))
	}
}

func (s *sheet) drawArrow(x, from, to float64, color picture.Color) {
	base := to - math.Copysign(10, to-from)
	s.Lines(picture.Paint{Fill: color, Stroke: picture.Panel, Width: 1}, []scene.Point{{X: x - 2, Y: from},
		{X: x - 2, Y: base}, {X: x - 7, Y: base}, {X: x, Y: to}, {X: x + 7, Y: base}, {X: x + 2, Y: base},
		{X: x + 2, Y: from}})
}
