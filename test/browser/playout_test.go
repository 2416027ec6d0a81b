package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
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
	s.See("#op", "")
	s.Press(kb.Enter)
	s.Wait("the form to close", `document.getElementById('op').hidden`)
	s.Press(" ")
	s.Wait("the run to play", playing+` && document.getElementById('op').hidden`)
}
