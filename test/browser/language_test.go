package browser

import (
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// speak chooses a language in the site's header, and waits for the one that its catalog names.
func (s scope) speak(chosen, named string) {
	s.t.Helper()
	s.Click(".site-menu:has([data-language]) summary")
	s.Click(".site-header [data-language=" + chosen + "]")
	s.Wait("the language "+named, `document.documentElement.lang === '`+named+`'`)
}

// openForLanguage opens a page and waits for its first frame.
func openForLanguage(t *testing.T, address string, setting drive.Setting) scope {
	t.Helper()
	s := scope{chromium.Open(t, site.URL+address, setting), t}
	s.See("#tools button", "")
	return s
}

func TestVietnameseAndBack(t *testing.T) {
	t.Parallel()
	s := openForLanguage(t, three+"&t=2000000", drive.Setting{})
	if drive.Eval[bool](s.Page, `performance.getEntriesByType('resource').some(r => /language|\.po$/.test(r.name))`) {
		t.Error("a page in English has fetched a translation")
	}
	s.speak("vi", "vi")
	s.See("#tabs", "Cụm")
	s.See("#tools", "Đánh sập leader")
	s.Wait("the static markup", `document.title.includes('trình mô phỏng etcd') &&
		document.querySelector('#input').placeholder === 'Thử put replicas 5, hoặc help'`)

	s.Reload()
	s.See("#tools", "Đánh sập leader")
	s.enter("help crash")
	s.See("#reply", "Đánh sập một thành viên")
	s.enter("restart n1")
	s.See("#reply .err, #last.err", "n1 đang chạy")

	s.speak("en", "en")
	s.See("#tabs", "Cluster")
	s.See("#tools", "Crash leader")
	s.Wait("the static markup", `document.title.includes('etcd simulator')`)
}

// The key and the value are both messages in the catalog.
func TestKeysAndValuesStayAsTheyAre(t *testing.T) {
	t.Parallel()
	s := openForLanguage(t, "embed.html?lang=vi"+three+"&a=1000000+put+Disk+Cluster&t=2000000&panel=keys",
		drive.Setting{})
	s.See("#health", "đang chạy")
	s.See("#scene", "Disk")
	s.See("#scene", "Cluster")
	s.wants("details")
	s.See("#panel th bdi", "Disk")
	s.See("#panel th", "Cluster")
}

func TestLessonsFollowTheLanguage(t *testing.T) {
	t.Parallel()
	s := scope{chromium.Open(t, site.URL+drive.OpenEnded+"#lesson/S2", drive.Setting{}), t}
	s.See("#drawer h2", "Who leads")
	s.speak("vi", "vi")
	s.See("#drawer h2", "Ai làm leader")
	s.ClickText("#drawer .options button", "n3")
	s.ClickText("#drawer button:not([aria-disabled])", "Kiểm chứng")
	s.See("#drawer button", "Gợi ý")
	s.speak("en", "en")
	s.See("#drawer h2", "Who leads")
}

func TestFailureIsTranslatedWithoutTheSimulator(t *testing.T) {
	t.Parallel()
	p := chromium.Blank(t, drive.Setting{Before: "delete window.WebAssembly"})
	p.Go(site.URL + "embed.html?lang=vi")
	p.See("#fatal-title", "Đã xảy ra lỗi")
	p.See("#fatal-text", "Firefox, Chrome, Edge hoặc Safari")
}

// pseudo serves a variation of the Vietnamese catalog, chosen by window.locale.
const pseudo = `{
	const real = fetch, locales = {
		de: text => text + ' ' + 'ẋ'.repeat(Math.min(12, text.length * 0.4)),
		ar: text => text.replace(/(%[^a-z%]*[a-z%]|\\.)|\p{L}/gu, (_, verb) => verb ?? 'م'),
		la: text => '\\"><img src=x onerror=window.ran=1>' + text,
	};
	window.fetch = async (url, ...more) => {
		const res = await real(url, ...more);
		if (!String(url).endsWith('vi.po')) return res;
		const change = (_, field, text) => field + ' "' + locales[window.locale](text) + '"';
		const catalog = (await res.text()).replace(/^(msgstr\S*) "(.+)"$/gm, change);
		return new Response(catalog.replace('Language: vi', 'Language: ' + window.locale));
	};
}`

// outOfReach names the main controls that a pointer cannot get at.
const outOfReach = `[...document.querySelectorAll(
	':is(header, #tools, .tab-row, #transport) :is(button, .site-item)')].filter(b => {
	if (!b.checkVisibility({ visibilityProperty: true })) return false;
	for (let e = b; e; e = e.parentElement) {
		if (getComputedStyle(e).overflowX === 'auto') b.scrollIntoView({ block: 'nearest', inline: 'center' });
	}
	const { x, y, width, height } = b.getBoundingClientRect();
	return !b.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}).map(b => b.dataset.a ?? b.className)`

// TestPseudoLocales shows the page with long texts, from right to left, and with markup in every translation.
func TestPseudoLocales(t *testing.T) {
	t.Parallel()
	for _, phone := range []bool{false, true} {
		s := openForLanguage(t, three+"&t=2000000", drive.Setting{Before: pseudo, Phone: phone})
		for _, l := range []struct{ locale, shows, holds string }{
			{"de", "ẋ", `document.dir === 'ltr'`},
			{"ar", "م", `document.dir === 'rtl'`},
			{"la", "<img", `document.title.includes('<img') && !document.images.length && !window.ran`},
		} {
			drive.Eval[string](s.Page, `window.locale = '`+l.locale+`'`)
			s.speak("vi", l.locale)
			s.See("#tabs", l.shows)
			s.See("#tools", l.shows)
			s.Wait("the page in "+l.locale, l.holds)
			if l.locale == "la" {
				continue // No language is this long.
			}
			if lost := drive.Eval[[]string](s.Page, outOfReach); len(lost) > 0 {
				t.Errorf("%s, phone %t: out of reach: %q", l.locale, phone, lost)
			}
		}
	}
}
