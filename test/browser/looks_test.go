package browser

import (
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestPhone(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{Phone: true})
	if wide := drive.Eval[int](s.Page, "document.documentElement.scrollWidth"); wide > 390 {
		t.Errorf("the page is %d px wide on a phone of 390", wide)
	}
	s.untilLed()
	s.Tap(".hit-m[data-m=n1]", "")
	s.See("#menu [role=menuitem]", "Crash")
	s.Tap("#menu [role=menuitem]", "Crash")
	s.becomes("n1", "down")
}

// A finger that rests on a member opens its menu, which stays when the finger leaves.
func TestLongPress(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{Phone: true})
	s.untilLed()
	s.Hold(s.At(".hit-m[data-m=n1]", ""), "the menu of n1", `document.querySelector('#menu').textContent.includes('n1')`)
	s.Tap("#menu [role=menuitem]", "Crash")
	s.becomes("n1", "down")
}

func TestDarkByPreferenceAndByHand(t *testing.T) {
	t.Parallel()
	const dark = `(() => { const [r, g, b] = getComputedStyle(document.body).backgroundColor.match(/\d+/g).map(Number);
		return r + g + b < 200; })()`
	s := open(t, three, drive.Setting{Dark: true})
	s.Wait("a dark page", dark)
	s.Click("#switch-theme")
	s.Wait("a light page", "!"+dark)
	s.Reload()
	s.awaitCluster()
	s.Wait("a light page still", "!"+dark)
}

func TestReducedMotion(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{ReducedMotion: true})
	s.untilLed()
	running := drive.Eval[[]string](s.Page,
		`document.getAnimations().filter((a) => a.playState === 'running' && a.effect.getComputedTiming().duration > 100)
			.map((a) => a.effect.target.className)`)
	if len(running) > 0 {
		t.Errorf("still moves: %v", running)
	}
}

func TestTimeStandsStillUntilAsked(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{})
	if s.passedIn(time.Second) != 0 {
		t.Error("time passes although nobody pressed play")
	}
	s.play()
	s.Wait("a leader", leaders+".length > 0")
}

func TestNothingOverlapsTheWindow(t *testing.T) {
	t.Parallel()
	for name, setting := range map[string]drive.Setting{"desktop": {}, "phone": {Phone: true}, "dark": {Dark: true}} {
		t.Run(name, func(t *testing.T) {
			s := open(t, three, setting)
			s.untilLed()
			const outside = `[...document.querySelectorAll('button, input, select')]
				.filter((e) => e.getClientRects().length && e.checkVisibility())
				.filter((e) => { const r = e.getBoundingClientRect(); return r.right > innerWidth + 1 || r.left < -1; })
				.map((e) => e.outerHTML.slice(0, 80))`
			if list := drive.Eval[[]string](s.Page, outside); len(list) > 0 {
				t.Errorf("outside the window: %v", list)
			}
		})
	}
}
