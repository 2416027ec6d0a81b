package browser

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// The file is sparse, and its second line is wrong, so reading any of it would give another error.
func TestAnOversizedRecordingIsRefusedUnread(t *testing.T) {
	file := filepath.Join(t.TempDir(), "large.rec")
	if err := os.WriteFile(file, []byte("# etcdscope recording 1.\nwrong\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(file, 131_000_000); err != nil {
		t.Fatal(err)
	}
	s := open(t, "", drive.Setting{})
	s.Drop(s.At("#canvas", ""), file)
	s.See("body", "larger than a recording can be")
}

// `etcdscope cluster` tells people to drop its recordings on the home page, which they may never have seen before.
func TestARecordingOpensFromTheFirstScreen(t *testing.T) {
	file, err := filepath.Abs("../../internal/headless/recording/testdata/v1.rec")
	if err != nil {
		t.Fatal(err)
	}
	s := firstVisit(t, site.URL, drive.Setting{})
	s.Drop(s.At(".first-screen", ""), file)
	s.See("body", "Opened v1.rec")
	s.See("#transport .time", "1.612")
	s.becomes("n1", "down")
}
