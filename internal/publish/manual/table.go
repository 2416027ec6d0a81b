package manual

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"
)

// readTable returns the string literals in each element of a package-level array or slice variable. Reading the source
// lets the manual use tables that are unexported; exporting them would make them part of the supported API.
func readTable(root, file, name string) ([][]string, error) {
	_, table, err := parseTable(root, file, name)
	if err != nil {
		return nil, err
	}
	var rows [][]string
	for _, element := range table.Elts {
		var row []string
		for node := range ast.Preorder(element) {
			literal, ok := node.(*ast.BasicLit)
			if !ok || literal.Kind != token.STRING {
				continue
			}
			value, err := strconv.Unquote(literal.Value)
			if err != nil {
				return nil, fmt.Errorf("%s: table %s: %w", file, name, err)
			}
			row = append(row, value)
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// readTableComments returns the text of each comment inside a package-level array or slice variable, on one line.
func readTableComments(root, file, name string) ([]string, error) {
	source, table, err := parseTable(root, file, name)
	if err != nil {
		return nil, err
	}
	var comments []string
	for _, group := range source.Comments {
		if table.Pos() < group.Pos() && group.End() < table.End() {
			comments = append(comments, strings.Join(strings.Fields(group.Text()), " "))
		}
	}
	return comments, nil
}

// parseTable parses a Go file, and finds a table in it.
func parseTable(root, file, name string) (*ast.File, *ast.CompositeLit, error) {
	const mode = parser.ParseComments | parser.SkipObjectResolution
	source, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, file), nil, mode)
	if err != nil {
		return nil, nil, err
	}
	table := findTable(source, name)
	if table == nil {
		return nil, nil, fmt.Errorf("%s has no table named %s", file, name)
	}
	return source, table, nil
}

// findTable returns the composite literal that initializes a package-level variable, or nil if there is none.
func findTable(source *ast.File, name string) *ast.CompositeLit {
	for _, decl := range source.Decls {
		group, ok := decl.(*ast.GenDecl)
		if !ok {
			continue
		}
		for _, spec := range group.Specs {
			variable, ok := spec.(*ast.ValueSpec)
			if !ok || variable.Names[0].Name != name || len(variable.Values) != 1 {
				continue
			}
			if table, ok := variable.Values[0].(*ast.CompositeLit); ok {
				return table
			}
		}
	}
	return nil
}
