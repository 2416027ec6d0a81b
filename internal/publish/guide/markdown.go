package guide

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
	"golang.org/x/text/unicode/norm"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// document is parsed Markdown in which every heading has an ID.
type document struct {
	text []byte
	root ast.Node
}

func newMarkdown(options ...goldmark.Option) goldmark.Markdown {
	return goldmark.New(append(options, goldmark.WithParserOptions(parser.WithHeadingAttribute()),
		goldmark.WithExtensions(extension.Table))...)
}

func parse(markdown string) *document {
	d := &document{text: []byte(markdown)}
	d.root = newMarkdown().Parser().Parse(text.NewReader(d.text))
	uses := map[string]int{}
	for _, h := range all[*ast.Heading](d.root) {
		if headingID(h) != "" {
			continue
		}
		id := slug(d.plainText(h))
		uses[id]++
		if uses[id] > 1 {
			id += "-" + strconv.Itoa(uses[id]-1)
		}
		h.SetAttributeString("id", []byte(id))
	}
	return d
}

func headingID(h *ast.Heading) string {
	value, _ := h.AttributeString("id")
	id, _ := value.([]byte)
	return string(id)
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
		if n.Type() == ast.TypeBlock {
			out = append(out, ' ')
		}
		switch n := n.(type) {
		case *ast.Text:
			value := n.Segment.Value(d.text)
			if !n.IsRaw() {
				value = util.ResolveEntityNames(util.UnescapePunctuations(value))
			}
			out = append(out, value...)
			if n.SoftLineBreak() {
				out = append(out, ' ')
			}
		case *ast.FencedCodeBlock:
			if f := d.fence(n); f.language != figureFence {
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

func (d *document) fence(n *ast.FencedCodeBlock) fence {
	f := fence{body: string(n.Lines().Value(d.text)), line: d.line(n)}
	if n.Info != nil {
		f.language, f.options, _ = strings.Cut(string(n.Info.Segment.Value(d.text)), " ")
	}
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
	for _, n := range all[*ast.FencedCodeBlock](d.root) {
		list = append(list, d.fence(n))
	}
	return list
}
