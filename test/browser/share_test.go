package browser

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// value is what stands in a field.
func (s scope) value(id string) string {
	s.t.Helper()
	return drive.Eval[string](s.Page, fmt.Sprintf(`document.getElementById(%q).value`, id))
}

// shareFrom opens the dialog and chooses the moment that is so many further down in its list.
func (s scope) shareFrom(down int) {
	s.t.Helper()
	s.Click(".run-controls [data-a=share]")
	s.See("#share-link", "")
	drive.Eval[bool](s.Page, `document.getElementById('share-from').focus() === undefined`)
	for range down {
		s.Press(kb.ArrowDown)
	}
	s.Wait("a link that plays", `document.getElementById('share-link').value.includes('&play=')`)
}

// TestALinkPlaysTheRun shares a run from its start. Whoever opens the link sees it play from there, with all that was
// done to it, and in a page of another site, too, with the HTML that is offered.
func TestALinkPlaysTheRun(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("put /mine 1")
	s.happened("succeeded")
	s.shareFrom(1)
	link := s.value("share-link")
	s.ClickText("#dlg-share summary", "QR code")
	s.See("#dlg-share svg.qr", "")
	s.ClickText("#dlg-share summary", "Embed the whole")
	s.ClickText("#dlg-share button", "Copy: HTML")
	s.See("#copied", "Copied.")
	codes := []string{s.value("share-element"), s.value("share-embed")}

	const played = `document.querySelector('#transport [data-a=toggle]')?.textContent.includes('Pause') &&
		parseFloat(document.querySelector('#transport .time').textContent) < 0.2 &&
		document.querySelector('#tl-marks .command') !== null`
	other := chromium.Open(t, link, drive.Setting{})
	other.Wait("the run to play from its start", played)
	other.See(".run-state .pill", "This link replays exactly")

	for _, code := range codes {
		holder := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			fmt.Fprintf(w, "<!doctype html><title>A lecture</title><link rel=icon href=data:,><h1>Raft</h1>%s", code)
		}))
		defer holder.Close()
		chromium.Open(t, holder.URL, drive.Setting{}).WaitInFrame("the run to play", played)
	}
}

// TestALongRunIsSharedAsAFile does more than a link can hold: the dialog offers a file before anything else, and the
// file opens in another browser, chosen or dropped.
func TestALongRunIsSharedAsAFile(t *testing.T) {
	t.Parallel()
	random, run := rand.New(rand.NewPCG(1, 2)), three+"&a="
	for i := range 3 {
		text := make([]byte, 3500)
		for k := range text {
			text[k] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"[random.IntN(62)]
		}
		run += fmt.Sprintf("0+put+/long/%d+%s;", i, text)
	}
	s := open(t, strings.TrimSuffix(run, ";"), drive.Setting{Before: `const make = URL.createObjectURL;
		URL.createObjectURL = (blob) => {
			blob.text().then((text) => { window.saved = text; });
			return make.call(URL, blob);
		};`})
	s.Click(".run-controls [data-a=share]")
	s.See("#dlg-share .warn", "too long for a link")
	if s.Sees("#dlg-share button", "Copy") {
		t.Error("a link that is too long can be copied")
	}
	s.ClickText("#dlg-share button", "Save as a file")
	s.Wait("the file", `window.saved`)
	file := filepath.Join(t.TempDir(), "long.txt")
	if err := os.WriteFile(file, []byte(drive.Eval[string](s.Page, `window.saved`)), 0o600); err != nil {
		t.Fatal(err)
	}

	const done = `document.getElementById('scene').textContent.includes('3 waiting')`
	chosen := open(t, "", drive.Setting{})
	chosen.choose("run", "runs")
	chosen.Choose("#dlg-runs button", "Open a file", file)
	chosen.Wait("the run of the file", done)
	dropped := open(t, "", drive.Setting{})
	dropped.Drop(dropped.At("#canvas", ""), file)
	dropped.Wait("the run of the file", done)
}

// TestAFileThatIsNoRun opens files that hold none, or a damaged one: the page says which file, what is wrong and where,
// and what was there is left.
func TestAFileThatIsNoRun(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{"Buy milk #1": "doesn't contain a run",
		"https://x.example/#v=1&members=3&a=5+heal;6+crush+n1": `in action 2: "crush n1": Unknown command`} {
		s := led(t, three) // each its own: headless Firefox opens a page's file chooser only once
		leader, at := s.leader(), s.now()
		file := filepath.Join(t.TempDir(), "notes.txt")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		s.choose("run", "runs")
		s.Choose("#dlg-runs button", "Open a file", file)
		s.See("#banner", want)
		s.See("#banner", "notes.txt")
		if s.leader() != leader || s.now() != at {
			t.Errorf("after %q the run is another", text)
		}
	}
}

// TestFilesForOthers saves what else there is of a run: its picture, also as pixels, a diagram, and the trace.
func TestFilesForOthers(t *testing.T) {
	t.Parallel()
	s := open(t, three+"&a=400000+put+a+1&t=450000", drive.Setting{Before: `const make = URL.createObjectURL;
		URL.createObjectURL = (blob) => {
			if (blob.type === 'image/png') {
				const units = Number(window.saved.match(/ width="(\d+)/)[1]);
				createImageBitmap(blob).then((b) => { window.saved = 'PNG of ' + b.width / units + ' pixels a unit'; });
			} else blob.text().then((text) => { window.saved = text; });
			return make.call(URL, blob);
		};`})
	for _, c := range []struct{ name, begins string }{{"This view (SVG)", "<svg xmlns="},
		{"This view (PNG)", "PNG of 2 pixels a unit"}, {"Sequence diagram from 0.250 s", "sequenceDiagram"},
		{"Full trace", `{"format":"etcdscope journal"`}} {
		s.Click(".run-controls [data-a=share]")
		s.Wait("the dialog", `document.querySelector('#dlg-share[open] details')`)
		if !drive.Eval[bool](s.Page, `document.querySelector('#dlg-share details:last-of-type').open`) {
			s.ClickText("#dlg-share summary", "Pictures")
		}
		s.ClickText("#dlg-share button", c.name)
		s.Wait(c.name, fmt.Sprintf(`window.saved?.startsWith(%q)`, c.begins))
		if drive.Eval[bool](s.Page, `document.getElementById('dlg-share').open`) {
			s.ClickText("#dlg-share button", "Done")
		}
	}
}
