package shell

import (
	"slices"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/banner"
	"github.com/etcdscope/etcdscope/web/internal/ui/classroom"
	"github.com/etcdscope/etcdscope/web/internal/ui/compare"
	"github.com/etcdscope/etcdscope/web/internal/ui/console"
	"github.com/etcdscope/etcdscope/web/internal/ui/forms"
	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/internal/ui/illustration"
	"github.com/etcdscope/etcdscope/web/internal/ui/lessons"
	"github.com/etcdscope/etcdscope/web/internal/ui/menu"
	"github.com/etcdscope/etcdscope/web/internal/ui/newrun"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/internal/ui/saved"
	"github.com/etcdscope/etcdscope/web/internal/ui/share"
	"github.com/etcdscope/etcdscope/web/internal/ui/sidebar"
	"github.com/etcdscope/etcdscope/web/internal/ui/stage"
	"github.com/etcdscope/etcdscope/web/internal/ui/story"
	"github.com/etcdscope/etcdscope/web/internal/ui/timeline"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Shell is one page in a document.
type Shell struct {
	env      *ui.Env
	loop     loop
	schedule schedule

	stage     *stage.Stage
	story     *story.Panel
	menu      *menu.Menu
	forms     *forms.Forms
	sidebar   *sidebar.Sidebar
	timeline  *timeline.Timeline
	console   *console.Console
	keeper    *saved.Keeper
	course    *lessons.Course
	class     *classroom.Classroom
	share     *share.Dialog
	newRun    *newrun.Dialog
	compare   *compare.Dialog
	label     *illustration.Label
	tabs      header.Tabs
	banner    banner.List
	announcer story.Announcer
	input     input

	catalog      wire.Catalog
	deferred     action.All  // asked for before the first frame
	welcome      bool        // the guided tour is on offer
	file         string      // the name of the file whose run is being opened
	moment       *wire.Frame // the newest frame that came with the view's model
	shown        *wire.Frame // on the stage
	solved       js.Value    // the script's function that waits for the lesson's right option
	summarizedAt float64     // when the text alternative was last written

	fed           js.Value // the script's function that waits for the engine to take a piece of a recording
	fedNotice     string   // what was last said about a recording
	awaitsCluster bool     // the address names a running cluster, of which nothing has arrived yet

	clickedFrom map[string]string // for a lesson, the one from which a clicker has opened it
}

// Mount takes over the markup in host.root, and adds the page's interface for scripts to host.
func Mount(host js.Value, tables []sidebar.Table, o options.Options) *Shell {
	env := ui.NewEnv(host, o)
	tr.Use(nil)
	s := &Shell{env: env, tabs: header.NewTabs()}
	env.Perform, env.Ask = s.perform, s.ask
	s.story = story.NewPanel(env)
	s.sidebar = sidebar.New(env, tables)
	s.class = classroom.New(env, func() string { return s.keeper.Link() })
	s.schedule = schedule{env: env, blank: allParts | afterDrawing, ready: s.ready, parts: [...]func(*wire.Frame){
		partStage: s.drawStage, partMoment: s.paintMoment, partSpots: func(*wire.Frame) { s.stage.PaintSpots() },
		partTable: s.sidebar.PaintTable, partEvents: s.sidebar.PaintEvents, partOverlays: s.paintOverlays,
		partHeader: s.paintHeader, partTimeline: func(*wire.Frame) { s.timeline.Paint(s.moment) }}}
	s.loop.start(env, &s.schedule, s.sidebar.NeedsTables, s.received)
	s.stage = stage.New(env, func(sides [][]string) { s.forms.Preview(sides) })
	s.menu, s.forms, s.timeline, s.console = menu.New(env), forms.New(env, s.stage), timeline.New(env), console.New(env)
	s.keeper = saved.NewKeeper(env, s.open, func(notice string) { s.say(banner.Notice, notice) })
	s.course = lessons.NewCourse(env, s.keeper)
	if env.IsSitePage() { // Otherwise the example would flash up before a lesson.
		s.loop.held = func() bool { return s.course.Busy() || s.awaitsCluster }
	}
	s.share, s.newRun = share.NewDialog(env), newrun.New(env, s.keeper.ExpectNewRun)
	s.compare = compare.New(env)
	s.label = illustration.New(env)
	share.ListenForFiles(env, func(name, fragment string) {
		s.file = name
		s.keeper.ExpectNewRun()
		s.open(fragment, false)
	})
	env.OnResize(env.El("canvas"), s.resized)
	s.listen()
	s.expose(tables)

	s.welcome = host.Get("offersTour").Truthy()
	switch {
	case s.keeper.OpenAddress():
	case o.Run != "":
		s.open(o.Run, false)
	case o.Storage && !env.ReducedMotion:
		s.loop.ask(wire.Action{Kind: wire.Play})
	}
	return s
}

// Unmount stops the page, whose element has left the document.
func (s *Shell) Unmount() {
	s.loop.stop()
	s.env.Close()
}

// open opens the run or the lesson of a link. It doesn't start playing for a user who prefers reduced motion.
func (s *Shell) open(fragment string, isSaved bool) {
	s.welcome = s.welcome && isSaved
	if strings.HasPrefix(fragment, saved.ClusterPrefix) {
		s.openCluster(fragment)
		return
	}
	if s.course.OpenLink(fragment) {
		return
	}
	s.ask(wire.Action{Kind: wire.Open, Text: fragment, Saved: isSaved, Still: s.env.ReducedMotion})
	link, err := walkthrough.ParseLink(fragment)
	if err == nil && link.Present && s.env.IsSitePage() {
		s.perform(action.Present)
	}
}

// ask sends requests to the engine.
func (s *Shell) ask(requests ...wire.Action) {
	if slices.ContainsFunc(requests, func(r wire.Action) bool { return r.Kind == wire.Do && s.forbids(r.Text) }) {
		s.say(banner.Notice, tr.T("That command is turned off in this embedded simulator. Open the full page to use it."))
		return
	}
	for i, r := range requests {
		switch r.Kind {
		case wire.Click, wire.ReplayBeat, wire.InLesson, wire.Press:
			requests[i].Still = s.env.ReducedMotion
		case wire.Open, wire.Learn, wire.Follow:
			s.sidebar.Unmute()
		case wire.Example:
			s.keeper.ExpectNewRun()
		}
	}
	s.class.Notice(requests)
	s.loop.ask(requests...)
}

func (s *Shell) say(kind banner.Kind, message string) {
	s.banner.Add(kind, message)
	s.paintBanner()
}
