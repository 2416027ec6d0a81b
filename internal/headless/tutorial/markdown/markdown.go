// Package markdown finds a tutorial's code blocks and settings in its source, as static/runnable/page.js does in the
// rendered page. It is apart from package plan so that the browser's engine needs no Markdown parser.
package markdown

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
)

var (
	frontMatter = regexp.MustCompile(`\A(?s:---\n.*?\n---|\+\+\+\n.*?\n\+\+\+)\n`)
	fence       = regexp.MustCompile("(?m)^\\s*(?:```|~~~)")
	// Hugo's shortcode for a code block.
	highlight = regexp.MustCompile(`(?m)^([ \t]*)\{\{< */?highlight *([\w-]*).*>\}\}[ \t]*$`)
)

type reader struct {
	page  plan.Page
	open  []map[string]string // the data-etcd attributes of each element that is open, outermost first
	intro strings.Builder
}

// Read returns the page in a Markdown file. Any text is valid.
func Read(source string) plan.Page {
	source = strings.ReplaceAll(source, "\r\n", "\n")
	source = highlight.ReplaceAllString(source, "$1```$2")
	header := frontMatter.FindString(source)
	r := &reader{}
	r.read([]byte(source[len(header):]), strings.Count(header, "\n"))
	return r.page
}

// read reads a text that comes after so many lines of the file.
func (r *reader) read(source []byte, skipped int) {
	root := parser.New().Parse(source)
	line, counted := skipped+1, 0
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // It never returns an error.
		if !entering {
			return ast.WalkContinue, nil
		}
		lines := linesOf(n)
		if len(lines) == 0 {
			if n.Kind() == ast.KindCodeBlock { // It may show that a command prints nothing.
				r.addBlock("", "", line)
			}
			return ast.WalkContinue, nil
		}
		start := max(lines[0].Start, counted)
		line += bytes.Count(source[counted:start], []byte("\n"))
		counted = start

		body := text.NewLines(lines).Bytes(source)
		switch n := n.(type) {
		case *ast.CodeBlock:
			if n.CodeBlockKind == ast.CodeBlockKindIndented && fence.Match(body) {
				r.read(body, line-1) // MkDocs indents the content of tabs and notes.
			} else {
				language, _ := n.Language(source)
				r.addBlock(string(body), language, line)
			}
		case *ast.HTMLBlock:
			r.readHTML(string(body), line)
		default:
			r.intro.Write(body)
			r.intro.WriteString("\n")
		}
		return ast.WalkContinue, nil
	})
}

// linesOf returns the lines of a block's own text. A list has none, for example, and neither has an inline node.
func linesOf(n ast.Node) []text.Segment {
	switch n := n.(type) {
	case *ast.CodeBlock:
		return n.Value.Segments()
	case *ast.HTMLBlock:
		return n.Value.Segments()
	case ast.BlockNode:
		return n.Source()
	}
	return nil
}

func (r *reader) addBlock(code, language string, line int) {
	language, _, _ = strings.Cut(language, "{") // Some tools list the lines to highlight there.
	s := plan.Source{Text: code, Language: language, Line: line, Intro: r.intro.String()}
	r.intro.Reset()
	for _, attributes := range r.open {
		for name, value := range attributes {
			switch name {
			case "skip":
				s.Skip = true
			case "run":
				s.Force = true
			case "before":
				s.Before = value
			case "on":
				s.On = value
			}
		}
	}
	r.page.Sources = append(r.page.Sources, s)
}
