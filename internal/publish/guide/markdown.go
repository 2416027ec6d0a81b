package guide

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
	"golang.org/x/text/unicode/norm"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// document is parsed Markdown in which every heading has an ID.
type document struct {
	text []byte
	root ast.Node
}

func parse(markdown string) *document {
	d := &document{text: []byte(markdown)}
	d.root = parser.New(parser.WithAttribute(), parser.WithExtensions(extension.NewTableParser())).Parse(d.text)
	uses := map[string]int{}
	for _, h := range all[*ast.Heading](d.root) {
		if d.headingID(h) != "" {
			continue
		}
		id := slug(d.plainText(h))
		uses[id]++
		if uses[id] > 1 {
			id += "-" + strconv.Itoa(uses[id]-1)
		}
		setAttribute(h, "id", id)
	}
	return d
}

func (d *document) headingID(h *ast.Heading) string {
	id, _ := h.Attribute("id")
	return id.Value(d.text)
}

func (d *document) destination(link *ast.Link) string { return link.Destination.Value(d.text) }

func setAttribute(n ast.Node, name, value string) {
	n.SetAttribute(name, text.NewMultiLineValue(value, text.IdentityDecoder))
}

// slug returns the anchor that GitHub gives a heading, but without diacritics.
func slug(heading string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == 'đ':
			return 'd'
		case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r):
			return r
		}
		return -1
	}, norm.NFD.String(strings.ToLower(heading)))
}

// all returns the nodes of one type, in the order of the text.
func all[T ast.Node](root ast.Node) (nodes []T) {
	if n, ok := root.(T); ok {
		nodes = append(nodes, n)
	}
	for child := root.FirstChild(); child != nil; child = child.NextSibling() {
		nodes = append(nodes, all[T](child)...)
	}
	return nodes
}

// plainText returns what a reader sees of a node, without the figures.
func (d *document) plainText(root ast.Node) string {
	var out []byte
	for _, n := range all[ast.Node](root) {
		if _, isBlock := n.(ast.BlockNode); isBlock {
			out = append(out, ' ')
		}
		switch n := n.(type) {
		case *ast.Text:
			out = append(out, n.Value.Value(d.text)...)
			if n.SoftLineBreak() {
				out = append(out, ' ')
			}
		case *ast.CodeSpan:
			out = append(out, n.Value.Value(d.text)...)
		case *ast.CodeBlock:
			f := d.fence(n)
			if f.language != figureFence {
				out = append(out, f.body...)
			}
		}
	}
	return strings.Join(strings.Fields(string(out)), " ")
}

// line returns the line on which a node starts.
func (d *document) line(n ast.Node) int {
	for n.Pos() < 0 && n.Parent() != nil {
		n = n.Parent()
	}
	return d.lineAt(max(0, n.Pos()))
}

func (d *document) lineAt(offset int) int { return 1 + bytes.Count(d.text[:offset], []byte("\n")) }

// fence is a fenced code block.
type fence struct {
	language string
	options  string // the rest of the opening line
	body     string
	line     int // of the opening line

	block *runbook.Block // what the body was taken from, if the options name blocks
}

// blocksOption comes before the names of blocks in the runbook, with commas between them.
const blocksOption = "blocks="

func isFenced(n *ast.CodeBlock) bool { return n.CodeBlockKind == ast.CodeBlockKindFenced }

// fence treats indented code as a fence without a language.
func (d *document) fence(n *ast.CodeBlock) fence {
	f := fence{body: n.Value.Str(d.text), line: d.line(n)}
	f.language, f.options, _ = strings.Cut(n.Info.Str(d.text), " ")
	if list, named := strings.CutPrefix(f.options, blocksOption); named && f.body == "" {
		names, known := strings.Split(list, ","), runbook.Names()
		if !slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(known, name) }) {
			f.block = new(runbook.Join(names...))
			f.body = f.block.Text + "\n"
		}
	}
	return f
}

func (d *document) fences() (list []fence) {
	for _, n := range all[*ast.CodeBlock](d.root) {
		list = append(list, d.fence(n))
	}
	return list
}
