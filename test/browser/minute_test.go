package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// newcomer is a person in their first minute: they look for a quarter of a second before they press something.
type newcomer struct{ scope }

func (n newcomer) look() {
	n.t.Helper()
	drive.Eval[bool](n.Page, `new Promise((done) => setTimeout(done, 250, true))`)
}

func (n newcomer) press(selector, text string) {
	n.t.Helper()
	n.See(selector, text)
	n.look()
	n.ClickText(selector, text)
}

// guided opens a page that keeps what its guide and its text for screen readers have said: that may be over before a
// test looks.
func guided(t *testing.T, fragment string, setting drive.Setting) newcomer {
	t.Helper()
	setting.Before = `window.guided = [];
		window.listen = () => guided.push(['#caption .guide', '#live'].map((s) => document.querySelector(s)?.textContent));
		new MutationObserver(listen).observe(document, { subtree: true, childList: true, characterData: true });`
	return newcomer{open(t, fragment, setting)}
}

// asked waits until the guide of a guided page has asked for something, after what it was last seen to ask, and the
// text for screen readers has said so.
func (n newcomer) asked(text string) {
	n.t.Helper()
	n.Wait("the guide to say "+text, fmt.Sprintf(`(() => {
		listen();
		const at = guided.findIndex((both) => both.every((said) => said?.includes(%q)));
		guided.splice(0, at < 0 ? guided.length : at + 1);
		return at >= 0;
	})()`, text))
}

// TestFirstMinute does what a visitor is led through, with the mouse; then loads the page again.
func TestFirstMinute(t *testing.T) {
	t.Parallel()
	n := guided(t, "", drive.Setting{})
	n.See("#panel", "Take an etcd cluster apart.")
	n.press("#panel button", "Guide me: Elect a leader")
	n.asked("Press Play")
	n.press("#caption button", "Play: elect a leader")
	n.asked("Press Write")
	n.press("#tools button", "Write")
	n.press("#op button[type=submit]", "Write")
	n.asked("Follow the value")
	n.asked("Press Crash")
	leader := n.leader()
	n.press("#tools button", "Crash")
	n.press(".hit-m", leader)
	n.asked("Watch the others")
	n.asked("Go back")
	for !n.Sees("#caption .guide", "Now crash") {
		n.press("#transport button", "Previous mark")
	}
	n.press("#tools button", "Crash")
	n.press(".hit-m", n.follower())
	n.See("#panel .minute", "a second branch began")
	n.Reload()
	n.awaitCluster()
	n.Click("#tab-start")
	n.Wait("all steps to be done still", `document.querySelectorAll('.minute .done').length === 4`)
	n.press("#panel button", "Close this tab")
	n.Gone("#tabs button", "Start")
	n.Click("header [data-a=help]")
	n.press("#help-body button", "Start")
	n.See("#panel", "Take an etcd cluster apart.")
}

// TestGuideIsInSightOnAPhone does what the last step asks for, by the menu that has what a phone has no room for. What
// is to be done next must not lie under it.
func TestGuideIsInSightOnAPhone(t *testing.T) {
	t.Parallel()
	n := guided(t, three, drive.Setting{Phone: true})
	n.untilLed()
	n.command("crash " + n.leader())
	n.untilLed()
	n.Tap("#tabs button", "Start")
	n.Tap("#panel button", "Guide me: Go back")
	n.asked("Go back")
	for !n.Sees("#caption .guide", "Now crash") {
		n.Tap("#transport button", "More")
		n.Tap("#menu [role=menuitem]", "Back to the last mark")
		n.Gone("#menu", "")
	}
	n.Wait("nothing to cover what the guide says", `(() => {
		const e = document.querySelector('#caption .guide'), r = e.getBoundingClientRect();
		return [r.top + 3, r.bottom - 3].every((y) => [r.left + 3, r.right - 3].every((x) =>
			document.elementFromPoint(x, y) === e));
	})()`)
}

// TestFirstMinuteByKeyboard does the first three steps without a mouse, by the texts for screen readers.
func TestFirstMinuteByKeyboard(t *testing.T) {
	t.Parallel()
	n := guided(t, "", drive.Setting{})
	reach := func(text string) {
		t.Helper()
		n.fromTheTop()
		for range 60 {
			n.Press(kb.Tab)
			at := drive.Eval[string](n.Page,
				`((e) => e.matches('button') ? (e.ariaLabel ?? '') + ' ' + e.textContent : '')(document.activeElement)`)
			if strings.Contains(at, text) {
				return
			}
		}
		t.Fatalf("Tab does not come to %q", text)
	}
	reach("Guide me: Elect a leader")
	n.Press(kb.Enter)
	n.asked("Press Play")
	reach("Play: elect a leader")
	n.Press(kb.Enter)
	n.asked("Press Write")
	n.Press("/")
	n.Press("put a 1")
	n.Press(kb.Enter)
	n.Press(kb.Escape)
	n.asked("Press Crash")
	n.Press("/")
	n.Press("crash " + n.leader())
	n.Press(kb.Enter)
	n.Press(kb.Escape)
	n.asked("Go back")
}

// TestFirstPicture: the cluster is seen before the simulator has come, nothing can be pressed by then, and when it has
// come everything stands where it stood.
func TestFirstPicture(t *testing.T) {
	t.Parallel()
	const places = `JSON.stringify(['n1', 'n2', 'n3', 'c1', 'c2'].map((id) => {
		const picture = [...document.querySelectorAll('.scene')].find((e) => e.checkVisibility() &&
			e.querySelector('[data-id=n1]'));
		const r = picture.querySelector('[data-id=' + id + ']').querySelector('circle, rect').getBoundingClientRect();
		return [r.x, r.y];
	}).flat())`
	for name, setting := range map[string]drive.Setting{"desktop": {}, "phone": {Phone: true}} {
		t.Run(name, func(t *testing.T) {
			setting.Before = `addEventListener('DOMContentLoaded', () => requestAnimationFrame(() => {
				window.early = { places: ` + places + `, inert: ['header', '#tools', '#transport', '#prompt']
					.every((s) => document.querySelector(s).closest('[inert]')) };
			}))`
			s := open(t, "", setting)
			s.Wait("the page to work", `!document.querySelector('[inert]')`)
			if !drive.Eval[bool](s.Page, `window.early.inert`) {
				t.Error("something can be pressed before the simulator has come")
			}
			const moved = `Math.max(...JSON.parse(window.early.places).map((v, i) => Math.abs(v - JSON.parse(%s)[i])))`
			if by := drive.Eval[float64](s.Page, fmt.Sprintf(moved, places)); by > 3 {
				t.Errorf("the picture moves by %.0f px when the simulator comes: put the canvas's size into web/poster", by)
			}
		})
	}
}
