package cluster

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// annotate rewords the members' notes for a lesson, which has no caption to say why they behave as they do.
func (m *Model) annotate(c *picture.Canvas) {
	f := *c.Frame
	f.Members, f.Clients, c.Frame = slices.Clone(f.Members), slices.Clone(f.Clients), &f
	f.Servers = slices.Clone(f.Servers)
	for i := range f.Servers {
		if s := &f.Servers[i]; s.Up && s.Note.Tone != wire.Bad {
			s.Note = wire.Note{Text: tr.T("watch cache"), Brief: tr.T("watch cache")}
		}
	}
	for i := range f.Clients {
		if x := &f.Clients[i]; len(f.Servers) > 0 && x.Activity == tr.T("idle") { // It has not used its etcd endpoint.
			x.Endpoint = f.Servers[0].Name
		}
	}
	if c.Has("clock") && !c.Fits() { // An election needs no clients.
		f.Clients = slices.DeleteFunc(f.Clients, func(x wire.Client) bool { return x.Activity == tr.T("idle") })
	}

	inDocument := !c.Fits()
	leader := inspect.Leader(&f)
	for i := range f.Members {
		switch x := &f.Members[i]; {
		case !x.Up && m.Rows[i].Doomed > 0: // "Kept" would contradict the entry that is marked as lost.
			x.Note.Brief = tr.N(int(x.Last), "%d entry on disk", "%d entries on disk", x.Last)
		case !x.Up && c.Has("clock") && inDocument:
			x.Note = wire.Note{}
		case !x.Up:
		case x.Believes:
			x.Note.Brief = tr.T("thinks it leads")
		case x.Paused:
		case m.Rows[i].Starting && len(f.Groups) > 0:
			x.Note = wire.Note{Brief: tr.T("startup needs quorum"), Tone: wire.Bad}
		case x.Role == wire.RolePreCandidate && len(f.Groups) > 0:
			x.Note.Brief = tr.T("has no leader")
		case c.Has("votes") && x.Vote == x.Name:
			x.Note.Brief = tr.T("voted for itself")
		case c.Has("votes") && x.Vote != "":
			x.Note.Brief = tr.T("voted for %s", x.Vote)
		case x.Role == wire.RoleLeader && inDocument && m.firstTimeout == x.Name:
			x.Note.Brief = tr.T("timed out first")
		case x.Role == wire.RoleLeader && inDocument && slices.ContainsFunc(f.Timeline.Spans, func(s wire.Span) bool {
			return s.Leader != "" && s.Term < x.Term && s.To >= max(c.Figure.Since, f.Playback.Now-int64(recently))
		}):
			x.Note.Brief = tr.T("newly elected")
		case !c.Has("clock") || x.Role != wire.RoleFollower:
		case (leader == nil || inDocument && m.firstTimeout != leader.Name) && x.Timer.Timeout > 0:
			left := tr.Span(max(x.Timer.Timeout-x.Timer.Elapsed, 0))
			x.Note.Brief = tr.T("times out in %s", left)
			if c.IsNarrow() {
				x.Note.Brief = tr.T("timer: %s", left)
			}
		case leader != nil && x.Vote == leader.Name && x.Term == leader.Term:
			x.Note.Brief = tr.T("voted for %s", x.Vote)
		}
	}
}

// abbreviate leaves out the election timers, the size of a stopped member's log, and the details on clients' cards.
// Hashes move from the card to their members.
func (m *Model) abbreviate(c *picture.Canvas) {
	f := *c.Frame
	f.Members, f.Clients, c.Frame = slices.Clone(f.Members), slices.Clone(f.Clients), &f
	for i := range f.Members {
		f.Members[i].Timer.Timeout = 0
		if !f.Members[i].Up {
			f.Members[i].Note = wire.Note{}
		} else if hash := m.hashes[f.Members[i].Name]; hash != "" {
			f.Members[i].Note = wire.Note{Text: hash, Brief: hash}
			if m.Rows[i].Holding.Wrong {
				f.Members[i].Note.Tone = wire.Bad
			}
		}
	}
	for i := range f.Clients {
		x := &f.Clients[i]
		if c.IsNarrow() {
			x.Activity = strings.TrimSuffix(x.Activity, tr.T("%s, serializable", ""))
		}
		if result, _, found := strings.Cut(x.Note, ", "+tr.T("revision")); found {
			x.Note = result
			if strings.HasPrefix(x.Activity, "get ") {
				x.Note = "→ " + result
			}
		} else if x.Activity == "hashkv" && len(m.hashes) > 1 {
			x.Note = tr.T("%d hashes", len(m.hashes))
		} else if strings.HasSuffix(x.Note, "context deadline exceeded") {
			x.Note = tr.T("timed out")
		}
	}
}

// unlabelReplication draws appends and acks as plain arrows. On short links their labels would stray onto other lines,
// and the log below already says what they carry.
func unlabelReplication(c *picture.Canvas) {
	f := *c.Frame
	f.Messages, c.Frame = slices.Clone(f.Messages), &f
	for i := range f.Messages {
		if x := &f.Messages[i]; x.Part != wire.TooBrief && (x.Class == wire.ClassAppend || x.Class == wire.ClassAck) {
			x.Part = wire.Unrelated
		}
	}
}

// drawMajority says whether the members that are up are enough. A partition has labels of its own.
func (m *Model) drawMajority(c *picture.Canvas, x, y float64) {
	up := len(m.Running)
	if up == m.Voters || len(c.Frame.Groups) > 0 {
		return
	}
	label, color := tr.T("%d of %d are up: a majority", up, m.Voters), picture.Good
	if up < inspect.Quorum(m.Voters) {
		label, color = tr.T("%d of %d: no quorum", up, m.Voters), picture.Bad
	}
	c.Begin("majority")
	c.Write(x, y, label, picture.Strong.In(color).Centered())
}
