package main

import (
	"fmt"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const example = `package example

const limit = 2 + 3

func clamp(n int, name string) int {
	if n+1 < limit && name+"!" != "" {
		n++
	}
	if n == 0 {
		panic(name)
	}
	return n
}
`

func mutantsOfExample(t *testing.T) []mutant {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "a.go"), []byte(example), 0o600); err != nil {
		t.Fatal(err)
	}
	all, err := mutantsOf(goPackage{Dir: dir, GoFiles: []string{"a.go"}}, dir, token.NewFileSet(), nil)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestOnlyChangesThatCompileAreMutants(t *testing.T) {
	var got []string
	for _, m := range mutantsOfExample(t) {
		got = append(got, fmt.Sprint(m.line, " ", m.change))
	}
	want := []string{
		`6 n+1 < limit && name+"!" != "": negate`,
		`6 n+1 < limit && name+"!" != "": use || for &&`,
		`6 n+1 < limit: negate`,
		`6 n+1 < limit: use <= for <`,
		`6 n+1: use - for +`,
		`6 name+"!" != "": negate`,
		`7 n++: remove`,
		`9 n == 0: negate`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMutantsOfOneExpressionNest(t *testing.T) {
	numbered := map[int]mutant{}
	for i, m := range mutantsOfExample(t) {
		numbered[i+1] = m
	}
	got := strings.ReplaceAll(string(instrument([]byte(example), len("package example"), numbered)), "mutanttoggle.", "")
	for _, want := range []string{
		`if Negate(1, And(2, Negate(3, Strict(4, -1, Add(5, n,1) , limit)) , ` +
			`func() bool { return Negate(6, name+"!" != "") })) {`,
		`if !On(7) { n++ }`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("want %s in:\n%s", want, got)
		}
	}
}

func TestASampleSurvivesEditsElsewhere(t *testing.T) {
	var all []mutant
	for i := range 1000 {
		all = append(all, mutant{file: "a.go", change: fmt.Sprint(i)})
	}
	sample := draw(all, 10, 1)
	edited := slices.DeleteFunc(slices.Clone(all), func(m mutant) bool {
		return strings.HasSuffix(m.change, "7") && !slices.Contains(sample, m)
	})
	if again := draw(edited, 10, 1); len(sample) != 10 || !slices.Equal(again, sample) {
		t.Errorf("got %v, and then %v", sample, again)
	}
	if slices.Equal(draw(all, 10, 2), sample) {
		t.Error("another seed draws the same sample")
	}
}

func TestAddedLines(t *testing.T) {
	added := addedLines("+++ b/a.go\n@@ -1,0 +2,2 @@ func f() {\n+x\n+y\n@@ -7 +9 @@\n-x\n+y\n@@ -12,3 +13,0 @@\n")
	if got, want := slices.Sorted(maps.Keys(added["a.go"])), []int{2, 3, 9}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
