package timeline

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// check is the time that a member spent on a linearizable read's ReadIndex request.
type check struct {
	by       sim.Host
	from, to sim.Time
	leads    bool
	failed   bool // because the leader changed
}

// noteCheck follows the first check of each read.
func (r *recording) noteCheck(x *journal.Record) {
	for i := range r.requests {
		q := &r.requests[i]
		if call, is := q.Request.Call.(api.Range); !is || call.Serializable || q.Return < x.At || q.check.to != 0 {
			continue
		}
		switch {
		case x.Kind == journal.AtMember && x.Where == q.check.by:
			if x.Member.Kind == etcd.ReadStarted && q.check.from == 0 {
				q.check.from, q.check.leads = x.At, r.world.Members()[x.Where.Number()-1].Leads()
			} else if x.Member.Kind == etcd.ReadConfirmed && q.check.from != 0 {
				q.check.to = x.At
			}
		case x.Kind != journal.Sent:
		case x.Packet.Request() != nil && x.Packet.Request().ID == q.Request.ID:
			q.check = check{by: x.Packet.To}
		default:
			if p := x.Packet.Response(); p != nil && p.ID == q.Request.ID && p.Err == api.ErrLeaderChanged {
				q.check.to, q.check.failed = x.At, true
			}
		}
	}
}

// drawCheck marks the first check that took noticeably long, below its member's lane.
func (s *sheet) drawCheck(legend *picture.Legend) {
	for _, k := range s.cards {
		c := k.check
		c.to = cmp.Or(c.to, min(k.Return, s.world.Now())) // It may never be answered.
		i := slices.IndexFunc(s.lanes, func(l lane) bool { return l.kind <= copyLane && l.host == c.by })
		begun := c.from != 0 && c.from <= s.now
		if i < 0 || !begun || c.to-c.from < noticeable {
			continue
		}

		s.Begin("check")
		below, paint := s.bands[i].Y+bandHeight+2, picture.Paint{Stroke: picture.Ink, Width: 3, Round: true}
		s.Line(s.x(c.from), below, s.x(c.to), below, paint)
		words := tr.T("%s waits for the leader to confirm the read", c.by)
		if c.leads {
			words = tr.T("%s waits for a quorum to confirm the read", c.by)
		}
		x, y := s.explain(legend, words, picture.Ink)
		s.Line(x-6, y, x+6, y, paint)
		if c.failed && c.to <= s.now {
			s.Cross(s.x(c.to), below)
			s.Cross(s.explain(legend, tr.T("%s answers “%s”; the client retries", c.by, "leader changed"), picture.Bad))
		}
		return
	}
}
