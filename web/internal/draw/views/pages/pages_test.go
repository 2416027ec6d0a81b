package pages

import (
	"strings"
	"testing"
)

func TestRecordingWithCRLF(t *testing.T) {
	original := recorded
	t.Cleanup(func() { recorded = original })
	want := moment("reused")

	recorded = strings.ReplaceAll(original, "\n", "\r\n")
	if got := moment("reused"); got != want || got == "" {
		t.Errorf("got %d pages, want %d", len(got), len(want))
	}
}
