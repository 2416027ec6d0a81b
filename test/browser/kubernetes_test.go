package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// An API server is started from its panel, told of by its card, and crashed from its menu.
func TestAPIServerByMouse(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.panel("kubernetes")
	s.press("#panel button", "Start an API server")
	s.said("apiserver add")
	works := func(who string) {
		t.Helper()
		s.until("a watch from "+who+" to work", `[...document.querySelectorAll('#panel tr')].some((e) =>
			e.textContent.includes('`+who+`') && e.textContent.includes('OK'))`)
	}
	works("pods cache")
	s.more("Add members")
	s.ClickText("#sheet button", "1,000 informers")
	s.said("informer add")
	s.pause()
	works("1,000 informers for pods")
	s.Click("#sheet .close")
	s.view("cluster")
	s.Click("[data-m=a1]")
	s.See("#why h2", "a1 has cached pods")
	s.ClickText("#menu [role=menuitem]", "Crash")
	s.becomes("a1", "down")
	s.panel("kubernetes")
	s.See("#panel tr.off", "a1 is down")
}

// By keyboard: a line of kubectl, then the arrows lead from the members to the API server, and a letter stops it.
func TestKubectlByKeyboard(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("apiserver add")
	s.untilSeen("[data-m=a1]", "no events yet")
	s.command("kubectl create configmap conf --from-literal=a=b")
	s.untilSaid("configmap/conf created")
	drive.Eval[bool](s.Page, `document.querySelector('[data-m=n3]').focus() === undefined`)
	s.Press(kb.ArrowRight)
	s.Wait("the focus on a1", `document.activeElement.dataset.m === 'a1'`)
	s.Press(kb.Enter)
	s.See("#why h2", "a1 has cached")
	s.Press("x")
	s.said("crash a1")
	s.becomes("a1", "down")
}

// A phone has the three tiers below each other.
func TestAPIServerOnAPhone(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{Phone: true})
	s.untilLed()
	s.Tap("#tools button", "More")
	s.Tap("#menu [role=menuitem]", "Add members or Kubernetes")
	s.Tap("#sheet button", "Start API server a1")
	s.Tap("#sheet .close", "")
	s.Wait("an API server between clients and members", `(() => {
		const y = (m) => document.querySelector('[data-m=' + m + ']')?.getBoundingClientRect().y;
		return y('c1') < y('a1') && y('a1') < y('n3'); })()`)
	if wide := drive.Eval[int](s.Page, "document.documentElement.scrollWidth"); wide > 390 {
		t.Errorf("the page is %d px wide on a phone of 390", wide)
	}
	s.Tap("[data-m=a1]", "")
	s.Tap("#menu [role=menuitem]", "Crash")
	s.becomes("a1", "down")
}
