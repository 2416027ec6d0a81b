package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestARunSurvivesReloadAndBack writes a key, reloads, begins another run and goes back: the key is there each time, at
// the same moment. The other run is then in the list, and opens from there.
func TestARunSurvivesReloadAndBack(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("put /mine 1")
	s.happened("succeeded")
	at := s.now()
	const kept = `location.hash.includes('put+/mine+1')`
	s.Wait("the address to follow", kept)
	there := func(after string) {
		t.Helper()
		s.awaitCluster()
		s.panel("keys")
		s.See("#panel", "/mine")
		if got := s.now(); got != at {
			t.Errorf("after %s the moment is %d ms, was %d", after, got, at)
		}
	}
	s.Reload()
	there("a reload")

	s.choose("run", "fresh")
	s.Click("#dlg-fresh input[name=members][value='5']")
	s.ClickText("#dlg-fresh button", "Start")
	s.See(".run-controls", "5 members")
	drive.Eval[bool](s.Page, "history.back() === undefined")
	s.See(".run-controls", "3 members")
	s.Wait("the run before", kept)
	there("going back")
}

// TestMyRuns names a run, deletes it, takes that back, and opens it from the list.
func TestMyRuns(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("put /mine 1")
	s.happened("succeeded")
	s.Wait("the address to follow", `location.hash.includes('put+/mine+1')`)
	s.choose("run", "fresh")
	s.ClickText("#dlg-fresh button", "Start")
	s.Wait("the new run", `location.hash === '' && `+playing)
	s.pause()

	s.choose("run", "runs")
	s.See("#dlg-runs li", "3 members, 1 command")
	s.Type("#dlg-runs input", "where I wrote")
	s.Press(kb.Tab)
	s.ClickText("#dlg-runs button", "Delete")
	s.Gone("#dlg-runs li", "")
	s.ClickText("#dlg-runs button", "Undo")
	s.See("#dlg-runs li", "3 members, 1 command")
	if name := drive.Eval[string](s.Page, `document.querySelector('#dlg-runs li input').value`); name != "where I wrote" {
		t.Errorf("the run is called %q", name)
	}
	s.ClickText("#dlg-runs button", "Open")
	s.panel("keys")
	s.See("#panel", "/mine")
}

// TestBranchesSurviveAReload writes a key, goes back before that and writes another, which begins a branch. After a
// reload the branch is there, and the line that was left is in the list of runs.
func TestBranchesSurviveAReload(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	at := s.now()
	s.command("put /first 1")
	s.happened("succeeded")
	s.Wait("the address to follow", `location.hash.includes('put+/first+1')`)
	for s.now() >= at { // where the command stands it has been given already
		before := drive.Eval[string](s.Page, shown)
		s.Press("[")
		s.Wait("the past", fmt.Sprintf("%s !== %q", shown, before))
	}
	s.command("put /second 2")
	s.happened("succeeded")
	s.Wait("the address to follow", `location.hash.includes('put+/second+2')`)
	s.Reload()
	s.awaitCluster()
	s.panel("keys")
	s.untilSeen("#panel", "/second") // it opens at the moment that the address had, which may be that of the command
	s.choose("run", "runs")
	s.See("#dlg-runs li", "1 command")
	s.Wait("both lines", `document.querySelectorAll("#dlg-runs li").length === 2`)
	s.ClickText("#dlg-runs button", "Open")
	s.Wait("the other line", `location.hash.includes('put+/first+1')`)
	s.panel("keys")
	s.play() // it opens where it was left
	s.See("#panel", "/first")
}

// TestEarlierRunsAreTakenOver opens the page where an earlier version kept a run in localStorage: it is in the list.
// Deleted, it does not come back.
func TestEarlierRunsAreTakenOver(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{Before: `
		try { // Firefox has an empty document first, without a storage
			if (!localStorage.length) {
				localStorage.setItem('etcdscope.run.r1', ['tab', Date.now(), 'from before', '3 members, 1 command, 1.204 s',
					'` + three + `&a=100+put+/old+1'].join('\n'));
				localStorage.setItem('etcdscope.theme', 'light');
			}
		} catch {}`})
	s.choose("run", "runs")
	s.See("#dlg-runs li", "3 members, 1 command")
	s.ClickText("#dlg-runs button", "Delete")
	s.See("#dlg-runs", "There are no saved runs yet")
	s.Reload()
	s.awaitCluster()
	s.choose("run", "runs")
	s.See("#dlg-runs", "There are no saved runs yet")
}

// loseWrites has the page's transactions lost from now on, without an event. Chromium does that to some of those that
// are under way when a page is left.
func (s scope) loseWrites() {
	drive.Eval[bool](s.Page, `!!(IDBTransaction.prototype.commit = function () { this.onabort = null; this.abort() })`)
}

// TestClosingKeepsTheRun leaves the page before it writes by itself, with localStorage full, and the browser loses the
// transaction: the run is in the list. Deleted in the same way, it is gone.
func TestClosingKeepsTheRun(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{Before: `
		for (let size = 1 << 23; size; size >>= 1) {
			try { localStorage.setItem('full' + size, 'x'.repeat(size)) } catch {}
		}`})
	s.loseWrites()
	s.command("put /mine 1")
	if drive.Eval[bool](s.Page, `location.hash.includes('/mine')`) {
		t.Fatal("the page has saved the run before it is left")
	}
	s.Go(site.URL + "index.html" + five) // Without a link, the page would return to the run.
	s.awaitCluster()
	s.choose("run", "runs")
	s.See("#dlg-runs li", "3 members, 1 command")

	s.loseWrites()
	s.ClickText("#dlg-runs button", "Delete")
	s.See("#dlg-runs", "There are no saved runs yet")
	s.Reload()
	s.awaitCluster()
	s.choose("run", "runs")
	s.See("#dlg-runs", "There are no saved runs yet")
}

// TestAnotherTabFindsALostWrite loses the transactions of two versions of a run: another tab lists the newer one alone,
// and leaves nothing of them in localStorage.
func TestAnotherTabFindsALostWrite(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	s.loseWrites()
	for _, key := range []string{"/first", "/second"} {
		s.command("put " + key + " 1")
		s.pause()
		s.Wait("the address to follow", fmt.Sprintf("location.hash.includes(%q)", key))
	}
	other := open(t, "", drive.Setting{Beside: s.Page})
	other.choose("run", "runs")
	other.See("#dlg-runs li", "3 members, 2 commands")
	if other.Sees("#dlg-runs li", "1 command") {
		t.Error("the version that was replaced is listed")
	}
	other.Wait("localStorage to be free", `!Object.keys(localStorage).some((name) => name.includes('.run.'))`)
}

// TestRunsWithoutADatabase uses a browser that keeps nothing: the page says so, and a reload still finds the run.
func TestRunsWithoutADatabase(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{Before: `for (const name of ['indexedDB', 'localStorage']) {
		Object.defineProperty(window, name, { get() { throw new DOMException('closed', 'SecurityError') } });
	}`})
	s.Click("[data-do=controls]")
	s.awaitCluster()
	s.command("put /mine 1")
	s.See("#banner", "can't save runs")
	s.Reload()
	s.awaitCluster()
	s.See("#story", "put /mine")
	s.choose("run", "runs")
	s.See("#dlg-runs", "There are no saved runs yet")
}
