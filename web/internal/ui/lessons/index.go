// Package lessons is the drawer beside the stage, which shows the open lesson or drill.
package lessons

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/wire"
)

// entry is a lesson in the list.
type entry struct {
	id, guide, title string
	main             bool     // it is on the main path
	topics, replaces []string // replaces: the IDs of the lessons that were merged into it
}

// Index is all lessons in their order, and the IDs of those that the user has completed.
type Index struct {
	all       []entry
	Completed []string
	Guide     string // the guide's address; "" if the site has none
	Lists     Lists

	Mentions []picture.Mention // of the picture beside the open lesson
	drill    drillPage
}

// Read reads a catalog.txt, which internal/headless/lessons writes.
func (x *Index) Read(contents string) {
	x.all = nil
	for line := range strings.Lines(contents) {
		if w := strings.Split(strings.TrimRight(line, "\r\n"), "\t"); len(w) == 8 {
			x.all = append(x.all, entry{id: w[0], main: w[1] == "main", topics: strings.Fields(w[3]),
				replaces: strings.Fields(w[4]), guide: w[5], title: w[6]})
		}
	}
}

func (e *entry) answersTo(id string) bool { return e.id == id || slices.Contains(e.replaces, id) }

func (x *Index) find(id string) *entry {
	for i := range x.all {
		if x.all[i].answersTo(id) {
			return &x.all[i]
		}
	}
	return nil
}

// FileOf returns the ID of the files that a lesson is in. That is another one if it was merged.
func (x *Index) FileOf(id string) string {
	if e := x.find(id); e != nil {
		return e.id
	}
	return id
}

func (x *Index) done(e *entry) bool { return slices.ContainsFunc(x.Completed, e.answersTo) }

// next returns the first lesson after one that has not been completed, or nil.
func (x *Index) next(after string) *entry {
	for i := slices.IndexFunc(x.all, func(e entry) bool { return e.answersTo(after) }) + 1; i < len(x.all); i++ {
		if !x.done(&x.all[i]) {
			return &x.all[i]
		}
	}
	return nil
}

// pageOf returns the path of a lesson's page on the site, or "" for one of the user's own.
func (x *Index) pageOf(id string) string {
	switch e := x.find(id); {
	case e == nil:
		return ""
	case slices.Contains(e.topics, "drills"):
		return "drills/" + e.id + "/"
	default:
		return "lessons/" + e.id + "/"
	}
}

// Progress returns how far the user is in a lesson, as the browser stores it. Run is the link of the lesson's run.
func Progress(l *wire.Taken, run string) string {
	if l.View != "" {
		return fmt.Sprintf("%d %d", l.Page, l.Chosen)
	}
	return fmt.Sprintf("%d %d %d %s", l.Step, l.Chosen, l.Hints, run)
}

// place returns a lesson's number on the main path, or 0, and the length of that path.
func (x *Index) place(id string) (place, of int) {
	for i := range x.all {
		if e := &x.all[i]; e.main {
			of++
			if e.answersTo(id) {
				place = of
			}
		}
	}
	return place, of
}
