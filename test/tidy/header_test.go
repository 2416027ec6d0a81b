package tidy

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestHeadersOnlyDeclare covers the files that the linters do, in all modules. golangci-lint has no such rule.
func TestHeadersOnlyDeclare(t *testing.T) {
	in, err := stock()
	if err != nil {
		t.Fatal(err)
	}
	older := olderFiles(t)
	for _, name := range slices.Sorted(maps.Keys(in.paths)) {
		if path.Ext(name) != ".go" || older[name] || strings.Contains(name, "testdata/") {
			continue
		}
		src, err := os.ReadFile(filepath.Join(root, name))
		if errors.Is(err, fs.ErrNotExist) {
			continue // It is being deleted.
		} else if err != nil {
			t.Fatal(err)
		}
		report(t, checkHeaders(t, name, string(src)))
	}
}

func TestHeaderRule(t *testing.T) {
	for statement, want := range map[string]int{
		"if err := f(); err != nil {}":             0,
		"switch x := f(); x {}":                    0,
		"switch x := y.(type) {}":                  0,
		"if err = f(); err != nil {}":              1,
		"if a {} else if n++; n > 1 {}":            1,
		"if draw(); done {}":                       1,
		"switch n += 2; n {}":                      1,
		"switch y = f(); x := y.(type) {}":         1,
		"for i = 0; i < 3; i++ { if x = 1; x {} }": 1,
	} {
		found := checkHeaders(t, "a.go", "package a; func _() { "+statement+" }")
		if len(found) != want {
			t.Errorf("%s: got %v, want %d findings", statement, found, want)
		}
	}
}

// checkHeaders finds each if and switch that begins with a statement whose effect outlasts it. A reader who skims the
// condition misses that effect.
func checkHeaders(t *testing.T, name, src string) (found []finding) {
	files := token.NewFileSet()
	tree, err := parser.ParseFile(files, name, src, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for node := range ast.Preorder(tree) {
		var first ast.Stmt
		switch s := node.(type) {
		case *ast.IfStmt:
			first = s.Init
		case *ast.SwitchStmt:
			first = s.Init
		case *ast.TypeSwitchStmt:
			first = s.Init
		}
		assignment, assigns := first.(*ast.AssignStmt)
		declares := assigns && assignment.Tok == token.DEFINE
		if first != nil && !declares {
			found = append(found, finding{files.Position(first.Pos()),
				"the header of an if or a switch may only declare variables: put this statement on a line of its own"})
		}
	}
	return found
}

var movedDirectory = regexp.MustCompile(`(?m)^s\|\^(.*)\|(.*)\|$`)

// olderFiles returns the present names of the files that predate the linters.
func olderFiles(t *testing.T) map[string]bool {
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join(root, ".ci/lint", name))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}

	moves := movedDirectory.FindAllStringSubmatch(read("moved.sed"), -1)
	older := map[string]bool{}
	for name := range strings.FieldsSeq(read("older-files.txt")) {
		for _, move := range moves {
			if rest, moved := strings.CutPrefix(name, move[1]); moved {
				name = move[2] + rest
			}
		}
		older[name] = true
	}
	return older
}
