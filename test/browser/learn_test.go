package browser

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestCompare leaves a crash out of a run, and opens the run without it.
func TestCompare(t *testing.T) {
	t.Parallel()
	s := open(t, eventful, drive.Setting{})
	s.See("#transport .time", "2.000")
	s.choose("run", "compare")
	s.See(".variant", "without put /a 2") // It opens with a suggestion.
	s.Type("#compare-typed", "members=99\r")
	s.See(".compared [role=alert]", "members")
	s.Press(kb.Tab, kb.ModifierShift)
	s.Press(kb.Home + kb.ArrowDown + kb.ArrowDown)
	s.See(".between", "diverge at 0.900 s")
	s.See(".variant", "without crash n2")
	s.See(".between tr", "Leaders elected21 better")
	s.Wait("the same moments at one height in both", `(([a, b]) => b && a === b)([...document.querySelectorAll('.variant')]
		.map((side) => [...side.querySelectorAll('text')].find((e) => /^\d[\d.]+ s$/.test(e.textContent))
			?.getBoundingClientRect().top))`)
	s.ClickText(".variant button", "Open: without crash n2")
	s.Gone("#dlg-compare", "")
	s.See("#health", "leader n2")
}

// shownLink is the link in the dialog that is open.
func (s scope) shownLink() string {
	s.t.Helper()
	s.See("dialog[open] .linkbox input", "")
	return drive.Eval[string](s.Page, `document.querySelector('dialog[open] .linkbox input').value`)
}

// TestQuizAndGolf has a student take both; the results go to the teacher through the class, and as a link.
func TestQuizAndGolf(t *testing.T) {
	t.Parallel()
	teacher, address := openClass(t)
	s := teacher.joins(address, drive.Setting{})
	s.navigate("lessons/")
	s.followLink("Take the quiz")
	for n := 1; n <= 12; n++ {
		s.See("dialog[open] .note", fmt.Sprintf("Question %d of 12", n))
		s.Click(".asks [value='1']")
		s.Press(kb.Enter)
	}
	s.See(".scores", "Quiz before7 of 12")
	s.See(".answers .reason", "Right answer: 2. A write needs a quorum, which is three of five.")
	s.See(".answers .reason button", "Lesson: How many members can an etcd cluster lose?")
	s.See(".answers .wrong", "Before:")
	s.Press(kb.Escape)

	s.navigate("lessons/")
	s.Click(".course-card[href$='/G1/']")
	s.awaitCluster()
	s.See(".lesson .drawer-body:focus", "Your faults: 0")
	s.ClickText(".lesson button", "View as text")
	s.See(".transcript pre", "pause n1")
	s.Press(kb.Escape)
	s.command("drift n3 +10%")
	s.command("pause n1")
	s.Press(strings.Repeat(kb.PageDown, 3)) // the timeout, the vote and the election
	s.See(".lesson .good", "")
	s.ClickText(".lesson a", "All lessons")
	s.followLink("My results")
	link := s.shownLink()
	s.ClickText("dialog[open] button", "Send to the teacher")
	teacher.ClickText(".class button", "runs (1)")
	teacher.ClickText(".sent button", "Open")
	teacher.See(".scores", "G1: 2")

	other := chromium.Open(t, link, drive.Setting{})
	other.See(".scores", "7 of 12")
	drive.Eval[bool](other, "(location.hash = 'results=9//', true)")
	other.See("#banner", "damaged")
}

// The two files of a lesson, in the form that the lesson recorder of earlier versions wrote.
const (
	recordedRun = "track start\nminutes 3\n-- start --\nconfig members=3 clients=2 preset=article seed=7\n" +
		"run 1000000us\n" +
		"-- options --\nA leader == n1\nB leader == n3\n-- stops --\nnot n2.up and leader == none\n-- goal --\n" +
		"not n2.up and leader != none and leader != n2 within 60s\n-- solution --\nat 1s crash n2\nrun 1000000us\n"
	recordedText = "<b>Mine\n-- observe --\nCalm\n-- question --\nWho?\n-- A --\nn1\n-- B --\nn3\n-- act --\nCrash\n" +
		"-- stop 1 --\nGone\n-- hint 1 --\n1s: `crash n2`\n-- explain --\nVotes\n"
)

func (s scope) chooseLesson(run, text string) {
	s.t.Helper()
	run, _ = filepath.Abs(run)
	text, _ = filepath.Abs(text)
	s.Choose("dialog[open] button", "Open files", run)
	s.See("dialog[open] [role=status]", "its text")
	s.Choose("dialog[open] button", "Open files", text)
}

func TestALessonOpensFromItsFiles(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	s.navigate("lessons/")
	s.followLink("Open a lesson file")
	mistaken := strings.Replace(recordedRun, "== n3", "== n", 1)
	s.chooseLesson(savedOnWindows(t, "lesson.txt", mistaken), savedOnWindows(t, "texts.txt", recordedText))
	s.See("dialog[open] [role=alert]", "in its script, line 8, column 13")
	s.Choose("dialog[open] button", "Open files", savedOnWindows(t, "lesson.txt", recordedRun))
	s.See(".lesson h2", "<b>Mine")
	s.Reload()
	s.See(".lesson h2", "<b>Mine")

	s.Wait("an address that can be passed on", "location.hash.startsWith('#own=')")
	other := open(t, drive.Eval[string](s.Page, "location.hash"), drive.Setting{})
	other.See(".lesson h2", "<b>Mine")
}

func TestARecordedLessonOpensFromItsLink(t *testing.T) {
	t.Parallel()
	var packed bytes.Buffer
	w := zlib.NewWriter(&packed)
	_, _ = w.Write([]byte(recordedRun + "\x00" + recordedText))
	_ = w.Close()
	other := open(t, "#own="+base64.RawURLEncoding.EncodeToString(packed.Bytes()), drive.Setting{})
	other.See(".lesson h2", "<b>Mine")
	other.ClickText(".lesson .options button", "n1")
	other.ClickText(".lesson button", "Find out")
	other.See(".lesson button", "Hint") // the step has taken the focus
	other.command("crash leader")
	other.See(".lesson .stops", "Gone")
	other.wants("seek 2000000")
	other.ClickText(".lesson button", "Check answer")
	other.See(".lesson .options button:nth-child(2)", "This happened")
	other.Gone(".lesson .warn", "")
	other.Reload()
	other.See(".lesson .options button:nth-child(2)", "This happened")
	other.Wait("an address that can be passed on", "location.hash.startsWith('#own=')")
	drive.Eval[bool](other.Page, "(location.hash = 'own=eJzL', true)")
	other.See("#banner", "cut off")
}
