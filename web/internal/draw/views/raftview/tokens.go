package raftview

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/raftcard"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// drawMessages draws the Raft messages in flight. They can take the focus only while they are not moving.
func (m *Model) drawMessages(c *picture.Canvas) {
	c.SelectMessage = &action.Adjust{Setting: selectMessage}
	size := min(max(c.Network.R/4, 7.5), 11)
	reach := size + 6
	for _, i := range heldLast(c.Frame.Messages) {
		sent := &c.Frame.Messages[i]
		way, ok := laneOf(c.Network, sent.From, sent.To)
		known := slices.IndexFunc(m.Tokens, func(t Token) bool { return t.ID == sent.ID })
		isSubject := m.Message != nil && m.Message.ID == sent.ID
		if !ok || sent.Part == wire.TooBrief || known < 0 && sent.Fate != wire.Lost {
			continue
		}
		if sent.Fate == wire.Lost && !isSubject && !m.showsLoss(c.Frame, sent) {
			continue
		}

		// Messages keep to the right, so that a request and a reply can pass each other.
		right, inset := size*(0.7+1.5*float64(abreast(c.Frame.Messages[:i], sent))), min(size+timerGap, way.length/3)
		if passesHeld(c.Frame.Messages, sent) {
			right += size + reach
		}
		path := &scene.Path{A: way.at(inset, right), C: way.at(way.length/2, right), B: way.at(way.length-inset, right)}
		at, id := path.Along(progress(sent, c.Frame.Playback.Now)), scene.MessageID(sent.ID)
		title := sent.Text
		doomed := sent.Fate == wire.Underway && isCut(c.Frame, sent)
		if doomed {
			title += " " + tr.T("Messages from %s to %s are blocked.", sent.From, sent.To)
		}
		begin(c, scene.Shape{ID: id, Layer: scene.LayerMessages, Class: "msg " + sent.Class.String(), At: at, Path: path,
			Title: title, Message: sent.ID})

		halo := picture.Paint{Fill: "transparent"}
		if isSubject {
			halo = picture.Paint{Fill: picture.DataSoft, Stroke: picture.Data}
		}
		c.Circle(at.X, at.Y, reach, halo)
		if sent.Fate == wire.Lost {
			drawMark(c, at, size/2, Failed, picture.Bad)
			continue
		}
		token{kind: m.Tokens[known].Type, rejects: sent.Negative, held: sent.Fate == wire.Held, heading: way.unit}.
			draw(c, at, size)
		if doomed {
			drawMark(c, at, reach, Failed, picture.Bad)
		}

		if !c.Frame.Playback.Playing || sent.Fate == wire.Held {
			c.Spots = append(c.Spots, picture.Spot{ID: id, Round: true, Label: sent.Text, Box: square(at, reach),
				Action: action.Adjust{Setting: selectMessage, Number: int64(sent.ID)}})
		}
	}
}

// heldLast returns the order in which to draw messages. A held one stays on top of those that cross its link.
func heldLast(messages []wire.Message) []int {
	var moving, held []int
	for i := range messages {
		if messages[i].Fate == wire.Held {
			held = append(held, i)
		} else {
			moving = append(moving, i)
		}
	}
	return append(moving, held...)
}

// passesHeld reports whether a message has to go around a held one in its lane.
func passesHeld(all []wire.Message, sent *wire.Message) bool {
	return sent.Fate != wire.Held && slices.ContainsFunc(all, func(other wire.Message) bool {
		return other.Fate == wire.Held && other.From == sent.From && other.To == sent.To
	})
}

// showsLoss reports whether a lost message gets a cross. A blocked link needs none, and on top of another message or
// after the story has moved on, the cross would read as a refusal.
func (m *Model) showsLoss(f *wire.Frame, lost *wire.Message) bool {
	sharesLane := func(other wire.Message) bool {
		return other.Fate != wire.Lost && other.From == lost.From && other.To == lost.To
	}
	isPast := lost.Sent <= m.Repaired || m.Message != nil && m.Message.Sent > lost.Sent
	return !isPast && !isBlocked(f, lost) && !slices.ContainsFunc(f.Messages, sharesLane)
}

func isCut(f *wire.Frame, sent *wire.Message) bool {
	return slices.ContainsFunc(f.Links, func(l wire.Link) bool { return l.From == sent.From && l.To == sent.To })
}

