// Package markdown finds a tutorial's code blocks and settings in its source, as static/runnable/page.js does in the
// rendered page. It is apart from package plan so that the browser's engine needs no Markdown parser.
package markdown

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"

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
	root := goldmark.DefaultParser().Parse(text.NewReader(source))
	line, counted := skipped+1, 0
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // It never returns an error.
		if !entering || n.Type() != ast.TypeBlock {
			return ast.WalkContinue, nil
		}
		if n.Lines().Len() == 0 {
			if n.Kind() == ast.KindFencedCodeBlock { // It may show that a command prints nothing.
				r.addBlock("", "", line)
			}
			return ast.WalkContinue, nil
		}
		start := max(n.Lines().At(0).Start, counted)
		line += bytes.Count(source[counted:start], []byte("\n"))
		counted = start

		body := n.Lines().Value(source)
		switch n := n.(type) {
		case *ast.FencedCodeBlock:
			r.addBlock(string(body), string(n.Language(source)), line)
		case *ast.CodeBlock:
			if fence.Match(body) { // MkDocs indents the content of tabs and notes.
				r.read(body, line-1)
			} else {
				r.addBlock(string(body), "", line)
			}
		case *ast.HTMLBlock:
			if n.HasClosure() {
				body = slices.Concat(body, n.ClosureLine.Value(source))
			}
			r.readHTML(string(body), line)
		default:
			r.intro.Write(body)
			r.intro.WriteString("\n")
		}
		return ast.WalkContinue, nil
	})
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
