package guide

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/etcdscope/etcdscope/web/figure"
)

const figureFence = "figure"

// sketch is a figure as a page describes it.
type sketch struct {
	id    string
	spec  figure.Spec
	speed string // the element's attribute
	page  *Page
	line  int

	// check plays the whole English script once, for the records in all languages and for the tests.
	check func() (figure.Result, error)
}

// option matches name, name=value or name="some words".
var option = regexp.MustCompile(`([^\s=]+)(?:="([^"]*)"|=(\S+))?`)

// readOptions returns the options of a fence's opening line, of which only the named ones are allowed.
func (p *Page) readOptions(f fence, allowed ...string) (map[string]string, error) {
	options := map[string]string{}
	for _, m := range option.FindAllStringSubmatch(f.options, -1) {
		if !slices.Contains(allowed, m[1]) {
			return nil, p.problem(f.line, "unknown option %q; this block takes %s", m[1], strings.Join(allowed, ", "))
		}
		options[m[1]] = m[2] + m[3]
	}
	return options, nil
}

func (p *Page) readFigures() error {
	var problems []error
	for _, f := range p.fences() {
		if f.language == figureFence {
			problems = append(problems, p.readFigure(f))
		}
	}
	return errors.Join(problems...)
}

func (p *Page) readFigure(f fence) error {
	allowed := []string{"id", "title"}
	if p == p.original { // A translation takes the rest from the English figure.
		allowed = append(allowed, "view", "controls", "speed")
	}
	options, err := p.readOptions(f, allowed...)
	if err != nil {
		return err
	}
	s := &sketch{id: options["id"], speed: options["speed"], page: p, line: f.line}
	switch {
	case s.id == "" || options["title"] == "":
		return p.problem(f.line, "a figure needs an id and a title")
	case p.figure(s.id) != nil:
		return p.problem(f.line, "the page already has a figure %s", s.id)
	case p == p.original:
		s.spec = figure.Spec{View: options["view"], Controls: options["controls"], Script: f.body}
		s.prepareCheck()
	default:
		if err := s.translate(f); err != nil {
			return err
		}
	}
	s.spec.Title = options["title"]
	p.figures = append(p.figures, s)
	return nil
}

func (s *sketch) prepareCheck() {
	s.check = sync.OnceValues(func() (figure.Result, error) {
		result, err := figure.Check(s.spec)
		return result, s.locate(err)
	})
}

// translate takes the script from the English figure, and its labels from lines of "English => translation".
func (s *sketch) translate(f fence) error {
	original := s.page.original.figure(s.id)
	if original == nil {
		return s.page.problem(f.line, "the English page has no figure %s", s.id)
	}
	labels, translations := figure.Labels(original.spec.Script), map[string]string{}
	for i, line := range strings.Split(f.body, "\n") {
		from, to, _ := strings.Cut(line, "=>")
		from = strings.TrimSpace(from)
		if from != "" && !slices.Contains(labels, from) {
			return s.page.problem(f.line+1+i, "the English figure has no label %q; it has %q", from, labels)
		}
		if !slices.Equal(factsIn(from), factsIn(to)) {
			return s.page.problem(f.line+1+i, "the translation must have the facts %v", factsIn(from))
		}
		translations[from] = strings.TrimSpace(to)
	}
	for _, label := range labels {
		if translations[label] == "" {
			return s.page.problem(f.line, "add the line \"%s => TRANSLATION\"", label)
		}
	}
	s.spec, s.speed, s.check = original.spec, original.speed, original.check
	s.spec.Script = figure.Relabel(s.spec.Script, func(label string) string { return translations[label] })
	s.spec.Catalog = s.page.edition.catalog
	return nil
}

var captionFact = regexp.MustCompile(`\{[^}]*\}`)

// factsIn returns the facts in braces that a caption shows.
func factsIn(label string) []string {
	return slices.Sorted(slices.Values(captionFact.FindAllString(label, -1)))
}

func (p *Page) figure(id string) *sketch {
	for _, s := range p.figures {
		if s.id == id {
			return s
		}
	}
	return nil
}

// autoplay returns the value of the attribute. A figure that has a Play button starts by itself.
func (s *sketch) autoplay() string {
	if controls := strings.Fields(s.spec.Controls); slices.Contains(controls, "play") ||
		slices.Contains(controls, "repeat") {
		return "autoplay"
	}
	return ""
}

// anchor is the figure's ID in the HTML, where it must not collide with a heading's.
func (s *sketch) anchor() string { return "figure-" + s.id }

// previewsPath is where the figure's previews are published, beside its page.
func (s *sketch) previewsPath() string {
	return strings.TrimSuffix(s.page.Path, ".html") + "." + s.id + ".previews.json"
}

// locate adds the file and the line to a figure's error.
func (s *sketch) locate(err error) error {
	if mistake, ok := errors.AsType[*figure.Mistake](err); ok {
		return s.page.problem(s.line+mistake.Line, "figure %s: %s", s.id, mistake.Text)
	} else if err != nil {
		return s.page.problem(s.line, "figure %s: %v", s.id, err)
	}
	return nil
}

// published returns the figure as browsers get it. Running exactly this script at build time makes the prerendered
// picture the same as the live one.
func (s *sketch) published() figure.Spec {
	spec := s.spec
	spec.Script = strings.TrimSpace(figure.Published(spec.Script))
	return spec
}

// start runs the figure's setup.
func (s *sketch) start() (*figure.Figure, error) {
	f, err := figure.New(s.published())
	if err != nil {
		// Only the whole script has the line numbers of the source file.
		if _, inSource := s.check(); inSource != nil {
			return nil, inSource
		}
	}
	return f, s.locate(err)
}
