package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

const togglePath = "github.com/etcdscope/etcdscope/test/mutants/random/toggle"

// mutant is one small change to one file.
type mutant struct {
	file   string // relative to the repository
	line   int
	change string // for people, as in "a < b: use <="

	// To instrument the file, wrap the bytes from start to end in open and close, and replace the operator, if there
	// is one, with middle. Open has a %d for the mutant's number.
	start, end          int
	operator            [2]int
	open, middle, close string
}

// binaryChange says how to mutate an operator, and which function of package toggle does so.
type binaryChange struct {
	to   token.Token
	open string
}

var binaryChanges = map[token.Token]binaryChange{
	token.LSS:  {token.LEQ, "Strict(%d, -1, "},
	token.GTR:  {token.GEQ, "Strict(%d, 1, "},
	token.LEQ:  {token.LSS, "Inclusive(%d, -1, "},
	token.GEQ:  {token.GTR, "Inclusive(%d, 1, "},
	token.LAND: {token.LOR, "And(%d, "},
	token.LOR:  {token.LAND, "Or(%d, "},
	token.ADD:  {token.SUB, "Add(%d, "},
	token.SUB:  {token.ADD, "Subtract(%d, "},
	token.MUL:  {token.QUO, "Multiply(%d, "},
	token.QUO:  {token.MUL, "Divide(%d, "},
}

// finder collects the mutants of one file.
type finder struct {
	name   string
	source []byte
	file   *token.File
	info   *types.Info
	found  []mutant
}

// visit is for ast.Inspect.
func (f *finder) visit(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.BinaryExpr:
		if f.info.Types[n].Value != nil { // A constant cannot depend on a variable.
			return false
		}
		f.mutateBinary(n)
	case *ast.IfStmt:
		if !isComparison(n.Cond) { // It is negated anyway.
			f.negate(n.Cond)
		}
	case *ast.BlockStmt:
		f.removeEach(n.List)
	case *ast.CaseClause:
		f.removeEach(n.Body)
	}
	return true
}

func isComparison(e ast.Expr) bool {
	binary, ok := e.(*ast.BinaryExpr)
	return ok && binary.Op.Precedence() == token.EQL.Precedence()
}

func (f *finder) add(node ast.Node, at token.Pos, change string) *mutant {
	start, end := f.file.Offset(node.Pos()), f.file.Offset(node.End())
	text := strings.Join(strings.Fields(string(f.source[start:end])), " ")
	f.found = append(f.found, mutant{file: f.name, line: f.file.Line(at), change: text + ": " + change,
		start: start, end: end, close: ")"})
	return &f.found[len(f.found)-1]
}

func (f *finder) negate(condition ast.Expr) {
	f.add(condition, condition.Pos(), "negate").open = "mutanttoggle.Negate(%d, "
}

func (f *finder) mutateBinary(e *ast.BinaryExpr) {
	if isComparison(e) {
		f.negate(e)
	}
	change, known := binaryChanges[e.Op]
	operand, isBasic := f.info.TypeOf(e.X).Underlying().(*types.Basic)
	if !known || !isBasic || e.Op == token.ADD && operand.Info()&types.IsString != 0 {
		return
	}

	m := f.add(e, e.OpPos, fmt.Sprintf("use %s for %s", change.to, e.Op))
	m.open = "mutanttoggle." + change.open
	m.operator[0] = f.file.Offset(e.OpPos)
	m.operator[1] = m.operator[0] + len(e.Op.String())
	m.middle = ","
	if e.Op == token.LAND || e.Op == token.LOR { // The right side may only be evaluated if it is needed.
		m.operator[1] = f.file.Offset(e.Y.Pos())
		m.middle = ", func() bool { return "
		m.close = " })"
	}
}

func (f *finder) removeEach(statements []ast.Stmt) {
	for _, s := range statements {
		if isRemovable(s) {
			m := f.add(s, s.Pos(), "remove")
			m.open = "if !mutanttoggle.On(%d) { "
			m.close = " }"
		}
	}
}

// isRemovable reports whether the code would still compile without a statement.
func isRemovable(statement ast.Stmt) bool {
	switch s := statement.(type) {
	case *ast.AssignStmt:
		return s.Tok != token.DEFINE
	case *ast.IncDecStmt:
		return true
	case *ast.ExprStmt:
		return !strings.HasPrefix(types.ExprString(s.X), "panic(")
	}
	return false
}

// edit replaces the bytes from start to end.
type edit struct {
	start, end int
	order      int // among the edits at one offset
	text       string
}

// instrument returns a file with mutants in it, each behind its toggle. The keys are the mutants' numbers.
func instrument(source []byte, packageEnd int, mutants map[int]mutant) []byte {
	edits := []edit{{start: packageEnd, end: packageEnd, text: fmt.Sprintf("; import mutanttoggle %q", togglePath)}}
	for number, m := range mutants {
		// Mutants nest, so the outer one opens first and closes last. Negation wraps a whole comparison.
		size := 2 * (m.end - m.start)
		if m.middle == "" {
			size++
		}
		edits = append(edits, edit{m.start, m.start, -size, fmt.Sprintf(m.open, number)})
		edits = append(edits, edit{m.end, m.end, size, m.close})
		if m.middle != "" {
			edits = append(edits, edit{m.operator[0], m.operator[1], 2*len(source) + 2, m.middle})
		}
	}
	slices.SortFunc(edits, func(a, b edit) int { return cmp.Or(a.start-b.start, a.order-b.order) })

	var result []byte
	done := 0
	for _, e := range edits {
		result = append(result, source[done:e.start]...)
		result = append(result, e.text...)
		done = e.end
	}
	return append(result, source[done:]...)
}
