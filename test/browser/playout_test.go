package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestTypedCommandsPlayOutAndScriptsRun(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.enter("put /config/color red")
	s.said("OK")
	s.Wait("the run to pause again", "!"+playing)
	s.enter("run 2s")
	s.Wait("two seconds to pass", `parseFloat(document.querySelector('#transport .time').textContent) > 2`)
	s.enter("expect value /config/color == blue")
	s.said("Failed: value /config/color is red")
}

func TestSpacePlaysAfterAFormIsSubmitted(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.tabTo(`[data-a="op put"]`)
	s.Press(kb.Enter)
	s.See("#sheet", "")
	before := drive.Eval[string](s.Page, shown)
	s.Press(kb.Enter)
	s.playedOut(before)
	s.Wait("the form to close", `document.getElementById('sheet').hidden`)
	s.Press(" ")
	s.Wait("the run to play", playing+` && document.getElementById('sheet').hidden`)
}
