package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestLessonCheckRefusesAViewThatThePageLacks(t *testing.T) {
	const directed, openEnded = "../../../lessons/T7.txt", lessonDir + "S4.txt"
	for _, c := range []struct{ path, old, with, want string }{
		{directed, "-- panel --\nraft", "-- panel --\ncatchup", `there is no view "catchup"`},
		{directed, "-- panel --\nraft", "-- panel --\nraft sideways", "sideways"},
		{directed, "-- step --\n", "-- step --\nview paxos\n", `there is no view "paxos"`},
		{openEnded, "-- goal --", "-- panel --\npaxos\n-- goal --", `there is no view "paxos"`},
		{openEnded, "-- goal --", "-- panel --\nlog\n-- goal --", ""},
	} {
		from, name := filepath.Split(c.path)
		dir := t.TempDir()
		for _, file := range []string{name, filepath.Join("en", name)} {
			text, err := os.ReadFile(filepath.Join(from, file))
			if err != nil {
				t.Fatal(err)
			}
			writeFile(t, filepath.Join(dir, file), strings.Replace(string(text), c.old, c.with, 1))
		}

		code, _, errs := terminal("", "lesson", "check", filepath.Join(dir, name))
		if (code == ok) != (c.want == "") || !strings.Contains(errs, c.want) {
			t.Errorf("%q: exit %d, %s; want %q", c.with, code, errs, c.want)
		}
	}
}
