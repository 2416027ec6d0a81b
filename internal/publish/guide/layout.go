package guide

import (
	_ "embed"
	"fmt"
	"html"
	"html/template"
	"slices"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
)

// Sitemap is the sitemap's path on the site.
const Sitemap = "sitemap.xml"

//go:embed layout.html
var pageTemplate string

//go:embed figure.html
var figureTemplate string

var templates = template.Must(template.New("figure").Parse(figureTemplate))

// link is a link in the layout.
type link struct {
	Href, Text string
	Mark       string // a chapter's number or a lesson's ID
	Detail     string
	Minutes    int
	Current    bool
}

// part is a group of chapters.
type part struct {
	Title    string
	Chapters []link
}

// frame is what the layout shows around a page's text.
type frame struct {
	*Page
	Words      *language
	Kicker     link
	Body       template.HTML
	IsHome     bool
	IsMessage  bool
	IsRecipe   bool
	HasFigures bool
	English    string // the original's URL, if this is a translation

	Home, Recipes, Reference, Previous, Next *link
	Parts                                    []part
	LessonLinks                              []link
}

func (g *Guide) layOut(p *Page, body template.HTML) ([]byte, error) {
	e := p.edition
	page := layout.Page{Path: p.Path, Section: Dir + "/", Title: p.Title, Series: e.GuideTitle,
		Description: p.Description, Card: p.cardPath(), Language: e.Code, Editions: map[string]string{},
		Styles: []string{"guide.css"}}
	f := frame{Page: p, Words: e.language, Body: body, IsHome: p.kind == home,
		IsMessage: p.kind == reference, IsRecipe: p.kind == recipe, HasFigures: len(p.figures) > 0,
		Home: p.linkTo(e.first(home)), Recipes: p.linkTo(e.first(recipes)), Reference: p.linkTo(e.first(referenceIndex))}
	switch {
	case p.kind == home:
		page.Series = ""
	case p.kind == chapter:
		f.Kicker.Text = fmt.Sprintf(e.ChapterKicker, p.number, p.Minutes())
	case p.kind == recipe:
		f.Kicker = *f.Recipes
		f.Recipes.Current = true
	case p.kind == reference && f.Reference != nil:
		f.Kicker, f.Reference.Current = *f.Reference, true
	}
	for _, c := range e.ofKind(chapter) {
		if c.Part != "" || f.Parts == nil {
			f.Parts = append(f.Parts, part{Title: c.Part})
		}
		last := &f.Parts[len(f.Parts)-1]
		last.Chapters = append(last.Chapters, *p.linkTo(c))
	}
	order := slices.Concat(e.ofKind(home), e.ofKind(chapter), e.ofKind(recipes), e.ofKind(referenceIndex))
	if at := slices.Index(order, p); p.kind == chapter {
		if at > 0 {
			f.Previous = p.linkTo(order[at-1])
		}
		if at+1 < len(order) {
			f.Next = p.linkTo(order[at+1])
		}
	}
	for _, id := range p.Lessons {
		f.LessonLinks = append(f.LessonLinks, link{Href: p.href("#lesson/" + id), Mark: id, Text: e.lessons[id]})
	}
	for _, l := range languages {
		if other := g.in(l, p); other != nil {
			page.Editions[l.Code] = other.address()
		}
	}
	if p != p.original {
		f.English = p.href(p.original.address())
	}
	return g.site.Render(page, pageTemplate, f)
}

func (p *Page) linkTo(target *Page) *link {
	if target == nil {
		return nil
	}
	l := &link{Href: p.href(target.address()), Text: target.Short, Detail: target.Description, Current: target == p}
	if target.kind == chapter {
		l.Mark, l.Minutes = fmt.Sprint(target.number), target.Minutes()
	}
	return l
}

func sitemap(pages []*Page) []byte {
	urls := "<url><loc>" + assets.Home + "</loc></url>"
	for _, p := range pages {
		urls += "\n<url><loc>" + assets.Home + html.EscapeString(p.address()) + "</loc></url>"
	}
	return []byte(`<?xml version="1.0" encoding="UTF-8"?>` + "\n" +
		`<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">` + "\n" + assets.NeedsHome(urls) + "\n</urlset>\n")
}
