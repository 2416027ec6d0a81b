package browser

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestTheExamplePlaysUnlessMotionIsReduced(t *testing.T) {
	t.Parallel()
	for _, reduced := range []bool{false, true} {
		s := open(t, "", drive.Setting{ReducedMotion: reduced})
		for range 2 {
			s.See("#scene", "image = v")
			s.Advance(time.Second)
			if drive.Eval[bool](s.Page, playing) == reduced {
				t.Errorf("reduced motion: %v, and so is playing", reduced)
			}
			s.Reload()
			s.awaitCluster()
		}
	}
}

func TestSlidersEchoTheirCommands(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{})
	s.Click(".dial:last-child input")
	s.said("disk all slow")
	s.See("#health", "slow disk")
	s.Press(kb.Home)
	s.said("disk all ok")
	s.Press(kb.ArrowRight)
	s.See(".dial", "6.5 ms")
	s.ClickText("#tools button", "Repair all")
	s.Wait("the thumb to return", `document.querySelector('.dial:last-child input').value === '0'`)
}

func TestALineAcrossTheNetworkSplitsIt(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{ReducedMotion: true})
	n2 := s.rect("[data-m=n2]")
	x := n2.X - 50
	s.Drag(drive.Point{X: x, Y: n2.Y - 130}, drive.Point{X: x, Y: n2.Y}, drive.Point{X: x, Y: n2.Y + 200})
	s.See("#scene", "1 of 3: no quorum")
	s.ClickText("button.offer", "Play")
	s.See("#scene [data-id=n2]", "stale")
}

func TestAPhoneHasTheWholeNavigation(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{Phone: true})
	s.Tap(".site-header summary", "Menu")
	s.See(".site-popup a", "Diagnose")
	s.Tap(".site-popup a", "Drills")
	s.See(".course", "You are on call")
}

func TestPresentIsInTheHeader(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	s.ClickText(".run-controls button", "Present")
	s.See("#lectern", "Next")
}

func TestTheTimelineTurnsRedAsSoonAsQuorumIsLost(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{ReducedMotion: true})
	s.wants("do crash n1\ncrash n2\nrun 200ms")
	s.See("#timeline", "n1 crashed, n2 crashed")
	s.See("#health", "leader n3")
	s.Wait("the outage", `!!document.querySelector('#tl-run rect[fill="var(--danger)"]')`)
}

// A browser gives a hidden tab no animation frames, but still runs its timers.
func TestAHiddenTabAsksNothingOfTheEngine(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{})
	ticks := func() int {
		drive.Eval[int](s.Page, "window.ticks = 0")
		s.Advance(time.Second)
		return drive.Eval[int](s.Page, "ticks")
	}
	drive.Eval[bool](s.Page, `(window.post = Worker.prototype.postMessage,
		Worker.prototype.postMessage = function (...args) { window.ticks++; post.apply(this, args); }, true)`)
	shown := ticks()
	drive.Eval[bool](s.Page, "(window.requestAnimationFrame = () => 0, true)")
	ticks() // One frame has been requested already.
	if hidden := ticks(); shown == 0 || hidden != 0 {
		t.Errorf("the engine gets %d ticks a second while the tab is shown, and %d while it is hidden", shown, hidden)
	}
}
