package catalog

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"strconv"
	"strings"
)

// signature says where a function takes its message.
type signature struct {
	at     int  // the position of the template
	plural bool // the plural template follows it
	format bool // the template's arguments follow
}

// markers are the functions that take a message. Within one package, so does any function that has a parameter named
// template.
var markers = map[string]signature{
	"tr.T": {format: true}, "tr.N": {at: 1, plural: true, format: true}, "tr.Mark": {},
	"msg.New": {format: true}, "msg.Errorf": {format: true}, "msg.Plural": {at: 1, plural: true, format: true},
	"msg.Mark": {},
	"say.That": {at: 1, format: true}, "say.Plural": {at: 2, plural: true, format: true},
}

// sayMarkers is the file that defines say's markers, and so passes on templates that are not constants.
const sayMarkers = "web/internal/narrate/say/say.go"

// goSource is one package, with the files of all platforms.
type goSource struct {
	*extractor
	positions *token.FileSet
	constants map[string]ast.Expr
	wrappers  map[string]signature
}

func (x *extractor) goPackage(tree fs.FS, dir string) error {
	if dir == "internal/msg" || dir == "web/internal/narrate/tr" {
		return nil
	}
	names, err := fs.Glob(tree, dir+"/*.go")
	if err != nil {
		return err
	}
	s := &goSource{x, token.NewFileSet(), map[string]ast.Expr{}, map[string]signature{}}
	var files []*ast.File
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") || name == sayMarkers {
			continue
		}
		source, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(s.positions, name, source, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		files = append(files, file)
		ast.Inspect(file, s.declare)
	}
	for _, file := range files {
		ast.Inspect(file, s.visit)
	}
	return nil
}

// declare records constants and wrappers.
func (s *goSource) declare(n ast.Node) bool {
	switch d := n.(type) {
	case *ast.GenDecl:
		for _, spec := range d.Specs {
			if v, ok := spec.(*ast.ValueSpec); ok && d.Tok == token.CONST && len(v.Values) == len(v.Names) {
				for i, name := range v.Names {
					s.constants[name.Name] = v.Values[i]
				}
			}
		}
	case *ast.FuncDecl:
		at := 0
		for _, field := range d.Type.Params.List {
			for _, name := range field.Names {
				if name.Name == "template" && isVariadic(d) {
					s.wrappers[d.Name.Name] = signature{at: at, format: true}
				}
				at++
			}
		}
	}
	return true
}

func isVariadic(d *ast.FuncDecl) bool {
	params := d.Type.Params.List
	_, variadic := params[len(params)-1].Type.(*ast.Ellipsis)
	return variadic
}

func (s *goSource) visit(n ast.Node) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return true
	}
	name := types.ExprString(call.Fun)
	sig, takesMessage := markers[name]
	if !takesMessage {
		sig, takesMessage = s.wrappers[name[strings.LastIndexByte(name, '.')+1:]]
	}
	// A wrapper only passes its template on. Its callers have the messages.
	if takesMessage && sig.at < len(call.Args) && types.ExprString(call.Args[sig.at]) != "template" {
		position := s.positions.Position(call.Pos())
		m, err := s.message(call, sig)
		if err != nil {
			s.problems = append(s.problems, fmt.Errorf("%v: %w", position, err))
		}
		s.add(position.Filename, m)
	}
	return true
}

func (s *goSource) message(call *ast.CallExpr, sig signature) (m Message, err error) {
	args := call.Args[sig.at:]
	m.ID, err = s.constant(args[0])
	if err != nil {
		return Message{}, err
	}
	args = args[1:]
	if sig.plural {
		m.Plural, err = s.constant(args[0])
		if err != nil {
			return Message{}, err
		}
		args = args[1:]
	}
	m.Format = sig.format && strings.Contains(m.ID+m.Plural, "%")
	if used := len(verbsOf(cmp.Or(m.Plural, m.ID))); sig.format && !call.Ellipsis.IsValid() && used != len(args) {
		return m, fmt.Errorf("%q has %d verbs but %d arguments", m.ID, used, len(args))
	}
	return m, nil
}

// constant evaluates string literals, the package's constants, and sums of them.
func (s *goSource) constant(e ast.Expr) (string, error) {
	switch e := ast.Unparen(e).(type) {
	case *ast.BasicLit:
		return strconv.Unquote(e.Value)
	case *ast.Ident:
		if value, ok := s.constants[e.Name]; ok {
			return s.constant(value)
		}
	case *ast.BinaryExpr:
		left, err := s.constant(e.X)
		if err != nil {
			return "", err
		}
		right, err := s.constant(e.Y)
		return left + right, err
	}
	return "", fmt.Errorf("the message %s is not a constant, so it cannot be extracted", types.ExprString(e))
}
