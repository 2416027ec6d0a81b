package browser

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// This browser has a draft and a lesson of its own that name no preset, from when a failover took 0.2 s by default.
func openFormerStorage(t *testing.T) scope {
	t.Helper()
	dump, err := os.ReadFile("../compat/testdata/7680981b/storage.json")
	if err != nil {
		t.Fatal(err)
	}
	return compatOpen(t, string(dump), three, drive.Setting{})
}

func TestCompatADraftKeepsItsSettings(t *testing.T) {
	t.Parallel()
	s := openFormerStorage(t)
	s.Go(site.URL + "editor/")
	s.Click("#draft-1x9cysr") // Delete, and then Undo.
	s.Click("#draft-1x9cysr")
	s.Go(site.URL + "editor/#draft=1x9cysr&step=1")
	for range 2 {
		s.See("#preview .ef-caption", "No leader for 205 ms.")
		script := drive.Eval[string](s.Page, savedDraft)
		if strings.Count(script, "config preset=article version=3.6 tcp-backoff=false") != 1 {
			t.Errorf("the draft is now:\n%s", script)
		}
		s.Reload()
	}
}

func TestCompatAnOwnLessonKeepsItsSettings(t *testing.T) {
	t.Parallel()
	s := openFormerStorage(t)
	s.wants("take own-2169662244")
	s.See(".lesson h2", "How fast is a failover?")
	s.ClickText(".options button", "Less than a second")
	s.ClickText(primaryButton+":not([aria-disabled])", "Find out")
	s.ClickText(primaryButton, "Crash n1")
	s.See(".lesson .result", "It took")
	if result := s.Text(".lesson .result"); !regexp.MustCompile(`It took \d{3} ms`).MatchString(result) {
		t.Errorf("the lesson says %q", result)
	}
}
