package lessons

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEveryValueOfAControlIsChecked(t *testing.T) {
	for _, c := range []struct{ old, with, want string }{
		{"", "", ""},
		{"run 8s", "run 8s\nexpect leaders == 0", "(with $members=5)"},
		{"[3] 4 5", "[3] 12", "(with $members=12)"},
		{"Members: [3] 4 5", "Members", "Q1.txt:4:1: Expected a slider or a choice"},
		{"choice $preset", "choice $members", "Q1.txt:5:1: Expected a slider or a choice with a name of its own"},
	} {
		checkEdited(t, "../../../core/lesson/testdata", "Q1.txt", c.old, c.with, c.want)
	}
}

func TestAChallengeIsChecked(t *testing.T) {
	for _, c := range []struct{ old, with, want string }{
		{"goal n1.compact == 6", "goal n1.compact >= 4", "without doing anything"},
		{"goal n1.compact == 6", "goal n1.compact >= 5", "solves the challenge"},
		{"goal n1.compact == 6", "goal n1.compact == 9", "does not reach its goal"},
		{"goal n1.compact == 6", "", "A challenge needs"},
		{"note n1.compact == 5", "note n1.compact == 9", "explains the mistake"},
		{"note n1.compact == 5", "", "one text for each"},
		{"point: etcdctl compaction 5", "point: crsh n1", "Unknown command"},
		{"{n1.rows}", "{n1.row}", "not a fact"},
	} {
		checkEdited(t, "../../../lessons", "C2.txt", c.old, c.with, c.want)
	}
}

// checkEdited checks a copy of a lesson with one replacement, and expects a fault, or none.
func checkEdited(t *testing.T, from, name, old, with, want string) {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(from)); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, name)
	text, err := os.ReadFile(file)
	if err == nil {
		err = os.WriteFile(file, []byte(strings.Replace(string(text), old, with, 1)), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	l := Read(file)
	l.Check()
	if all := strings.Join(l.Faults, "\n"); !strings.Contains(all, want) || want == "" && all != "" {
		t.Errorf("%q: %s\nwant %s", with, all, want)
	}
}
