package shell

import (
	"cmp"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/banner"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/lessons"
	"github.com/etcdscope/etcdscope/web/wire"
)

// received handles an answer from the engine.
func (s *Shell) received(r *wire.Reply, motion js.Value) {
	env := s.env
	if s.loop.asked(wire.Learn, wire.Example) {
		s.console.Detach()
		s.console.Reset()
		s.banner.Withdraw(lessons.RewrittenNotice())
		s.paintBanner()
	}
	s.answerFeed(r)
	s.console.Print(r.Lines)
	s.console.SetRunning(r.Running, r.WantsPassword)
	if r.Catalog != nil {
		s.catalog = *r.Catalog
	}
	if r.Frame != nil {
		if !s.complete(r.Frame, r.Catalog != nil) {
			s.loop.fail(tr.T("the engine sent a timeline that doesn't match the page's"))
			return
		}
		s.show(r.Frame)
	}
	if motion.Truthy() { // after the frame, so that what is new in it moves at once
		env.Motion.Call("apply", motion)
	}
	for _, n := range r.Notices {
		env.Host.Call("notice", n.EmbedDetail())
	}
	s.followPlace(r)
	s.label.Follow(r)
	s.course.RememberProgress(env.Frame)
	s.class.Lead(r.Moment)
	s.answerDialogs(r)
	s.reportFailure(r)
	s.reportToLecturer(r)
	s.performDeferred()
	for _, l := range r.Lines {
		isOutput := l.Kind != wire.LineTyped && l.Kind != wire.LineNote && l.Kind != wire.LineCaution
		if isOutput && env.Host.Get("printed").Truthy() {
			env.Host.Call("printed", cmp.Or(l.Whole, l.Text))
		}
	}
	if r.Frame != nil && env.Host.Get("answered").Truthy() {
		env.Host.Call("answered", len(s.loop.queue) > 0 || env.Frame.Playback.Working != "" || s.course.Busy(), lastError(r),
			r.Awaiting)
	}
}

// complete fills in what the engine has left out of a frame because it hasn't changed.
func (s *Shell) complete(f *wire.Frame, full bool) (ok bool) {
	previous := cmp.Or(s.env.Frame, &wire.Frame{})
	if f.Panel == previous.Panel {
		f.Content = cmp.Or(f.Content, previous.Content)
	}
	f.Model, f.Events = cmp.Or(f.Model, previous.Model), cmp.Or(f.Events, previous.Events)
	if full {
		previous = &wire.Frame{}
	}
	f.Timeline, ok = f.Changed.Apply(&previous.Timeline)
	return ok
}

// show paints a frame: all of it if the run is paused, and otherwise what the user is waiting for. The rest follows in
// the next animation frames. So do the parts of the first frame, each of which creates many elements.
func (s *Shell) show(f *wire.Frame) {
	first := s.moment == nil
	s.env.Frame = f
	if first && f.Playback.Opening && !f.Lesson.OnCall && s.env.El("app").HasAttribute("data-early") {
		return // The saved picture stays until the live one has caught up with it.
	}
	if first || f.Model != s.moment.Model && !f.Playback.Staging {
		s.moment = f
		s.schedule.due |= 1 << partStage
	} else if f.Playback.Playing && f.Playback.Working == "" {
		return // The rest of the page waits for the view.
	}
	s.schedule.due |= allParts &^ (1 << partStage)
	s.input.stepped = s.input.stepped || s.loop.asked(wire.Step, wire.Jump)
	s.sidebar.Follow(f)
	switch {
	case s.schedule.blank != 0 && s.env.IsSitePage(): // It shows a saved picture, so one long task would gain nothing.
	case !first && !f.Playback.Playing:
		s.schedule.paintAll()
	case first || len(s.loop.sent) > 0:
		s.schedule.paintStage()
		if s.loop.asked(wire.Panel, wire.Select) {
			s.schedule.paintAll()
		}
	}
}

func (s *Shell) answerDialogs(r *wire.Reply) {
	if r.Link != "" {
		s.share.Open(r.Link)
	}
	if r.File.Text != "" {
		s.env.Save(dom.Blob(r.File.Text, "text/plain"), r.File.Ending)
	}
	if s.loop.asked(wire.Paste) {
		s.console.Editor.Answered(r.Saved)
	}
	if r.Edit != nil {
		s.console.Editor.Open(r.Edit)
	}
	if s.loop.asked(wire.Complete) {
		s.console.Complete(r.Completions)
	}
	if s.loop.asked(wire.Changes) {
		s.compare.Open(&s.catalog, r.Changes)
	}
	if r.Compared != nil {
		s.compare.Show(r.Compared)
	}
	if r.Solved != nil && r.Solved.Done {
		s.solved.Invoke(r.Solved.Right)
	} else if r.Solved != nil {
		s.ask(wire.Action{Kind: wire.Solve})
	}
}

func lastError(r *wire.Reply) (message string) {
	for _, l := range r.Lines {
		if l.Kind == wire.LineErr {
			message = l.Text
		}
	}
	return message
}

// reportFailure shows why a run could not be started or shared.
func (s *Shell) reportFailure(r *wire.Reply) {
	starting, message := s.loop.asked(wire.Open, wire.Fresh, wire.Learn), lastError(r)
	if !starting && !s.loop.asked(wire.Share, wire.Export, wire.SaveOutput, wire.Follow) {
		return
	}
	if s.loop.asked(wire.Learn) && s.env.Host.Get("begun").Truthy() { // own-lessons.js is waiting.
		s.env.Host.Call("begun", message)
	}
	if starting && message != "" {
		s.keeper.CancelNewRun()
	}
	file := s.file
	s.file = ""
	switch {
	case s.loop.asked(wire.Fresh) && s.newRun.Answered(message == "", r.Refused):
		s.console.ForgetLast()
	case message != "":
		if file != "" {
			message = file + ": " + message
		}
		s.console.ForgetLast()
		s.say(banner.Error, message)
	case starting:
		s.banner.Remove(banner.Error)
		s.paintBanner()
	}
}
