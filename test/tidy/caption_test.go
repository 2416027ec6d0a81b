package tidy

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
	"testing"
)

// captionsSetByHand finds a view that words its own caption. Only a sentence of the narrator has a claim that the audit
// can check.
func captionsSetByHand(r *room) (found []finding) {
	if !strings.HasPrefix(r.path, "web/internal/draw/views/") {
		return nil
	}
	const advice = "a view sets its caption by hand; pass a sentence of narrate/topic to Canvas.Say, or use Canvas.Hint"
	r.inspect(func(n ast.Node) {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				if isCaption(target) {
					found = append(found, r.finding(target, advice))
				}
			}
		case *ast.UnaryExpr:
			if n.Op == token.AND && isCaption(n.X) {
				found = append(found, r.finding(n, advice))
			}
		}
	})
	return found
}

// isCaption reports whether an expression is a picture's caption or a field of it. The frame has a caption too.
func isCaption(e ast.Expr) bool {
	selector, isSelector := e.(*ast.SelectorExpr)
	if !isSelector {
		return false
	}
	if selector.Sel.Name != "Caption" {
		return isCaption(selector.X)
	}
	return !strings.HasSuffix(types.ExprString(selector.X), "Frame")
}

func TestViewsTakeTheirCaptionsFromTheNarrator(t *testing.T) {
	for _, r := range rooms(t) {
		report(t, captionsSetByHand(r))
	}
}

func TestTheCaptionRuleFindsEachWayToSetOne(t *testing.T) {
	const (
		view  = "web/internal/draw/views/sample/sample.go"
		decls = "type line struct{ Text string }\ntype canvas struct {\nCaption line\nFrame *canvas\n}\n"
	)
	for _, o := range []offence{
		{"the whole caption", view, "func draw(c *canvas) { c.Caption = line{} }", "by hand"},
		{"a field", view, `func draw(c *canvas) { c.Caption.Text += "Done." }`, "by hand"},
		{"a pointer", view, "func draw(c *canvas) *line { return &c.Caption }", "by hand"},
		{"reading it", view, "func draw(c *canvas) string { return c.Caption.Text }", ""},
		{"the frame's", view, "func draw(c *canvas) *line { return &c.Frame.Caption }", ""},
		{"a host", "web/figure/sample.go", "func draw(c *canvas) { c.Caption = line{} }", ""},
	} {
		o.src = decls + o.src
		o.judge(t, captionsSetByHand)
	}
}
