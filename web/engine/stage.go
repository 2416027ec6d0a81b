package engine

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/views/viewdef"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// stage is the view that is shown, and the state of those that have been shown in this run.
type stage struct {
	view     *viewdef.View
	models   map[string]viewdef.Model
	signals  []string // views that a command has concerned since they were last shown
	noTables bool     // the page shows neither a detail table nor the events
}

func (s *stage) model() viewdef.Model {
	if s.models[s.view.ID] == nil {
		s.models[s.view.ID] = s.view.New()
	}
	return s.models[s.view.ID]
}

// reset forgets everything about the previous run.
func (s *stage) reset() { s.models, s.signals = map[string]viewdef.Model{}, nil }

func (s *stage) adjust(a wire.Action) {
	if m, ok := s.model().(viewdef.Adjustable); ok {
		m.Adjust(action.Adjust{Setting: a.Setting, Number: a.N, Text: clip(a.Text)})
	}
}

// signal marks the other views that show the effect of a command.
func (s *stage) signal(c script.Command) {
	for i := range registry.All {
		if v := &registry.All[i]; v != s.view && v.Concerns != nil && v.Concerns(c) && !slices.Contains(s.signals, v.ID) {
			s.signals = append(s.signals, v.ID)
		}
	}
}

// show shows a view or a detail table. A table brings its view along; one that belongs to no view leaves the view as
// it is.
func (e *Engine) show(id string) {
	e.lens.Panel = id
	if v := registry.Find(id); v != nil {
		e.stage.view = v
		e.stage.signals = slices.DeleteFunc(slices.Clone(e.stage.signals), func(id string) bool { return id == v.ID })
	}
}

// shows reports whether there is a view or a detail table with an ID.
func (e *Engine) shows(id string) bool {
	return registry.Find(id) != nil || slices.ContainsFunc(e.panels, func(p view.Panel) bool { return p.ID == id })
}

// shown is the ID that makes a link show the same again.
func (e *Engine) shown() string {
	if e.stage.noTables {
		return e.stage.view.ID
	}
	return e.lens.Panel
}

// panel is the detail table that was asked for, or else the one that belongs to the view.
func (e *Engine) panel() *view.Panel {
	for _, id := range append([]string{e.lens.Panel}, e.stage.view.Tables...) {
		if i := slices.IndexFunc(e.panels, func(p view.Panel) bool { return p.ID == id }); i >= 0 {
			return &e.panels[i]
		}
	}
	return &e.panels[0]
}

// project adds the view, the detail table and the events to a frame. While the run plays, whatever is costly or changes
// too fast to read is left out of most frames.
func (e *Engine) project(f *wire.Frame) {
	s, p := &e.stage, e.panel()
	f.View, f.Signals, f.Panel = s.view.ID, s.signals, p.ID
	fast := e.lens.Pace.Rate >= view.Readable
	if !e.lens.Still {
		e.made.panel = e.now()
	}
	lens := e.lens
	if t := e.learns.directed(); t != nil {
		lens.Around = t.Since
	}
	if e.play.work.kind != noWork {
		lens.Pace.Rate = math.MaxInt64
	}
	if !lens.Still || lens.Pace.Rate < view.Readable && !s.view.Costly || e.made.view != s.view {
		m := s.model()
		m.Project(e.run, lens)
		data, err := wire.Encode(m)
		if err != nil {
			panic(err) // a test encodes every view's model
		}
		f.Model, e.made.view = &wire.Content{Data: data}, s.view
	}
	if !s.noTables && (!fast || !e.lens.Still) {
		f.Content, f.Events = p.Project(e.run, e.lens), e.events.Read(e.run, e.lens.Course, fast)
	}
}
