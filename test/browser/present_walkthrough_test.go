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
answer It survives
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

func presentToAClass(t *testing.T, script string) (teacher, student scope) {
	t.Helper()
	link := walkthrough.Link{Script: script, Present: true}
	teacher = open(t, link.Fragment(), drive.Setting{Size: drive.Size{W: 1920, H: 1080}, Before: catchDownloads})
	teacher.Expect("/api/classes")
	teacher.ClickText("#lectern button", "Class")
	teacher.ClickText("dialog[open] button", "Open a class")
	teacher.See("dialog[open] .code", "")
	address := drive.Eval[string](teacher.Page, `document.querySelector('dialog[open] .linkbox input').value`)
	teacher.ClickText("dialog[open] button", "Done")
	return teacher, teacher.joins(address, drive.Setting{})
}

func TestAClassWaitsForADeferredAnswer(t *testing.T) {
	t.Parallel()
	teacher, student := presentToAClass(t,
		"step Crash\nask Lost?\noption Yes\nanswer No\nsay Crashed.\nstep See\nreveal answer")
	teacher.Press(kb.PageDown)
	student.ClickText(".class .options button", "No")
	teacher.See(".class", "1 of 1 have answered")
	teacher.Press(kb.PageDown)
	for _, page := range []scope{teacher, student} {
		page.See("#drawer", "Crashed.")
		page.See(".class[data-revealed] .options", "No")
		page.Gone(".class .options", "correct")
	}
	teacher.Press(kb.PageDown)
	student.See("#drawer", "The answer is: No")
}

func TestAClassPlanMakesWayForAWalkthrough(t *testing.T) {
	t.Parallel()
	s := open(t, walkthrough.Link{Script: presentedScript, Present: true}.Fragment(), drive.Setting{})
	s.Expect("/api/classes")
	s.ClickText("#lectern button", "Class")
	s.ClickText("dialog[open] button", "Class plans")
	s.ClickText("dialog[open] button", "Start this plan")
	s.Wait("the plan", "!document.querySelector('.agenda').hidden")
	drive.Eval[string](s.Page, "location.hash = '"+walkthrough.Link{Script: presentedScript}.Fragment()+"'")
	s.See("#drawer", "All members")
	s.Wait("the plan to go", "document.querySelector('.agenda').hidden")
}

func TestAClassFollowsAWalkthrough(t *testing.T) {
	t.Parallel()
	teacher, student := presentToAClass(t, presentedScript)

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

	teacher.Press(kb.PageUp)
	teacher.Press(kb.PageUp)
	student.See(".closed-vote", "It survives")
	teacher.Wait("the earlier votes", `frames[0].document.body.textContent.includes('No: 1 ✓')`)
	teacher.ClickText(".class button", "Code")
	teacher.ClickText("dialog[open] button", "End the class")
	teacher.ClickText("dialog[open] button", "End the class")
	teacher.ClickText(".class button", "Download results")
	var got []string
	for _, row := range teacher.savedRows() {
		got = append(got, strings.Join(row[2:6], " "))
	}
	want := []string{"Is the write lost? Yes 0 no", "Is the write lost? No 1 yes", "Is the write lost? It survives 0 yes"}
	if !slices.Equal(got, want) {
		t.Errorf("the results are %q, want %q", got, want)
	}
}

func TestTheNotesOutliveAReload(t *testing.T) {
	t.Parallel()
	const inFrame = `window.open = () => document.head.appendChild(document.createElement('iframe')).contentWindow;`
	link := walkthrough.Link{Script: presentedScript, Step: 1, Present: true}
	s := open(t, link.Fragment(), drive.Setting{Before: inFrame})
	s.ClickText("#lectern button", "Notes")
	s.Wait("the note", `frames[0]?.document.body.textContent.includes('Private hint.') === true`)
	drive.Eval[bool](s.Page, `dispatchEvent(new Event('pagehide'))`)
	s.Wait("the warning", `frames[0].document.body.textContent.includes('disconnected')`)
	s.Reload()
	s.Wait("the note again", `frames[0]?.document.body.textContent.includes('Private hint.') === true`)
}

func TestPresentKeepsItsPaceAndReturnsToTheDraft(t *testing.T) {
	t.Parallel()
	s := openEditor(t, "view cluster\nstep Crash\ncrash n1\nsay Done.", 1, drive.Setting{})
	draft := drive.Eval[string](s.Page, "location.href")
	s.Click("#present")
	s.ClickText("#lectern button", "More")
	s.ClickText("#menu button", "Stop at every event")
	s.Reload()
	s.ClickText("#lectern button", "Next")
	s.See("#app[data-story=beat]", "")
	s.Press(kb.Escape)
	s.See("#preview .ef-bar", "Reset")
	if got := drive.Eval[string](s.Page, "location.href"); got != draft {
		t.Errorf("leaving Present leads to %s, want %s", got, draft)
	}
}

func TestControlsLeaveRoomForACaptionOnAPhone(t *testing.T) {
	t.Parallel()
	script := `slider $size Members: [3] 5
config members=$size
say Another member takes over after its election timeout, and nothing that was acknowledged is lost.
button Write a new image
put /config/image v2
button Crash a follower
crash n2`
	s := open(t, walkthrough.Link{Script: script, Present: true}.Fragment(), drive.Setting{Phone: true})
	s.See("#drawer .slide-buttons", "Crash a follower")
	s.checkSlide(t, 12)
	share := drive.Eval[float64](s.Page, `document.querySelector('.slide-text').clientWidth / innerWidth`)
	if share < 0.8 {
		t.Errorf("the caption has %.0f%% of the screen's width", 100*share)
	}
}
