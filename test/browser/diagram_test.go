package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// writtenOnce is a run that ends just after the response to a write.
const writtenOnce = three + "&a=500000+put+/a+one&t=560000&panel=sequence"

func TestAnArrowOfTheSequenceLeadsToItsMessage(t *testing.T) {
	t.Parallel()
	s := open(t, writtenOnce, drive.Setting{})
	s.See("#transport .time", "0.560")
	s.See("#scene", "The latest write")
	s.ClickText(".spot", "Show all messages")
	s.ClickText(".spot", "ack 9")
	s.See("#why h2", "9")
	if at := s.now(); at >= 560 {
		t.Errorf("at %d ms, want the moment when the message was in flight", at)
	}
	s.view("cluster")
	s.See("#scene .msg", "ack 9")
}

func TestTheSequenceShowsOnlyTheCausesOfAResponse(t *testing.T) {
	t.Parallel()
	s := open(t, writtenOnce, drive.Setting{})
	s.ClickText(".spot", "Show all messages")
	s.ClickText(".spot", "OK, revision 2")
	s.unfold()
	s.ClickText("#why button", "Show as a sequence diagram")
	const appends = `document.querySelectorAll('.spot[aria-label*="append 9"]').length`
	s.Wait("the one copy that made the majority", appends+" === 1")
	s.ClickText("#tools button", "Show all messages")
	s.Wait("both copies", appends+" === 2")
}

// The Sequence view holds only a part of a long run, and gets more from the engine as it is scrolled.
func TestTheSequenceScrolls(t *testing.T) {
	t.Parallel()
	const drawn = `document.getElementById('scene').textContent`
	const long = three + "&a=570000+load+400/s&t=1200000&panel=diagram"
	ways := map[string]func(s scope, at drive.Point){
		"wheel": func(s scope, at drive.Point) { s.Wheel(at, -120) },
		"swipe": func(s scope, at drive.Point) { s.Swipe(at, drive.Point{X: at.X, Y: at.Y + 150}) },
		"keys": func(s scope, _ drive.Point) {
			s.tabTo("#canvas")
			s.Press(kb.ArrowUp)
		},
	}
	for name, scrollUp := range ways {
		t.Run(name, func(t *testing.T) {
			s := open(t, long, drive.Setting{Phone: name == "swipe"})
			s.See("#transport .time", "1.200")
			s.See("#scene", "One write of many")
			s.ClickText(".spot", "Show all messages")
			s.See("#scene", "Messages in order")
			before := drive.Eval[string](s.Page, drawn)
			scrollUp(s, s.At("#canvas", ""))
			s.Wait("earlier messages", fmt.Sprintf("%s !== %q", drawn, before))
			if at := s.now(); at != 1200 {
				t.Errorf("scrolling has moved the run to %d ms", at)
			}
		})
	}
}
