package guide

import (
	"errors"
	"html"
	"io/fs"
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"github.com/etcdscope/etcdscope/web/figure"
)

// ManualDir is the manual's directory, both in the repository and on the site.
const ManualDir = "docs"

// manualContents lists the manual's pages under headings, each as "[Short title](file.md): Description."
const manualContents = "README.md"

// coverageSource is a table that the lessons' tests write. The site has it because its URL is promised.
const coverageSource = "internal/headless/lessons/testdata/coverage.md"

// loadManual reads the manual, if the module has one. It is only in English.
func (g *Guide) loadManual(e *edition) error {
	contents, err := g.readManualPage(e, path.Join(ManualDir, manualContents))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	contents.Path = path.Join(ManualDir, "index.html")
	contents.Description = contents.plainText(contents.root.FirstChild())
	g.Manual = []*Page{contents}

	for _, item := range all[*ast.ListItem](contents.root) {
		links := all[*ast.Link](item)
		if len(links) != 1 {
			return contents.problem(contents.line(item), "each item links to one page of the manual")
		}
		p, err := g.readManualPage(e, path.Join(ManualDir, contents.destination(links[0])))
		if err != nil {
			return err
		}
		p.Short, p.Description, _ = strings.Cut(contents.plainText(item), ": ")
		if heading, ok := item.Parent().PreviousSibling().(*ast.Heading); ok && item.PreviousSibling() == nil {
			p.Part = contents.plainText(heading)
		}
		g.Manual = append(g.Manual, p)
	}
	return g.loadCoverage(e)
}

// loadCoverage reads the lessons' coverage table, if the module has one.
func (g *Guide) loadCoverage(e *edition) error {
	p, err := g.readManualPage(e, coverageSource)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	p.Description = "Which lessons cover each topic and rule."
	g.unlisted = append(g.unlisted, p)
	return nil
}

var manualTitle = regexp.MustCompile(`(?m)^# (.+)$`)

// readManualPage reads a Markdown file from anywhere in the module as a page in the manual's directory on the site.
func (g *Guide) readManualPage(e *edition, file string) (*Page, error) {
	p := &Page{Source: file, kind: manual, edition: e}
	p.Path = path.Join(ManualDir, strings.TrimSuffix(path.Base(file), ".md")+".html")
	p.original = p
	source, err := fs.ReadFile(g.module, p.Source)
	if err != nil {
		return nil, err
	}

	text := strings.ReplaceAll(string(source), "\r\n", "\n")
	title := manualTitle.FindStringSubmatch(text)
	if title == nil {
		return nil, p.problem(1, "a page of the manual starts with a title")
	}
	p.Title = title[1]
	p.Short = p.Title
	p.document = parse(strings.Replace(text, title[0], "", 1))
	for _, f := range p.fences() {
		p.readExample(f)
	}
	return p, nil
}

var figureTag = regexp.MustCompile(`<etcd-scope((?:\s+[\w-]+(?:="[^"]*")?)*)\s*>`)

// readExample adds the figure that a block of HTML embeds, if any. It is shown live below the block.
func (p *Page) readExample(f fence) {
	tag := figureTag.FindStringSubmatch(f.body)
	if f.language != "html" || tag == nil {
		return
	}
	attributes := map[string]string{"title": "The example above, live"}
	for _, m := range option.FindAllStringSubmatch(tag[1], -1) {
		attributes[strings.TrimPrefix(m[1], "data-")] = html.UnescapeString(m[2])
	}
	if attributes["script"] == "" { // It embeds the whole simulator.
		return
	}

	s := &sketch{id: "example-" + strconv.Itoa(len(p.figures)+1), speed: attributes["speed"], page: p, line: f.line}
	s.spec = figure.Spec{View: attributes["view"], Controls: attributes["controls"], Title: attributes["title"],
		Script: attributes["script"]}
	s.prepareCheck()
	p.figures = append(p.figures, s)
}

// images returns the paths of a page's images, which are the same in the module and on the site.
func (p *Page) images() (paths []string) {
	for _, image := range all[*ast.Image](p.root) {
		paths = append(paths, path.Join(path.Dir(p.Source), image.Destination.Value(p.text)))
	}
	return paths
}
