package browser

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// savedDraft is the script of the draft that the address names.
const savedDraft = `JSON.parse(localStorage['etcdscope.walkthrough.' + location.hash.match(/draft=(\w+)/)?.[1]] ?? '{}')
	.script`

const selectedStep = "#steps > [aria-current]"

func editorLink(script string, step int) string {
	var packed bytes.Buffer
	w := zlib.NewWriter(&packed)
	_, _ = w.Write([]byte("preset=etcd version=3.7 tcp-backoff=true\n" + script))
	_ = w.Close()
	return fmt.Sprintf("editor/#walkthrough=2.%s&step=%d", base64.RawURLEncoding.EncodeToString(packed.Bytes()), step)
}

func openEditor(t *testing.T, script string, step int, setting drive.Setting) scope {
	t.Helper()
	s := openTool(t, editorLink(script, step), setting)
	s.See("#preview .ef-bar", "Reset")
	return s
}

func (s scope) savesDraft(want string) {
	s.t.Helper()
	s.Wait("the draft:\n"+want, fmt.Sprintf("%s?.trim() === %q", savedDraft, want))
}

func TestEditorWritesWhatTheAuthorDoes(t *testing.T) {
	t.Parallel()
	s := openEditor(t, "put image v1\n\nstep New step", 1, drive.Setting{})
	s.Click(`#preview [data-spot="1 n1"]`)
	s.ClickText(".popup-menu button", "Crash")
	s.See("#preview .ef-caption", "takes over after")

	s.Click("#add-step")
	s.See("#target", "step 2")
	s.Type("#prompt", "restrat n1\r")
	s.See("#prompt-problem", "restart")
	s.Type("#prompt", "restart n1\r")
	s.See(selectedStep+" .caption-field p", "has caught up")
	s.Type(".caption-field textarea", "<b>Back</b> under")
	s.ClickText(".caption-field button", "Insert a value")
	s.ClickText(".popup-menu button", "Leader")
	s.See("#preview .ef-caption", "<b>Back</b> under n")

	s.ClickText(selectedStep+" .link", "Question")
	s.Press("Who leads?\rn1\t\tAnother\t ")
	s.ClickText(selectedStep+" .link", "Highlight")
	s.Click(`#preview.pointing [data-spot="1 n1"][title^=Point]`)
	s.savesDraft(`put image v1

step Crash the leader
crash n1
say n1 crashes. {leader} takes over after {leaderless|n} ms.

step Restart n1
ask Who leads?
option n1
answer Another
restart n1
point n1
say <b>Back</b> under {leader}`)

	s.Reload()
	s.See("#preview .ef-verdict", "Answer: Another")
	s.Click("#copy-link")
	s.See("#notice a", "Open")
	caption := s.Text("#preview .ef-caption")
	s.Go(drive.Eval[string](s.Page, `document.querySelector('#notice a').href`) + "&step=2")
	s.Wait("the preview's caption", fmt.Sprintf(
		`document.querySelector('#play-figure > div')?.shadowRoot.querySelector('.ef-caption')?.textContent === %q`,
		caption))
}

func TestEditorMarksABrokenStepAndUndoes(t *testing.T) {
	t.Parallel()
	const script = "put a 1\n\nstep Down\ncrash n2\n\n# It has to be down.\nstep Up\nrestart n2"
	s := openEditor(t, script, 0, drive.Setting{})
	first := s.At("#steps .grip", "1")
	s.Drag(s.At("#steps .grip", "2"), first, drive.Point{X: first.X, Y: first.Y - 20})
	s.savesDraft("put a 1\n\n# It has to be down.\nstep Up\nrestart n2\n\nstep Down\ncrash n2")
	s.See("#steps .broken .step-mistake", "n2")
	s.Click("#embed")
	s.See("#notice", "Fix or delete step 1 first.")

	s.Reload()
	s.Click("#undo[aria-disabled=false]")
	s.savesDraft(script)
	s.Gone("#steps .step-mistake", "")
}

func TestEditorScriptTabEditsTheSameText(t *testing.T) {
	t.Parallel()
	s := openEditor(t, "#  Keep   me.\nput a 1\nstep Down", 1, drive.Setting{})
	if drive.Eval[bool](s.Page, `performance.getEntriesByType('resource').some(r => r.name.includes('/script-'))`) {
		t.Error("the Script tab has loaded before it was opened")
	}
	s.Click("#script-tab")
	s.ClickText(".cm-line", "step Down")
	s.Press("\rcras")
	s.See(".cm-tooltip", "crash")
	s.Press("\t")
	s.See(".script-mistake", "member")
	s.Press(" n2 # why")
	s.Gone(".script-mistake", "")

	s.Click("#steps-tab")
	s.See(".step-chip", "crash n2")
	s.Type("input.step-name", "Gone")
	s.savesDraft("#  Keep   me.\nput a 1\nstep Gone\ncrash n2 # why")
	s.Click("#script-tab")
	s.ClickText(".cm-line", "step Gone")
	s.Press("z", kb.ModifierCtrl)
	s.See(".cm-line", "step Down")
}

