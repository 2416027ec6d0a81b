package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// fromTheTop puts the focus on the first element of the page. Behind the last one Tab goes on through the browser's own
// bars, and Firefox lets no test press keys there.
func (s scope) fromTheTop() {
	s.t.Helper()
	drive.Eval[bool](s.Page, "document.querySelector('a.skip').focus() === undefined")
}

// tabTo presses Tab until the element has the focus.
func (s scope) tabTo(selector string) {
	s.t.Helper()
	s.fromTheTop()
	for range 60 {
		if drive.Eval[bool](s.Page, fmt.Sprintf("document.activeElement.matches(%q)", selector)) {
			return
		}
		s.Press(kb.Tab)
	}
	s.t.Fatalf("60 times Tab did not reach %s", selector)
}

// arrowTo moves down the open menu until an item has the focus.
func (s scope) arrowTo(selector string) {
	s.t.Helper()
	for range 30 {
		if drive.Eval[bool](s.Page, fmt.Sprintf("document.activeElement.matches(%q)", selector)) {
			return
		}
		s.Press(kb.ArrowDown)
	}
	s.t.Fatalf("the arrow keys do not reach %s", selector)
}

func TestKeyboardAlone(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	s.showEvents()
	s.Press(" ")
	s.Wait("it to play", playing)
	for _, text := range []string{"1/10×", "1/5×", "1/2×", ": 1×"} {
		s.Press("+")
		s.See(speedButton, text)
	}
	s.Wait("a leader", leaders+".length > 0")
	s.Press(" ")
	s.Wait("the run to pause", "!"+playing)

	s.tabTo(".hit-m")
	s.Press(kb.ArrowRight)
	s.Wait("the focus on n2", `document.activeElement.dataset.m === 'n2'`)
	s.memberKeys("n2")

	// A write by the console, then time.
	s.Press("/")
	s.Press("put a 1")
	s.Press(kb.Enter)
	s.said("OK")
	s.Wait("the run to pause again", "!"+playing)
	s.Press(kb.Escape)
	before, was := drive.Eval[string](s.Page, picture), drive.Eval[string](s.Page, shown)
	s.Press(".")
	s.Wait("an event forward", fmt.Sprintf("%s !== %q", shown, was))
	s.Press(",")
	s.Wait("an event back", fmt.Sprintf("%s === %q", picture, before))
	s.Press("0")
	s.Wait("the beginning", `document.getElementById('seek').value === '0'`)
	s.Press("l")
	s.Wait("the end", `!document.querySelector('#transport [data-a=live]')`)
	s.Press("?")
	s.See("#dlg-help", "Step forward")
	s.Press(kb.Escape)
	s.Wait("the help to close", "!document.getElementById('dlg-help').open")
}

// memberKeys goes through the keys of a member that has the focus: each of them, and what takes it back.
func (s scope) memberKeys(name string) {
	s.t.Helper()
	const split = `document.querySelectorAll('#scene .arrow.split').length > 0`
	s.Press("x")
	s.becomes(name, "down")
	s.Press("x")
	s.becomes(name, "starts in")
	s.wants("play") // A restart takes time.
	s.isNot(name, "down")
	s.wants("pause")
	s.Wait("the run to pause", "!"+playing)
	s.Press("p")
	s.becomes(name, "paused")
	s.Press("p")
	s.isNot(name, "paused")
	s.Press("c")
	s.Wait("a split", split)
	s.Press("c")
	s.Wait("no split", "!("+split+")")
	s.Press(kb.F10, kb.ModifierShift)
	s.See("#menu [role=menuitem]", "Crash")
	s.Press(kb.Escape)
	s.Gone("#menu [role=menuitem]", "")
}

// TestSpacePlaysAfterAClick: who has clicked a member plays on with Space, and uses the keys that its menu shows.
func TestSpacePlaysAfterAClick(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.Click("[data-m=n1]")
	s.See("#menu [role=menuitem]", "Crash")
	s.Press(" ")
	s.Wait("it to play beside the menu", playing)
	s.Press(kb.Escape)
	s.Gone("#menu", "")
	s.Press(" ")
	s.Wait("the run to pause", "!"+playing)
	s.Click("[data-m=n1]")
	s.Press("x")
	s.becomes("n1", "down")
	s.Wait("the crash to leave the run paused", "!"+playing)
	s.Press(" ")
	s.Wait("it to play", playing)
	s.Press(" ")
	s.Wait("the run to pause", "!"+playing)
	s.Press(kb.Escape) // n1 is selected no more: the tool waits for a click
	s.more("Crash or restart a member")
	s.Click("[data-m=n2]")
	s.becomes("n2", "down")
	s.Press(" ")
	s.Wait("it to play after a tool", playing)
	s.Press(" ")
	s.Wait("the run to pause", "!"+playing)
	s.Click("[data-m=n1]")
	s.Press(kb.ArrowUp)
	s.Press(kb.ArrowDown)
	s.Wait("the first line of the menu", `document.activeElement.textContent.includes('Explain')`)
}

