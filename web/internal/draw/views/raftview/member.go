package raftview

import (
	"math"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// roomyRadius is the smallest at which a member holds its name, its role and its term.
const roomyRadius = 32.0

func memberPaint(member *wire.Member) (paint picture.Paint, ink picture.Color) {
	paint = picture.Paint{Fill: picture.Panel, Stroke: picture.Leader, Width: 2}
	switch member.Role {
	case wire.RoleLeader:
		paint.Fill = picture.Leader
		return paint, picture.OnLeader
	case wire.RoleDown, wire.RolePaused:
		return picture.Paint{Fill: picture.Soft, Stroke: picture.Edge, Dashed: true}, picture.Muted
	case wire.RoleCandidate, wire.RolePreCandidate:
		paint = picture.Paint{Fill: picture.DataSoft, Stroke: picture.Data, Width: 2.5}
	case wire.RoleLearner:
		paint.Dashed = true
	default:
	}
	return paint, picture.Ink
}

func roleOf(member *wire.Member) string {
	switch {
	case member.Standing == wire.Removed:
		return tr.T("removed")
	case member.Role == wire.RolePreCandidate:
		return tr.T("pre-vote")
	}
	return readings.Role(member)
}

// isElecting reports whether a vote belongs to an election that is still open or has just been lost.
func (m *Model) isElecting(voter *Row) bool {
	return slices.ContainsFunc(m.Rows, func(r Row) bool {
		return r.Name == voter.Vote && r.Term == voter.Term && (r.Ballots != nil || r.Unelected || r.Name == m.Leader)
	})
}

func (m *Model) drawMember(c *picture.Canvas, member *wire.Member, row *Row) {
	at, _ := c.Network.Member(member.Name)
	radius := c.Network.R
	paint, ink := memberPaint(member)
	begin(c, scene.Shape{ID: member.Name, Layer: scene.LayerMembers, Class: "member " + member.Role.String() + " glide",
		At: at})
	c.Circle(at.X, at.Y, radius, paint)
	timer := radius + timerGap
	if row.Ballots != nil {
		timer += ballotSize(radius)
	}
	drawTimer(c, member, timer)
	hasRole := writeInside(c, at, member, row.Term, ink)

	// Votes and tags face away from the center, where the messages are.
	outward := 1.0
	if at.Y < c.Network.Centre.Y {
		outward = -1
	}
	if hasRole {
		drawBallots(c, at, outward, row.Ballots)
	} else {
		drawBallots(c, at, -outward, row.Ballots)
	}
	switch {
	case !hasRole && member.Role != wire.RoleFollower:
		drawTag(c, at, outward, roleOf(member), picture.Ink)
	case member.Believes:
		drawTag(c, at, outward, tr.T("old leader"), picture.Slow)
	case row.Unelected:
		drawTag(c, at, outward, tr.T("not elected"), picture.Slow)
	case member.Up && member.Leader == "" && row.Ballots == nil && m.isElecting(row):
		drawTag(c, at, outward, tr.T("voted %s", row.Vote), picture.DataInk)
	}
}

// writeInside writes a member's name and term, and reports whether its role fits between them.
func writeInside(c *picture.Canvas, at scene.Point, member *wire.Member, term uint64, ink picture.Color) bool {
	radius := c.Network.R
	small := picture.Body.Sized(min(max(math.Round(radius*0.35), 12), 16)).In(ink).Centered()
	name := small.Sized(max(math.Round(radius*0.46), 13)).Heavy()
	role := roleOf(member)
	hasRole := radius >= roomyRadius && small.Width(role) <= 2*radius-3

	offset, chord := small.Size*0.62, 1.7*radius
	if hasRole {
		offset, chord = 1.25*small.Size, 1.5*radius
	}
	c.Write(at.X, at.Y-offset-1, member.Name, name)
	if hasRole {
		style := small
		if !member.Up || member.Paused {
			style = small.In(picture.Bad)
		}
		c.Write(at.X, at.Y+1, role, style)
	}
	c.WriteFirst(at.X, at.Y+offset+1, chord, small.Heavy(), tr.T("term %d", term), "t"+decimal(term))
	return hasRole
}

func decimal(n uint64) string { return strconv.FormatUint(n, 10) }

// drawTimer draws how much of the election timeout has passed. static/motion.js finds the arc by its data attribute.
func drawTimer(c *picture.Canvas, member *wire.Member, radius float64) {
	ink, percent := picture.Color("none"), 0.0
	if hasElectionTimer(member) {
		ink, percent = picture.Edge, 100*float64(member.Timer.Elapsed)/float64(member.Timer.Timeout)
	}
	shape := &c.Shapes[len(c.Shapes)-1]
	c.Circle(shape.At.X, shape.At.Y, radius, picture.Paint{Stroke: ink, Width: 3.5})
	arc := &shape.Body[len(shape.Body)-1]
	arc.Attrs = append(arc.Attrs, scene.Attr{Name: "data-timer", Value: member.Name},
		scene.Attr{Name: "pathLength", Value: "100"}, scene.Attr{Name: "transform", Value: "rotate(-90)"},
		scene.Attr{Name: "stroke-dasharray", Value: scene.Fixed(percent, 1) + " 200"})
}

func hasElectionTimer(member *wire.Member) bool {
	return member.Timer.Timeout > 0 && member.Leader != member.Name && member.Role != wire.RoleLearner
}

func ballotSize(radius float64) float64 { return min(max(radius/5.2, 4.5), 8) }

// drawBallots draws a dot for each voter along a candidate's rim.
func drawBallots(c *picture.Canvas, center scene.Point, outward float64, ballots []Ballot) {
	size := ballotSize(c.Network.R)
	rim := c.Network.R + 3
	for i, ballot := range ballots {
		sin, cos := math.Sincos((float64(i) - float64(len(ballots)-1)/2) * (2*size + 2) / rim)
		at := scene.Point{X: center.X + sin*rim, Y: center.Y + outward*cos*rim}
		if ballot.Answer == Open {
			c.Circle(at.X, at.Y, size-0.5, picture.Paint{Fill: picture.Panel, Stroke: picture.Edge})
			continue
		}
		c.Circle(at.X, at.Y, size, picture.Paint{Fill: markColors[ballot.Answer]})
		drawMark(c, at, size/2, ballot.Answer, picture.Panel)
	}
}

// drawTag writes above or below a member, without reaching into the tag of one beside it.
func drawTag(c *picture.Canvas, at scene.Point, outward float64, label string, ink picture.Color) {
	style := picture.Small.In(ink).Heavy().Centered()
	for _, other := range c.Network.Members {
		if other.At != at && math.Abs(other.At.Y-at.Y) < tagHeight {
			label = style.Fit(label, math.Abs(other.At.X-at.X))
		}
	}
	at.Y += outward * (c.Network.R + timerGap)
	width := style.Width(label) + 10
	at.X = min(max(at.X, width/2), c.Size.W-width/2)
	c.Box(scene.Rect{X: at.X - width/2, Y: at.Y - tagHeight/2, W: width, H: tagHeight}, tagHeight/2,
		picture.Paint{Fill: picture.Panel, Stroke: ink, Width: 1})
	c.Write(at.X, at.Y, label, style)
}
