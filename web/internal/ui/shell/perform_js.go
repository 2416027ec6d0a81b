package shell

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/ui/banner"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/help"
	"github.com/etcdscope/etcdscope/web/internal/ui/intent"
	"github.com/etcdscope/etcdscope/web/internal/ui/share"
	"github.com/etcdscope/etcdscope/web/internal/ui/sidebar"
	"github.com/etcdscope/etcdscope/web/wire"
)

// perform carries out an action. A nil action does nothing.
func (s *Shell) perform(a action.Action) {
	switch a := a.(type) {
	case nil:
	case action.All:
		for _, each := range a {
			s.perform(each)
		}
	case action.Warn:
		s.say(banner.Error, a.Text)
		if strings.HasPrefix(dom.Location("hash"), "#own=") { // The lesson in the address did not open.
			s.keeper.CancelNewRun()
		}
	default:
		if s.takesClick(a) {
			return
		}
		if a == action.Action(action.Send{Kind: wire.Share}) {
			s.dropUnexplainedSelection()
		}
		if requests, ok := intent.Requests(s.withPace(a), s.env.Frame); ok {
			s.ask(requests...)
			s.sent(a)
		} else if s.shown == nil {
			s.deferred = append(s.deferred, a)
		} else if !s.openMenu(a) {
			s.performLocally(a)
			s.paintHeader(s.env.Frame)
		}
	}
}

// dropUnexplainedSelection forgets a machine that was only clicked for its menu. A link would open its card, and that
// hides the verdict. In views without the network, the selection also chooses what is drawn, so it stays.
func (s *Shell) dropUnexplainedSelection() {
	if s.shown != nil && s.env.Frame.Why != nil && !s.sidebar.ShowsCard() && s.stage.Picture().Network != nil {
		s.perform(action.Explain{})
	}
}

// performDeferred carries out the actions that had to wait for the first frame, if that has come.
func (s *Shell) performDeferred() {
	waiting := s.deferred
	s.deferred = nil
	s.perform(waiting)
}

// sent does what the page has to do along with a request to the engine.
func (s *Shell) sent(a action.Action) {
	if a != action.TogglePlay && a != action.Action(action.Send{Kind: wire.Refresh}) {
		s.menu.Close()
	}
	switch a := a.(type) {
	case action.Run, action.Fault:
		run, _ := a.(action.Run)
		s.welcome = false // The user has found their way.
		s.console.CommandGiven(run.Output)
		s.forms.CommandGiven()
	case action.Explain, action.Visit:
		s.sidebar.Unmute()
	case action.Show:
		if sidebar.Standalone(a.ID) {
			s.sidebar.OpenTable(a.ID)
		} else if view := registry.Find(a.ID); view != nil {
			s.sidebar.ViewChosen(view)
			if s.env.Frame != nil {
				s.paintTabs(view.ID)
			}
		}
	case action.Compare:
		s.compare.Expect(a.Change)
	case action.Send:
		switch a.Kind {
		case wire.Present:
			s.sidebar.CloseAll()
		case wire.InLesson:
			s.course.Drawer.Acted(a)
			if a == action.InLesson(wire.LessonRestart) {
				s.console.Reset()
			}
		case wire.Export:
			s.env.El("dlg-share").Close() // It would hide an error.
		}
	}
}

// performLocally carries out an action that the engine has no part in, or not yet.
func (s *Shell) performLocally(a action.Action) {
	if a != action.Escape {
		s.menu.Close()
	}
	switch a := a.(type) {
	case action.Simple:
		if do := s.simpleActions()[a]; do != nil {
			do()
		}
	case action.Open:
		s.forms.Open(action.Request{Form: a.Form}, a.Key)
	case action.Request:
		s.forms.Open(a, "")
	case action.Pick:
		s.forms.Pick(a)
	case action.Tab:
		if listed := s.tabs.Listed(); int(a) <= len(listed) {
			s.perform(action.Show{ID: listed[a-1].ID})
		}
	case action.ViewKey:
		if pressed := s.stage.Picture().Keyed(a); s.env.Allows == nil || s.env.Allows(pressed) {
			s.perform(pressed)
		}
	case action.Table:
		s.sidebar.OpenTable(a.ID)
	case action.Offer:
		s.offer(a.IDs)
	case action.Type:
		s.console.Enter(a.Line)
	case action.Draft:
		s.console.Draft(a)
	case action.Pane:
		s.course.Desk.Show(a)
	case action.Aim:
		s.course.Desk.Aim(a.Member)
	case action.OpenLink:
		s.open(a.Fragment, false)
	case action.OpenSaved:
		s.keeper.OpenSaved(a.ID)
	case action.DeleteSaved:
		s.keeper.Delete(a.ID)
	case action.OpenCompared:
		s.env.El("dlg-compare").Close()
		s.keeper.ExpectNewRun()
		s.open(a.Fragment, false)
	case action.Copy:
		s.share.Copy(a.Field)
	case action.Lesson:
		s.course.Start(a.Address)
	case action.Extra:
		s.env.Host.Call("extra", a.Name, s.course.Language(), a.Subject)
	case action.Language:
		s.course.SetLanguage(a.Code)
	case action.Dismiss:
		s.banner.Dismiss(int(a))
		s.paintBanner()
		s.env.FocusStage()
	}
}

