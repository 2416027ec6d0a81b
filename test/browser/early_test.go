package browser

import (
	"fmt"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// staysPaused makes scripts see a preference for reduced motion, which WebKit's driver cannot emulate.
const staysPaused = `{
	const original = matchMedia;
	window.matchMedia = query => original(query === '(prefers-reduced-motion: reduce)' ? 'all' : query);
}`

// openEarly opens a page of the simulator whose engine does not arrive until load is called.
func openEarly(t *testing.T, path, before string) (s scope, load func()) {
	t.Helper()
	host := newToolHost(t)
	s = scope{chromium.Open(t, host.url+path, drive.Setting{RealTime: true, Before: staysPaused + before}), t}
	s.See("#app[data-early]", "")
	return s, func() {
		host.release()
		s.awaitCluster()
	}
}

func TestAPressInTheSimulatorWaitsForTheEngine(t *testing.T) {
	t.Parallel()
	s, load := openEarly(t, "", "")
	s.Click("[data-a^='do crash']")
	s.See("#waiting", "once the simulator has loaded")
	load()
	s.See("#scene", "down")
}

func TestALessonIsAnsweredBeforeTheEngine(t *testing.T) {
	t.Parallel()
	s, load := openEarly(t, "#lesson/S1", "Storage.prototype.setItem = () => { throw new Error('blocked'); };")
	s.Press("2")
	s.See(".options [aria-pressed=true]", "two members")
	s.Click(".lesson-foot .primary")
	s.See(".where", "Step 1")
	s.Click(".lesson-foot .primary")

	load()
	s.See(".lesson .result", "n3 is down")
	s.Wait("the address", "location.href.endsWith('/lessons/S1/#page=2')")
}

func TestTheHeadersCommandsWaitForTheEngine(t *testing.T) {
	t.Parallel()
	s, load := openEarly(t, "lessons/S1/", "")
	s.navigate("#class")
	load()
	s.See("#app[data-taking=S1] dialog[open] button", "Open a class")
}

func TestALessonIsTranslatedBeforeTheEngine(t *testing.T) {
	t.Parallel()
	s, _ := openEarly(t, "lessons/S1/", "localStorage['etcdscope.language'] = 'vi';")
	s.See(".options button", "thành viên")
	s.See(".site-links a[aria-current=true]", "Bài học")
}

func TestCompatFragmentsLeadToTheirPages(t *testing.T) {
	t.Parallel()
	for fragment, want := range map[string]string{
		"#lessons": "lessons/", "#drills": "drills/", "#diagnose": "diagnose/", "#snapshot": "snapshot/",
		"#plan=size=small": "planner/#plan=size=small", "#lesson/S4/1": "lessons/S4/", "#lesson/S3": "lessons/F1/",
		"#lesson/O3/seed=7&seconds=95&commands=4": "drills/O3/",
	} {
		t.Run(fragment, func(t *testing.T) {
			p := chromium.Open(t, site.URL+fragment, drive.Setting{})
			p.Wait(want, fmt.Sprintf("location.href.startsWith(%q)", site.URL+want))
		})
	}
}

func TestCompatAnEmbedShowsAPlan(t *testing.T) {
	t.Parallel()
	p := chromium.Open(t, site.URL+"embed.html#plan=size=small", drive.Setting{RealTime: true})
	p.Wait("the plan", "frames[0]?.document.getElementById('plan-verdict')?.textContent.includes('fits')")
}
