package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestChooseMembersPresetAndSeed(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	for members := 1; members <= 9; members++ {
		s.choose("run", "fresh")
		s.Click(fmt.Sprintf("#dlg-fresh input[name=members][value='%d']", members))
		s.Click("#dlg-fresh input[name=preset][value=etcd]")
		s.Type("#fresh-seed", "42")
		s.ClickText("#dlg-fresh button", "Start")
		s.Wait("the members", fmt.Sprintf("document.querySelectorAll('.hit-m').length === %d", members))
		s.See("#health", fmt.Sprintf("%d of %d", members, members))
		s.Click("[data-a='menu run']")
		s.See("#menu", "seed 42")
		s.Press(kb.Escape)
	}
}

// share returns the link of this moment.
func (s scope) share() string {
	s.t.Helper()
	s.Click(".run-controls [data-a=share]")
	s.Wait("the link", `document.getElementById('share-link')?.value.includes('#v=1')`)
	link := drive.Eval[string](s.Page, `document.getElementById('share-link').value`)
	s.ClickText("#dlg-share button", "Done")
	s.Wait("the dialog to close", `!document.getElementById('dlg-share').open`)
	return link
}

func TestLinkReplaysExactly(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	leader := s.leader()
	s.command("put a 1")
	s.happened("succeeded")
	s.command("crash " + leader)
	s.becomes(leader, "down")
	s.until("another leader", leaders+".length === 1")
	s.wants("details")
	link := s.share()
	if !strings.HasPrefix(link, site.URL) {
		t.Fatalf("the link %q does not lead here", link)
	}

	other := open(t, strings.TrimPrefix(link, site.URL), drive.Setting{})
	other.See(".run-state .pill", "This link replays exactly")
	if got, want := other.now(), s.now(); got != want {
		t.Errorf("opened at %d ms, shared at %d", got, want)
	}
	for _, name := range []string{"n1", "n2", "n3"} {
		if got, want := other.member(name), s.member(name); got != want {
			t.Errorf("opened %q, shared %q", got, want)
		}
	}
	if again := other.share(); again != link {
		t.Errorf("shared again as\n%s, was\n%s", again, link)
	}
}

func TestTamperedLinkSaysThatItDiffers(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	link := s.share()
	fragment := strings.TrimPrefix(link, site.URL)
	other := open(t, strings.Replace(fragment, "seed=7", "seed=8", 1), drive.Setting{})
	other.See("#differs", "differs")
}

func TestBadLinksOpenWithAMessageAndAFreshRun(t *testing.T) {
	t.Parallel()
	for fragment, want := range map[string]string{
		"#v=99&members=3":             "newer version",
		"#v=1&members=12":             "members",
		"#v=1&z=%%%":                  "base64url",
		"#nonsense":                   "no version",
		"#v=1&a=5+crush+n1":           `Did you mean "crash"`,
		"#v=1&s=<img src=x onerror=>": "",
	} {
		t.Run(fragment, func(t *testing.T) {
			s := open(t, fragment, drive.Setting{})
			s.See("#banner", want)
			s.untilLed()
		})
	}
}

// TestANewRunSaysWhatIsWrong: the form says at a field what is wrong with it and keeps all, and the run stays.
func TestANewRunSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.choose("run", "fresh")
	s.Click("#dlg-fresh input[name=members][value='5']")
	s.ClickText("#dlg-fresh summary", "Advanced settings")
	for _, x := range []struct{ field, wrong, says, right string }{
		{"[name='set quota']", "50 kB", "Expected a value from 64KiB to 8GiB", "70 kB"},
		{"[name='set progress-notify']", "often", "Expected a duration such as 5s", "5 s"},
		{"#fresh-seed", "12x", "Expected a number", "12"},
	} {
		s.Type(x.field, x.wrong)
		s.ClickText("#dlg-fresh button", "Start")
		s.See("#dlg-fresh .wrong", x.says)
		s.Wait("the focus at it", fmt.Sprintf("document.activeElement.matches(%q)", x.field))
		s.Type(x.field, x.right)
	}
	if drive.Eval[bool](s.Page, playing) {
		t.Error("the run before plays")
	}
	s.ClickText("#dlg-fresh button", "Start")
	s.Wait("the new run", "document.querySelectorAll('.hit-m').length === 5 && "+playing)
	s.Gone("#dlg-fresh", "")
}
