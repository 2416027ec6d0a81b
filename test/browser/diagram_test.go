package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestTheDiagramAndAllElseShowTheSame goes to a message from the diagram, and from an event to its line there.
func TestTheDiagramAndAllElseShowTheSame(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.writes("put /a one")
	end := s.now()
	s.panel("diagram")
	s.See(".diagram .now", "")
	s.ClickText(".diagram [role=button]", "has entry 9")
	s.See("#why h4", "has entry 9")
	s.See("#scene .msg", "has entry 9")
	s.See(".diagram .on", "has entry 9")
	if at := s.now(); at >= end {
		t.Errorf("at %d ms, the message was on its way before %d ms", at, end)
	}
	s.Click("#event-tools [data-a='list messages']")
	s.ClickText("#events .ev", "append 9")
	s.See(".diagram .on", "append 9")
}

// TestTheDiagramOfOneWrite draws nothing but what led to an answer, then all again; a lane is folded and unfolded.
func TestTheDiagramOfOneWrite(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.writes("put /a one")
	s.panel("diagram")
	s.ClickText(".diagram .msg", "OK, revision 2")
	s.See("#why h4", "OK, revision 2")
	s.unfold()
	s.ClickText("#why button", "draw it")
	s.See(".lanes p", "Only what led to")
	const appends = `document.querySelectorAll('.diagram .msg[aria-label^="append 9"]').length`
	s.Wait("the one copy that made the majority", appends+" === 1")
	s.ClickText(".lanes button", "Show all")
	s.Wait("both copies", appends+" === 2")

	s.ClickText(".lanes [role=button]", "Lane of c1")
	s.Gone(".diagram .msg", "OK, revision 2")
	s.ClickText(".lanes [role=button]", "Lane of c1")
	s.See(".diagram .msg", "OK, revision 2")
}

func TestTheDiagramByKeyboard(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.writes("put /a one")
	s.panel("diagram")
	s.tabTo(".diagram [role=button]")
	s.Press(kb.ArrowUp)
	s.Press(kb.Enter)
	s.Wait("the message that has the focus to be explained",
		`document.activeElement.matches('.diagram .on') && document.querySelector('#why h4')`)
}

// loadedDiagram opens the diagram at the end of a run with many times as many messages as it holds.
func loadedDiagram(t *testing.T) scope {
	t.Helper()
	s := open(t, three+"&a=570000+load+400/s&t=1200000&panel=diagram", drive.Setting{})
	s.See(".diagram .now", "1.200 s")
	s.Gone(".diagram .msg", "vote for me")
	return s
}

// TestTheDiagramGoesOnAsItIsScrolled scrolls from the end of a run to its beginning: only some of it is there at a
// time, and what is in sight stays where it is when more comes.
func TestTheDiagramGoesOnAsItIsScrolled(t *testing.T) {
	t.Parallel()
	s := loadedDiagram(t)
	s.Wait("the beginning", `(() => {
		const panel = document.getElementById('panel'), top = (el) => el.getBoundingClientRect().top;
		const again = window.seen && panel.querySelector('[data-a="' + seen.name + '"]');
		window.leaps ??= [];
		if (again) leaps.push(top(again) - seen.top);
		panel.scrollTop -= 100;
		const next = [...panel.querySelectorAll('.msg')].find((el) => top(el) > top(panel) + 140);
		window.seen = next && { name: next.dataset.a, top: top(next) };
		window.most = Math.max(window.most ?? 0, panel.querySelectorAll('.msg').length);
		return panel.scrollTop === 0 && !panel.querySelector('[data-earlier]');
	})()`)
	s.See(".diagram .msg", "vote for me")
	// Room may be made for some messages; a whole part that has come is more than 500 px high.
	if leaps := drive.Eval[[]float64](s.Page, `leaps.filter((by) => Math.abs(by) > 200)`); len(leaps) > 0 {
		t.Errorf("what was in sight moved by %.0f px", leaps)
	}
	if n := drive.Eval[int](s.Page, `most`); n > 200 {
		t.Errorf("%d messages are there at a time", n)
	}
}

// TestTheDiagramGoesOnAfterATurn scrolls down and, before the engine can answer, up again.
func TestTheDiagramGoesOnAfterATurn(t *testing.T) {
	t.Parallel()
	s := loadedDiagram(t)
	const up = `(document.getElementById('panel').scrollTop = 0, `
	s.Wait("the middle of the run", up+`document.querySelector('[data-later]'))`)
	drive.Eval[bool](s.Page, `((panel) => [1e6, 0].every((to) => {
		panel.scrollTop = to;
		return panel.dispatchEvent(new Event('scroll'));
	}))(document.getElementById('panel'))`)
	s.Wait("the beginning", up+`!document.querySelector('[data-earlier]'))`)
	s.See(".diagram .msg", "vote for me")
}

// TestTheDiagramIsSavedWhole: the file has what is out of sight, too.
func TestTheDiagramIsSavedWhole(t *testing.T) {
	t.Parallel()
	s := loadedDiagram(t)
	near := drive.Eval[int](s.Page, `(URL.createObjectURL = (file) => (window.saved = file, 'data:,'),
		HTMLAnchorElement.prototype.click = () => {}, document.querySelectorAll('.diagram .msg').length)`)
	s.wants("sketch")
	if all := drive.Eval[int](s.Page, `saved.text().then((text) =>
		new DOMParser().parseFromString(text, 'image/svg+xml').querySelectorAll('.msg').length)`); all <= near {
		t.Errorf("%d messages are saved, and %d are in sight or near", all, near)
	}
}

// TestArrowsScrollTheDiagram goes up by keys, beyond what was drawn.
func TestArrowsScrollTheDiagram(t *testing.T) {
	t.Parallel()
	s := loadedDiagram(t)
	s.tabTo(".diagram [role=button]")
	for range 40 {
		s.Press(kb.ArrowUp)
	}
	s.Wait("the focus in sight, and now out of it", `((box) => document.activeElement.closest('.diagram') &&
		box(':focus').bottom > box('#panel').top && box('.diagram .now').top > box('#panel').bottom)(
		(selector) => document.querySelector(selector).getBoundingClientRect())`)
}
