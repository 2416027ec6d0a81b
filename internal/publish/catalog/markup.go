package catalog

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// markup extracts the same texts that textsOf in static/site/texts.js looks up.
func (x *extractor) markup(name, source string) error {
	d := xml.NewDecoder(strings.NewReader(source))
	d.Strict, d.AutoClose, d.Entity = false, xml.HTMLAutoClose, xml.HTMLEntity
	add := func(text string) { x.add(name, Message{ID: strings.Join(strings.Fields(text), " ")}) }
	for {
		next, err := d.Token()
		switch t := next.(type) {
		case xml.CharData:
			add(string(t))
		case xml.StartElement:
			if isVerbatim(t) {
				err = d.Skip()
				break
			}
			for _, a := range t.Attr {
				if slices.Contains([]string{"title", "aria-label", "placeholder"}, a.Name.Local) {
					add(a.Value)
				}
			}
		}
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
}

func isVerbatim(e xml.StartElement) bool {
	return slices.Contains([]string{"script", "style", "noscript", "svg", "code", "kbd", "pre"}, e.Name.Local) ||
		slices.Contains(e.Attr, xml.Attr{Name: xml.Name{Local: "translate"}, Value: "no"})
}

const goString = `"(?:[^"\\\n]|\\.)*"`

var (
	templateAction = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	// templateCall matches {{t "text"}}, and {{t (print "long " "text")}} for one that needs several lines.
	templateCall   = regexp.MustCompile(`[{(]-?\s*t\s+(?:\(print\s+)?((?:` + goString + `\s*)+)`)
	templateString = regexp.MustCompile(goString)
)

// template extracts the messages of a template for package layout.
func (x *extractor) template(name, source string) error {
	for _, call := range templateCall.FindAllStringSubmatch(source, -1) {
		var id string
		for _, literal := range templateString.FindAllString(call[1], -1) {
			part, err := strconv.Unquote(literal)
			if err != nil {
				return fmt.Errorf("%s: %s: %w", name, literal, err)
			}
			id += part
		}
		x.add(name, Message{ID: id})
	}
	return nil
}
