package browser

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/test/browser/drive"
)

const presentedScript = `title When the leader dies
view quorum
put image v1
say All members <b>agree</b>.
step Crash the leader
view timeline members
ask Is the write lost?
option Yes
answer No
crash n1
say Another member takes over.
note Private hint.
step Read it
view console
get image
say The value survived.`

func TestTheSimulatorKeepsAWalkthroughsStep(t *testing.T) {
	t.Parallel()
	s := open(t, walkthrough.Link{Script: presentedScript}.Fragment(), drive.Setting{})
	s.See("#drawer", "All members <b>agree</b>.")
	s.ClickText("#drawer button", "Next")
	s.ClickText("#drawer .options button", "No")
	s.ClickText("#drawer button", "Find out")
	s.See("#drawer", "You predicted correctly")

	s.Reload()
	s.See("#drawer", "Another member takes over.")
	s.See(`#drawer a[href*="editor/#walkthrough="][href$="&step=1"]`, "Edit a copy")
	s.ClickText("#drawer button", "Explore")
	s.Gone("#drawer", "")
	drive.Eval[bool](s.Page, `history.back(), true`)
	s.See("#drawer", "Another member takes over.")
}

func TestAClassFollowsAWalkthrough(t *testing.T) {
	t.Parallel()
	link := walkthrough.Link{Script: presentedScript, Present: true}
	teacher := open(t, link.Fragment(), drive.Setting{Size: drive.Size{W: 1920, H: 1080}, Before: catchDownloads})
	teacher.Expect("/api/classes")
	teacher.ClickText("#lectern button", "Class")
	teacher.ClickText("dialog[open] button", "Open a class")
	teacher.See("dialog[open] .code", "")
	address := drive.Eval[string](teacher.Page, `document.querySelector('dialog[open] .linkbox input').value`)
	teacher.ClickText("dialog[open] button", "Done")
	student := teacher.joins(address, drive.Setting{})

	teacher.Press(kb.PageDown)
	student.ClickText(".class .options button", "No")
	teacher.See(".class", "1 of 1 have answered")
	teacher.Reload() // The poll stays open, and is not asked twice.
	teacher.See("#lectern", "Next")
	teacher.Press(kb.PageDown)
	teacher.See("#app[data-slide=asking] .class", "1 of 1 have answered")
	teacher.Press(kb.PageDown)
	for _, page := range []scope{teacher, student} {
		page.See(".class .options", "correct")
		page.See("#drawer", "Another member takes over.")
		if strings.Contains(drive.Eval[string](page.Page, `document.body.innerHTML`), "Private hint") {
			t.Error("the page has the speaker's note")
		}
	}
	teacher.checkSlide(t, 18)

	// A frame stands in for the window of the notes.
	drive.Eval[bool](teacher.Page,
		`window.open = () => document.head.appendChild(document.createElement('iframe')).contentWindow, true`)
	teacher.ClickText("#lectern button", "Notes")
	teacher.Wait("the note", `frames[0]?.document.body.textContent.includes('Private hint.') === true`)

	teacher.Press(kb.PageDown)
	teacher.See("#drawer", "The value survived.")
	student.See("#drawer", "The value survived.")
	student.Gone(".class .options", "")
	teacher.ClickText(".class button", "Code")
	teacher.ClickText("dialog[open] button", "End the class")
	teacher.ClickText("dialog[open] button", "End the class")
	teacher.ClickText(".class button", "Download results")
	var got []string
	for _, row := range teacher.savedRows() {
		got = append(got, strings.Join(row[2:6], " "))
	}
	if want := []string{"Is the write lost? Yes 0 no", "Is the write lost? No 1 yes"}; !slices.Equal(got, want) {
		t.Errorf("the results are %q, want %q", got, want)
	}
}
