package browser

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// firstVisit opens the home page as a newcomer does.
func firstVisit(t *testing.T, address string, setting drive.Setting) scope {
	t.Helper()
	setting.FirstVisit = true
	s := scope{chromium.Open(t, address, setting), t}
	s.See(".first-screen[data-live]", "")
	return s
}

// skipToTheEnd steps through the experiment that is being shown.
func (s scope) skipToTheEnd() {
	s.t.Helper()
	s.Wait("the last scene", `!document.querySelector('.first-screen[data-waiting]') &&
		(document.querySelector('[data-do=next]')?.click(), document.querySelector('[data-do=replay]'))`)
}

// experiment presses a button of the first screen, and goes to the end of its experiment.
func (s scope) experiment(press string) {
	s.t.Helper()
	s.Click(fmt.Sprintf("[data-press='%s']", press))
	s.skipToTheEnd()
}

func TestTheThreeExperiments(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{})
	s.See(".fs-heading", "Try to break it")

	s.ClickText(".fs-buttons button", "Write a key")
	s.See(".fs-message", "replicas=3")
	s.See(".fs-caption", "so the write is safe")
	s.See(".fs-finding", "replicas=3 is saved")

	s.experiment("split")
	s.See(".fs-labels", "still thinks that it leads")
	s.experiment("heal")
	s.See(".fs-finding", "replicas=7 was discarded")

	s.experiment("crash")
	s.See(".fs-heading", "Writes stopped for")
	s.experiment("crash") // Only the engine has this one.
	s.See(".fs-heading", "Without a majority")

	s.Reload()
	s.See(".fs-heading", "Without a majority")
	s.experiment("restart")
	s.See(".fs-caption", "All three members have the same data")
}

func TestTheFirstScreenByHandAndKeyboard(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{})
	s.Click(".fs-member[data-from=n3] button")
	s.See(".fs-heading", "You crashed n3")
	s.skipToTheEnd() // Or else the next click would complete a double click.
	s.experiment("restart n3")

	network := s.rect(".fs-network")
	x := network.X + 0.62*network.W
	s.Drag(drive.Point{X: x, Y: network.Y + 10}, drive.Point{X: x, Y: network.Y + network.H/2})
	s.See(".fs-member[data-from=n2]", "alone: 1 of 3")
	s.skipToTheEnd()

	s.tabTo("[data-do=replay]")
	s.Press(kb.Enter)
	s.Advance(7 * time.Second) // No caption takes that long to read.
	s.See(".fs-caption", "n2 is cut off")
	s.Press(kb.Enter)
	s.See(".fs-caption", "A teammate sends")
	s.Press(kb.ArrowLeft)
	s.See(".fs-caption", "n2 is cut off")
}

func TestADoubleClickCrashesOneLeader(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{})
	s.Click("[data-press=crash]")
	s.See(".fs-caption", "The leader, n1, has crashed")

	// The browser would count two real clicks as a double click only if the machine is fast enough.
	drive.Eval[bool](s.Page,
		`document.querySelector('[data-press=crash]').dispatchEvent(new MouseEvent('click', {bubbles: true, detail: 2}))`)
	s.skipToTheEnd()
	if heading := s.Text(".fs-heading"); !strings.Contains(heading, "Writes stopped for") {
		t.Errorf("the experiment ends with %q", heading)
	}
}

func TestAnInterruptedExperimentShowsItsEndFirst(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{})
	s.Click("[data-press=write]")
	s.Click("[data-do=pause]")
	s.Click("[data-press=crash]")
	s.See(".fs-finding", "replicas=3 is saved")
	s.See(".fs-caption", "The leader, n1, has crashed")
}

func TestGoingBackAndOnAgainKeepsTheSimulatorsRun(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{})
	s.experiment("write")
	s.Click("[data-do=controls]")
	s.awaitCluster()
	s.enter("crash n3")
	s.See("#health", "2 of 3")
	s.Wait("the run to be stored", `sessionStorage['etcdscope.own']?.includes('crash')`)

	s.travel(-1)
	s.See(".fs-finding", "replicas=3 is saved")
	s.Click("[data-do=controls]")
	s.See("#health", "2 of 3")

	s.travel(-1)
	s.experiment("split") // The simulator then opens on this experiment instead.
	s.Click("[data-do=controls]")
	s.See("#scene .cut", "")
}

func TestAShortWindowOffersToPlayBelowALongVerdict(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{Size: drive.Size{W: 1366, H: 650}})
	s.experiment("split")
	s.Click("[data-do=controls]")
	s.awaitCluster()
	s.enter("put image v2 --endpoint n2")
	s.See(".findings", "never sent")
	s.See("#transport button", "Play")
	s.ClickText("#tools button", "Repair all")
	s.Wait("the offer", `!!document.querySelector('.story .offer')`)

	offer, room := s.rect(".story .offer"), s.rect(".story-body")
	if offer.H < 20 || offer.Y+offer.H > room.Y+room.H+1 {
		t.Errorf("the offer at %v cannot be seen in %v", offer, room)
	}
}

