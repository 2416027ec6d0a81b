package shell

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/banner"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/internal/ui/story"
	"github.com/etcdscope/etcdscope/web/wire"
)

// ready lets the user in, once all of the first frame has been painted.
func (s *Shell) ready() {
	s.env.El("loading").Show(false)
	s.env.SetState("state", "ready")
	for _, el := range s.env.El("app").FindAll("[inert]:not(dialog *)") {
		el.RemoveAttribute("inert")
	}
	s.course.Lock() // A lesson may have arrived in the meantime.
	s.performDeferred()
}

// repaint paints the current frame again, because something other than the run has changed.
func (s *Shell) repaint() {
	if s.moment != nil {
		s.sidebar.Invalidate()
		s.schedule.due |= allParts
		s.schedule.paintAll()
		s.env.Motion.Call("again")
	}
	s.paintBanner()
}

func (s *Shell) resized() {
	s.story.Measure()
	s.stage.Measure()
	if s.moment != nil {
		s.schedule.paintStage()
		s.env.Motion.Call("again")
	}
}

// drawStage lays out the view, and leaves the page as it is.
func (s *Shell) drawStage(*wire.Frame) {
	if err := s.stage.Draw(s.moment); err != nil {
		s.loop.fail(err.Error())
	} else {
		s.schedule.due |= afterDrawing
	}
}

// spokenEvery is how often the text alternative is written while the run plays, in ms. Nobody listens faster.
const spokenEvery = 1000

// paintMoment shows the view that has been drawn, together with everything else that says what is happening in it: the
// health in the header, the clock and the story. So they agree however far the page lags behind the engine.
func (s *Shell) paintMoment(*wire.Frame) {
	previous, f := s.shown, s.stage.Show()
	s.shown = f
	if previous != nil && f.Lesson.View != "" && f.Lesson.Since != previous.Lesson.Since {
		s.console.Reset() // What it said was about the step before.
	}
	s.env.Paint("health", header.Health(f))
	if previous == nil || header.Verdict(f) != header.Verdict(previous) {
		s.paintBar()
	}
	s.timeline.PaintControls(f)
	p := s.stage.Picture()
	s.course.Drawer.Color(p.Mentions)
	s.story.Paint(f, p.Caption)
	if f.Story.Presenting {
		s.env.Paint("lectern", story.Lectern(f, tr.Lookup(registry.Find(f.View).Title)))
	}
	s.env.Paint("tools", story.Controls(s.controls()))
	if now := dom.Now(); !f.Playback.Playing || now-s.summarizedAt > spokenEvery {
		s.summarizedAt = now
		s.env.SetText("summary", p.Text)
	}
}

// controls returns the view's buttons. An embed that names its actions gets only those, and a way to crash a member in
// views that don't show the members, since it may offer no other view.
func (s *Shell) controls() []action.Control {
	p := s.stage.Picture()
	if s.env.Allows == nil {
		return p.Controls
	}
	controls := slices.Clone(p.Controls)
	if p.Network == nil {
		controls = slices.Insert(controls, min(1, len(controls)),
			action.Control{Label: tr.T("Crash a member"), Action: action.Pick{Kind: action.Crash}})
	}
	return slices.DeleteFunc(controls, func(c action.Control) bool { return !s.allows(c.Action) })
}

func isTerminal(f *wire.Frame) bool { return f.Run.Hosts != "" && f.Lesson.ID == "" }

// setTerminal leaves the output closed under the Certificates view, which has buttons for its commands.
func (s *Shell) setTerminal(f *wire.Frame) {
	s.console.SetTerminal(isTerminal(f), f.View != "certificates")
}

// paintOverlays paints what opens on demand.
func (s *Shell) paintOverlays(f *wire.Frame) {
	s.forms.Paint()
	s.menu.Paint()
	s.sidebar.PaintCard(f)
	s.course.Paint(f)
	s.class.ShowSlide(f)
	s.console.Dock(f.Lesson.OnCall)
	s.setTerminal(f)
	if alert := s.announcer.Alert(f); alert != "" {
		s.env.SetText("alert", s.env.Names().Show(alert))
	}
	sentence := s.announcer.Sentence(int64(dom.Now()), f, s.input.stepped)
	if sentence != "" && !s.course.Busy() { // A lesson that is loading is about to replace this run.
		s.env.SetText("live", s.env.Names().Show(sentence))
	}
	s.input.stepped = false
}

// paintBar paints the top row, which has the cluster's health on phones.
func (s *Shell) paintBar() {
	s.env.Paint("bar", header.Bar(s.env.Frame, cmp.Or(s.shown, s.env.Frame)))
}

func (s *Shell) paintHeader(f *wire.Frame) {
	s.paintBar()
	s.welcome = s.welcome && !s.course.Drawer.IsOpen()
	if s.welcome {
		s.env.Paint("welcome", header.Welcome())
	}
	s.env.El("welcome").Show(s.welcome)
	s.env.SetText("login", f.Login)
	s.env.Paint("differs-row", banner.Differs(f.Run.Warning))
	if s.banner.Follow(&f.Playback) {
		s.paintBanner()
	}
	s.paintTabs(f.View)
}

func (s *Shell) paintTabs(view string) {
	t := &s.tabs
	if offered, current := t.Views, registry.Find(view); !slices.Contains(offered, current) {
		t.Views = append(slices.Clip(offered), current)
		if s.env.Frame.Lesson.ID == "" { // Only a lesson's view keeps its tab once it is left.
			defer func() { t.Views = offered }()
		}
	}
	t.Current, t.Signals = view, s.env.Frame.Signals
	t.Details.Open = s.sidebar.ShowsTable()
	s.env.Paint("tabs", t.List())
	s.env.Paint("more-views", t.Overflow())
	s.env.Paint("toggles", append(t.Toggles(), header.RunControls(s.env.Frame)))
	if stage, tab := s.env.El("stage"), s.env.Options.ID("tab-"+view); stage.GetAttribute("aria-labelledby") != tab {
		stage.SetAttribute("aria-labelledby", tab)
	}
}

func (s *Shell) paintBanner() {
	rows := s.banner.Nodes()
	s.env.Paint("banner", rows)
	s.env.El("banner").Show(len(rows) > 0)
}
