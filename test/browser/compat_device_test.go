package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestCompatStorageIsMadePersistent(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		agent            string
		granted          bool
		asksWhenRunSaved int // Firefox prompts, so it must not be asked in the middle of a run.
	}{{"Version/18.0 Safari/605.1.15", false, 1}, {"Gecko/20100101 Firefox/140.0", true, 0}} {
		s := open(t, three+"&t=1000000", drive.Setting{Before: fmt.Sprintf(`window.asked = 0;
			Object.defineProperty(navigator, 'userAgent', { value: %q });
			StorageManager.prototype.persist = async () => { asked++; return %t; };`, c.agent, c.granted)})
		s.See("#transport .time", "1.000")
		if asked := drive.Eval[int](s.Page, "asked"); asked != 0 {
			t.Errorf("%s was asked before there was anything to keep", c.agent)
		}
		s.command("put color red")
		s.Wait("the run to be saved", `location.hash.includes('put+color')`)
		if asked := drive.Eval[int](s.Page, "asked"); asked != c.asksWhenRunSaved {
			t.Errorf("%s was asked %d times when a run was saved", c.agent, asked)
		}
		s.choose("run", "runs")
		s.See("#dlg-runs li", "1 command")
		s.Wait("one request", "asked === 1")
		if c.granted {
			s.Gone("#dlg-runs .note", "may delete")
		} else {
			s.See("#dlg-runs .note", "may delete")
		}
	}
}

func TestCompatDraftsAreMadePersistent(t *testing.T) {
	t.Parallel()
	for agent, asksWhileTyping := range map[string]int{"Version/18.0 Safari/605.1.15": 1, "Firefox/140.0": 0} {
		s := scope{chromium.Open(t, site.URL+"editor/", drive.Setting{Before: fmt.Sprintf(`window.asked = 0;
			Object.defineProperty(navigator, 'userAgent', { value: %q });
			StorageManager.prototype.persist = async () => { asked++; return true; };`, agent)}), t}
		s.ClickText(".course-card", "leader dies")
		s.See("#steps", "takes over")
		if asked := drive.Eval[int](s.Page, "asked"); asked != 0 {
			t.Errorf("%s was asked before there was anything to keep", agent)
		}
		s.Type("#title", "Mine\t")
		s.Wait("the draft", savedDraft+"?.includes('Mine')")
		if asked := drive.Eval[int](s.Page, "asked"); asked != asksWhileTyping {
			t.Errorf("%s was asked %d times when a draft was saved", agent, asked)
		}
		s.Click(".editor-home")
		s.See("#start-drafts a", "Mine")
		s.Wait("one request", "asked === 1")
	}
}

func TestCompatPageWorksWithoutASecureContext(t *testing.T) {
	t.Parallel()
	const noteCopies = `addEventListener('copy', () => { window.copiedText = document.activeElement.value; });`
	address := strings.Replace(site.URL, "127.0.0.1", drive.InsecureHost, 1) + three + "&t=1000000"
	s := scope{chromium.Open(t, address, drive.Setting{Before: noteCopies}), t}
	s.awaitCluster()
	if drive.Eval[bool](s.Page, "isSecureContext || 'clipboard' in navigator") {
		t.Fatal("the origin is a secure context")
	}
	s.See("#transport .time", "1.000")
	s.command("put color red")
	s.choose("run", "runs")
	s.See("#dlg-runs li", "1 command")
	s.See("#dlg-runs .note", "may delete")
	s.Press(kb.Escape)
	s.Click(".run-controls [data-a=share]")
	s.ClickText("#dlg-share button", "Copy: Link")
	s.See("#copied", "Copied.")
	s.Wait("the link to be copied", `copiedText.includes('put+color+red')`)
	s.Press(kb.Escape)
	s.wants("extra results")
	s.ClickText("dialog[open] .linkbox button", "Copy")
	s.See("dialog[open] .linkbox button", "Copied")
	s.Wait("the results to be copied", `copiedText.includes('#results=')`)
}

func TestCompatAPhoneGetsLessMemory(t *testing.T) {
	t.Parallel()
	const plentyOfMemory = `Object.defineProperty(navigator, 'deviceMemory', { value: 8 });`
	for phone, want := range map[bool]string{true: "256MiB", false: "1GiB"} {
		s := open(t, three, drive.Setting{Phone: phone, Before: plentyOfMemory})
		s.wants("fresh")
		s.See("#dlg-fresh", "")
		if got := drive.Eval[string](s.Page, `document.querySelector('[name="set memory"]').placeholder`); got != want {
			t.Errorf("phone %t: the default budget is %s, want %s", phone, got, want)
		}
	}
}
