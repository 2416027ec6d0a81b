package lessons

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/rule"
)

// All reads all lessons of a directory, in the order in which they are taken.
func All(dir string) ([]*Lesson, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.txt"))
	list := make([]*Lesson, len(files))
	for i, file := range files {
		list[i] = Read(file)
	}
	slices.SortFunc(list, func(a, b *Lesson) int {
		return cmp.Or(cmp.Compare(slices.Index(lesson.Tracks[:], a.Track), slices.Index(lesson.Tracks[:], b.Track)),
			cmp.Compare(len(a.ID), len(b.ID)), cmp.Compare(a.ID, b.ID))
	})
	return list, err
}

// Index lists the lessons that have texts in a language, for the page: ID, track, minutes, core or deeper, title.
func Index(list []*Lesson, language string) string {
	var b strings.Builder
	for _, l := range list {
		depth := "core"
		if l.Deeper {
			depth = "deeper"
		}
		if p := l.Prose[filepath.Join(filepath.Dir(l.Path), language, l.ID+".txt")]; p != nil {
			fmt.Fprintf(&b, "%s %s %d %s %s\n", l.ID, l.Track, l.Minutes, depth, p.Title)
		}
	}
	return b.String()
}

// Table is a document with the claims of the article and the lessons that are about them, and likewise the rules.
// The lessons must have been checked.
func Table(list []*Lesson) string {
	var b strings.Builder
	b.WriteString("# Which lessons are about which claim of the article\n\n" +
		"Written by `make lessons`; a test holds that no row is empty.\n\n| | the article | lessons |\n|---|---|---|\n")
	for i, ids := range Covered(list) {
		fmt.Fprintf(&b, "| A%d | %s | %s |\n", i+1, Claims[i], strings.Join(ids, ", "))
	}
	b.WriteString("\n## In which lessons each rule is at work\n\n" +
		"An event of the lesson's run gives the rule as its reason, or the lesson explains it.\n\n" +
		"| rule | lessons |\n|---|---|\n")
	for _, id := range rule.All() {
		fmt.Fprintf(&b, "| %s | %s |\n", id, atWork(list, id))
	}
	return b.String()
}

// namedMost is how many lessons are named for a rule.
const namedMost = 8

// atWork names the lessons in whose runs something follows from a rule.
func atWork(list []*Lesson, id rule.ID) string {
	var ids []string
	for _, l := range list {
		if l.AtWork[id] || slices.Contains(l.Rules, id) {
			ids = append(ids, l.ID)
		}
	}
	if len(ids) > namedMost {
		return fmt.Sprintf("%s and %d more", strings.Join(ids[:namedMost], ", "), len(ids)-namedMost)
	}
	return cmp.Or(strings.Join(ids, ", "), unreachable[id])
}

// unreachable are the rules that no command leads to.
var unreachable = map[rule.ID]string{
	rule.JointConsensus:   "none can be: etcd changes one member at a time",
	rule.LeaseCheckpoints: "none can be: the feature gate is off, as by default in etcd",
}
