package browser

import (
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// coursePage is another site's page with the smallest frame that we support.
type coursePage struct{ *drive.Page }

func openCoursePage(t *testing.T, path, attributes string) coursePage {
	t.Helper()
	course := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		_, _ = io.WriteString(w, `<!doctype html><title>Homework</title><link rel="icon" href="data:,"><iframe `+
			attributes+` width="360" height="480" src="`+html.EscapeString(site.URL+path)+`"></iframe>`)
	}))
	t.Cleanup(course.Close)

	return coursePage{chromium.Open(t, course.URL, drive.Setting{RealTime: true})}
}

// openSandboxed allows only scripts, so the frame has an opaque origin, no storage and no forms.
func openSandboxed(t *testing.T, path string) coursePage {
	t.Helper()
	p := openCoursePage(t, path, `sandbox="allow-scripts"`)
	p.WaitInFrame("storage to be blocked", `document.querySelector('main') && !document.querySelector('.site-header') &&
		(() => { try { return !localStorage.length && false } catch { return true } })()`)
	return p
}

// everything finds elements in the frame's document and in its figure.
const everything = `(selector => [document, ...[...document.querySelectorAll('div')].map(e => e.shadowRoot)]
	.flatMap(root => root ? [...root.querySelectorAll(selector)] : []))`

// shows waits until there are such elements, and all of them can be seen whole, without scrolling.
func (p coursePage) shows(selector, text string) {
	p.WaitInFrame(selector+" "+text, fmt.Sprintf(`(found => found.length > 0 && found.every(e => {
		const box = e.getBoundingClientRect(), root = e.getRootNode();
		const isOnTop = y => e.contains(root.elementFromPoint(box.left + box.width / 2, y));
		return box.left >= 0 && box.right <= innerWidth && isOnTop(box.top + 2) && isOnTop(box.bottom - 2);
	}))(%s(%q).filter(e => e.textContent.includes(%q)))`, everything, selector, text))
}

func (p coursePage) press(selector, text string) {
	p.WaitInFrame("a press of "+selector+" "+text, fmt.Sprintf(`(e => e && !e.click())(%s(%q)
		.find(e => e.textContent.includes(%q) && e.ariaDisabled !== 'true'))`, everything, selector, text))
}

func TestAFrameHoldsExercises(t *testing.T) {
	t.Parallel()
	p := openSandboxed(t, "exercises/frame.html"+homework.Fragment())
	p.shows("#hw-fleeting", "Reloading starts over")
	for i, q := range homework.Questions() {
		p.shows("#hw-place", fmt.Sprintf("%d of 5", i+1))
		p.shows(".hw-prompt, .hw-picture, .hw-options button, .hw-actions button", "")
		for _, number := range q.Key().List() {
			p.press(option(number), "")
		}
		p.press(".hw-actions button", "Check answer")
		p.shows(".hw-reason", "Correct.")

		if i == 0 {
			p.press("#hw-watch", "")
			p.shows(".ef-caption", "S4 can win")
			p.shows(".ef-stage, .ef-end button", "")
			p.press("#hw-back", "")
			p.shows("#hw-place", "1 of 5")
		}
		p.press(".hw-actions .primary", "")
	}
	p.shows(".hw-summary h2", "You got 5 of 5 right")
}

func TestAFrameWithStorageKeepsItsPlaceThroughAReload(t *testing.T) {
	t.Parallel()
	p := openCoursePage(t, "exercises/frame.html"+homework.Fragment(), "")
	p.press(option(1), "")
	p.press(".hw-actions button", "Check answer")
	p.press(".hw-actions button", "Next question")
	p.shows("#hw-place", "2 of 5")

	// Some browsers restore a frame's address by themselves, so this loads the embedded one again.
	drive.Eval[bool](p.Page, `(frame => !frame.replaceWith(frame.cloneNode()))(document.querySelector('iframe'))`)
	p.press(".hw-actions button", "Previous")
	p.shows(".hw-options .hw-chosen", "S2")
}

func TestAFrameHoldsAWalkthrough(t *testing.T) {
	t.Parallel()
	const script = `title Who can lead term 4?
		view raft
		controls console
		config preset=raft n1.log=1,2,2 n2.log=1,1 n3.log=1,2,2 n4.log=1 n5.log=1,1,3
		step Time out
		ask Which servers could be elected?
		choose all
		answer n1
		option n2
		answer n3
		option n4
		answer n5
		timeout n3
		say n3 wins.`
	p := openSandboxed(t, "play/frame.html"+walkthrough.Link{Script: script}.Fragment())
	p.shows(".ef-stage, .ef-question, .ef-end button", "")
	p.press(".ef-tick", "n3")
	p.press(".ef-tick", "n5")
	p.press(".ef-check", "")
	p.shows(".ef-verdict", "You missed: n1")
	p.shows(".ef-stage, .ef-caption", "")

	p.WaitInFrame("a command", everything+`('.ef-command input')[0].value = 'put image v1'`)
	p.press(".ef-command button", "Run")
	p.shows(".ef-output", "OK")
}