func TestEditorTabsDoNotOverwriteEachOther(t *testing.T) {
	t.Parallel()
	first := openEditor(t, "step One", 1, drive.Setting{})
	first.Type("#title", "A")
	first.savesDraft("title A\nstep One")
	address := strings.TrimPrefix(drive.Eval[string](first.Page, "location.href"), site.URL)

	// This tab misses the other's change, as one does that the browser has suspended.
	asleep := openTool(t, address, drive.Setting{Beside: first.Page,
		Before: `addEventListener('storage', event => event.stopImmediatePropagation())`})
	asleep.See("#saved", "Saved")
	second := openTool(t, address, drive.Setting{Beside: first.Page})
	second.Type("input.step-name", "Two")
	first.See("#preview [data-step]", "Two")

	asleep.savesDraft("title A\nstep Two")
	asleep.Type("#title", "B")
	asleep.See("#notice", "saved as a copy")
	asleep.savesDraft("title B\nstep One")
	second.savesDraft("title A\nstep Two")
}

func TestEditorSaysWhenItCannotSave(t *testing.T) {
	t.Parallel()
	s := openEditor(t, "step Slow\nrun 10s", 1, drive.Setting{Phone: true,
		Before: `Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); };
			addEventListener('beforeunload', event => event.stopImmediatePropagation())`})
	s.Tap(selectedStep+" .link", "Slider")
	s.Tap(".popup-menu button", "10")
	s.See("#preview .ef-slider", "Wait (s)")
	s.See("#saved", "cannot save")
	if drive.Eval[bool](s.Page, "document.documentElement.scrollWidth > 390") {
		t.Error("the page is wider than the phone")
	}
}

func TestEditorDoubtsACaptionThatASliderCanFalsify(t *testing.T) {
	t.Parallel()
	s := openEditor(t, "slider $n Wait: 1 [2000]\nstep Crash\ncrash n1\nrun ${n}ms\nsay It has recovered.", 0,
		drive.Setting{})
	s.See(".step-warning", "“Wait” at 1")
	s.See(".step-warning", "no leader")
	s.ClickText("button.step-name", "Crash")
	s.ClickText(".caption-field button", "Suggest")
	s.See(".step-warning", "may be false: {leader} takes over")
}

func TestEditorDoubtsACaptionBetweenASlidersEnds(t *testing.T) {
	t.Parallel()
	s := openEditor(t, "slider $n Wait: 3000 1 [2000]\nstep Crash\ncrash n1\nrun ${n}ms\nsay It has recovered.", 0,
		drive.Setting{})
	s.See(".step-warning", "“Wait” at 1")
}

func TestEditorDoubtsACaptionAfterAnEarlierEdit(t *testing.T) {
	t.Parallel()
	s := openEditor(t, "step Crash\ncrash n2\nstep Write\nput image v1\nsay It becomes {revision}.", 1,
		drive.Setting{Size: drive.Size{W: 1366, H: 660}})
	s.See("#steps mark", "2")
	s.Wait("the figure's buttons above the prompt", `document.querySelector('#preview .ef-bar')
		.getBoundingClientRect().bottom <= document.querySelector('.editor-below').getBoundingClientRect().top`)
	s.Type("#prompt", "crash n3\r")
	s.See(".step-warning", "an earlier step has changed")
	s.Click("#undo")
	s.Gone(".step-warning", "")
}

// This is version 1 of a stored draft, which every release has to open.
func TestCompatWalkthroughDraft(t *testing.T) {
	t.Parallel()
	s := openTool(t, "editor/#draft=abc&step=1", drive.Setting{Before: `localStorage['etcdscope.walkthrough.abc'] =
		'{"version":1,"script":"title Old\\nstep Write\\nput a 1\\nsay At {revision}.",' +
		'"title":"Old","saved":1798876800000}'`})
	s.See("#preview .ef-caption", "At 2.")
}

func TestEditorLetsALaterStepRevealTheAnswer(t *testing.T) {
	t.Parallel()
	const script = "step Crash\nask Lost?\nanswer No\nstep See"
	s := openEditor(t, script, 1, drive.Setting{})
	s.ClickText(".step-part button", "Answer shown after step 1")
	s.ClickText(".popup-menu button", "2. See")
	s.See("#preview .ef-verdict", "Keep going")
	s.See("#steps", "Answers step 1")
	s.ClickText("button.step-name", "See")
	s.See("#preview .ef-verdict", "Answer: No")
	s.ClickText(".step-links .adds", "Question")
	s.See("#notice", "still open")
	s.Click("[aria-label='Remove Answers step 1']")
	s.savesDraft(script)

	drive.Eval[bool](s.Page, "(document.getElementById('prompt').focus(), true)")
	s.Press(kb.Tab)
	s.Press(kb.Enter)
	s.Wait("the caption to have the focus", "document.activeElement.ariaLabel === 'Caption'")
}

func TestEditorDrawsItsFirstPictureForAPhone(t *testing.T) {
	t.Parallel()
	s := openEditor(t, "view raft\nconfig preset=raft leader=n1 n1.log=1 n2.log=1 n3.log=1", 0, drive.Setting{Phone: true})
	s.Wait("a narrow picture", "document.querySelector('#preview svg').viewBox.baseVal.width < innerWidth")
}
