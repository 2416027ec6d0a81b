package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// settledRun has a leader and one key, and is paused.
const settledRun = three + "&a=500000+put+color+blue&t=1000000"

// siteControls counts the brand, Simulator, Teach and embed, search, the language and the theme in the site's header.
const siteControls = 6

func TestTheStageDominatesTheSimulator(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{})
	if stage := s.rect("#canvas"); stage.W*stage.H < 0.6*1440*900 {
		t.Errorf("the stage is %.0f×%.0f, want at least 60%% of the window", stage.W, stage.H)
	}
	controls := drive.Eval[[]string](s.Page, `[...document.querySelectorAll(
		'button, a, summary, input, select, textarea')]
		.filter((e) => e.checkVisibility() && !e.closest('#stage, .skip')).map((e) => e.dataset.a ?? e.id)`)
	const most = 29 + 3 + siteControls // the simulator's own; Drills, Present and Skip
	if len(controls) > most {
		t.Errorf("%d controls outside the stage, want at most %d: %q", len(controls), most, controls)
	}
}

func TestTheConsoleLeavesRoomForTheStage(t *testing.T) {
	t.Parallel()
	for _, setting := range []drive.Setting{{}, {Size: drive.Size{W: 1280, H: 720}}, {Phone: true}} {
		s := open(t, settledRun, setting)
		before := s.rect("#canvas")
		s.enter("help")
		s.ClickText("#reply button", "Open the console")
		s.See("#lines", "crash")
		s.Settle()
		if after := s.rect("#canvas"); after.H < 0.55*before.H {
			t.Errorf("%+v: the console shrinks the stage from %.0f to %.0f px", setting, before.H, after.H)
		}
	}
}

// laptopTabletAndPhone has a window for each layout of the page.
var laptopTabletAndPhone = []drive.Setting{{Size: drive.Size{W: 1366, H: 650}}, {Size: drive.Size{W: 900, H: 700}},
	{Phone: true, Size: drive.Size{W: 390, H: 664}}}

func TestAFormLeavesThePictureItsSize(t *testing.T) {
	t.Parallel()
	for _, setting := range laptopTabletAndPhone {
		s := open(t, settledRun, setting)
		s.Settle()
		before := s.rect("#canvas")
		for _, button := range []string{"Write a key", "Partition"} {
			s.ClickText("#tools button", button)
			s.See("#sheet [type=submit]", "")
			s.Settle()
			if after := s.rect("#canvas"); after != before {
				t.Errorf("%+v: %s changes the picture from %v to %v", setting, button, before, after)
			}
			s.Click("#sheet .close")
		}
	}
}

func TestTheWriteFormFollowsTheLeaderAndKeepsWhatWasEntered(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	leader := s.leader()
	s.ClickText("#tools button", "Write a key")
	s.See("#sheet .note", "Leader: "+leader)
	s.Type("#op-key", "owner")
	s.Wait("the rare fields to be folded", `!document.getElementById('op-prev').checkVisibility()`)
	s.ClickText("#sheet summary", "More options")
	s.Click("#op-prev")

	s.enter("crash " + leader)
	s.See("#sheet .note", "No leader")
	s.Wait("the form to be as it was left", `document.getElementById('op-key').value === 'owner' &&
		document.getElementById('op-prev').checked && document.querySelector('#sheet details').open`)
}

func TestFormsAndCardsCoverNothing(t *testing.T) {
	t.Parallel()
	s := open(t, three+"&a=500000+put+image+v2&t=530000", drive.Setting{})
	s.See("#transport .time", "0.530")
	button := s.rect("#tools button")
	for _, step := range [][2]string{{"All events", "#events"}, {"Details", "#panel"}, {"Why?", "#why"},
		{"Write a key", "#sheet"}, {"Partition", "#split-form"}} {
		s.ClickText("main button", step[0])
		s.See(step[1], "")
		s.Settle()
		if stage, over := s.rect("#scene"), s.rect(step[1]); over.X < stage.X+stage.W-1 && over.Y < stage.Y+stage.H-1 {
			t.Errorf("%s, at %v, covers the picture at %v", step[0], over, stage)
		}
		if now := s.rect("#tools button"); now != button {
			t.Errorf("%s moves the buttons from %v to %v", step[0], button, now)
		}
	}
}

