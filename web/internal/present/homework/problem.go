// Package homework shows the questions of package exercise: on the exercises page, in a frame, on paper and as polls.
//
// Each kind of question has a file that gives it words, a picture, reasons and runs. A reason is built from the same
// values as the key. A run is a walkthrough whose expect lines state what its captions say, and the tests play them on
// the whole simulator.
//
// Reading order: problem.go, elections.go, run.go, session.go, page.go.
package homework

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/internal/headless/exercise"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

// problem is a question as people see it.
type problem interface {
	exercise.Question

	// situation says what the picture cannot, and prompt asks the question.
	situation() string
	prompt() string
	label(option int) string

	// picture draws the question. With an option to explain, it also shows the answer.
	picture(explained int) h.Node
	// reason says why an option is correct or not, and run shows it.
	reason(option int) string
	run(option int) run
}

// drawnOptions is a problem whose options are easier to compare as pictures. A poll still has their labels.
type drawnOptions interface {
	labelNodes(option int) []h.Node
}

func labelNodes(p problem, option int) []h.Node {
	if drawn, is := p.(drawnOptions); is {
		return drawn.labelNodes(option)
	}
	return h.List(p.label(option))
}

// unexplained is the option of a picture that must not give the answer away.
const unexplained = -1

func problemOf(q exercise.Question) problem {
	switch q := q.(type) {
	case *exercise.Winners:
		return winners{q}
	case *exercise.Ballot:
		return ballot{q}
	case *exercise.Safety:
		return safety{q}
	case *exercise.Append:
		return appending{q}
	case *exercise.Partition:
		return partition{q}
	case *exercise.Query:
		return query{q}
	}
	panic("homework: a kind of question has no problem")
}

// subjects has a name and a description for each subject.
var subjects = map[exercise.Subject]struct{ name, asks string }{
	exercise.Elections:  {tr.Mark("Elections"), tr.Mark("Who could win, and who would vote for a candidate")},
	exercise.Commitment: {tr.Mark("Commitment"), tr.Mark("Which entries are safe, including the trap of Figure 8")},
	exercise.Appends:    {"AppendEntries", tr.Mark("Whether a follower accepts a request, and its log afterward")},
	exercise.Quorums:    {tr.Mark("Quorums"), tr.Mark("Which side of a partition can write, with learners and crashes")},
	exercise.Revisions:  {tr.Mark("Revisions"), tr.Mark("What etcd's reads and watches return after a compaction")},
}

func subjectName(s exercise.Subject) string { return tr.Lookup(subjects[s].name) }

// name returns a server's name in the paper.
func name(server int) string { return "S" + strconv.Itoa(server+1) }

func names(servers []int) string {
	var list []string
	for _, server := range servers {
		list = append(list, name(server))
	}
	return tr.List(list)
}

// correctLabels returns the labels of the correct options.
func correctLabels(p problem) (labels []string) {
	for _, option := range p.Key().List() {
		labels = append(labels, p.label(option))
	}
	return labels
}

// trickiest returns the option that a student is most likely to get wrong.
func trickiest(p problem) int {
	return firstOf(p.Key()&^p.Tempting(), p.Tempting()&^p.Key(), lastCorrect(p))
}

// lastCorrect is the option to explain if there is no trap. The first safe entry is on every server, and shows nothing.
func lastCorrect(p problem) exercise.Choice { return exercise.Choose(slices.Max(p.Key().List())) }

// firstMistake returns the option that best explains an answer: one that it has wrong, or else one that it has chosen.
// After "Correct", the reason for an option that the student left out would read like a correction.
func firstMistake(p problem, answer exercise.Choice) int {
	return firstOf(answer&^p.Key(), p.Key()&^answer, p.Key()&^p.Tempting(), lastCorrect(p))
}

// firstOf returns the first option of the first set that has any.
func firstOf(sets ...exercise.Choice) int { return cmp.Or(sets...).List()[0] }

// sentences joins those that are not empty.
func sentences(parts ...string) (text string) {
	for _, part := range parts {
		if part != "" && text != "" {
			text += " "
		}
		text += part
	}
	return text
}

func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}