// TestSpaceAfterAButton: a button that was clicked leaves Space to playing, one that the keyboard has come to keeps it.
func TestSpaceAfterAButton(t *testing.T) {
	s := led(t, three)
	s.writes("put a 1", "put b 2")
	s.panel("tape")
	s.ClickText("#transport button", "Undo")
	s.Gone("#panel td", "put b 2")
	s.Press(" ")
	s.Wait("it to play", playing)
	s.Press(" ")
	s.Wait("the run to pause", "!"+playing)
	s.See("#panel td", "put a 1")
	s.tabTo("#transport [data-a=undo]")
	s.Press(" ")
	s.Gone("#panel td", "put a 1")
}

// TestASheetCoversNothing: the story stays in sight below a form, and once that is closed Space plays.
func TestASheetCoversNothing(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	for _, item := range []string{"Write a key", "Partition the network", "Add members", "Add load"} {
		s.more(item)
		s.Wait("the story beside the form", `(() => {
			const of = (id) => document.getElementById(id).getBoundingClientRect(), sheet = of('sheet');
			return sheet.height > 0 && sheet.bottom <= of('story').top + 1 && of('story').height > 0;
		})()`)
		s.Press(kb.Escape)
		s.Gone("#sheet", "")
	}
	s.Press(" ")
	s.Wait("it to play", playing)
}

// TestFocusExplains: what is shown where a mouse rests is shown where the keyboard's focus is, too.
func TestFocusExplains(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	s.tabTo("#health button")
	s.Press(kb.Enter)
	s.See("#menu", "need a quorum: a majority, here 2 of 3")
	s.Press(kb.Escape)
	s.tabTo(".hit-m")
	s.See(".tip.about", "A member that replicates the leader")
	s.Press(kb.Escape)
	s.Gone(".tip.about", "")
}

func TestEverythingInTheTabOrderHasANameAndAVisibleFocus(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	s.pause()
	drive.Eval[bool](s.Page, "document.body.focus() || true")
	const nameless = `(() => { const e = document.activeElement;
		const name = e.getAttribute('aria-label') || e.textContent.trim() || e.labels?.[0]?.textContent ||
			(e.getAttribute('aria-labelledby') &&
				document.getElementById(e.getAttribute('aria-labelledby').split(' ')[0])?.textContent);
		return name ? '' : e.outerHTML.slice(0, 120); })()`
	first := ""
	for range 80 {
		s.Press(kb.Tab)
		if html := drive.Eval[string](s.Page, nameless); html != "" {
			t.Errorf("without a name: %s", html)
		}
		at := drive.Eval[string](s.Page, `document.activeElement === document.body ? 'body' : ''`)
		if at == "body" && first != "" {
			return // once round
		}
		first = "started"
	}
}

// TestTabStopsAreFew goes once round with the Tab key, and reaches by arrows what it does not stop at.
func TestTabStopsAreFew(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.writes("put a 1", "put b 2")
	s.fromTheTop()
	stops := 1
	for s.Press(kb.Tab); !drive.Eval[bool](s.Page, "document.activeElement === document.body"); s.Press(kb.Tab) {
		if stops++; stops > mostStops {
			t.Fatalf("more than %d stops of the Tab key", mostStops)
		}
	}
	t.Logf("%d stops", stops)
	for _, way := range []struct{ from, key, to string }{
		{"#table-log", kb.ArrowRight, "Clients"}, {"#table-clients", kb.ArrowLeft, "Log"},
		{"#spots [tabindex='0']", kb.ArrowDown, ""}, {".hit-m", kb.ArrowRight, ""},
		{"#tools button", kb.ArrowRight, "Crash leader"},
		{"#panel .cell[tabindex='0']", kb.ArrowLeft, "a=1"}, {"#events button[tabindex='0']", kb.ArrowUp, ""},
	} {
		drive.Eval[bool](s.Page,
			fmt.Sprintf("(document.querySelector(%q).focus(), window.before = document.activeElement, true)", way.from))
		s.Press(way.key)
		s.Wait("the focus to move on from "+way.from,
			fmt.Sprintf("document.activeElement !== before && document.activeElement.textContent.includes(%q)", way.to))
	}
	s.Press("2", kb.ModifierAlt)
	s.Wait("the second tab", `document.getElementById('tab-keys').getAttribute('aria-selected') === 'true'`)
}

// mostStops is how often the Tab key may stop on its way round the page.
const mostStops = 33 + 5 + siteControls // Drills, Present and the three sliders

func TestMemberKeysWorkInEveryView(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.writes("put release v1")
	name := s.follower()
	spot := "[data-machine=" + name + "]"
	for _, view := range []string{"latency", "kubernetes", "quorum", "disk", "sequence", "raft"} {
		for _, state := range []string{"down", "follower"} {
			s.view(view)
			s.Wait("a spot in "+view, fmt.Sprintf("!!document.querySelector(%q)", spot))
			if view == "kubernetes" && state == "down" {
				s.Click(spot) // Its menu takes the focus.
			} else {
				drive.Eval[bool](s.Page, fmt.Sprintf("document.querySelector(%q).focus() === undefined", spot))
			}
			s.Press("x")
			s.view("cluster")
			s.untilSeen(".hit-m", name+", "+state) // A restart takes time.
		}
	}
}
