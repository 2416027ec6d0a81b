package lessons

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/saved"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Course fetches lessons, and remembers how far the user is in each.
type Course struct {
	Drawer Drawer
	Desk   Desk

	env      *ui.Env
	keeper   *saved.Keeper
	language string // a directory of lessons/
	fetching string // the address of the lesson that is being fetched
	extra    action.Action
	listed   string // the language of the index that has been loaded

	shown      wire.Taken
	painted    bool   // before that, the page may have the attributes of a prerendered lesson
	progress   string // in the open lesson, as it was last remembered
	progressIn string // the ID of that lesson
	left       string // the link of the run that the open lesson was asked to resume
	completed  string
	tourDone   string
	tourUse    string
}

// The names under which progress is remembered.
const (
	completedKey = "learned"
	languageKey  = "language"
	tourKey      = "done"
	golfPrefix   = "golf."
	lessonPrefix = "lesson."
)

// NewCourse returns the lessons of a page, and tells the engine what the user has completed before.
func NewCourse(env *ui.Env, keeper *saved.Keeper) *Course {
	c := &Course{Drawer: Drawer{env: env}, env: env, keeper: keeper, language: env.Host.Get("language").String(),
		completed: env.Remembered(completedKey), tourDone: env.Remembered(tourKey)}
	c.Desk.env = env
	c.Desk.phase = env.El("app").GetAttribute("data-prerendered") // It differs from any phase, so it is painted over.
	c.Drawer.index.Lists = Lists{Lessons: env.PageURL("lessons/"), Drills: env.PageURL("drills/"),
		NewTab: !env.IsSitePage()}
	env.On(env.El("drawer"), "input", func(e dom.Event) {
		if slider := e.Target(); slider.Matches("[type=range]") {
			position, _ := strconv.ParseInt(slider.Field().Value(), 10, 64) // A browser keeps it a number.
			env.Ask(wire.Action{Kind: wire.Choose, Text: slider.GetAttribute("name"), N: position})
		}
	})
	env.Host.Set("pinLesson", env.Func(func(args []js.Value) any { // for own-lessons.js
		return lesson.Pin(args[0].String(), cmp.Or(script.Defaults(args[1].String()), script.FormerDefaults))
	}))
	env.OnWindow("pagehide", func(dom.Event) { c.progressIn = "" }) // Another page may continue the lesson.
	if c.tourDone != "" {
		env.Ask(wire.Action{Kind: wire.DoneSteps, Text: c.tourDone})
	}
	if c.completed != "" {
		env.Ask(wire.Action{Kind: wire.Learned, Text: c.completed})
	}
	return c
}

// Language returns the code of the page's language.
func (c *Course) Language() string { return c.language }

// SetLanguage changes the language of the page and of the lessons. An open lesson continues in it.
func (c *Course) SetLanguage(code string) {
	c.language = code
	c.env.Remember(languageKey, code)
	c.env.Host.Call("speak", code)
	if f := c.env.Frame; f.Card != nil && f.Walkthrough == nil && !c.Busy() {
		c.Start(f.Card.ID)
	}
}

// Repaint paints the drawer again.
func (c *Course) Repaint() { c.Drawer.fill() }

// Busy reports whether a lesson is being fetched.
func (c *Course) Busy() bool { return c.fetching != "" }

// Resumed reports whether the open lesson continues a run that the user had left.
func (c *Course) Resumed() bool { return c.left != "" }

// Place returns where a frame is on the site.
func (c *Course) Place(f *wire.Frame) saved.Place {
	l := &f.Lesson
	if w := f.Walkthrough; w != nil && !w.Following {
		return saved.Place{Lesson: l.ID, Link: w.Fragment, Title: f.Card.Title + " · etcdscope"}
	}
	if l.ID == "" || f.Walkthrough != nil {
		return saved.Place{Title: tr.T("etcdscope · an interactive etcd simulator")}
	}
	p := c.placeOf(l.ID, f.Card.Title)
	switch {
	case f.Card.Drill != nil || l.Step == wire.Predict:
	case l.View != "":
		p.State = pagePrefix + strconv.Itoa(l.Page)
	default:
		p.State = strconv.Itoa(int(l.Step) + 1)
	}
	return p
}

const pagePrefix = "page="

func (c *Course) placeOf(id, title string) saved.Place {
	p := saved.Place{Lesson: id, Page: c.Drawer.index.pageOf(id), Title: title + " · etcdscope"}
	if links := c.env.Host.Get("ownLinks"); links.Truthy() && links.Get(id).Type() == js.TypeString {
		p.Link = links.Get(id).String()
	}
	return p
}

