package page

import (
	"fmt"
	"strconv"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// course fetches lessons, one at a time, and keeps in the browser how far the person is in each: the address has the
// lesson that is taken, with its step.
type course struct {
	*instance
	keeper *keeper
	drawer drawer
	warn   func(text string)

	language string // of the texts: a directory of lessons/

	wanted  string // the lesson that is being fetched, as ID or ID/STEP; "": none is
	linked  string // what extra is to open once the page has its first frame; "": nothing
	listed  bool   // the list of lessons was asked for
	shown   wire.Taken
	kept    string
	learned string

	gotList, got, lost js.Func
}

// What the browser keeps of lessons: those that were learned, and of each where the person has left it.
const (
	learnedName  = "learned"
	languageName = "language"
	golfName     = "golf."
	lessonName   = "lesson."
)

// lessonPrefix begins the fragment of an address that leads to a lesson.
const lessonPrefix = "#lesson/"

func (c *course) listen() {
	c.gotList = c.callback(func(texts js.Value) {
		c.drawer.list.read(texts.Index(0).String())
		c.drawer.fill()
	})
	c.got = c.callback(func(texts js.Value) { c.begin(texts.Index(0).String(), texts.Index(1).String()) })
	c.lost = c.callback(c.fail)
}

// restore returns what the engine has to know from the start.
func (c *course) restore() []wire.Action {
	c.language = c.host.Get("language").String()
	if c.learned = c.remembered(learnedName); c.learned == "" {
		return nil
	}
	return one(wire.Learned, c.learned, 0)
}

// speak changes the language of the page and of lessons; one that is being taken goes on in it.
func (c *course) speak(language string) {
	c.language = language
	c.remember(languageName, language)
	c.host.Call("speak", language)
	c.list()
	if c.shown.ID != "" {
		c.take(c.shown.ID)
	}
}

func (c *course) list() {
	c.listed = true
	c.read(c.gotList, "lessons/"+c.language+"/index.txt")
}

// arrange opens the drawer, closes it, or puts it back.
func (c *course) arrange(how string) {
	switch how {
	case "close":
		c.drawer.close()
	case "back":
		c.drawer.back()
	default:
		if c.drawer.open(); !c.listed {
			c.list()
		}
	}
}

func (c *course) read(got js.Func, names ...any) {
	c.host.Call("read", names).Call("then", got, c.lost)
}

// follow reports whether a link is one to a lesson or to results, and opens that.
func (c *course) follow(link string) bool {
	kind, _, _ := strings.Cut(link, "=")
	if lesson, is := strings.CutPrefix(link, lessonPrefix); is {
		c.take(lesson)
	} else if kind != "#own" && kind != "#results" {
		return false
	} else if c.linked = kind[1:] + " " + link; c.frame != nil {
		c.paint(c.frame)
	}
	return true
}

// extra opens what static/learn.js and static/editor.js have: a word, and perhaps what of.
func (c *course) extra(what string) {
	word, of, _ := strings.Cut(what, " ")
	c.host.Call("extra", word, c.language, of)
}

// take fetches a lesson; the address may name a step.
func (c *course) take(address string) {
	id, _, _ := strings.Cut(address, "/")
	c.wanted, c.keeper.lesson = address, lessonPrefix+address
	c.read(c.got, "lessons/"+id+".txt", "lessons/"+c.language+"/"+id+".txt")
}

// begin takes a lesson that has come, from where the person has left it.
func (c *course) begin(logic, prose string) {
	id, step, _ := strings.Cut(c.wanted, "/")
	l := &wire.Lesson{ID: id, Logic: logic, Prose: prose, Chosen: -1}
	state := c.kept // a page without storage has this, too
	if id != c.shown.ID {
		state = c.remembered(lessonName + id)
	}
	if left := strings.Fields(state); len(left) == 4 {
		number := func(i int) int { n, _ := strconv.Atoi(left[i]); return n } // keep has written it
		l.Step, l.Chosen, l.Hints, l.Run = wire.LessonStep(number(0)), number(1), number(2), left[3]
	}
	if len(step) == 1 {
		l.Step = wire.LessonStep(step[0] - '1')
	}
	c.wanted = ""
	c.ask(wire.Action{Kind: wire.Learn, Lesson: l})
}

// fail says why a lesson has not come, and what to do.
func (c *course) fail(err js.Value) {
	id, _, _ := strings.Cut(c.wanted, "/")
	text, list := "The lesson "+id, c.wanted == ""
	if list {
		text = "The list of lessons"
	}
	switch {
	case strings.HasPrefix(id, "own-"):
		text = "This lesson is not in this browser. Ask its author for the link that Make a link gives."
	case !list && err.Get("message").String() == "404":
		text = "There is no lesson " + id + ": choose another one."
		c.arrange("")
	case !js.Global().Get("navigator").Get("onLine").Bool():
		text += " cannot come, because you are offline. Connect, then open it again."
	default:
		text += " has not come. Check the connection, then open it again."
	}
	if list {
		c.listed = false
	}
	c.wanted, c.keeper.lesson = "", ""
	c.keeper.stay()
	c.warn(text)
	if c.host.Get("answered").Truthy() && c.frame != nil {
		c.host.Call("answered", false, text)
	}
}

// paint shows on the page what a lesson allows, and keeps what was reached.
func (c *course) paint(f *wire.Frame) {
	if c.linked != "" {
		c.extra(c.linked)
		c.linked = ""
	}
	c.drawer.paint(f)
	was, l := c.shown, f.Lesson
	if c.shown = l; l == was {
		return
	}
	if l.ID != was.ID && l.ID != "" {
		if c.setText("last", ""); !c.listed { // that line is of another run; the list has the lesson that is next
			c.list()
		}
	}
	c.lock()
	step := ""
	if l.ID != "" {
		step = l.Step.String()
	}
	c.mark("lesson", step)
	if l.Learned != c.learned {
		c.learned = l.Learned
		c.remember(learnedName, l.Learned)
	}
	if best, err := strconv.Atoi(c.remembered(golfName + l.ID)); l.Faults > 0 && (err != nil || l.Faults < best) {
		c.remember(golfName+l.ID, strconv.Itoa(l.Faults))
	}
	if (l.ID != was.ID || l.Step != was.Step) && c.wanted == "" {
		if c.keeper.lesson = ""; l.ID != "" {
			c.keeper.lesson = lessonPrefix + l.ID + "/" + string(rune('1'+l.Step))
		}
		c.keeper.mark(false)
	}
}

// lock takes away what acts on the run for as long as a question waits for its answer.
func (c *course) lock() {
	for _, id := range []string{"tools", "prompt"} {
		c.raw(id).Set("inert", c.shown.Locked)
	}
}

// keep remembers how far the person is.
func (c *course) keep() {
	l := &c.frame.Lesson
	if l.ID == "" || l.Shown || c.frame.Playback.Working != "" {
		return
	}
	if state := fmt.Sprintf("%d %d %d %s", l.Step, l.Chosen, l.Hints, c.keeper.run.Link); state != c.kept {
		c.kept = state
		c.remember(lessonName+l.ID, state)
	}
}
