package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// width is how wide a member is on the screen.
const width = `document.querySelector('[data-m=n1]').getBoundingClientRect().width`

// The picture gets larger with the wheel or with two fingers, and whole again with one button.
func TestZoomThePicture(t *testing.T) {
	t.Parallel()
	for _, phone := range []bool{false, true} {
		s := open(t, three, drive.Setting{Phone: phone})
		before := drive.Eval[float64](s.Page, width)
		middle := drive.Eval[drive.Point](s.Page, `(() => {
			const r = document.querySelector('#canvas').getBoundingClientRect();
			return { X: r.x + r.width / 2, Y: r.y + r.height / 2 };
		})()`)
		if phone {
			s.Pinch(middle, 60, 150)
		} else {
			s.Wheel(middle, -200, kb.ModifierCtrl)
		}
		s.Wait("larger members", width+` > 1.5 * `+fmt.Sprint(before))
		s.ClickText("#stage button", "Reset zoom")
		s.Wait("the whole picture", width+` === `+fmt.Sprint(before))
	}
}

// On a phone a finger parts the members.
func TestSplitByFinger(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{Phone: true})
	s.untilLed()
	s.pause()
	s.Tap("#tools button", "Partition")
	s.Swipe(s.lineAround("n3")...)
	s.said("split n1,n2 | n3")
}