// fetch reads files, and passes either their texts or the browser's error message on.
func (c *Course) fetch(got func(texts js.Value), failed func(why string), names ...any) {
	c.env.Await(c.env.Host.Call("read", names), got, func(err js.Value) { failed(err.Get("message").String()) })
}

// withIndex fetches the list of lessons in the page's language, unless it is there.
func (c *Course) withIndex(then func(), failed func(why string)) {
	language := c.language
	if c.listed == language {
		then()
		return
	}
	c.fetch(func(texts js.Value) {
		if language == c.language {
			c.Drawer.index.Read(texts.Index(0).String())
			c.listed = language
			c.Drawer.fill()
		}
		then()
	}, failed, "lessons/"+language+"/catalog.txt")
}

// OpenLink opens a link to a lesson or to results, and reports whether it is one.
func (c *Course) OpenLink(fragment string) bool {
	c.fetching = ""
	if address, ok := strings.CutPrefix(fragment, saved.LessonPrefix); ok {
		c.Start(address)
		return true
	}
	kind, _, _ := strings.Cut(fragment, "=")
	if kind != "#own" && kind != "#results" {
		return false
	}
	if kind == "#results" {
		c.keeper.CancelNewRun()
	}
	c.extra = action.Extra{Name: kind[1:], Subject: fragment}
	c.env.Ask(wire.Action{Kind: wire.Refresh})
	return true
}

// Start fetches a lesson and opens it where the user left it, or at the step that its address names.
func (c *Course) Start(address string) {
	id, _, _ := strings.Cut(address, "/")
	c.fetching = address
	load := func() {
		file := c.Drawer.index.FileOf(id) + ".txt"
		c.fetch(func(texts js.Value) {
			if c.fetching == address { // Otherwise the user has chosen another one in the meantime.
				c.begin(texts.Index(0).String(), texts.Index(1).String())
			}
		}, func(why string) { c.failed(id, why) }, "lessons/"+file, "lessons/"+c.language+"/"+file)
	}
	c.withIndex(load, func(string) { load() }) // A lesson of the user's own needs no list.
}

func (c *Course) begin(logic, prose string) {
	id, step, _ := strings.Cut(c.fetching, "/")
	l, progress := &wire.Lesson{ID: id, Logic: logic, Prose: prose, Chosen: -1}, c.progress
	l.Seed = 1 + uint64(js.Global().Get("Math").Call("random").Float()*1e6)
	if id != c.shown.ID || id != c.progressIn {
		progress = c.env.Remembered(c.progressKey(id))
	}
	if early := c.env.Host.Get("earlyProgress"); early.Truthy() && c.env.Frame == nil {
		progress = early.String()
	}
	fields := strings.Fields(progress)
	number := func(i int) int { n, _ := strconv.Atoi(fields[i]); return n } // The engine checks the ranges.
	switch len(fields) {
	case 2:
		l.Page, l.Chosen = number(0), number(1)
	case 4:
		l.Step, l.Chosen, l.Hints, l.Run = wire.LessonStep(number(0)), number(1), number(2), fields[3]
	}
	c.fetching = ""
	if l.Step > wire.Predict && strings.Contains(logic, "\n-- step --") {
		c.openFormer(id, l.Run)
		return
	}
	if strings.Contains(logic, "-- drill --") {
		c.recallResult(l)
		c.meetRival(l, step)
	} else if len(step) == 1 {
		l.Step = wire.LessonStep(step[0] - '1')
	} else if page, ok := strings.CutPrefix(step, pagePrefix); ok {
		l.Page, _ = strconv.Atoi(page) // A damaged number opens the first page.
	}
	c.left = l.Run
	title, _, _ := strings.Cut(prose, "\n")
	c.keeper.EnterLesson(c.placeOf(id, strings.TrimSpace(title)))
	c.env.Ask(wire.Action{Kind: wire.Learn, Lesson: l})
}

// progressKey returns the name under which progress in a lesson is stored. A directed lesson that was merged shares
// its replacement's, because an answer under its own name was given to another question.
func (c *Course) progressKey(id string) string {
	switch id {
	case "D15", "F13", "T1", "T9":
		if hasRun := strings.Contains(c.env.Remembered(lessonPrefix+id), "#"); !hasRun {
			id = c.Drawer.index.FileOf(id)
		}
	}
	return lessonPrefix + id
}

// openFormer opens the run that the user left in a lesson before it was rewritten, so that it is not lost.
func (c *Course) openFormer(id, run string) {
	c.env.Remember(c.progressKey(id), "")
	c.env.Ask(wire.Action{Kind: wire.Open, Text: run, Still: true, Saved: true})
	c.keeper.Inform(RewrittenNotice())
}