func TestTheFirstScreenByTouch(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{Phone: true})
	network := s.rect(".fs-network")
	y := network.Y + network.H/2
	s.Swipe(drive.Point{X: network.X + 30, Y: y}, drive.Point{X: network.X + 150, Y: y},
		drive.Point{X: network.X + 300, Y: y})
	s.See(".fs-member[data-from=n3]", "alone: 1 of 3")

	s = firstVisit(t, site.URL, drive.Setting{Phone: true}) // A tap just after a swipe only stops its momentum.
	s.Tap(".fs-onward summary", "What if")
	s.Tap(".fs-questions a", "the database fills up")
	s.See("#drawer", "database space exceeded")
}

func TestAllControlsOpenTheSameRunAndAreRemembered(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{})
	s.experiment("crash")
	s.Click("[data-do=controls]")
	s.awaitCluster()
	s.See("#health", "leader n2")
	s.See("#health", "2 of 3")
	s.See("#welcome", "guided tour")

	s.travel(-1)
	s.See(".fs-heading", "Writes stopped for")
	s.travel(1)
	s.See("#health", "2 of 3")

	other := scope{chromium.Open(t, site.URL, drive.Setting{FirstVisit: true, Beside: s.Page}), t}
	other.awaitCluster()
	other.Gone("#welcome", "")
	other.choose("settings", "experiments")
	other.See(".fs-heading", "Try to break it")
	other.Go(site.URL + "?again")
	other.See(".fs-heading", "Try to break it")
}

func TestTheTourIsOfferedWithTheControls(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{})
	s.experiment("crash")
	s.Click("[data-do=controls]")
	s.ClickText("#welcome button", "Take the guided tour")
	s.See("#health", "3 of 3")
	s.See("#panel", "Write a value and follow it")
	s.Gone("#welcome", "")
}

func TestLinksAndCommandsBypassTheFirstScreen(t *testing.T) {
	t.Parallel()
	s := open(t, settledRun, drive.Setting{FirstVisit: true})
	s.See("#transport .time", "1.000")
	s.Gone("#welcome", "")

	s = firstVisit(t, site.URL, drive.Setting{})
	s.navigate("#tutorial")
	s.See("#dlg-fresh[open]", "")

	s = firstVisit(t, site.URL, drive.Setting{})
	drive.Eval[string](s.Page, fmt.Sprintf("location.hash = %q", settledRun))
	s.See("#transport .time", "1.000")
}

func TestExperimentsPlayBeforeTheEngine(t *testing.T) {
	t.Parallel()
	host := newToolHost(t)
	// The first press comes before the page's modules have run.
	s := firstVisit(t, host.url, drive.Setting{RealTime: true, Before: `document.addEventListener('readystatechange',
		() => document.querySelector('[data-press=write]').click(), { once: true });`})
	s.See(".fs-heading", "You wrote a key")
	s.skipToTheEnd()
	for _, press := range []string{"crash", "split", "heal"} {
		s.experiment(press)
	}
	s.See(".fs-finding", "replicas=7 was discarded")

	s.Click("[data-press=write]")
	s.Click("[data-press=write]")
	s.Click("[data-press=crash]")
	s.See("#loading", "once the simulator has loaded")
	s.See("[data-press=crash][aria-busy]", "")
	host.release()
	s.See(".fs-client", "replicas=10")
	s.skipToTheEnd()
	s.See(".fs-heading", "You crashed the leader")
	s.Gone(".fs-logs", "replicas=11")
}

func TestAFailedDownloadSparesTheSavedExperiments(t *testing.T) {
	t.Parallel()
	host := newToolHost(t)
	host.refuses.Store(true)
	host.release()
	s := firstVisit(t, host.url, drive.Setting{RealTime: true})
	s.Expect("503")
	s.experiment("write")
	s.Gone("#fatal", "")
	s.Click("[data-do=controls]")
	s.See("#fatal", "503")
}

func TestARunThatCannotGoOnCanBeStartedOver(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{})
	drive.Eval[bool](s.Page, `!history.replaceState({ firstScreen: { from: '#v=1&members=5', press: 'write' } }, '')`)
	s.Reload()
	s.ClickText("#fatal button", "Start over")
	s.See(".fs-heading", "Try to break it")
}

func TestTheFirstScreenChangesLanguageInPlace(t *testing.T) {
	t.Parallel()
	s := firstVisit(t, site.URL, drive.Setting{})
	for _, press := range []string{"write", "write", "write", "crash"} {
		s.experiment(press)
	}
	s.speak("vi", "vi")
	s.See(".fs-finding", "n2 là leader mới")
}
