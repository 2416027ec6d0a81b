package guide

import (
	"bytes"
	"errors"
	"fmt"
	"html"
	"html/template"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	table "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/renderer"
	htmlrenderer "github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
)

// maxUnbrokenCode is the length of inline code that fits a phone's line. Browsers would break a flag at its hyphens.
const maxUnbrokenCode = 26

// maxNarrowCell is the length of text that is still readable in a narrow column.
const maxNarrowCell = 100

// render returns the HTML of a page's text.
func (g *Guide) render(p *Page, d *document, drawings map[*sketch]string) (template.HTML, error) {
	d.colorNames()
	for id, link := range p.recipeAnchors(d) {
		setAttribute(link, "id", id)
		setAttribute(link, "class", "g-forward")
	}
	for _, link := range all[*ast.Link](d.root) {
		href, _ := g.resolve(p, d.destination(link)) // Check reports broken links.
		link.Destination = text.NewSingleLineValue(href, text.IdentityDecoder)
	}
	for _, code := range all[*ast.CodeSpan](d.root) {
		if len(d.plainText(code)) <= maxUnbrokenCode {
			setAttribute(code, "class", "g-unbroken")
		}
	}
	for _, cell := range all[*table.TableCell](d.root) {
		if p.kind == manual && len(d.plainText(cell)) > maxNarrowCell {
			setAttribute(cell, "class", "g-prose")
		}
	}
	r := &blocks{page: p, document: d, drawings: drawings}
	var out bytes.Buffer
	err := htmlrenderer.New(
		htmlrenderer.WithExtensions(extension.NewTableHTMLRenderer()),
		htmlrenderer.WithNodeRenderer(ast.KindHeading, nodeRenderer(r.heading)),
		htmlrenderer.WithNodeRenderer(ast.KindCodeBlock, nodeRenderer(r.codeBlock)),
		htmlrenderer.WithNodeRenderer(table.KindTable, nodeRenderer(r.table)),
	).Render(&out, d.text, d.root)
	if r.inBox {
		out.WriteString("</section>\n")
	}
	// Screen readers would announce an empty corner cell as the header of its column.
	return template.HTML(strings.ReplaceAll(out.String(), "<th></th>", "<td></td>")), err
}

// blocks renders the nodes for which goldmark's HTML is not enough.
type blocks struct {
	page *Page
	*document
	drawings map[*sketch]string
	inBox    bool // the "On a real cluster" section is open
}

// nodeRenderer adapts a function that returns the markup before or after a node's children to goldmark's interface.
func nodeRenderer(render func(n ast.Node, entering bool) (string, error)) htmlrenderer.NodeRenderer {
	write := func(w io.Writer, _ []byte, n ast.Node, entering bool, _ renderer.Context) (ast.WalkStatus, error) {
		markup, err := render(n, entering)
		_, writeErr := io.WriteString(w, markup)
		return ast.WalkContinue, errors.Join(err, writeErr)
	}
	return htmlrenderer.NodeRendererFunc(write)
}

func (r *blocks) heading(n ast.Node, entering bool) (string, error) {
	h := n.(*ast.Heading)
	id, opening, closing := html.EscapeString(r.headingID(h)), "", ""
	if len(all[*ast.Link](h)) == 0 { // Links do not nest.
		opening, closing = `<a class="g-anchor" href="#`+id+`">`, "</a>"
	}
	if !entering {
		return fmt.Sprintf("%s</h%d>\n", closing, h.Level), nil
	}
	box := ""
	if h.Level == 2 && !r.inBox && r.plainText(h) == r.page.edition.RealCluster {
		box, r.inBox = `<section class="g-box">`, true
	}
	return fmt.Sprintf(`%s<h%d id="%s">%s`, box, h.Level, id, opening), nil
}

// table lets a wide table scroll, also with the keyboard.
func (r *blocks) table(_ ast.Node, entering bool) (string, error) {
	if entering {
		return `<div class="g-table" tabindex="0"><table>`, nil
	}
	return "</table></div>\n", nil
}

// comment matches a comment in an escaped line of shell or YAML, unless it has a quote and so may be part of a string.
var comment = regexp.MustCompile(`^\s*# .*|\s# [^&\n]*\n`)

func (r *blocks) codeBlock(n ast.Node, entering bool) (string, error) {
	if !entering {
		return "", nil
	}
	f := r.fence(n.(*ast.CodeBlock))
	if f.language == figureFence {
		return r.figure(f)
	}
	code := html.EscapeString(f.body)
	if f.language != "text" { // Output keeps its columns. Anything else wraps, with an indent.
		var lines string
		for line := range strings.Lines(code) {
			lines += `<span class="g-line">` + comment.ReplaceAllString(line, `<span class="g-comment">$0</span>`) + "</span>"
		}
		code = lines
	}
	code = `<pre class="g-code" tabindex="0" translate="no"` + r.page.runnable(f).attributes() + "><code>" + code +
		"</code></pre>\n"
	if f.block != nil {
		code = r.page.edition.aroundCommands(code, f.block)
	}
	if slices.ContainsFunc(r.page.figures, func(s *sketch) bool { return r.page.kind == manual && s.line == f.line }) {
		live, err := r.figure(f)
		return code + live, err
	}
	if f.options == outputOption {
		code = r.page.edition.aroundOutput(code)
	}
	return code, nil
}

func (r *blocks) figure(f fence) (string, error) {
	for _, s := range r.page.figures {
		if s.line != f.line {
			continue
		}
		root := strings.Repeat("../", strings.Count(r.page.Path, "/"))
		fragment := s.fragment()
		var out strings.Builder
		err := templates.ExecuteTemplate(&out, "figure", map[string]any{"Anchor": s.anchor(), "Spec": s.published(),
			"Drawing": template.HTML(r.drawings[s]), "Previews": path.Base(s.previewsPath()),
			"Edit": root + "editor/" + fragment, "Embed": root + "play/" + fragment + "&embed",
			"Autoplay": s.autoplay(), "Speed": s.speed, "Words": r.page.edition.language})
		return out.String(), err
	}
	return "", r.page.problem(f.line, "a recorded value above this figure has several lines")
}
