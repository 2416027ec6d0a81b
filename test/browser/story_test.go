package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

var laptop = drive.Size{W: 1366, H: 650}

func TestStoryStaysOnScreen(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{Size: laptop})
	s.ClickText("#tools button", "Crash leader")
	s.See("#story .beats", "commits")
	s.See("#story .story-verdict", "Writes stopped for")
	s.Wait("the whole story to fit", `(e => e.scrollHeight <= e.clientHeight + 1)(document.querySelector('.beats'))`)
	if height := drive.Eval[int](s.Page, `document.querySelector('#stage').offsetHeight`); height < 500 {
		t.Errorf("the bars leave the picture %d px", height)
	}

	s.Click(".beats .current .ask-why")
	s.See("#why", "committed")
	s.See("#playback .play", "Play")
	s.Press(kb.Escape)

	s.ClickText(".beat", "asks for votes")
	s.See(".beats .current", "asks for votes")
	s.See("#scene", "candidate")
	s.See("#live", "asks for votes")
	s.See(".beats .to-come", "commits")

	s.Click(".story-fold")
	s.Wait("the picture to take the width", `document.querySelector('#stage').offsetWidth === innerWidth`)
	s.Click(".all-events")
	s.See("#events", "crashes")
}

func TestStoryUnfoldsOnAPhone(t *testing.T) {
	t.Parallel()
	const lines = `[...document.querySelectorAll('.beat')].filter(e => e.checkVisibility()).length`
	s := open(t, "", drive.Setting{Phone: true})
	s.Tap("#tools button", "Crash leader")
	s.See(".beats .current", "leads term")
	s.Wait("one line", lines+" === 1")
	s.Tap(".story-fold", "")
	s.Wait("all lines", lines+" >= 4")
}
