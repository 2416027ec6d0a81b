package narrate_test

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
)

type template struct {
	position token.Position
	text     string
}

// templates finds every kind of sentence in the narrator's source, so that none can be left off a list.
func templates(t *testing.T) (all []template) {
	places := map[string]int{"say.That": 1, "say.Plural": 2}
	files := token.NewFileSet()
	visit := func(n ast.Node) bool {
		call, isCall := n.(*ast.CallExpr)
		if !isCall || places[types.ExprString(call.Fun)] == 0 {
			return true
		}
		argument := call.Args[places[types.ExprString(call.Fun)]]
		value, err := types.Eval(token.NewFileSet(), nil, token.NoPos, types.ExprString(argument))
		if err != nil || value.Value == nil {
			t.Errorf("%v: write the template in the call, so that it can be found", files.Position(call.Pos()))
			return true
		}
		all = append(all, template{files.Position(call.Pos()), constant.StringVal(value.Value)})
		return true
	}

	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err == nil {
			ast.Inspect(file, visit)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}
