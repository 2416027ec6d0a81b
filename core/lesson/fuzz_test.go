package lesson

import (
	"errors"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

// FuzzParse: whatever stands in a file, it is a lesson or has mistakes, and these have places in it.
func FuzzParse(f *testing.F) {
	f.Add("track start\nminutes 1\n-- start --\nrun 1s\n-- options --\nA n1.up\nB n2.up\n-- goal --\nn1.up within 1s\n" +
		"-- solution --\nheal\n-- vary --\n\n-- vary --\nrun 1s\n")
	f.Add("Title\n-- observe --\nx\n-- A --\n-- stop 1 --\n-- hint 1 --\n-- hint 3 --")
	f.Add("-- options --\nA \nB\n-- goal --\nleader\n-- stops --\n#\nwithin 1s\n-- --")
	f.Add("-- panel --\nkeys\n-- compare --\noff=pre-vote\n# why\nterm > 2\n-- compare --")
	f.Add("-- compare --")
	f.Fuzz(func(t *testing.T, text string) {
		l, err := Parse("X", text)
		_, proseErr := ParseProse(text)
		_, aboutErr := ParseAbout(text)
		for _, err := range []error{err, proseErr, aboutErr} {
			var errs script.Errors
			if errors.As(err, &errs); err != nil && len(errs) == 0 {
				t.Fatalf("%v is no list of mistakes", err)
			}
			for _, e := range errs {
				if e.Line < 1 || e.Col < 1 || e.Line > strings.Count(text, "\n")+1 {
					t.Errorf("%v stands outside of the text", e)
				}
			}
		}
		if err == nil && (len(l.Start) == 0 || len(l.Options) < 2 || len(l.Solution) == 0 || l.Goal.Within == 0) {
			t.Errorf("%+v is no lesson", l)
		}
	})
}
