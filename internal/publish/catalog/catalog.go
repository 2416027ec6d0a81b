// Package catalog keeps the gettext catalogs in static/ in step with the source.
//
// It extracts messages from Go (source.go), scripts (script.go) and HTML (markup.go), merges them into a PO file
// (update.go), and checks that a PO file translates each of them correctly (check.go).
package catalog

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// Message is a text to translate.
type Message struct {
	ID     string
	Plural string   // "" if it does not depend on a count
	Format bool     // it is filled in like a fmt template
	Files  []string // where it is used
}

// extractor collects messages in the order in which they are found.
type extractor struct {
	messages []Message
	index    map[string]int
	problems []error
}

// Extract returns the messages of a source tree. It fails on a template that is not a constant or does not fit its
// arguments.
func Extract(tree fs.FS) ([]Message, error) {
	x := &extractor{index: map[string]int{}}
	err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		top, _, _ := strings.Cut(name, "/")
		switch {
		case err != nil || name == ".":
			return err
		case !entry.IsDir():
			return x.static(tree, name)
		case !slices.Contains([]string{"core", "internal", "static", "wasm", "web"}, top),
			slices.Contains([]string{"testdata", "node_modules", "vendor"}, entry.Name()):
			return fs.SkipDir
		}
		return x.goPackage(tree, name)
	})
	return x.messages, errors.Join(append(x.problems, err)...)
}

func (x *extractor) static(tree fs.FS, name string) error {
	isScript := strings.HasPrefix(name, "static/") && path.Ext(name) == ".js"
	if !isScript && path.Ext(name) != ".html" {
		return nil
	}
	source, err := fs.ReadFile(tree, name)
	if err != nil {
		return err
	}
	switch {
	case isScript:
		x.script(name, string(source))
	case name == "static/index.html" || name == "static/embed.html":
		return x.markup(name, templateAction.ReplaceAllString(string(source), ""))
	default:
		return x.template(name, string(source))
	}
	return nil
}

var letter = regexp.MustCompile(`\pL`)

// add records a use of a message, unless it is nothing but verbs and punctuation.
func (x *extractor) add(file string, m Message) {
	if !letter.MatchString(verb.ReplaceAllString(m.ID, "")) {
		return
	}
	i, known := x.index[m.ID]
	if !known {
		i, x.index[m.ID], x.messages = len(x.messages), len(x.messages), append(x.messages, m)
	}
	all := &x.messages[i]
	// A message that also has a plural form shares that entry, and uses its first translation.
	all.Plural = cmp.Or(all.Plural, m.Plural)
	if m.Plural != "" && all.Plural != m.Plural {
		x.problems = append(x.problems, fmt.Errorf("%s: %q has another plural in %s", file, m.ID, all.Files[0]))
	}
	all.Format = all.Format || m.Format
	if !slices.Contains(all.Files, file) {
		all.Files = append(all.Files, file)
	}
}
