package browser

import (
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// onPaper makes the style sheet's rules for paper those of the screen, which every browser can show, and sends the page
// the event that it is about to be printed.
const onPaper = `(() => {
	const turn = (rules) => {
		for (const r of rules) {
			const text = r.media?.mediaText ?? '';
			if (text === 'print') r.media.mediaText = 'all'; else if (text.startsWith('screen')) r.media.mediaText = 'not all';
		}
	};
	for (const sheet of document.styleSheets) turn(sheet.cssRules);
	return dispatchEvent(new Event('beforeprint'));
})()`

// On paper there are the picture, the log, the events and the link, black on white also when the page is dark, and
// nothing to press.
func TestPrint(t *testing.T) {
	t.Parallel()
	a4 := drive.Size{W: 794, H: 1123}
	s := open(t, three+"&a=250000+put+/pods/pod1+data1&t=300000&panel=log", drive.Setting{Dark: true, Size: a4})
	s.wants("table log")
	s.showEvents()
	s.Wait("the moment of the link", `document.querySelector('#transport .time').textContent === '0.300 s'`)
	drive.Eval[bool](s.Page, onPaper)
	for _, what := range []string{"#scene .msg, #scene g", "#panel .log", "#events .ev", "#transport .time"} {
		s.See(what, "")
	}
	s.See("#printed", "put+/pods/pod1+data1")
	pressed := drive.Eval[[]string](s.Page, `[...document.querySelectorAll('button, input, textarea, select')]
		.filter((e) => e.checkVisibility() && !e.closest('#health, .clock, .log, #events, [aria-selected=true]'))
		.map((e) => e.outerHTML.slice(0, 80))`)
	if len(pressed) > 0 {
		t.Errorf("controls on paper: %v", pressed)
	}
	if c := drive.Eval[string](s.Page, `getComputedStyle(document.body).backgroundColor +
		getComputedStyle(document.querySelector('#panel')).color`); c != "rgb(255, 255, 255)rgb(0, 0, 0)" {
		t.Errorf("the colours on paper are %s", c)
	}
}
