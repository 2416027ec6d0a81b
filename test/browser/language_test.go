package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// speak chooses a language under Help, and awaits the one that its catalog names.
func (s scope) speak(chosen, named string) {
	s.Click("header [data-a=help]")
	s.Click("#dlg-help [data-a='language " + chosen + "']")
	s.Wait("the language", `document.documentElement.lang === '`+named+`'`)
	s.Press(kb.Escape)
	s.Wait("help to close", `!document.querySelector('dialog[open]')`)
}

// TestVietnamese goes there and back. The key and the value are words of the catalog, and stay as they are.
func TestVietnamese(t *testing.T) {
	t.Parallel()
	s := open(t, "#v=1&seed=7&a=1000000+put+member+majority&t=2000000&panel=keys", drive.Setting{})
	s.See("#panel .revs th small", "majority")
	if drive.Eval[bool](s.Page, `performance.getEntriesByType('resource').some(r => r.name.includes('/language'))`) {
		t.Error("a page in English has fetched a translation")
	}
	s.speak("vi", "vi")
	s.See("#tools", "Đánh sập")
	s.See("#panel .revs bdi", "member")
	s.See("#panel .revs th small", "majority")
	s.Reload()
	s.ClickText("#events .ev", "Mục 9 đã ở trên 2 đĩa")
	s.See("#why p", "sau này đều cần phiếu của một")
	s.See("#why .meant", "thành viên")
	s.Wait("commands as they are", `/^gõ .* crash n1 .* help$/.test(document.querySelector('#input').placeholder)`)
	s.speak("en", "en")
	s.See("#tools", "Crash")
	s.See("#why p", "Any two")

	s.speak("vi", "vi")
	s.Wait("the window's title", `document.title.includes('một cụm etcd')`)
	s.enter("crush n1")
	s.See("#last", "ý bạn là crash? Gõ help")
	s.enter("help crash")
	s.See("#lines .text", "Đánh sập một thành viên")
	s.See("#lines .text", "crash leader")
	s.enter("restart n1")
	s.See("#lines .err", "restart n1: n1 đang chạy.")
	s.speak("en", "en")
	s.See("#lines .err", "restart n1: n1 is running.")

	s.Go(site.URL + "embed.html?lang=vi#lesson/S2")
	s.See("#drawer h2", "Ai làm leader")
	s.ClickText("#drawer .options button", "n3")
	s.ClickText("#drawer button:not([aria-disabled])", "Kiểm chứng")
	s.See("#drawer button", "Gợi ý")
	s.speak("en", "en")
	s.See("#drawer h2", "Who leads")
	s.See("#drawer button", "Hint")

	p := chromium.Blank(t, drive.Setting{Before: "delete window.WebAssembly"})
	p.Go(site.URL + "embed.html?lang=vi")
	p.See("#fatal-text", "Hãy mở bằng Firefox")
}

// pseudo makes other catalogs of the Vietnamese one, by window.locale: each has its change and its own entries.
const pseudo = `{
	const real = fetch, locales = {
		de: [text => text + ' ' + 'ẋ'.repeat(Math.min(12, text.length * 0.4)), ''],
		ar: [text => text.replace(/\p{L}/gu, 'م'), '@direction\n  rtl\n{} of {}\n  [few] few {1}\n  [one] one {1}'],
		la: [text => text, 'Take an etcd cluster apart\n  <img src=x onerror=window.ran=1>$&{9}\n' +
			'Dark or light\n  "><img src=x>\n{} of {}\n  <img src=x>{1}{9}\n{}\n  {1}{1}\n__proto__\n  x'],
	};
	window.fetch = async (url, ...more) => {
		const res = await real(url, ...more);
		if (!String(url).includes('language-vi')) return res;
		const [change, own] = locales[window.locale];
		const catalog = (await res.text()).replace(/^  (.*)/gm, (_, text) => '  ' + change(text));
		return new Response(catalog + '@direction\n  ltr\n@language\n  ' + window.locale + '\n' + own);
	};
}`

// outOfReach names the main controls that a pointer cannot get at.
const outOfReach = `[...document.querySelectorAll(':is(header, #tools, .tabs, #transport) button')].filter(b => {
	if (!b.checkVisibility({ visibilityProperty: true })) return false;
	if (getComputedStyle(b.closest('header, #tools, .tabs, #transport')).overflowX === 'auto')
		b.scrollIntoView({ block: 'nearest', inline: 'center' });
	const { x, y, width, height } = b.getBoundingClientRect();
	return !b.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}).map(b => b.dataset.a)`

// TestPseudoLocales shows the page with long texts, from the right with other plurals, and with markup for texts.
func TestPseudoLocales(t *testing.T) {
	t.Parallel()
	for _, phone := range []bool{false, true} {
		s := open(t, "", drive.Setting{Before: pseudo, Phone: phone})
		for _, l := range []struct{ locale, holds string }{
			{"de", `document.querySelector('#tabs').textContent.includes('ẋ')`},
			{"ar", `document.dir === 'rtl' && document.querySelector('#health').textContent.includes('few 3')`},
			{"la", `document.querySelector('#health').textContent.includes('<img') && !document.images.length && !window.ran`},
		} {
			drive.Eval[string](s.Page, `window.locale = '`+l.locale+`'`)
			s.speak("vi", l.locale)
			s.Wait("the page in "+l.locale, l.holds)
			if lost := drive.Eval[[]string](s.Page, outOfReach); len(lost) > 0 {
				t.Errorf("%s, phone %t: out of reach: %q", l.locale, phone, lost)
			}
		}
	}
}
