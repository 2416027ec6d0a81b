package browser

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

const passwordWarning = "seem to contain a password"

func TestSharingWarnsAboutAPassword(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.Click(".run-controls [data-a=share]")
	s.See("#share-link", "")
	s.Gone("#share-password", "")
	s.ClickText("#dlg-share button", "Done")

	s.Type("#input", "etcdctl user add mina\r")
	s.Wait("the prompt", `document.getElementById('input').placeholder.includes('Type the password')`)
	s.Type("#input", "fern\r")
	s.Type("#input", "fern\r")
	s.Wait("the user", `document.getElementById('lines').textContent.includes('User mina created')`)
	s.Click(".run-controls [data-a=share]")
	s.See("#share-link", "")
	s.Gone("#share-password", "") // The link has only a stand-in.
	s.ClickText("#dlg-share button", "Done")

	s.Type("#input", "etcdctl user add root:tulip\r")
	s.Wait("the user", `document.getElementById('lines').textContent.includes('User root created')`)
	s.Click(".run-controls [data-a=share]")
	s.See("#share-password", passwordWarning)
	s.ClickText("#dlg-share button", "Done")
	s.navigate("#class")
	s.See("dialog[open] .warn", passwordWarning)
}

func TestATypedPasswordIsNowhereInTheBrowser(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	answerPrompt := func() {
		s.Wait("the prompt", `document.getElementById('input').placeholder.includes('Type the password')`)
		s.Type("#input", "hunter2")
		s.Wait("dots", `getComputedStyle(document.getElementById('input')).webkitTextSecurity === 'disc'`)
		s.Press(kb.Enter)
	}
	s.enter("etcdctl user add root")
	answerPrompt()
	answerPrompt()
	s.said("User root created")
	s.enter("etcdctl auth enable")
	s.said("Authentication Enabled")
	s.Wait("the run in the address", "location.hash.includes('auth+enable')")

	s.Reload()
	s.awaitCluster()
	s.enter("etcdctl --user root role add auditor")
	answerPrompt()
	s.said("Role auditor created")

	const everything = "JSON.stringify([location.href, history.state, {...localStorage}, {...sessionStorage}])"
	if stored := drive.Eval[string](s.Page, everything); strings.Contains(stored, "hunter2") {
		t.Errorf("the browser has the password: %s", stored)
	}
}

func TestTheEditorWarnsAboutAPassword(t *testing.T) {
	t.Parallel()
	s := openEditor(t, "view access\nstep Add a user\nuser add mina:fern", 1, drive.Setting{RealTime: true})
	s.Click("#copy-link")
	s.See("#notice b", passwordWarning)
	s.Click("#embed")
	s.See(".export-warning", passwordWarning)
}
