package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// resume opens a lesson where a learner has left it.
func resume(t *testing.T, id string, page int, setting drive.Setting) scope {
	t.Helper()
	s := open(t, "", setting)
	drive.Eval[string](s.Page, fmt.Sprintf(`localStorage['etcdscope.lesson.%s'] = '%d 0'`, id, page))
	s.wants("take " + id)
	s.See("#app[data-directed=true][data-staging=false] .where", "")
	return s
}

func TestAChallengeByTouch(t *testing.T) {
	t.Parallel()
	s := resume(t, "F2", 8, drive.Setting{Phone: true})
	choose := func(spot, item, verdict string) {
		t.Helper()
		s.Settle()
		s.Tap("[data-spot="+spot+"]", "")
		s.Tap("#menu button", item)
		s.See("#app", verdict)
	}
	choose("n2", "Crash n2", "Press Reset")
	s.Tap(".lesson-foot button", "Reset")
	s.becomes("n2", "leader")
	s.Tap(".lesson-foot button", "Hint")
	s.See(".hints", "follower first")
	choose("n3", "move-leader", "Commands and output")
	choose("n2", "Crash n2", "Solved")
	s.See(`#scene text[fill^="var(--ok"]`, "no leader for") // A handover is not drawn as an outage.
}

func TestSkippingAnAnimationOnAPhone(t *testing.T) {
	t.Parallel()
	s := resume(t, "S1", 7, drive.Setting{Phone: true})
	s.Tap(primaryButton, "Crash n1")
	at := s.At(".skip-animation", "")
	if stage := s.rect(".stage"); s.rect(".skip-animation").Y < stage.Y+stage.H {
		t.Error("the button covers the picture")
	}
	s.Tap(".skip-animation", "")
	s.See(".lesson .result", "survived")
	if drive.Eval[bool](s.Page, fmt.Sprintf(`!!document.elementFromPoint(%v, %v).closest('button, a')`, at.X, at.Y)) {
		t.Error("a late tap would press another button")
	}
}

func TestALessonAboutAPIServersShowsNoLogIndexes(t *testing.T) {
	t.Parallel()
	s := resume(t, "T12", 0, drive.Setting{})
	s.See("#scene", "watch cache")
	s.Gone("#scene", "applied")
}

func TestAChallengeShowsAllOfALongAnswer(t *testing.T) {
	t.Parallel()
	s := resume(t, "F1", 8, drive.Setting{})
	s.enter("etcdctl member list")
	s.See(".full-output[open] .step-output", "http://n4:2379")
}

func TestAChallengeWithASlider(t *testing.T) {
	t.Parallel()
	s := resume(t, "D12", 8, drive.Setting{})
	s.See(".lesson [name=away]", "")
	drive.Eval[bool](s.Page, "(document.querySelector('.lesson [name=away]').focus(), true)")
	s.Press(kb.End)
	s.See(".attempt", "would fail")
	s.Press(kb.ArrowLeft)
	s.See(".ef-slider b", "120 s")
	s.Press(kb.ArrowLeft)
	s.See(".attempt .solved", "Solved")
}

func TestAStepByDraggingTheHandle(t *testing.T) {
	t.Parallel()
	s := resume(t, "C2", 1, drive.Setting{})
	s.Settle()
	s.Drag(s.At(".handle", ""), s.middleOf("revision 4"))
	s.See(".lesson .result", "is gone")
}

func TestTheTextAndThePicturePointAtEachOther(t *testing.T) {
	t.Parallel()
	s := resume(t, "D4", 2, drive.Setting{})
	s.See(".lesson .named", "v1")
	s.Wait("v1 to have the color of its tag", `getComputedStyle([...document.querySelectorAll('.named')].pop())
		.backgroundColor === getComputedStyle(document.querySelector('#scene [data-id=n1] rect')).fill`)
	s.ClickText(".lesson .named", "v1")
	s.See("#scene .mention[data-lit]", "")
	s.Settle()
	s.ClickAt(s.middleOf("n1"))
	s.See(".named[data-lit]", "n1")
}

// middleOf returns the middle of a shape's first label. A lesson's shapes let clicks through to what is behind them.
func (s scope) middleOf(id string) drive.Point {
	return drive.Eval[drive.Point](s.Page, `(() => {
		const r = document.querySelector('#scene [data-id="`+id+`"] text').getBoundingClientRect();
		return {X: r.x + r.width / 2, Y: r.y + r.height / 2};
	})()`)
}

func TestTheMenuLeavesAChallengeReadable(t *testing.T) {
	t.Parallel()
	s := resume(t, "D3", 10, drive.Setting{Phone: true})
	s.See(".lesson .challenge", "")
	s.Settle()
	s.Tap("[data-spot=terminal]", "")
	s.See("#menu button", "Transaction")
	if !drive.Eval[bool](s.Page, `document.getElementById('menu').getBoundingClientRect().bottom <=
		document.querySelector('.your-turn').getBoundingClientRect().top`) {
		t.Error("the menu covers the task")
	}
}

func TestAShortPhoneShowsAChallengesLatestAnswer(t *testing.T) {
	t.Parallel()
	s := resume(t, "C7", 99, shortPhone)
	s.enter("etcdctl del /reports/ --prefix")
	s.See(".last-answer", "")
	if answer, room := s.rect(".last-answer"), s.rect(".drawer-body"); answer.Y+answer.H > room.Y+room.H {
		t.Errorf("the answer at %v is out of sight in %v", answer, room)
	}
}