func TestATabSignalsAChange(t *testing.T) {
	t.Parallel()
	s := open(t, three+"&t=1000000", drive.Setting{})
	s.See("#transport .time", "1.000")
	s.Gone("#tab-keys .signal", "")
	s.enter("put color blue")
	s.See("#tab-keys .signal", "")
	s.See("#tab-keys", "changed by your last commands")
	s.view("keys")
	s.Gone("#tab-keys .signal", "")
}

func TestLinksWithOldPanelNamesOpen(t *testing.T) {
	t.Parallel()
	s := open(t, settledRun, drive.Setting{})
	for _, c := range []struct{ name, view, table string }{{"stores", "disk", ""}, {"diagram", "sequence", ""},
		{"log", "cluster", ""}, {"leases", "keys", "leases"}, {"clients", "", "clients"}, {"tape", "", "tape"},
		{"checks", "", "checks"}} {
		s.wants("open " + settledRun + "&panel=" + c.name)
		if c.view != "" {
			s.See("#app[data-view="+c.view+"]", "")
		}
		if c.table != "" {
			s.See("#panel[data-table="+c.table+"]", "")
		} else if s.Sees("#side", "") {
			t.Errorf("panel=%s opens the side panel", c.name)
		}
	}
}

// rewritten shows a key with three versions in the Keys view.
const rewritten = three + "&a=500000+put+a+1;600000+put+a+2;700000+put+a+3&t=1000000&panel=keys"

func TestSpotsByMouseAndKeyboard(t *testing.T) {
	t.Parallel()
	s := open(t, settledRun, drive.Setting{})
	s.ClickText(".spot", "ntry 9")
	s.See("#why h2", "9")
	s.Press(kb.Escape)
	s.Gone("#why", "")
	if stops := drive.Eval[int](s.Page, `document.querySelectorAll('.spot[tabindex="0"]').length`); stops != 1 {
		t.Errorf("the spots have %d tab stops, want 1", stops)
	}
	s.tabTo(".spot")
	first := drive.Eval[string](s.Page, "document.activeElement.dataset.spot")
	s.Press(kb.ArrowDown)
	s.Wait("another spot", fmt.Sprintf("![undefined, %q].includes(document.activeElement.dataset.spot)", first))
	s.Press(kb.Enter)
	s.See("#why h2", "")
}

func TestTheHandleByMouse(t *testing.T) {
	t.Parallel()
	s := open(t, rewritten, drive.Setting{})
	from := s.At(".handle", "")
	s.Drag(from, drive.Point{X: 1400, Y: from.Y})
	s.said("compaction 4")
}

func TestTheHandleByKeyboard(t *testing.T) {
	t.Parallel()
	s := open(t, rewritten, drive.Setting{})
	s.See(".handle", "")
	s.tabTo(".handle")
	s.Press(kb.End)
	s.See(".handle[aria-valuetext*='4']", "")
	s.Press(kb.Escape)
	s.See(".handle[aria-valuenow='0']", "")
	s.Press(kb.ArrowRight + kb.Enter)
	s.said("compaction 3")
}

func TestErrorsAreShownInFull(t *testing.T) {
	t.Parallel()
	s := open(t, settledRun, drive.Setting{Size: drive.Size{W: 900, H: 700}})
	s.enter("etcdctl put --no-such-flag-with-a-name-that-is-much-too-long-for-one-line-of-the-console a b")
	s.Wait("all of the error, in red", `[...document.querySelectorAll('#reply .err')].some((e) => {
		const [red, green] = getComputedStyle(e).color.match(/\d+/g).map(Number);
		return e.checkVisibility() && e.textContent.includes('no-such') && red > 1.5 * green &&
			e.scrollWidth <= e.clientWidth + 1 && e.scrollHeight <= e.clientHeight + 1;
	})`)
}
