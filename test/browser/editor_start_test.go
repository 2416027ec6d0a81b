package browser

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func openStartScreen(t *testing.T) scope {
	t.Helper()
	s := scope{chromium.Open(t, site.URL+"editor/", drive.Setting{}), t}
	s.See("#start-figures summary", "")
	return s
}

func TestEditorStartsFromATemplateAndListsTheDraft(t *testing.T) {
	t.Parallel()
	s := openStartScreen(t)
	s.ClickText(".course-card", "leader dies")
	s.See("#steps", "takes over")
	s.Type("#title", "<b>Mine\t")
	s.Wait("the draft", savedDraft+"?.includes('Mine')")
	s.Click(".editor-home")
	s.ClickText("#start-drafts button", "Delete")
	s.Gone("#start-drafts a", "")
	s.ClickText("#start-drafts button", "Undo")
	s.Reload()
	s.ClickText("#start-drafts a", "<b>Mine")
	s.See("#steps", "takes over")
}

func TestEditorStartsFromTheLectureAndTheGuide(t *testing.T) {
	t.Parallel()
	s := openStartScreen(t)
	s.ClickText(".course-card", "replicate an entry")
	s.See("#preview .ef-caption", "n1 appends entry 2")
	s.Click(".editor-home")
	s.Type("#start-search", "LEASE renewing")
	s.ClickText("#start-figures a", "A lease expires")
	s.See("#preview .ef-caption", "Each tooth")

	s = scope{chromium.Open(t, site.URL+"guide/quorum.html", drive.Setting{}), t}
	s.ClickText("figcaption a", "Edit a copy")
	s.See("#preview .ef-bar", "Reset")
	s = scope{chromium.Open(t, site.URL+"guide/quorum.html", drive.Setting{}), t}
	s.ClickText("figcaption a", "Embed")
	s.See("dialog[open]", "VitePress")
}

func TestEditorStartsFromTheRun(t *testing.T) {
	t.Parallel()
	s := open(t, three+"&t=1000000", drive.Setting{})
	s.See("#transport .time", "1.000")
	s.command("crash n2")
	s.shareFrom(1)
	s.ClickText("#dlg-share a", "Make a walkthrough")
	s.See("#preview", "Crash the leader")

	drive.Eval[bool](s.Page, "(location.assign('../#write'), true)")
	s.See("#start-figures summary", "")
	s.Click("#start-run")
	s.See("#preview", "Crash the leader")
}

func TestEditorOpensFiles(t *testing.T) {
	t.Parallel()
	s := openStartScreen(t)
	for text, want := range map[string]string{
		recordedRun:                  "Open a lesson file",
		"\x01\x00":                   "not UTF-8 text",
		"<p>Hello":                   "no script or figure",
		strings.Repeat("#", 1<<20+1): "too large",
	} {
		s.Choose("#start button", "Open a file", savedOnWindows(t, "a.txt", text))
		s.See("#tool-error", want)
	}
	for text, want := range map[string]string{
		"put a 1\nsay Màu đỏ\n":                                                     "Màu đỏ",
		"https://x.example/#v=1&members=5&t=2000000\n":                              "5 members",
		`<div><etcd-scope view="keys" script="say 2 > &quot;1&quot;"></etcd-scope>`: `2 > "1"`,
	} {
		s.Choose("#start button", "Open a file", savedOnWindows(t, "a.txt", text))
		s.See("#steps", want)
		s.Click(".editor-home")
	}
}
