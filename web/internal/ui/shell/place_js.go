package shell

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/console"
	"github.com/etcdscope/etcdscope/web/wire"
)

// followPlace lets the browser's history and the console follow the run or the lesson that a reply is about.
func (s *Shell) followPlace(r *wire.Reply) {
	f := s.env.Frame
	opensAnother := func(a wire.Action) bool { return a.Kind == wire.Open || a.Kind == wire.Learn }
	superseded := s.keeper.Arriving() && (s.course.Busy() || slices.ContainsFunc(s.loop.queue, opensAnother))
	if superseded || r.Kept == nil && (r.Frame == nil || f.Playback.Opening) {
		return
	}

	isNew := r.Kept != nil && r.Kept.New
	if moved := s.keeper.Follow(r.Kept, s.course.Place(f)); !moved && !isNew {
		return
	}
	s.setTerminal(f)
	switch {
	case f.Lesson.ID == "":
		s.console.Attach(console.Session{Lifetime: ui.Tab, Key: "console", Run: s.keeper.RunID()}, true)
	case f.Lesson.View != "": // A directed lesson shows its own commands.
		s.console.Attach(console.Session{}, false)
	default:
		s.console.Dock(f.Lesson.OnCall) // Tables are fitted to the width that it has then.
		s.console.Attach(console.Session{Lifetime: ui.Browser, Key: "console." + f.Lesson.ID,
			Run: strconv.FormatUint(f.Run.Seed, 10)}, s.course.Resumed())
	}
}

// openLessons shows the open lesson, or else goes to the list.
func (s *Shell) openLessons() {
	if s.env.Frame.Card == nil {
		s.env.Visit("lessons/")
		return
	}
	if s.env.IsNarrow() { // There is no room for both.
		s.sidebar.CloseAll()
	}
	s.course.Drawer.Open()
}

// closeLesson returns to the user's own run. Someone who had none keeps the lesson's cluster.
func (s *Shell) closeLesson() {
	if s.env.Frame.Card != nil && s.keeper.ReturnToOwnRun() {
		s.env.FocusStage()
	} else {
		s.course.Drawer.Close()
	}
}
