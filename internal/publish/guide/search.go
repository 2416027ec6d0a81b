package guide

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// section is an entry of the search index, which static/search/search.js reads.
type section struct {
	URL     string `json:"url"` // relative to the index
	Page    string `json:"page"`
	Heading string `json:"heading,omitempty"` // empty for the start of a page
	Message string `json:"message,omitempty"` // a pasted log line that contains it finds the page
	Text    string `json:"text"`
}

// sections splits a page at its headings.
func sections(p *Page, d *document) []section {
	address := "./" + strings.TrimPrefix(p.address(), p.edition.dir()+"/")
	list := []section{{URL: address, Page: p.Title, Message: p.Message, Text: p.Description}}
	if p.kind == recipe { // Nobody should land in the middle of one.
		list[0].Text = d.plainText(d.root)
		return list
	}
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		// The reference's generated sections repeat from page to page, and its index names each cause once.
		if p.kind == reference && d.line(n) > p.lineAt(len(p.text)) {
			break
		}
		if h, ok := n.(*ast.Heading); ok {
			list = append(list, section{URL: address + "#" + headingID(h), Page: p.Title, Heading: d.plainText(h)})
		} else if text := d.plainText(n); text != "" {
			last := &list[len(list)-1]
			last.Text = strings.TrimSpace(last.Text + " " + text)
		}
	}
	// The list of messages would only compete with their own pages.
	return slices.DeleteFunc(list, func(s section) bool {
		return p.kind == referenceIndex && s.URL == address+"#"+messageList
	})
}

func encodeIndex(index []section) ([]byte, error) { return json.Marshal(index) }
