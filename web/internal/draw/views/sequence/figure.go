package sequence

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// figureMost is the height at which a figure's diagram is cut off.
const figureMost = 560

// connecting is how long a client may take to send a request, in µs.
const connecting = 10_000

// drawFigure draws what has happened since the figure's last commands began.
func (m *Model) drawFigure(c *picture.Canvas) {
	d, since := &m.Diagram, c.Figure.Since
	d.Arrows = slices.DeleteFunc(d.Arrows, func(a wire.Arrow) bool { return a.Sent < since })
	d.Signs = slices.DeleteFunc(d.Signs, func(s wire.Sign) bool {
		return s.At < since || s.Where == "you" && slices.ContainsFunc(d.Arrows, func(a wire.Arrow) bool {
			return a.From[0] == 'c' && a.Sent >= s.At && a.Sent < s.At+connecting // The arrow names the request.
		})
	})
	s := &sheet{Canvas: c, Diagram: d, live: c.Frame.Playback.Playing}
	sent, answered, single := singleRequest(d.Arrows)
	zoom := 0.0
	if single {
		s.zero, since, zoom = sent, sent, 1
	}
	s.placeLanes(c.Area)
	s.rows = rowsOf(append(s.instants(), instant{at: since}), d.Hop, zoom)
	s.window(c.Area.Y+namesHeight, min(max(s.rows.height, 60), figureMost), 0)
	if single {
		s.drawLatency(answered)
	}
	s.draw()
	c.Reach(s.bottom)
	c.Text = s.text()
	if slices.ContainsFunc(d.Signs, func(s wire.Sign) bool { return s.Until > 0 }) {
		c.Hint(tr.T("Time runs down. Arrows are messages and boxes are disk writes. Appends carry log entries."))
	} else {
		c.Hint(tr.T("Time runs down, and arrows are messages."))
	}
}

// singleRequest returns when a client's request left and its reply arrived, if the arrows are about nothing else.
func singleRequest(arrows []wire.Arrow) (sent, answered int64, ok bool) {
	own := slices.DeleteFunc(slices.Clone(arrows), func(a wire.Arrow) bool { return a.From[0] != 'c' && a.To[0] != 'c' })
	if len(own) != 2 || own[0].Sent != arrows[0].Sent || own[1].To != own[0].From || own[1].Fate != wire.Underway {
		return 0, 0, false
	}
	return own[0].Sent, own[1].Due, true
}

// drawLatency marks how long the client waited.
func (s *sheet) drawLatency(answered int64) {
	y, took, style := s.y(answered), s.clock(answered), picture.Strong.Sized(12).In(picture.OnData)
	if box, free := s.reserve(s.box.X, y, style.Width(took)+12); free {
		s.BeginAt("latency", 0, y)
		s.Box(scene.Rect{X: box.X, Y: y - 10, W: box.W, H: 20}, 5, picture.Paint{Fill: picture.Data})
		s.Write(box.X+6, y, took, style)
	}
}
