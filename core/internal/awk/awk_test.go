package awk

import (
	"errors"
	"testing"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// test/oracle/shell compares many more programs with a real awk, whose order of keys is not defined.
func TestArraysAreVisitedInOrderOfInsertion(t *testing.T) {
	const program = `{ size[$1] += $2 } END { for (k in size) printf "%s %.1f\n", k, size[k] / 1024 }`
	got, _, err := Run(program, nil, "pods 1024\nevents 512\npods 2048\nleases 0\n")
	if want := "pods 3.0\nevents 0.5\nleases 0.0\n"; got != want || err != nil {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestTheRestOfAwkIsRefused(t *testing.T) {
	for _, program := range []string{
		`{ gsub(/a/, "b"); print }`, `{ $1 = "x"; print }`, `{ NF = 1; print }`, `{ print > "file" }`,
		`{ print | "sort" }`, `{ while (1) n++ }`, `function f() {}`, `{ getline }`, `/a/,/b/`, `BEGIN { RS = "" }`,
		`{ delete n }`, `{ print $1++ }`, `{ printf "%c", 65 }`, `{ print "\033" }`, `{ print toupper($1) }`, `{ print`,
		`{ print 2 ^ 0.5 }`, `BEGIN { for (i = 0; 1; i++) n++ }`, `BEGIN { for (s = "x"; 1; i++) s = s s }`,
	} {
		var refusal *unsupported.Error
		if got, _, err := Run(program, nil, "a b\n"); !errors.As(err, &refusal) {
			t.Errorf("%s: got %q, %v", program, got, err)
		}
	}
}

func FuzzRun(f *testing.F) {
	f.Add(`$2 > 1 && !seen[$1]++ { n = split($0, p, /[ ,]+/); print substr(p[n], 1, 2), length(p) ? -n : n % 2 }`, "a 2\n")
	f.Add(`BEGIN { OFS = "," } { if ($1 in s) next; else s[$1] += $NF } END { printf("%5d\n", s["a"]); exit 3 }`, "a 2\n")
	f.Fuzz(func(t *testing.T, program, in string) {
		first, _, _ := Run(program, nil, in)
		if second, _, _ := Run(program, nil, in); first != second {
			t.Errorf("%q printed %q, then %q", program, first, second)
		}
	})
}
