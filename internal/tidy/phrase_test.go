package tidy

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// hole stands in a phrase for what is only known when the program runs.
const hole = "{}"

var (
	formatVerb = regexp.MustCompile(`%[-+#0-9.]*(\[\d\])?[a-z]|\$[a-z]+`)
	holes      = regexp.MustCompile(`(\{\})+`)
	fullStop   = regexp.MustCompile(`\. +([A-Z{\d]|[nca]\d|etcd\b)`)
	advice     = regexp.MustCompile(`; (want |did you mean )| (Type help )`)
	scriptHole = regexp.MustCompile(`\$\{[^}]*\}`)
	scriptText = regexp.MustCompile("(?m)(?:^|\\s)// .*|'((?:[^'\\\\\n]|\\\\.)*)'|`([^`]*)`")
	scriptJoin = regexp.MustCompile(`' \+\s+'`)
	markupText = regexp.MustCompile(`(?:aria-label|title|placeholder)="([^"]*)"|>([^<>]+)<`)
)

// unread says of functions how many of their first arguments no person reads.
var unread = map[string]int{"class": 1, "key": 1, "act": 1, "icon": 1, "h": 1, "button": 1, "attr": 1, "Get": 1,
	"Set": 1, "Call": 9, "raw": 1, "find": 1, "perform": 1, "panic": 1, "HasPrefix": 2, "CutPrefix": 2, "Contains": 2,
	"TrimPrefix": 2, "on": 1, "setText": 1, "show": 1}

// goPhrases returns the texts below a node, with holes for what is added to them or formatted into them.
func goPhrases(root ast.Node) (list []string) {
	var joined func(e ast.Expr) string
	joined = func(e ast.Expr) string {
		if sum, ok := e.(*ast.BinaryExpr); ok && sum.Op == token.ADD {
			return joined(sum.X) + joined(sum.Y)
		}
		if lit, ok := e.(*ast.BasicLit); ok && lit.Kind == token.STRING {
			text, _ := strconv.Unquote(lit.Value) // it has been parsed
			return strings.ReplaceAll(formatVerb.ReplaceAllString(text, hole), "%%", "%")
		}
		if _, ok := e.(*ast.BasicLit); !ok {
			list = append(list, goPhrases(e)...)
		}
		return hole
	}
	ast.Inspect(root, func(n ast.Node) bool {
		text := ""
		switch n := n.(type) {
		case *ast.ImportSpec, *ast.Field:
		case *ast.BasicLit:
			text = joined(n)
		case *ast.BinaryExpr:
			if n.Op != token.ADD {
				return n.Op != token.EQL && n.Op != token.NEQ
			}
			text = joined(n)
		case *ast.CallExpr:
			list = append(list, goPhrases(n.Fun)...)
			for _, arg := range n.Args[min(len(n.Args), unread[calledName(n)]):] {
				list = append(list, goPhrases(arg)...)
			}
		default:
			return true
		}
		list = append(list, sentences(text)...)
		return false
	})
	return list
}

func calledName(call *ast.CallExpr) string {
	switch f := call.Fun.(type) {
	case *ast.Ident:
		return f.Name
	case *ast.SelectorExpr:
		return f.Sel.Name
	}
	return ""
}

// staticPhrases returns the texts of a script or a document.
func staticPhrases(name, source string) (list []string) {
	texts := markupText
	if strings.HasSuffix(name, ".js") {
		texts, source = scriptText, scriptHole.ReplaceAllString(scriptJoin.ReplaceAllString(source, ""), hole)
	}
	for _, m := range texts.FindAllStringSubmatch(source, -1) {
		list = append(list, sentences(strings.ReplaceAll(m[1]+m[2], `\'`, "'"))...)
	}
	return list
}

// sentences cuts a text as static/language.js does: into sentences and what stands between dots, without the signs
// around them.
func sentences(text string) []string {
	text = holes.ReplaceAllString(strings.Join(strings.Fields(text), " "), hole)
	text = advice.ReplaceAllString(text, "·$1$2")
	list := strings.Split(fullStop.ReplaceAllString(text, "·$1"), "·")
	for i := range list {
		list[i] = strings.Trim(list[i], " .,:;…✓✕‖★■○#")
	}
	return slices.DeleteFunc(list, func(s string) bool { return s == "" })
}
