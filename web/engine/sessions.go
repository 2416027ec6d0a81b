package engine

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Sessions are the engines of the pages that share a worker, by the numbers that their ticks name. Each has a run of
// its own; the memory that there is they share.
type Sessions struct {
	panels []view.Panel
	spare  *Engine // made before the first page asks, which has its picture sooner
	open   map[int]*Engine
	notes  map[int]*view.Notices // of the sessions whose documents want to know what happens
	last   *Engine               // that was asked for

	planner planner // one plan at a time, whichever page asks
}

// NewSessions returns an engine for the first session, and none for others yet.
func NewSessions(panels []view.Panel) *Sessions {
	return &Sessions{panels: panels, spare: New(panels), open: map[int]*Engine{}, notes: map[int]*view.Notices{}}
}

// Of returns the engine of a session. It is made when the session's first tick comes.
func (s *Sessions) Of(session int) *Engine {
	e := s.open[session]
	if e == nil {
		if e, s.spare = s.spare, nil; e == nil {
			e = New(s.panels)
		}
		s.open[session] = e
	}
	s.last = e
	return e
}

// Tick lets the engine of a session answer.
func (s *Sessions) Tick(session int, t wire.Tick) (wire.Reply, wire.Motion) {
	e := s.Of(session)
	if t.Notices && s.notes[session] == nil {
		s.notes[session] = &view.Notices{}
	}
	plans := t.Actions
	t.Actions = slices.DeleteFunc(slices.Clone(plans), func(a wire.Action) bool { return a.Kind == wire.Plan })
	r, m := e.Tick(t)
	defer e.useLanguage()()
	r.Planned = s.planner.planned(plans)
	if t.Notices {
		r.Notices = append(s.notes[session].Read(e.run, e.lens.Lesson, e.lens.Course), e.play.LinkNotices()...)
	}
	return r, m
}

// Close forgets a session with its run. A tick of the same number begins anew.
func (s *Sessions) Close(session int) {
	if s.last == s.open[session] {
		s.last = nil
	}
	delete(s.open, session)
	delete(s.notes, session)
}

// Rest uses a moment in which no page asks for anything: see Engine.Rest. One engine is enough, the garbage is
// everybody's.
func (s *Sessions) Rest() {
	if s.last != nil {
		s.last.Rest()
	}
}
