package browser

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestDiagnose goes from an operator's files to the same fault in the simulator, and on to its fix.
func TestDiagnose(t *testing.T) {
	t.Parallel()
	const (
		members = "a1, started, cp-1, https://10.0.0.1:2380, https://10.0.0.1:2379, false\r\n" +
			"b2, started, cp-2, https://10.0.0.2:2380, https://10.0.0.2:2379, false\r\n" +
			"c3, started, cp-3, https://10.0.0.3:2380, https://10.0.0.3:2379, false\r\n"
		probe = `{"level":"warn","ts":"2026-03-02T09:14:07Z","msg":"prober detected unhealthy status",` +
			`"remote-peer-id":"b2","error":"<img src=x> dial tcp 10.0.0.2:2380: connect: connection refused"}` + "\n"
	)
	file := filepath.Join(t.TempDir(), "members.txt")
	if err := os.WriteFile(file, []byte(members), 0o600); err != nil {
		t.Fatal(err)
	}
	host := newToolHost(t)
	host.release()
	s := scope{chromium.Open(t, host.url+"diagnose/", drive.Setting{}), t}
	s.Type("#diagnose-text", "etcdserver: no leader")
	s.See("#diagnose-verdict", "The evidence cannot decide")
	s.ClickText("#diagnose-result .choices button", "Network partition")
	s.See("#diagnose-verdict", "cut a member off")
	s.Click("[data-do='clear']")
	s.See("#diagnose-start", "What to paste")

	s.Drop(s.At("#diagnose-text", ""), file)
	s.See("#diagnose-verdict", "Not enough to tell")
	// A long paste is listed like a file, and is read in several chunks.
	drive.Eval[bool](s.Page, "(() => { const clipboardData = new DataTransfer();"+
		"clipboardData.setData('text/plain', `"+probe+"`.repeat(2000));"+
		// Firefox's ClipboardEvent does not take the data from its options.
		"return document.getElementById('diagnose-text').dispatchEvent(Object.assign("+
		"new Event('paste', {bubbles: true, cancelable: true}), {clipboardData})) })()")
	s.See("#diagnose-files", "pasted text")
	s.See("#diagnose-verdict", "Possibly: A member is down")
	s.See("#diagnose-result", "Read 2,003 lines")
	s.See("#diagnose-result a[href$='/guide/errors/#member-down']", "Read more in the guide")
	s.See("#diagnose-result .quotes", "<img src=x>")

	s.See("#diagnose-result .sketch svg", "would leave 2 of 3")

	s.ClickText("#diagnose-result summary", "Show the script")
	s.See("#diagnose-result .reproduce", "crash n3")
	s.Gone("#diagnose-result .reproduce", "cp-2")
	s.Click("#diagnose-named")
	s.See("#diagnose-result", "cp-2=https://10.0.0.2:2380")

	s.Click("[data-do='reproduce']")
	s.See("#illustration", "One member has crashed")
	s.See("#health", "2 of 3 up")
	s.Wait("the members' names", "document.getElementById('app').textContent.includes('cp-2')")
	s.Wait("the focus to be beside the fix", "document.activeElement.id === 'illustration'")
	s.Click("[data-a=fix]")
	s.See("#illustration", "has caught up")
	s.See("#health", "3 of 3 up")
	host.checkPrivate(s, `cp-2|10\.0\.0`)
	s.enter("config members=5")
	s.Wait("the label to go with its run", "document.getElementById('illustration').hidden")
}

func TestDiagnoseKeepsItsInputDuringAReproduction(t *testing.T) {
	t.Parallel()
	const pasted = "etcdserver: mvcc: database space exceeded"
	s := openTool(t, "diagnose/", drive.Setting{})
	s.Type("#diagnose-text", pasted)
	s.Click("[data-do=reproduce]")
	s.See("#illustration", "This is an illustration")
	s.Wait("an address and a title", "location.hash === '#reproduction' && document.title.startsWith('Reproduction')")
	s.Click("[data-a=fix]")

	s.travel(-1)
	s.Wait("the focus and the title to return",
		"document.activeElement.matches('[data-do=reproduce]') && document.title.startsWith('Diagnose')")
	if got := s.value("diagnose-text"); got != pasted {
		t.Errorf("after Back, the input is %q", got)
	}
	s.travel(1)
	s.See("#illustration", "Show the logs")
	s.Gone("[data-a=fix]", "")

	s.Click("#reproduction-back")
	s.Click("[data-do=clear]")
	s.travel(1)
	s.See("#reproduction-gone", "never saved")
	s.ClickText(".samples button", "kubectl hangs")
	s.Click("[data-do=reproduce]")
	s.See("[data-a=fix]", "")

	s.Reload()
	s.See("#reproduction-gone", "never saved")
	s.Wait("the address of Diagnose", "location.hash === ''")
}

func TestDiagnoseAsksBeforeLosingTheUsersInput(t *testing.T) {
	t.Parallel()
	s := openTool(t, "diagnose/", drive.Setting{})
	s.Click(".samples button")
	if s.asksBeforeLeaving() {
		t.Error("the page asks although it has only a sample")
	}
	s.Type("#diagnose-text", "no leader")
	if !s.asksBeforeLeaving() {
		t.Error("the input would be lost without a question")
	}
}
