package kubernetes

import (
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Configure implements viewdef.Configurable. A figure shows the whole path, or lists the steps of the latest command.
// An option such as 4s puts their writes on a time axis of that length, and brief leaves out the log and the stages.
func (m *Model) Configure(option string) bool {
	length, timed := inspect.Duration(option)
	if timed {
		m.axis = length
	}
	return timed || option == "steps" || option == "brief"
}

// drawTrace lists the steps of the latest command, and returns where they end.
func (m *Model) drawTrace(c *picture.Canvas, box scene.Rect) float64 {
	t := &m.Trace
	if len(t.Steps) == 0 {
		return c.Heading(box, tr.T("One command, step by step"),
			tr.T("Deploy something to follow the request to etcd and back.")).Y
	}
	if m.axis > 0 {
		return m.drawWaterfall(c)
	}
	code := picture.Code.Sized(12).In(picture.DataInk)
	y := c.Paragraph(box.X, box.Y-8, box.W, code.Fit(t.Command, 1.7*box.W), code) + 12
	gap := min(max((box.H-60)/8-36, 8), 22)
	for i := range t.Steps {
		s, color := &t.Steps[i], picture.Data
		switch {
		case s.Failed:
			color = picture.Bad
		case s.Kind >= Notified:
			color = picture.Watch
		}
		top, sentence := y, t.sentence(s)
		c.BeginAt("step "+text.Decimal(int64(i)), box.X, top)
		c.Circle(box.X+11, top+10, 11, picture.Paint{Fill: color})
		c.Write(box.X+11, top+10, text.Decimal(int64(i+1)), picture.Strong.Sized(12).In(picture.Panel).Centered())
		if s.At > 0 {
			c.WriteIn(box.X+box.W, top+10, 58, "+"+tr.Span(s.At), picture.Small.Right())
		}
		y = c.Paragraph(box.X+32, top+1, box.W-32-60, sentence, picture.Body)
		if s.Kind == Stored || s.Failed {
			y = c.Paragraph(box.X+32, y, box.W-32, s.Detail, code)
		}
		y = max(y, top+22)
		c.Clickable("step "+text.Decimal(int64(i)), scene.Rect{X: box.X - 4, Y: top - 3, W: box.W + 8, H: y - top + 6},
			sentence,
			action.Explain{Selection: wire.Selection{Of: wire.SelectRecord, Number: int64(s.Record)}})
		y += gap
	}
	return y - gap
}
