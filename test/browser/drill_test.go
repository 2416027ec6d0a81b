package browser

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// fragmentedN2 is a variation of O3 that defragmenting n2 repairs.
const fragmentedN2 = "#lesson/O3/seed=7&seconds=36000&commands=4"

func openDrill(t *testing.T, address string, setting drive.Setting) scope {
	t.Helper()
	s := scope{chromium.Open(t, address, setting), t}
	s.See("#app[data-drill=working] .options", "")
	return s
}

// fills waits for an element to take a share of the window's height, with nothing in it sticking out sideways.
func (s scope) fills(selector string, share float64) {
	s.t.Helper()
	s.Wait(selector+" to fill the page", fmt.Sprintf(`[document.querySelector(%q)].every((el) =>
		el.clientHeight > %v * innerHeight && el.scrollWidth <= el.clientWidth &&
		el.getBoundingClientRect().right <= innerWidth)`, selector, share))
}

// TestDrillByItsListOfCommands types nothing but Enter, and passes its result on to a colleague.
func TestDrillByItsListOfCommands(t *testing.T) {
	t.Parallel()
	for name, phone := range map[string]bool{"desktop": false, "phone": true} {
		t.Run(name, func(t *testing.T) {
			s := openDrill(t, site.URL+fragmentedN2, drive.Setting{Phone: phone})
			pane := func(name string) {
				if phone {
					s.Tap("#panes button", name)
				}
			}
			pane("Commands")
			s.ClickText("#toolbox button", "endpoint status")
			s.See("#lines tr", "5.7 MB")
			s.fills("#lines", 0.7)

			pane("Commands")
			s.ClickText("#toolbox button", "this member only") // The other commands must work with the variable set.
			pane("Commands")
			s.Click("[data-a='aim n2']")
			s.ClickText("#toolbox button", "defrag")
			s.Wait("the draft", `document.activeElement.value === 'ETCDCTL_ENDPOINTS=n2:2379 etcdctl defrag'`)
			s.Press(kb.Enter)
			s.See("#lines div", "Finished defragmenting")
			pane("Alert")
			s.ClickText(".options button", "mostly free pages")
			s.ClickText(primaryButton, "Check my repair")
			s.See(".drill-result", "You beat your colleague")
			result := s.Text(".drill-result dd")
			address := drive.Eval[string](s.Page, `document.getElementById('drill-link').value`)
			if !regexp.MustCompile(`#lesson/O3/seed=7&seconds=\d+&commands=3$`).MatchString(address) {
				t.Fatalf("the link is %s", address)
			}
			if phone {
				s.fills("#drawer-body", 0.7)
				s.Tap(".moves button", "Earlier")
				s.See("#stage", "")
				s.fills(".tab-row", 0)
				s.Tap("#to-lesson", "")
				s.See(".drill-result", "")
			}

			s.Reload()
			s.See(".drill-result dd", result)
			s.See(".moves button", "defrag")

			colleague := openDrill(t, address, drive.Setting{})
			colleague.See(".to-beat", result)
			colleague.enter("etcdctl alarm list")
			colleague.Wait("the saved command", `localStorage['etcdscope.lesson.O3'].includes('alarm+list')`)
			colleague.Reload()
			colleague.See(".where", "1 command")
			colleague.See(".to-beat", result)
		})
	}
}

func TestADrillShowsWhereEtcdctlConnects(t *testing.T) {
	t.Parallel()
	s := openDrill(t, site.URL+fragmentedN2, drive.Setting{})
	s.Click("[data-a='aim n2']")
	s.ClickText("#toolbox button", "this member only")
	s.See("#endpoints", "n2:2379")
	s.ClickText("#endpoints button", "Unset")
	s.Gone("#endpoints *", "")
	s.enter("export ETCDCTL_ENDPOINTS=n3:2379")
	s.See("#endpoints", "n3:2379")
	s.ClickText(".lesson button", "Give up")
	s.Gone("#endpoints *", "")
}

func TestDrillCommandsByKeyboard(t *testing.T) {
	t.Parallel()
	s := openDrill(t, site.URL+fragmentedN2, drive.Setting{})
	s.tabTo("[data-a^='draft etcdctl compaction']")
	s.Press(kb.ArrowDown + kb.ArrowDown + kb.ArrowDown + kb.Enter)
	s.Press("/tmp/")
	s.Wait("the blank to be filled in", `document.activeElement.value === 'etcdctl del --prefix /tmp/'`)
	s.Press(kb.Escape)
	s.See("#panes button:focus", "Console")
	s.fills("#lines", 0.7)
}

func TestNextDrillStartsAtTheTopOfItsCommands(t *testing.T) {
	t.Parallel()
	s := openDrill(t, site.URL+fragmentedN2, drive.Setting{})
	s.Wait("the list to scroll", `[document.querySelector('.tool-groups')].every((el) =>
		(el.scrollTop = 300, el.scrollTop > 0))`)
	s.wants("take O7")
	s.See("#app[data-drill=working] .options", "ConfigMaps")
	s.Wait("the top of the list", `document.querySelector('.tool-groups').scrollTop === 0`)
	s.See(currentSection, "Drills")
	s.See(".aim button", "n4 (spare)")
	s.fills(".aim", 0)
	s.ClickText("#toolbox button", "Count keys by resource")
	s.See("#lines div", "4 namespaces")
}

func TestTheHeaderNamesTheListThatIsOpen(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{})
	s.navigate("drills/")
	s.See(currentSection, "Drills")
	s.navigate("lessons/")
	s.See(currentSection, "Lessons")
}

func TestDrillLinksKeepTheRunThatWasLeft(t *testing.T) {
	t.Parallel()
	s := openDrill(t, site.URL+"#lesson/O3/seed=<b>&seconds=-1", drive.Setting{})
	s.See("#banner", "incomplete or damaged")
	s.Gone(".to-beat", "")
	s.enter("etcdctl put /app/note mine")
	s.See(".where", "1 command")
	drive.Eval[string](s.Page, `location.hash = '#lesson/O3/seed=2000000&seconds=5&commands=1'`)
	s.See("#banner", "under Saved runs")
	s.See(".where", "0 commands")
	s.wants("runs")
	s.ClickText("#dlg-runs li button", "Open")
	s.Wait("the first attempt", `history.state.etcdscope.includes('/app/note')`)
}

// TestCompatDrillThatStartedDifferently has progress from when O1's slow member was always the leader.
func TestCompatDrillThatStartedDifferently(t *testing.T) {
	t.Parallel()
	const progress = "1 -1 0 #v=1&m=0.5&members=3&clients=4&preset=etcd&seed=1&a=0+timeout+n3;" +
		"1001942+put+/config/image+web:1.5;1004055+put+/config/replicas+3;" +
		"1006376+load+5/s+--key-space-size+20+--client+c2;6006376+disk+n3+slow+600;" +
		"51006376+put+/app/note+mine&t=54006376&h=9688c279&panel=logs"
	s := open(t, settledRun, drive.Setting{})
	drive.Eval[string](s.Page, fmt.Sprintf(`localStorage['etcdscope.lesson.O1'] = %q`, progress))
	s.wants("take O1")
	s.See("#banner", "This lesson has been rewritten")
	s.See("#transport .time", "54.006")
	s.Wait("the run that was left", `history.state.etcdscope.includes('/app/note') && !/lesson|drills/.test(location)`)
	s.wants("take O1")
	s.See("#app[data-drill=working] .where", "0 commands")
}
