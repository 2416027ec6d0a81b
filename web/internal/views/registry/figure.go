package registry

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/internal/base/msg"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/views/viewdef"
	"github.com/etcdscope/etcdscope/web/pace"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Configured returns a new model of a view, with the options of a figure.
func Configured(v *viewdef.View, options []string) (viewdef.Model, error) {
	model := v.New()
	for _, option := range options {
		if m, ok := model.(viewdef.Configurable); !ok || !m.Configure(option) {
			return nil, msg.Errorf("The %s view has no option %q.", v.ID, option)
		}
	}
	return model, nil
}

// ReplayTime returns how long a replay may take in a view.
func ReplayTime(v *viewdef.View, options []string) time.Duration {
	switch {
	case v.Pace == viewdef.Brisk:
		return pace.BriskReplay
	case v.ID == "sequence" || v.ID == "cluster" && !slices.Contains(options, "log"):
		return pace.LongReplay
	}
	return pace.ShortReplay
}

// DrawFigure lays out a model as a figure of a width in CSS pixels.
func DrawFigure(m viewdef.Model, f *wire.Frame, width float64, previous *picture.Picture,
	how picture.Figure) *picture.Canvas {
	if !f.Playback.Playing { // A heartbeat that happens to be on its way would look like the subject.
		still := *f
		still.Caption.About = nil
		still.Messages = slices.DeleteFunc(slices.Clone(f.Messages), func(m wire.Message) bool {
			return m.Class == wire.ClassBeat
		})
		f = &still
	}
	c := picture.NewFigure(f, width, previous, how)
	m.Draw(c)
	for i, s := range c.Shapes { // The Heal button on a partition's line is a control that nobody asked for.
		c.Shapes[i].Body = slices.DeleteFunc(s.Body, func(e scene.El) bool {
			return slices.Contains(e.Attrs, scene.Attr{Name: "class", Value: "heal"})
		})
	}
	c.Shapes = slices.DeleteFunc(c.Shapes, func(s scene.Shape) bool { return len(s.Body) == 0 })
	return c
}

// drawStep draws the view of a lesson's step: as a figure that is scaled to fill a size, with its subject highlighted.
func drawStep(m viewdef.Model, f *wire.Frame, size scene.Size, previous *picture.Picture) *picture.Picture {
	const wide, leastScale, mostScale = 620, 0.7, 1.45
	how := picture.Figure{Options: strings.Fields(f.Lesson.View)[1:], Since: f.Lesson.Since}
	scale := min(max(size.W/wide, 1), mostScale)
	if previous != nil && f.Playback.Playing {
		scale = min(scale, previous.Scale) // so that it does not flicker between two
	}
	c := DrawFigure(m, f, size.W/scale, previous, how)
	for c.Size.H*scale > size.H && scale > leastScale {
		scale = max(scale-0.05, leastScale)
		c = DrawFigure(m, f, size.W/scale, nil, how)
	}
	c.Scale, c.Size.H = scale, max(c.Size.H, size.H/scale)
	c.Handle, c.Scroll, c.Controls, c.More = nil, nil, nil, nil
	for i := range c.Shapes {
		if c.Shapes[i].ID == f.Lesson.Point {
			c.Shapes[i].Class += " pointed"
		}
	}
	return &c.Picture
}