// RewrittenNotice explains why a run has opened in place of a lesson.
func RewrittenNotice() string {
	return tr.T("This lesson has been rewritten since you left it. This is the run that you had. To take the " +
		"new lesson, choose it again.")
}

func (c *Course) failed(id, why string) {
	message := tr.T("Couldn't load lesson %s. Check your connection and try again.", id)
	switch {
	case strings.HasPrefix(id, "own-"):
		message = tr.T("This lesson isn't stored in this browser. Ask its author for a link to it.")
	case why == "404":
		message = tr.T("There is no lesson %s. Choose another one under Lessons.", id)
	case !dom.Navigator().Get("onLine").Bool():
		message = tr.T("Couldn't load lesson %s because you are offline. Reconnect and try again.", id)
	}
	c.fetching = ""
	c.keeper.CancelNewRun()
	c.env.Warn(message)
	c.env.Ask(wire.Action{Kind: wire.Refresh}) // The page may have been waiting for the lesson.
	if c.env.Host.Get("answered").Truthy() && c.env.Frame != nil {
		c.env.Host.Call("answered", false, message)
	}
}

// Paint shows the state of the lesson or the tour, and remembers what the user has achieved.
func (c *Course) Paint(f *wire.Frame) {
	extra := c.extra
	c.extra = nil
	c.env.Perform(extra)
	c.Desk.paint(f)
	c.Drawer.paint(f)
	c.paintTour(f)
	was, l := c.shown, f.Lesson
	c.env.SetState("directed", strconv.FormatBool(l.View != "" || f.Playback.Staging))
	c.env.SetState("staging", strconv.FormatBool(f.Playback.Staging))
	if f.Playback.Staging {
		c.env.El("stage").SetAttribute("data-wait", tr.T("Setting up the cluster…"))
	}
	c.shown = l
	if l == was && c.painted {
		return
	}
	c.painted = true
	id, step := l.ID, ""
	if l.ID != "" {
		step = l.Step.String()
	} else if l.OnCall {
		id, step = f.Card.ID, f.Card.Step.String()
	}
	c.Lock()
	c.env.SetState("lesson", step)
	c.env.SetState("restricted", strconv.FormatBool(l.Restricted))
	finished := ""
	if l.Done && !l.Shown {
		finished = c.Drawer.index.FileOf(l.ID)
	}
	c.env.SetState("taking", c.Drawer.index.FileOf(id))
	c.env.SetState("finished", finished) // static/class.js tells the teacher.
	if l.Learned != c.completed {
		c.completed = l.Learned
		c.rememberCompleted()
	}
	if best, err := strconv.Atoi(c.env.Remembered(golfPrefix + l.ID)); l.Faults > 0 && (err != nil || l.Faults < best) {
		c.env.Remember(golfPrefix+l.ID, strconv.Itoa(l.Faults))
	}
}

// rememberCompleted adds to the stored list, to which another tab may have added too.
func (c *Course) rememberCompleted() {
	all := strings.Fields(c.env.Remembered(completedKey))
	for id := range strings.FieldsSeq(c.completed) {
		if !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	c.env.Remember(completedKey, strings.Join(all, " "))
}

// paintTour highlights the control that the guided tour asks for.
func (c *Course) paintTour(f *wire.Frame) {
	use := f.Caption.Guide.Use
	if use == "play" && f.Playback.Playing {
		use = ""
	}
	if use != c.tourUse {
		c.tourUse = use
		c.env.SetState("use", use)
	}
	if done := strings.Trim(fmt.Sprint(f.Caption.Guide.Done), "[]"); done != c.tourDone {
		c.tourDone = done
		c.env.Remember(tourKey, done)
	}
}

// Lock disables the controls that act on the run while a question is waiting for its answer.
func (c *Course) Lock() {
	c.env.El("tools").Toggle("inert", c.shown.Locked)
	c.env.El("prompt").Toggle("inert", c.shown.Locked)
}

// RememberProgress stores how far the user is in the open lesson.
func (c *Course) RememberProgress(f *wire.Frame) {
	l := &f.Lesson
	if l.ID == "" || f.Walkthrough != nil || l.Shown || f.Playback.Working != "" || c.keeper.Arriving() {
		return
	}
	if f.Card != nil && f.Card.Rewritten {
		if left := c.left; left != "" {
			c.left, c.progress = "", ""
			c.openFormer(l.ID, left)
		}
		return
	}
	progress := Progress(l, c.keeper.Link())
	if progress != c.progress || l.ID != c.progressIn {
		c.progress = progress
		c.progressIn = l.ID
		c.env.Remember(c.progressKey(l.ID), progress)
		c.rememberResult(f.Card)
	}
}
