package pages

import (
	"html"
	"path"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/locale"
	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/guide"
	"github.com/etcdscope/etcdscope/internal/publish/search"
)

// addIndexes adds the files that list the whole site: the sitemap, and a search index for each language.
func (s *Site) addIndexes() {
	s.addReference("sitemap.xml", s.sitemap)
	for _, l := range locale.Languages {
		name := path.Join(guide.Dir, l.Code, "search.json")
		if l == locale.Languages[0] {
			name = path.Join(guide.Dir, "search.json")
		}
		s.addReference(name, func() ([]byte, error) { return s.searchIndex(name, l.Code) })
	}
}

func (s *Site) searchIndex(name, code string) ([]byte, error) {
	g, err := s.guide()
	if err != nil {
		return nil, err
	}
	entries, err := g.SearchEntries(code)
	if err != nil {
		return nil, err
	}

	for _, l := range s.course {
		entries = append(entries, l.SearchEntry(code))
	}
	for i := range s.pages {
		if p := &s.pages[i]; s.lessonOn(p) == nil {
			entries = append(entries, search.Entry{URL: p.Address(), Kind: search.Page,
				Page: s.layout.Translate(code, p.Title), Text: s.layout.Translate(code, p.Description)})
		}
	}
	for _, dialog := range [][2]string{{"#quiz", "Take the quiz"}, {"#tour", "Take the guided tour"}} {
		entries = append(entries, search.Entry{URL: dialog[0], Kind: search.Page, Page: s.layout.Translate(code, dialog[1])})
	}
	return search.Encode(name, entries)
}

func (s *Site) sitemap() ([]byte, error) {
	g, err := s.guide()
	if err != nil {
		return nil, err
	}
	var addresses []string
	for i := range s.pages {
		p := &s.pages[i]
		l := s.lessonOn(p)
		if isAlias := l != nil && l.Address() != p.Address(); !isAlias {
			addresses = append(addresses, p.Address())
		}
	}

	var urls []string
	for _, address := range append(addresses, g.Addresses()...) {
		urls = append(urls, "<url><loc>"+assets.Home+html.EscapeString(address)+"</loc></url>")
	}
	return []byte(`<?xml version="1.0" encoding="UTF-8"?>` + "\n" +
		`<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">` + "\n" +
		assets.NeedsHome(strings.Join(urls, "\n")) + "\n</urlset>\n"), nil
}
