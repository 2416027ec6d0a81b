package guide

import (
	_ "embed"
	"fmt"
	"html/template"
	"slices"

	"github.com/yuin/goldmark/v2/ast"

	"github.com/etcdscope/etcdscope/internal/publish/layout"
)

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
	Class      string // of <main>
	IsHome     bool
	IsMessage  bool
	IsManual   bool
	HasFigures bool
	Runner     *runner // nil if no block is runnable
	English    string  // the original's URL, if this is a translation

	Home, Previous, Next *link
	Parts                []part
	Sections             []link // of this page, if the contents list them
	References           []link
	LessonLinks          []link
}

var mainClasses = map[kind]string{recipe: "g-recipe", terms: "g-lookup", logMessages: "g-lookup", manual: "g-manual"}

// listedIn is the kind of the page that lists those of another kind.
var listedIn = map[kind]kind{recipe: recipes, reference: referenceIndex}

func (g *Guide) layOut(p *Page, body template.HTML) ([]byte, error) {
	page := layout.Page{Path: p.Path, Title: p.Title, Description: p.Description, Card: p.cardPath(),
		Styles: []string{"guide.css"}}
	f := &frame{Page: p, Words: p.edition.language, Body: body, Class: mainClasses[p.kind], IsHome: p.kind == home,
		IsMessage: p.kind == reference, IsManual: p.kind == manual, HasFigures: len(p.figures) > 0, Runner: p.runner()}
	if f.IsManual {
		g.placeInManual(&page, f)
	} else {
		g.placeInGuide(&page, f)
	}
	return g.site.Render(page, pageTemplate, f)
}

// placeInManual leaves the page's language open, so that the header around the English text follows the setting.
func (g *Guide) placeInManual(page *layout.Page, f *frame) {
	p, contents := f.Page, g.Manual[0]
	page.Section = ManualDir + "/"
	f.Home = p.linkTo(contents)
	f.listParts(g.Manual[1:])
	if p == contents {
		return
	}

	page.Series = contents.Title
	f.Kicker = *f.Home
	f.linkNeighbors(g.Manual)
	for _, h := range all[*ast.Heading](p.root) {
		if h.Level == 2 {
			f.Sections = append(f.Sections, link{Href: "#" + p.headingID(h), Text: p.plainText(h)})
		}
	}
}

func (g *Guide) placeInGuide(page *layout.Page, f *frame) {
	p, e := f.Page, f.edition
	page.Section = Dir + "/"
	page.Language = e.Code
	if p.kind != home {
		page.Series = e.GuideTitle
	}
	page.Editions = map[string]string{}
	for _, l := range languages {
		if other := g.in(l, p); other != nil {
			page.Editions[l.Code] = other.address()
		}
	}
	if p != p.original {
		f.English = p.href(p.original.address())
	}

	f.Home = p.linkTo(e.first(home))
	f.listParts(e.ofKind(chapter))
	references := slices.Concat(e.ofKind(recipes), e.ofKind(referenceIndex), e.ofKind(logMessages), e.ofKind(terms))
	for _, target := range references {
		l := *p.linkTo(target)
		if listedIn[p.kind] == target.kind {
			f.Kicker = l
			l.Current = true
		}
		f.References = append(f.References, l)
	}

	if p.kind == chapter {
		f.Kicker.Text = fmt.Sprintf(e.ChapterKicker, p.number, p.Minutes())
		f.linkNeighbors(slices.Concat(e.ofKind(home), e.ofKind(chapter), references))
	}
	for _, id := range p.Lessons {
		f.LessonLinks = append(f.LessonLinks, link{Href: p.href(g.lessonAddress(id)), Mark: id, Text: e.lessons[id]})
	}
}

func (f *frame) listParts(chapters []*Page) {
	for _, c := range chapters {
		if c.Part != "" || f.Parts == nil {
			f.Parts = append(f.Parts, part{Title: c.Part})
		}
		last := &f.Parts[len(f.Parts)-1]
		last.Chapters = append(last.Chapters, *f.linkTo(c))
	}
}

func (f *frame) linkNeighbors(order []*Page) {
	at := slices.Index(order, f.Page)
	if at < 0 { // An unlisted page has no neighbors.
		return
	}
	if at > 0 {
		f.Previous = f.linkTo(order[at-1])
	}
	if at+1 < len(order) {
		f.Next = f.linkTo(order[at+1])
	}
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
