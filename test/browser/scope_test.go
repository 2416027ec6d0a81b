// Package browser holds the tests that use etcdscope as a person does, with mouse and keyboard in Chromium, and the
// measures of how fast it is there. The harness is in drive; this file has the words that the tests are written in.
//
// Each file is one thing that a person does: write_test.go, faults_test.go, network_test.go, messages_test.go,
// time_test.go, runs_test.go, share_test.go, keyboard_test.go, looks_test.go, sizes_test.go, print_test.go,
// pair_test.go; measure_test.go measures.
//
// Pages run on a clock that only the test moves: see drive/clock.go. A run that plays advances with each input and
// during each wait, by the same amount on any machine. The helpers led, until, happened and writes get to a moment
// faster, by seeking.
package browser

import (
	"context"
	"flag"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var (
	chromium *drive.Browser
	site     *drive.Site
)

func TestMain(m *testing.M) {
	code, err := run(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

func run(m *testing.M) (code int, err error) {
	ctx := context.Background()
	if site, err = drive.Serve(ctx); err != nil {
		return 1, err
	}
	defer site.Close()
	proxy, err := drive.ProxyWithWorkerClock(site.URL)
	if err != nil {
		return 1, err
	}
	defer proxy.Close()
	site.URL = proxy.URL + "/"
	if chromium, err = drive.Start(ctx, "."); err != nil {
		return 1, err
	}
	defer chromium.Close()
	if os.Getenv("BROWSER") == "firefox" {
		// One window has the focus. In those behind it an element can have it, but no event says so.
		if err = flag.Set("test.parallel", "1"); err != nil {
			return 1, err
		}
	}
	return m.Run(), nil
}

// The runs that the tests open. Elections of the preset article take 150–300 ms.
const (
	three = "#v=1&members=3&clients=2&preset=article&seed=7"
	five  = "#v=1&members=5&clients=2&preset=article&seed=7"
)

// scope is the page, in the words of the simulator.
type scope struct {
	*drive.Page
	t *testing.T
}

// open opens a run and waits until the cluster is on the stage.
func open(t *testing.T, fragment string, setting drive.Setting) scope {
	t.Helper()
	s := scope{chromium.Open(t, site.URL+fragment, setting), t}
	s.awaitCluster()
	return s
}

// led opens a run and stands still where it has a leader and every member serves. The log and all events are open in
// the side panel, because many tests read them.
func led(t *testing.T, fragment string) scope {
	t.Helper()
	s := open(t, fragment, drive.Setting{})
	s.wants("rate 1000000")
	s.wants("table log")
	s.showEvents()
	// The log begins with an entry for each member, the leader's first, each member's name, and the version.
	s.until("every member to serve", `((n) => [...document.querySelectorAll('.log .fold')].some((e) =>
		e.textContent.includes('identical on all') && e.closest('.log').textContent.includes('entries 1–' + (2 * n + 2))))(
		document.querySelectorAll('.hit-m').length)`)
	return s
}

// showEvents opens the list of events, unfiltered.
func (s scope) showEvents() {
	s.t.Helper()
	if !s.Sees("#event-box", "") {
		s.wants("events")
		s.wants("list all")
		s.See("#event-tools [aria-pressed=true]", "All")
	}
}

// until lets simulated time pass until the script's value is true, and stands still there.
func (s scope) until(what, script string) {
	s.t.Helper()
	s.advance(what, func() bool { return drive.Eval[bool](s.Page, "Boolean("+script+")") })
}

// untilSeen lets simulated time pass until a visible element has the text.
func (s scope) untilSeen(selector, text string) {
	s.t.Helper()
	s.advance(fmt.Sprintf("%q in %s", text, selector), func() bool { return s.Sees(selector, text) })
}

// advance lets simulated time pass in steps that grow, until something holds. The page paints a run that stands still
// all at once, so the clock says when to look. The first step is always taken: it follows what was asked for before.
func (s scope) advance(what string, holds func() bool) {
	s.t.Helper()
	const first, most = 50_000, 300_000_000 // µs
	const instant = `+document.getElementById('seek').value`
	if drive.Eval[bool](s.Page, playing) {
		s.t.Fatalf("the run plays, so it cannot seek to %s", what)
	}
	from := drive.Eval[int](s.Page, instant)
	for passed := first; passed < most; passed += max(first, passed/2) {
		s.wants(fmt.Sprint("seek ", from+passed))
		s.Wait("time to pass", fmt.Sprint(instant, " === ", from+passed))
		if holds() {
			return
		}
	}
	s.t.Fatalf("waited until %s of the run for %s", s.Text("#transport .time"), what)
}

func (s scope) awaitCluster() {
	s.t.Helper()
	s.Wait("a picture on the stage", `document.querySelector('#scene .layer > *')`)
	// Its first picture comes without the simulator.
	s.Wait("the page to work", `!document.querySelector('.app:not([data-state=ready])')`)
}

// untilLed plays in real time until some member leads.
func (s scope) untilLed() {
	s.t.Helper()
	s.wants("rate 1000000")
	s.play()
	s.Wait("a leader", leaders+`.length > 0`)
}

// electedAt does what starts the run, and returns the first moment that is shown with a leader, in ms.
func (s scope) electedAt(start func()) int {
	s.t.Helper()
	start()
	s.Wait("a leader", leaders+".length > 0")
	return s.now()
}

// leaders is the names of those that lead, by what their buttons say of them.
const leaders = `[...document.querySelectorAll('.hit-m')].map((e) => e.getAttribute('aria-label')
	.match(/^(n\d), leader,/)).filter(Boolean).map((m) => m[1])`

// leader returns who leads.
func (s scope) leader() string {
	s.t.Helper()
	names := drive.Eval[[]string](s.Page, leaders)
	if len(names) != 1 {
		s.t.Fatalf("leaders: %v, want one", names)
	}
	return names[0]
}

// follower returns a member that does not lead.
func (s scope) follower() string {
	s.t.Helper()
	leader := s.leader()
	for _, name := range []string{"n1", "n2"} {
		if name != leader {
			return name
		}
	}
	return ""
}

// member returns what a member's button says of it: "n1, leader, term 2, last index 8, commit index 8".
func (s scope) member(name string) string {
	s.t.Helper()
	return drive.Eval[string](s.Page, memberLabel(name))
}

func memberLabel(name string) string {
	return fmt.Sprintf(`document.querySelector('[data-m=%s]').getAttribute('aria-label')`, name)
}

// becomes waits until a member's button says so.
func (s scope) becomes(name, what string) {
	s.t.Helper()
	s.Wait(name+" is "+what, fmt.Sprintf("%s.includes(%s)", memberLabel(name), strconv.Quote(what)))
}

// isNot waits until a member's button no longer says so.
func (s scope) isNot(name, what string) {
	s.t.Helper()
	s.Wait(name+" is not "+what, fmt.Sprintf("!%s.includes(%s)", memberLabel(name), strconv.Quote(what)))
}

// command types a command in the console.
func (s scope) command(text string) {
	s.t.Helper()
	const lines = `document.getElementById('lines').childElementCount`
	before := drive.Eval[int](s.Page, lines)
	// A typed command would play out; a pause in the same tick leaves it to the test how time passes. The first pause
	// keeps the page waiting for the engine, so that the command and the second pause are sent together.
	drive.Eval[bool](s.Page, `(() => { if (`+playing+` || document.getElementById('app').dataset.lesson) return true;
		for (const capture of [true, false]) {
			const pause = (e) => { if (e.key !== 'Enter') return; removeEventListener('keydown', pause, capture);
				const b = document.createElement('button'); b.dataset.a = 'pause';
				document.getElementById('app').append(b); b.click(); b.remove() };
			addEventListener('keydown', pause, capture) }
		return true })()`)
	s.enter(text)
	s.Wait("the engine to take "+text, fmt.Sprintf("%s > %d", lines, before))
	s.Press(kb.Escape) // leaves the field, so that keys mean the page again
}

// enter types a command and stays in the field: Escape would close the output that it may open.
func (s scope) enter(text string) {
	s.t.Helper()
	if !s.Sees("#input", "") { // A phone shows the console on demand.
		s.Click("[data-a=prompt]")
	}
	s.Click("#input")
	s.Press(text)
	s.Press(kb.Enter)
}

// said waits for a line of the console.
func (s scope) said(text string) {
	s.t.Helper()
	s.Wait(fmt.Sprintf("%q in the console", text), inConsole(text))
}

// untilSaid lets simulated time pass until the console has the text.
func (s scope) untilSaid(text string) {
	s.t.Helper()
	s.until(fmt.Sprintf("%q in the console", text), inConsole(text))
}

func inConsole(text string) string {
	return fmt.Sprintf(`['prompt', 'lines'].some((id) => document.getElementById(id).textContent.includes(%q))`, text)
}

const playing = `document.querySelector('#transport [data-a=toggle]').textContent.includes('Pause')`

// view shows a view, by its tab or by the menu of those that have none.
func (s scope) view(id string) {
	s.t.Helper()
	if s.Sees("#tab-"+id, "") {
		s.Click("#tab-" + id)
	} else {
		s.choose("views", "panel "+id)
	}
	s.See("#app[data-view="+id+"]", "")
}

// panel opens a table in the side panel, with the view that it belongs to.
func (s scope) panel(id string) {
	s.t.Helper()
	if view := map[string]string{"log": "cluster", "keys": "keys", "leases": "keys", "watches": "watches",
		"stores": "disk", "metrics": "metrics", "kubernetes": "kubernetes"}[id]; view != "" {
		s.view(view)
	}
	if !s.Sees("#details", "") {
		s.Click("#toggles [data-a=details]")
	}
	s.Click("#table-" + id)
	s.See("#panel[data-table="+id+"]", "")
}

// choose opens a menu and clicks on the item with an action.
func (s scope) choose(menu, item string) {
	s.t.Helper()
	s.Click(fmt.Sprintf("[data-a='menu %s']", menu))
	s.Click(fmt.Sprintf("#menu [data-a='%s']", item))
}

// more chooses an item of the action bar's More menu.
func (s scope) more(item string) {
	s.t.Helper()
	s.ClickText("#tools button", "More")
	s.ClickText("#menu [role=menuitem]", item)
}

// submit submits the form that is open, and waits until the run has played the request out.
func (s scope) submit() {
	s.t.Helper()
	before := drive.Eval[string](s.Page, shown)
	s.Click("#sheet button[type=submit]")
	s.playedOut(before)
}

// playedOut waits until the run has moved on from a step and has paused again.
func (s scope) playedOut(step string) {
	s.t.Helper()
	s.Wait("the request to play out", fmt.Sprintf("%s !== %q && !%s", shown, step, playing))
}

// press clicks on a button that gives a command, and waits until the run has played it out.
func (s scope) press(selector, text string) {
	s.t.Helper()
	before := drive.Eval[string](s.Page, shown)
	s.ClickText(selector, text)
	s.playedOut(before)
}

// play plays, by the button. A lesson may have paused the run again by the time that it returns.
func (s scope) play() {
	s.t.Helper()
	before := drive.Eval[string](s.Page, shown)
	if !drive.Eval[bool](s.Page, playing) {
		s.Click("#transport [data-a=toggle]")
	}
	s.Wait("it to play", fmt.Sprintf("%s || %s !== %q", playing, shown, before))
}

// pause stands still, by the button.
func (s scope) pause() {
	s.t.Helper()
	if drive.Eval[bool](s.Page, playing) {
		s.Click("#transport [data-a=toggle]")
	}
	s.Wait("it to stand still", "!"+playing)
}

const speedButton = "#pace [data-a='menu speed']"

// speed chooses a speed from the menu: "1×" or "max", or a slower one such as "1/40×".
func (s scope) speed(text string) {
	s.t.Helper()
	if text == "max" {
		s.Click(speedButton)
		s.ClickText("#menu button", "As fast as possible")
		s.See(speedButton, "max")
	} else {
		s.choose("speed", "rate 1000000")
		s.See(speedButton, "Speed: 1×")
	}
	for before := ""; !s.Sees(speedButton, "Speed: "+text); {
		if before == s.Text(speedButton) {
			s.t.Fatalf("there is no speed %s", text)
		}
		before = s.Text(speedButton)
		s.choose("speed", "slower")
		s.Gone(speedButton, before)
	}
}

var clockFace = regexp.MustCompile(`^(?:(\d+):)?(\d+)\.(\d{3})( s)?$`)

// now returns the moment that is shown, in ms.
func (s scope) now() int {
	s.t.Helper()
	return s.moment(s.Text("#transport .time"))
}

// moment reads a clock face, in ms.
func (s scope) moment(text string) int {
	s.t.Helper()
	text = strings.TrimSpace(text)
	m := clockFace.FindStringSubmatch(text)
	if m == nil {
		s.t.Fatalf("the clock reads %q", text)
	}
	minutes, _ := strconv.Atoi(m[1]) // "" below a minute
	seconds, _ := strconv.Atoi(m[2])
	millis, _ := strconv.Atoi(m[3])
	return (minutes*60+seconds)*1000 + millis
}

// unfold opens all that the card has folded; it stays open on the cards that follow.
func (s scope) unfold() {
	s.t.Helper()
	s.See("#why h2", "")
	drive.Eval[bool](s.Page, `document.querySelectorAll('#why details').forEach((e) => { e.open = true; }) === undefined`)
}

// happened lets simulated time pass until there is another event with this verb.
func (s scope) happened(verb string) {
	s.t.Helper()
	s.showEvents()
	newest := "(" + eventWith(verb, "") + ")?.dataset.a"
	was := drive.Eval[string](s.Page, newest+" ?? ''")
	s.until(verb+" to happen", fmt.Sprintf("(%s ?? %q) !== %q", newest, was, was))
}

// eventWith is the button of the newest event with the verb and the text.
func eventWith(verb, text string) string {
	return fmt.Sprintf(`[...document.querySelectorAll('#events button.ev')].findLast((e) =>
		e.querySelector('b')?.textContent === %s && e.textContent.includes(%s))`, strconv.Quote(verb), strconv.Quote(text))
}

// wants does what a button with an intent does.
func (s scope) wants(intent string) {
	s.t.Helper()
	drive.Eval[bool](s.Page, fmt.Sprintf(`(() => { const b = document.createElement('button'); b.dataset.a = %q;
		document.getElementById('app').append(b); b.click(); b.remove(); return true })()`, intent))
	s.Advance(time.Millisecond) // one frame, as after a click
}

const (
	currentSection = ".site-links [aria-current=true]"
	doneCard       = ".course-card[data-state=done]"
)

// followLink clicks on a link of the list of lessons or drills, and waits for the simulator that it leads to.
func (s scope) followLink(text string) {
	s.t.Helper()
	s.ClickText(".course a", text)
	s.awaitCluster()
}

// navigate clicks on a link of the site's header, such as "lessons/" or "#class", and opens its menu first.
func (s scope) navigate(path string) {
	s.t.Helper()
	s.Wait("the header", `/^\w+:/.test(document.querySelector('.site-brand').getAttribute('href'))`)
	link := fmt.Sprintf("a[href=%q]", drive.Eval[string](s.Page, "document.querySelector('.site-brand').href")+path)
	if !s.Sees(".site-links > "+link, "") {
		s.Click(".site-menu:has(" + link + ") summary")
	}
	s.Click(".site-header nav " + link)
}
