// Package course reads the lessons and drills, and arranges them for the site's lists and its search.
package course

import (
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/internal/base/locale"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
	"github.com/etcdscope/etcdscope/internal/publish/search"
	"github.com/etcdscope/etcdscope/internal/publish/thumbnail"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Lesson is a lesson, a puzzle or a drill.
type Lesson struct {
	File    *lesson.File
	About   lesson.About
	Number  int                           // its place on the main path or among the drills, or 0
	Picture func() (scene.Picture, error) // plays it the first time

	prose map[string]*lesson.Prose // by language
}

// Course is all lessons, in the order in which they are taken.
type Course []*Lesson

// Load reads the lessons that a module's catalog lists.
func Load(module fs.FS) (Course, error) {
	catalog, err := fs.ReadFile(module, "lessons/en/catalog.txt")
	if err != nil {
		return nil, err
	}
	var c Course
	for line := range strings.Lines(string(catalog)) {
		id, _, _ := strings.Cut(line, "\t")
		l, err := read(module, id)
		if err != nil {
			return nil, fmt.Errorf("lesson %s: %w", id, err)
		}
		c = append(c, l)
	}
	for i, drill := range c.Drills() {
		drill.Number = i + 1
	}
	return c, nil
}

func read(module fs.FS, id string) (*Lesson, error) {
	logic, err := fs.ReadFile(module, "lessons/"+id+".txt")
	if err != nil {
		return nil, err
	}
	file, fileErr := lesson.Parse(id, string(logic))
	about, aboutErr := lesson.ParseAbout(string(logic))
	if err := errors.Join(fileErr, aboutErr); err != nil {
		return nil, err
	}
	l := &Lesson{File: file, About: about, Number: about.Path, prose: map[string]*lesson.Prose{}}
	l.Picture = sync.OnceValues(func() (scene.Picture, error) { return thumbnail.Draw(file) })

	for _, language := range locale.Languages {
		text, err := fs.ReadFile(module, "lessons/"+language.Code+"/"+id+".txt")
		if errors.Is(err, fs.ErrNotExist) {
			text, err = fs.ReadFile(module, "lessons/en/"+id+".txt")
		}
		if err != nil {
			return nil, err
		}
		l.prose[language.Code], err = lesson.ParseProse(string(text))
		if err != nil {
			return nil, err
		}
	}
	return l, nil
}

// Title returns the English title.
func (l *Lesson) Title() string { return l.prose["en"].Title }

// Prose returns the text in a language.
func (l *Lesson) Prose(code string) *lesson.Prose { return l.prose[code] }

// Address returns the URL of the lesson's page, relative to the site's root.
func (l *Lesson) Address() string {
	if l.File.Drill != nil {
		return "drills/" + l.File.ID + "/"
	}
	return "lessons/" + l.File.ID + "/"
}

// Thumbnail returns the lesson's picture as an element.
func (l *Lesson) Thumbnail() (template.HTML, error) {
	picture, err := l.Picture()
	if err != nil {
		return "", err
	}
	return thumbnail.SVG(picture), nil
}

// placeholder matches a value that only a run can fill in.
var placeholder = regexp.MustCompile(`\{[^}]*\}|\$\w+`)

// complete returns the sentences of a text that have no placeholder.
func complete(text string) string {
	return strings.Join(slices.DeleteFunc(strings.SplitAfter(text, ". "), placeholder.MatchString), "")
}

// SearchEntry returns the lesson's entry in a language. Its explanation can be found, but is never shown. That of a
// drill is left out, because even a match would give the cause away.
func (l *Lesson) SearchEntry(code string) search.Entry {
	plain := func(texts ...string) string {
		text := placeholder.ReplaceAllString(strings.Join(texts, " "), "…")
		return strings.Join(strings.Fields(strings.ReplaceAll(text, "`", "")), " ")
	}
	p := l.prose[code]
	if l.File.Drill != nil {
		return search.Entry{URL: l.Address(), Kind: search.Drill, Page: p.Title, Text: plain(p.Observe)}
	}
	return search.Entry{URL: l.Address(), Kind: search.Lesson, Page: p.Title,
		Text:   plain(complete(p.Observe), p.Question, p.Act),
		Hidden: plain(slices.Concat(p.Results, []string{p.Explain, p.Real})...)}
}

// Titles returns the translations of the lessons' titles.
func (c Course) Titles() layout.Translations {
	titles := layout.Translations{}
	for _, l := range c {
		for _, language := range locale.Languages[1:] {
			titles.Add(language.Code, l.Title(), l.prose[language.Code].Title)
		}
	}
	return titles
}

// Find returns the lesson that has an ID, or that the lesson with that ID was merged into, or nil.
func (c Course) Find(id string) *Lesson {
	for _, l := range c {
		if l.File.ID == id || slices.Contains(l.About.Replaces, id) {
			return l
		}
	}
	return nil
}
