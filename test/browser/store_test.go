package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// readAt moves the slider of the keys to a revision, by keys, as a person who does not see it would.
func (s scope) readAt(rev int) {
	s.t.Helper()
	drive.Eval[bool](s.Page, "document.getElementById('key-rev').focus() || true")
	for {
		at := drive.Eval[int](s.Page, "+document.getElementById('key-rev').value")
		switch {
		case at == rev:
			return
		case at < rev:
			s.Press(kb.ArrowRight)
		default:
			s.Press(kb.ArrowLeft)
		}
		s.Wait("the slider to move", fmt.Sprintf("+document.getElementById('key-rev').value !== %d", at))
	}
}

// written is a cell of the keys by what it says.
func written(label string) string { return fmt.Sprintf(".revs button[aria-label^=%q]", label) }

func TestWriteWithALeaseByMouse(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.panel("leases")
	s.See("#panel", "There are no leases")
	s.ClickText("#panel button", "Grant")
	s.Type("#op-ttl", "30")
	s.submit()
	s.said("lease grant 30")
	s.See("#panel", "tracks their expiry")
	s.See("#panel progress", "Time left on lease")

	s.ClickText("#panel td button", "Write")
	s.Type("#op-key", "/session")
	s.Type("#op-value", "me")
	s.Click("#op-prev")
	s.submit()
	s.said("put /session me --lease")
	s.said("--prev-kv")
	s.See("#panel td", "/session")

	s.Click("#panel td button.link")
	s.See("#why h2", "Lease ")
	s.unfold()
	s.See("#why .rule", "lease-expires-at-leader")
	s.press("#why button", "Revoke")
	s.panel("keys")
	s.See(".revs tbody", "no such key")
	s.See(".revs button", "†")
}

func TestWatchByMouseAndSeeEvents(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.more("Watch keys")
	s.Type("#op-key", "/pods/")
	s.Click("#op-prefix")
	s.ClickText("#sheet button[type=submit]", "Watch")
	s.said("watch /pods/ --prefix")
	s.See("#events", "watcher created")
	s.pause()
	s.panel("watches")
	s.See("#panel", "synced")

	s.view("cluster")
	s.command("put /pods/a one --client c2")
	for !drive.Eval[bool](s.Page, "!!document.querySelector('#scene .msg.watch')") {
		s.step(1)
	}
	s.happened("received")
	s.panel("watches")
	s.See("#panel [role=log]", "PUT\n/pods/a\none")
	s.ClickText("#events button", "1 event through revision 2")
	s.unfold()
	s.See("#why .rule", "watch-ordered")
	s.ClickText("#panel button.link", "c1 watch 1")
	s.See("#why h2", "synced")
	s.ClickText("#why button", "Cancel the watch")
	s.See("#panel", "ended")
	s.panel("clients")
	s.See("#panel", "/pods/a = one at revision 2")
}

func TestCompactByMouse(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.writes("put /a one", "put /a two", "del /a")
	s.panel("keys")
	s.See(".revs button", "†")
	s.more("Compact the history")
	s.Type("#op-rev", "3")
	s.submit()
	s.said("compaction 3")
	s.untilSeen("#events", "finished compacting")
	s.See("#panel", "compacted to 3")
	s.Wait("the version of revision 2 to be dropped", fmt.Sprintf("!document.querySelector(%q)", written("revision 2")))
	s.See(written("revision 3"), "needs it")

	s.Click(written("revision 3"))
	s.See("#why", "It survived the compaction")
	s.unfold()
	s.See("#why .rule", "compaction-keeps-newest")
	s.readAt(2)
	s.See("#panel", "etcdserver: mvcc: required revision has been compacted")
	s.panel("stores")
	s.See("#panel progress", "Share of the file of n1")
	s.ClickText("#panel td button", "Defrag")
	s.See("#events", "defragmented")
}

// writes carries commands out one after the other.
func (s scope) writes(commands ...string) {
	s.t.Helper()
	for _, c := range commands {
		s.command(c)
		s.until(c+" to be acknowledged", eventWith("succeeded", c))
	}
}

func TestTheStoreByKeyboardAlone(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.writes("put /a one", "put /a two", "put /b x")
	s.tabTo("#tab-cluster")
	s.Press(kb.ArrowRight)
	s.See("#panel", "Read at")
	s.readAt(2)
	s.See("#panel output", "get --rev 2")
	s.See(".revs tbody", "one")
	s.Gone(".revs tbody", "two")
	s.readAt(3)
	s.See(".revs button", "would remove it")

	// A compaction to what is shown, by the button behind the slider; then the card of a version.
	s.tabTo("#panel [data-a='do compaction 3']")
	s.Press(kb.Enter)
	s.said("compaction 3")
	s.See("#events", "finished compacting")
	s.pause()
	s.See("#panel", "compacted to 3")
	s.tabTo(written("revision 3"))
	s.Press(kb.Enter)
	s.See("#why h2", "/a at revision 3")

	// A watch by the form: Tab through its fields, Space for its check box, Enter sends it.
	s.tabTo("#tools button")
	s.Press(kb.ArrowLeft) // around to More
	s.Press(kb.Enter)
	s.arrowTo("[data-a='op watch']")
	s.Press(kb.Enter)
	s.Wait("the form to have the focus", "document.activeElement.id === 'op-key'")
	s.Type("#op-key", "/")
	s.tabTo("#op-prefix")
	s.Press(" ")
	s.Press(kb.Enter)
	s.said("watch / --prefix")
	s.See("#events", "watcher created")
	s.pause()
	s.writes("put /b y")
	drive.Eval[bool](s.Page, "document.getElementById('tab-keys').focus() || true")
	s.Press(kb.ArrowRight)
	s.See("#panel [role=log]", "PUT\n/b\ny")
}
