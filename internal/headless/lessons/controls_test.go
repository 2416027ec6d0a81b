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
		dir := t.TempDir()
		if err := os.CopyFS(dir, os.DirFS("../../../core/lesson/testdata")); err != nil {
			t.Fatal(err)
		}
		file := filepath.Join(dir, "Q1.txt")
		text, err := os.ReadFile(file)
		if err == nil {
			err = os.WriteFile(file, []byte(strings.Replace(string(text), c.old, c.with, 1)), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
		l := Read(file)
		l.Check()
		if all := strings.Join(l.Faults, "\n"); !strings.Contains(all, c.want) || c.want == "" && all != "" {
			t.Errorf("%q: %s\nwant %s", c.with, all, c.want)
		}
	}
}
