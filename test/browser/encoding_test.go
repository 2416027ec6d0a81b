package browser

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// savedOnWindows writes a text as PowerShell's > does: UTF-16 with a byte order mark and CRLF line ends.
func savedOnWindows(t *testing.T, name, text string) string {
	t.Helper()
	var contents []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"))) {
		contents = append(contents, byte(unit), byte(unit>>8))
	}
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, contents, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestARunSavedAsUTF16Opens(t *testing.T) {
	t.Parallel()
	s := open(t, "", drive.Setting{})
	s.choose("run", "runs")
	s.Choose("#dlg-runs button", "Open a file", savedOnWindows(t, "run.txt", "My run\nhttps://x.example/#v=1&members=5\n"))
	s.See("#scene", "n5")
}

func TestALessonSavedAsUTF16Opens(t *testing.T) {
	t.Parallel()
	s := open(t, "#open-lesson", drive.Setting{})
	s.chooseLesson(savedOnWindows(t, "lesson.txt", recordedRun), savedOnWindows(t, "texts.txt", "Màu đỏ "+recordedText))
	s.See(".lesson h2", "Màu đỏ")
}