func (s *Shell) simpleActions() map[action.Simple]func() {
	env, drawer := s.env, &s.course.Drawer
	actions := map[action.Simple]func(){
		action.ResetZoom:       s.stage.ResetZoom,
		action.NextMachine:     func() { s.stage.FocusMachine(1) },
		action.PreviousMachine: func() { s.stage.FocusMachine(-1) },
		action.ApplyPartition:  s.forms.ApplyPartition,

		action.Escape:         s.escape,
		action.ToggleEvents:   s.sidebar.ToggleEvents,
		action.ToggleDetails:  s.sidebar.ToggleTable,
		action.ToggleTheme:    s.toggleTheme,
		action.Fullscreen:     s.toggleFullscreen,
		action.Help:           s.openHelp,
		action.Tour:           s.openTour,
		action.FirstScreen:    func() { env.Host.Call("firstScreen") },
		action.Classroom:      func() { env.Host.Call("classroom") },
		action.Present:        func() { env.Host.Call("present") },
		action.Notes:          func() { env.Host.Call("notes") },
		action.Lecture:        func() { env.Host.Call("lecture") },
		action.StopPresenting: func() { env.Host.Call("present", false) },
		action.ToggleBeats:    s.toggleBeats,
		action.FoldStory:      s.foldStory,
		action.CloseWelcome:   func() { s.welcome = false; env.FocusStage() },

		action.FocusConsole: s.console.Focus,
		action.OpenTerminal: s.console.OpenTerminal,
		action.TogglePrompt: s.console.TogglePrompt,
		action.ToggleOutput: s.console.ToggleOutput,
		action.ScrollOutput: s.console.ScrollOutput,
		action.SaveOutput:   s.console.SaveOutput,

		action.Tutorial:     s.newRun.OpenForTutorial,
		action.DataCenters:  s.newRun.OpenForSites,
		action.Import:       s.newRun.OpenImport,
		action.NewRun:       func() { s.newRun.Open(&s.catalog) },
		action.StartingLogs: s.newRun.OpenLogs,
		action.NewSeed:      s.newRun.NewSeed,
		action.SavedRuns:    s.keeper.OpenList,
		action.RestoreSaved: s.keeper.Restore,
		action.ChooseFile:   env.El("run-file").Click,

		action.Shorten:  s.share.Shorten,
		action.SaveLink: s.share.SaveLink,
		action.SaveSVG:  func() { share.SaveSVG(env, s.stage.SVG()) },
		action.SavePNG:  func() { share.SavePNG(env, s.stage.SVG()) },

		action.ApplyFix:            s.label.ApplyFix,
		action.DismissIllustration: s.label.Dismiss,

		action.OpenLessons:  s.openLessons,
		action.ListLessons:  func() { env.Visit("lessons/") },
		action.CloseLessons: s.closeLesson,
		action.HideLesson:   drawer.Hide,
		action.Continue:     drawer.Continue,
	}
	for _, zoom := range [...]action.Simple{action.ZoomIn, action.ZoomOut, action.ZoomAll, action.ZoomElection,
		action.ZoomNow} {
		actions[zoom] = func() { s.timeline.Zoom(zoom) }
	}
	return actions
}

// escape closes whatever is on top.
func (s *Shell) escape() {
	switch focused := dom.Focused(); {
	case s.menu.IsOpen():
		s.menu.Close()
	case s.forms.IsOpen():
		s.forms.Close()
	case s.env.El("console").Contains(focused):
		s.console.Leave()
	case s.console.ShowsAnswer():
		s.console.CloseAnswer()
	case s.env.El("side").Contains(focused) && !s.sidebar.ShowsCard():
		s.sidebar.CloseAll()
	default:
		s.perform(action.Explain{})
	}
}

func (s *Shell) foldStory() {
	s.story.Fold()
	s.repaint()
}

func (s *Shell) openHelp() {
	s.env.Paint("help-body", help.Page(s.input.letters))
	s.env.El("dlg-help").ShowModal()
	s.env.El("h-help").Focus() // The first control is far down.
}

func (s *Shell) openTour() {
	s.env.El("dlg-help").Close()
	if s.course.Drawer.IsOpen() {
		s.course.Drawer.Close()
	}
	if s.welcome { // The experiments may have left members down. Back returns to their run.
		s.keeper.ExpectNewRun()
	}
	if run := s.env.Frame.Run; run.Example || s.welcome { // The tour begins before the first election.
		s.ask(wire.Action{Kind: wire.Fresh, Text: "version=" + run.Etcd}, wire.Action{Kind: wire.Pause})
	}
	s.welcome = false
	s.sidebar.OpenTable(sidebar.Tour)
}

func (s *Shell) toggleTheme() {
	theme, next := s.env.Root.GetAttribute("data-theme"), "dark"
	if theme == "dark" || theme == "" && dom.MatchesMedia("(prefers-color-scheme: dark)") {
		next = "light"
	}
	s.env.Host.Call("theme", next)
	s.env.Remember("theme", next)
}

func (s *Shell) toggleFullscreen() {
	root := s.env.Root
	if root.Matches("body") {
		root = root.Parent()
	}
	if dom.Document().Get("fullscreenElement").Truthy() {
		dom.Document().Call("exitFullscreen")
	} else if root.Get("requestFullscreen").Truthy() {
		root.Call("requestFullscreen")
	}
}
