package browser

import (
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// tutorialHelpers are for the tests' scripts. slot(n) is the shadow root under the nth runnable block.
const tutorialHelpers = `window.slot = n => document.querySelectorAll('etcd-run')[n]?.shadowRoot;
	window.panel = () => document.querySelector('etcd-run-panel')?.shadowRoot;
	window.printed = n => slot(n)?.querySelector('.output').textContent ?? '';
	window.box = e => e.getBoundingClientRect();
	window.layout = () => [...document.querySelectorAll('pre, p')]
		.map(e => Object.values(box(e).toJSON()).map(Math.round)).join();`

// tutorial is somebody else's page with etcd-run.js.
type tutorial struct {
	*drive.Page
	t     *testing.T
	files *cdn
}

// openTutorial serves a page whose style sheet is hostile to guests. It notes its layout before the script runs.
func openTutorial(t *testing.T, attributes, body string, setting drive.Setting) tutorial {
	t.Helper()
	files := startCDN(t)
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Security-Policy", fmt.Sprintf("default-src 'none'; img-src data:; worker-src blob:; "+
			"script-src %[1]s 'wasm-unsafe-eval' 'nonce-own'; style-src 'nonce-own'; connect-src %[1]s; font-src %[1]s",
			files.URL))
		_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
			<meta name="viewport" content="width=device-width"><title>Keys</title>
			<style nonce="own">
				body { margin: 0; font: 17px/1.5 serif } body.dark { background: #111; color: #eee }
				main { max-width: 900px; margin: auto; padding: 0 16px } main > * + * { margin-top: 20px }
				pre { padding: 14px; overflow: auto; background: #8882 } .stack { display: grid; gap: 24px }
				.note > :last-child { margin-bottom: 0 } .note { padding: 8px }
				etcd-run, etcd-run-panel, button { padding: 9px !important; text-transform: uppercase }
			</style>
			<script src="%s/etcd-run.js" defer %s></script>
			<main><h1>Keys</h1>%s</main><script nonce="own">window.before = layout()</script>`,
			files.URL, attributes, body)
	}))
	t.Cleanup(host.Close)
	setting.Before = tutorialHelpers
	p := tutorial{chromium.Open(t, host.URL, setting), t, files}
	p.Wait("the buttons", "slot(0)")
	return p
}

func pre(blocks ...string) string {
	var markup strings.Builder
	for _, text := range blocks {
		markup.WriteString("<p>Then run this.</p><pre><code>" + html.EscapeString(text) + "</code></pre>")
	}
	return markup.String()
}

// point scrolls to an element, and returns its middle.
func (p tutorial) point(root, selector string) drive.Point {
	p.t.Helper()
	element := fmt.Sprintf("%s?.querySelector(%q)", root, selector)
	p.Wait(selector, element)
	drive.Eval[bool](p.Page, "("+element+".scrollIntoView({ block: 'center', behavior: 'instant' }), true)")
	p.Settle()
	return drive.Eval[drive.Point](p.Page, "(r => ({ X: r.x + r.width / 2, Y: r.y + r.height / 2 }))(box("+element+"))")
}

func (p tutorial) press(block int, selector string) {
	p.t.Helper()
	p.ClickAt(p.point(fmt.Sprintf("slot(%d)", block), selector))
}

func (p tutorial) prints(block int, text string) {
	p.t.Helper()
	p.Wait(fmt.Sprintf("%q under block %d", text, block), fmt.Sprintf("printed(%d).includes(%q)", block, text))
}

func (p tutorial) holds(what, script string) {
	p.t.Helper()
	if !drive.Eval[bool](p.Page, "Boolean("+script+")") {
		p.t.Errorf("it is not true that %s", what)
	}
}

func TestRunnablePageByMouse(t *testing.T) {
	t.Parallel()
	p := openTutorial(t, "", pre("$ etcdctl watch tea", "$ etcdctl put tea '<img src=x>'\nOK",
		"etcdctl member remove <member-id>"), drive.Setting{})
	p.press(1, ".run")
	p.prints(1, "1 earlier block")
	p.press(1, ".er-primary")
	p.prints(0, "PUT\ntea\n<img src=x>")
	p.prints(1, "PUT\ntea\n<img src=x>")
	p.holds("output is text", "[slot(0), slot(1), panel()].every(root => !root.querySelector('img'))")
	p.holds("the panel is beside the text",
		"box(document.querySelector('pre')).right < box(panel().querySelector('.er-panel')).left")
	p.press(0, "[data-action=stop]")
	p.prints(0, "Stopped.")

	p.press(2, ".run")
	p.prints(2, "a follower")
	p.press(2, ".er-primary")
	p.prints(2, "removed from cluster")

	link := drive.Eval[string](p.Page, "panel().querySelector('footer a').hash")
	p.ClickAt(p.point("panel()", "[data-action=reset]"))
	p.Wait("the reset", "[0, 1, 2].every(n => printed(n) === '')")
	p.ClickAt(p.point("panel()", ".er-toggle"))
	p.Wait("the page to be as it was", "(scrollTo(0, 0), layout() === before)")

	p.Go(site.URL + link)
	p.See("#app", "removed")
}

func TestRunnablePageByKeyboard(t *testing.T) {
	t.Parallel()
	p := openTutorial(t, "", pre("etcdctl put tea green"), drive.Setting{})
	drive.Eval[bool](p.Page, `(window.keys = '', addEventListener('keydown', e => { keys += e.key; }),
		slot(0).querySelector('.edit').focus(), true)`)
	p.Press(kb.Enter)
	p.Wait("the editor", "slot(0).activeElement?.localName === 'textarea'")
	p.Press(kb.End + "er")
	p.Press(kb.Enter, kb.ModifierCtrl)
	p.Wait("the announcement", "panel()?.querySelector('[role=status]').textContent === 'OK'")
	p.holds("the focus is back on Run", "slot(0).activeElement?.ariaLabel === 'Run again: etcdctl put tea green'")

	drive.Eval[bool](p.Page, "(slot(0).querySelector('.er-skip').focus(), true)")
	p.Press(kb.Enter)
	p.Press("etcdctl get tea" + kb.Enter)
	p.Wait("the value", "panel().querySelector('.er-lines').textContent.includes('tea\\ngreener')")
	p.Press(kb.ArrowUp)
	p.holds("the arrow recalls the line", "panel().activeElement.value === 'etcdctl get tea'")
	p.holds("the page's shortcuts have seen no typing", "keys === 'EnterEnter'")
	p.Press(kb.Escape)
	p.holds("Escape goes back to the block", "slot(0).activeElement?.matches('.run')")
}

func TestPhoneHasASheetForTheCluster(t *testing.T) {
	t.Parallel()
	p := openTutorial(t, "", strings.Repeat("<p>Some text.</p>", 30)+pre("etcdctl endpoint status -w table"),
		drive.Setting{Phone: true})
	p.Swipe(p.point("slot(0)", ".run"))
	p.prints(0, "IS LEADER")
	const clear = "box(slot(0).querySelector('.er-block')).bottom <= box(panel().querySelector('.er-panel')).top"
	p.Wait("the output to be above the sheet", "panel() && "+clear)
	p.Swipe(p.point("panel()", ".er-toggle"))
	p.Wait("the picture, below the output", "panel().querySelector('svg') && "+clear)
	p.holds("the page is no wider than the phone", "document.documentElement.scrollWidth <= 390")
}

func TestRunnablePageIsAGoodGuest(t *testing.T) {
	t.Parallel()
	block := pre("etcdctl put tea green")
	p := openTutorial(t, "", block+`<div class="stack">`+block+block+`</div><div class="note">`+block+"</div><p>End.</p>"+
		`<script nonce="own">addEventListener('load', () => { window.sheets = document.styleSheets.length; })</script>`,
		drive.Setting{})
	p.Advance(time.Second)
	p.holds("nothing has moved", "layout() === before")
	p.holds("the page's styles stay out", "getComputedStyle(slot(0).querySelector('.run')).textTransform === 'none'")
	p.holds("each button is on its block's edge", `[...document.querySelectorAll('pre')].every((pre, n) =>
		(b => b.top < box(pre).bottom && b.bottom > box(pre).bottom && b.right < box(pre).right)(
			box(slot(n).querySelector('.run'))))`)
	if len(p.files.requests) != 1 {
		t.Errorf("before any interest, the page has loaded %v", p.files.requests)
	}

	p.press(0, ".run")
	p.prints(0, "OK")
	p.holds("ours stay in", "document.styleSheets.length === sheets && document.adoptedStyleSheets.length === 0")
	drive.Eval[bool](p.Page, "(document.body.className = 'dark', true)")
	p.Wait("the dark theme", `[slot(0), panel()].every(root =>
		getComputedStyle(root.querySelector('.etcd-figure')).color === 'rgb(232, 237, 244)')`)
}

func TestRunnablePageFollowsItsDocument(t *testing.T) {
	t.Parallel()
	p := openTutorial(t, "", pre("etcdctl put tea green"), drive.Setting{})
	main := func(statement, markup string) {
		drive.Eval[bool](p.Page, fmt.Sprintf("((main, markup) => { %s; return true; })(document.querySelector('main'), %q)",
			statement, markup))
	}
	p.press(0, ".run")
	p.prints(0, "OK")

	// A framework replaces the elements, and a tab adds a block. The cluster stays.
	main("main.innerHTML = markup", pre("etcdctl put tea green", "etcdctl get tea"))
	p.prints(0, "OK")
	p.press(1, ".run")
	p.prints(1, "green")

	main("history.pushState(null, '', '/next'); main.innerHTML = markup", pre("etcdctl get tea"))
	p.Wait("the next page", `!panel() && slot(0) && !slot(1) && printed(0) === '' &&
		!document.querySelector('main').style.length`)
	p.press(0, ".run")
	p.prints(0, "It printed nothing")
	if count := p.files.count("app.wasm"); count != 1 {
		t.Errorf("the engine was loaded %d times", count)
	}
}

func TestRunnablePageReadsHighlightersMarkup(t *testing.T) {
	t.Parallel()
	markups := []string{
		`<div class="highlight"><table><tr><td><pre>1` + "\n2" + `</pre></td>` +
			`<td><pre>etcdctl put a 0` + "\netcdctl get a" + `</pre></td></tr></table></div>`,
		`<pre><span class="line"><span class="ln">7</span>etcdctl put a 1</span>` +
			`<span class="line"><span class="ln">8</span>etcdctl get a</span></pre>`,
		`<pre><button>Copy</button><code><span class="token-line">etcdctl put a 2<br></span>` +
			`<span class="token-line">etcdctl get a<br></span></code></pre>`,
		`<pre><div class="ec-line"><div class="gutter">1</div><div>etcdctl put a 3</div></div>` +
			`<div class="ec-line"><div>etcdctl get a</div></div></pre>`,
	}
	p := openTutorial(t, "", strings.Join(markups, ""), drive.Setting{})
	for i := range markups {
		p.press(i, ".run")
		p.prints(i, fmt.Sprintf("a\n%d\n", i))
	}
}

func TestRunnablePageChoosesBlocksAsCheckDoes(t *testing.T) {
	t.Parallel()
	texts := []string{"$ etcdctl put a b", "sudo ./bin/etcd --name a", "curl -L \\\n  http://localhost:2379/health",
		"export A=b", "etcdctl version: 3.6.0", "command:\n- etcd --name a", "package main\n// etcdctl get a",
		"etcd is a store", "➜  ~ kubectl get pods", "# A unit.\n[Unit]\nExecStart=etcd --name a", "docker run \\\n  etcd",
		"alias e=etcdctl", "$ e get a", "f get a"}
	p := openTutorial(t, "", pre(texts...), drive.Setting{})
	got := drive.Eval[[]bool](p.Page,
		"[...document.querySelectorAll('pre')].map(e => !!e.nextElementSibling?.matches('etcd-run'))")
	if want := codeblock.Choose(texts); !slices.Equal(got, want) {
		t.Errorf("the page runs %v, and check runs %v", got, want)
	}
}

func TestRunnablePageTakesAttributes(t *testing.T) {
	t.Parallel()
	p := openTutorial(t, `data-etcd-blocks=".mine" data-etcd-config="members=1" data-etcd-setup="etcdctl put tea green"
		data-etcd-view="keys" data-etcd-labels="Try"`, `<div data-etcd-config="members=5"></div>`+pre("etcdctl del tea")+
		`<div class="mine">`+pre("etcdctl get tea; etcdctl member list | wc -l")+
		`<div data-etcd-skip>`+pre("etcdctl del tea")+`</div></div>`+
		`<div data-etcd-run data-etcd-on="n2">`+pre("hostname")+`</div>`, drive.Setting{})
	p.holds("two blocks have a button", "slot(1) && !slot(2) && slot(0).querySelector('.run').textContent === 'Try'")
	p.press(0, ".run")
	p.prints(0, "tea\ngreen\n5")
	p.press(1, ".run")
	p.prints(1, "hostnamen2")
	p.holds("the panel shows the keys", "panel().querySelector('select').value === 'keys'")

	p = openTutorial(t, `data-etcd-config="membres=5"`, pre("etcdctl get tea"), drive.Setting{})
	p.press(0, ".run")
	p.prints(0, "membres")
}

func TestARecipeIsRehearsedOnItsPage(t *testing.T) {
	t.Parallel()
	address := site.URL + "guide/vi/recipes/replace-member.html"
	p := tutorial{Page: chromium.Open(t, address, drive.Setting{Before: tutorialHelpers}), t: t}
	p.press(5, ".run")
	p.press(5, ".er-primary")
	p.prints(5, "promoted in cluster")
	p.Wait("the page's language", "slot(5).querySelector('.run').textContent === 'Chạy lại'")
}
