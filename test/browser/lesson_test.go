package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestLesson takes a lesson with the mouse alone: from the start over the map to its goal. The prediction is wrong, and
// leads on all the same. Meanwhile the person leaves, and comes back; then the page is loaded again.
func TestLesson(t *testing.T) {
	t.Parallel()
	n := newcomer{open(t, "", drive.Setting{})}
	n.press("#panel button", "Lessons")
	n.press("#panel button", "Who leads, and why?")
	n.See("#panel .question", "Who")
	n.Wait("the cluster to be locked", `document.querySelector('#tools').inert && document.querySelector('#prompt').inert`)
	n.press("#panel .options button", "n3")
	n.Wait("the tools", `!document.querySelector('#tools').inert`)
	n.press("#panel button", "Find out")
	n.press(".hit-m", "n2")
	n.press("#menu [role=menuitem]", "Time out now")
	n.play()
	n.See("#panel .stops", "")
	n.Wait("the run to pause by itself", "!"+playing)
	at := n.now()

	n.press("#panel button", "All lessons")
	n.press("#panel button", "Tiếng Việt")
	n.press("#panel button", "Ai làm leader, và vì sao?")
	n.See("#panel .stops", "")
	n.press("#panel button", "Mọi bài học")
	n.press("#panel button", "English")
	n.press("#panel button", "Lose a member")
	n.See("#panel .question", "How many")
	n.press("#panel button", "All lessons")
	n.press("#panel button", "Who leads, and why?")
	n.See("#panel .stops", "")
	if now := n.now(); now != at {
		t.Errorf("who comes back is at %d ms, and left at %d ms", now, at)
	}
	n.Reload()
	n.awaitCluster()
	n.See("#panel .stops", "")
	for !n.Sees("#panel button", "What the run says") {
		n.play()
		n.Wait("the run to pause by itself", "!"+playing)
	}
	n.press("#panel button", "What the run says")
	n.See("#panel .options button:nth-child(2)", "it was so")
	n.See("#panel .options [aria-pressed=true]", "not in this run")
	n.press("#panel button", "All lessons")
	n.See("#panel .map .done", "Who leads, and why?")
	n.Reload()
	n.awaitCluster()
	n.Click("header [data-a='panel lessons']")
	n.See("#panel .map .done", "Who leads, and why?")
}

// TestLessonByKeyboard takes a lesson that the address names, with keys alone.
func TestLessonByKeyboard(t *testing.T) {
	t.Parallel()
	n := newcomer{open(t, "#lesson/S4", drive.Setting{})}
	n.See("#panel .question", "Which side")
	n.Press(" ")
	n.asked("First choose an answer")
	n.Press("1")
	n.See("#panel .options [aria-pressed=true]", "two of the three")
	n.Press("n")
	n.asked("Split the network")
	typed := func(text string) {
		n.Press("/")
		n.Press(text)
		n.Press(kb.Enter)
		n.Press(kb.Escape)
	}
	n.Press("h")
	n.See("#panel .hints", "Hint 1")
	typed("split n1,c1 | n2,n3,c2")
	typed("put x left --client c1 --endpoint n1")
	n.Press(" ")
	n.asked("n1 has the new entry")
	n.Press(" ")
	n.asked("The other side")
	typed("put x right --client c2")
	n.Press(" ")
	n.asked("The goal is reached")
	n.Press("n")
	n.See("#panel .options button:nth-child(1)", "it was so")
	n.Press("n")
	n.See("#panel", "Heal the network")
	n.Press("n")
	n.See("#panel h3", "A watch sees everything")
	n.Wait("the address to say so", `location.hash === '#lesson/S5/1'`)
}

// TestLessonThatIsNotThere says what to do.
func TestLessonThatIsNotThere(t *testing.T) {
	t.Parallel()
	s := scope{chromium.Open(t, site.URL+"#lesson/S99", drive.Setting{}), t}
	s.Expect("404")
	s.See("#banner", "There is no lesson S99")
	s.See("#panel .map", "Split the network")
}

// TestLessonTellsItsGoal: the document around an embedded lesson hears that its goal was reached.
func TestLessonTellsItsGoal(t *testing.T) {
	t.Parallel()
	n := newcomer{scope{chromium.Open(t, site.URL+"embed.html#lesson/S2", drive.Setting{}), t}}
	n.awaitCluster()
	drive.Eval[bool](n.Page, `(window.told = [], document.body.addEventListener('etcdscope:notice',
		e => told.push(e.detail.kind + ' ' + e.detail.text)), true)`)
	n.press("#panel .options button", "n2")
	n.command("timeout n2")
	for !n.Sees("#panel button", "What the run says") {
		n.play()
		n.Wait("the run to pause by itself", "!"+playing)
	}
	n.Wait("the goal", `told.includes('goal S2')`)
}