func isBlocked(f *wire.Frame, sent *wire.Message) bool {
	return isCut(f, sent) ||
		slices.ContainsFunc(f.Members, func(m wire.Member) bool { return m.Name == sent.To && !m.Up })
}

// abreast counts the earlier messages that would hide one, up to as many as fit beside a link.
func abreast(earlier []wire.Message, sent *wire.Message) (count int) {
	const most = 2
	for i := range earlier {
		other := &earlier[i]
		together := other.Fate == wire.Held || other.Fate == wire.Underway && other.Sent == sent.Sent
		if other.From == sent.From && other.To == sent.To && other.Fate == sent.Fate && together {
			count++
		}
	}
	return min(count, most)
}

func progress(sent *wire.Message, now int64) float64 {
	if sent.Due <= sent.Sent {
		return 0.5
	}
	return min(max(float64(now-sent.Sent)/float64(sent.Due-sent.Sent), 0), 1)
}

func square(center scene.Point, half float64) scene.Rect {
	return scene.Rect{X: center.X - half, Y: center.Y - half, W: 2 * half, H: 2 * half}
}

// token is the symbol of a message. Votes are square and the rest is round. A request is filled, and a reply is hollow
// around its answer. Heartbeats are small and gray, and a snapshot is large.
type token struct {
	kind          raft.MessageType
	rejects, held bool
	heading       scene.Point // zero in the legend
}

func (t token) draw(c *picture.Canvas, at scene.Point, size float64) {
	request, isReply := requestOf[t.kind]
	color, corner, answers := picture.Muted, 2*size, false
	switch cmp.Or(request, t.kind) {
	case raft.MsgApp:
		color, answers = picture.Data, isReply
	case raft.MsgVote, raft.MsgPreVote:
		color = picture.Leader
		answers = isReply
		corner = 3
		size *= 0.9
	case raft.MsgSnap:
		color, size = picture.Disk, 1.3*size
	case raft.MsgHeartbeat:
		color, size = picture.Edge, 0.6*size
	default:
	}
	if answers {
		color = markColors[raftcard.MarkOf(!t.rejects)]
	}
	paint := picture.Paint{Fill: color}
	if isReply {
		paint = picture.Paint{Fill: picture.Panel, Stroke: color, Width: 2}
	}

	if t.heading != (scene.Point{}) {
		c.Lines(picture.Paint{Fill: color}, lane{start: at, unit: t.heading}.arrowhead(2*size, 1.3*size))
	}
	c.Box(square(at, size), corner, paint)
	if answers {
		drawMark(c, at, size*0.45, raftcard.MarkOf(!t.rejects), color)
	}
	if t.held {
		x, y := at.X+size, at.Y-size
		c.Circle(x, y, 7, picture.Paint{Fill: picture.Slow})
		c.Line(x-2, y-3, x-2, y+3, picture.Paint{Stroke: picture.Panel, Width: 2})
		c.Line(x+2, y-3, x+2, y+3, picture.Paint{Stroke: picture.Panel, Width: 2})
	}
}

var markColors = [...]picture.Color{Plain: picture.Ink, Open: picture.Muted, Passed: picture.Good, Failed: picture.Bad,
	NotYet: picture.Ink, Skipped: picture.Slow, Result: picture.Ink}

// drawMark draws a mark as strokes, because the fonts have no such signs.
func drawMark(c *picture.Canvas, at scene.Point, size float64, mark Mark, color picture.Color) {
	p := func(x, y float64) scene.Point { return scene.Point{X: at.X + x*size, Y: at.Y + y*size} }
	pen := picture.Paint{Stroke: color, Width: 2, Round: true}
	switch mark {
	case Passed:
		c.Lines(pen, []scene.Point{p(-1, 0.1), p(-0.3, 0.8), p(1, -0.8)})
	case Failed, NotYet, Skipped:
		c.Lines(pen, []scene.Point{p(-0.8, -0.8), p(0.8, 0.8)}, []scene.Point{p(-0.8, 0.8), p(0.8, -0.8)})
	case Result:
		c.Lines(pen, []scene.Point{p(-1, 0), p(1, 0)}, []scene.Point{p(0.2, -0.8), p(1, 0), p(0.2, 0.8)})
	case Open:
		c.Circle(at.X, at.Y, size*0.9, picture.Paint{Stroke: color})
	case Plain:
	}
}
