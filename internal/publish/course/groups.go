package course

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Group is lessons under a heading.
type Group struct {
	Topic   string // of lesson.Topics; empty on the main path
	Title   string
	Lessons Course
}

// stages name the parts of the main path, by the number of their first lesson.
var stages = map[int]string{
	1:  msg.Mark("How members agree"),
	5:  msg.Mark("Reads and writes"),
	9:  msg.Mark("Watches and compaction"),
	13: msg.Mark("Kubernetes on etcd"),
}

// topicTitles lacks the drills and the puzzles, which have lists of their own.
var topicTitles = map[string]string{
	"quorum":      msg.Mark("Quorum and elections"),
	"replication": msg.Mark("Replication"),
	"reads":       msg.Mark("Reads and revisions"),
	"watches":     msg.Mark("Watches"),
	"storage":     msg.Mark("Compaction and size"),
	"kubernetes":  "Kubernetes",
	"performance": msg.Mark("Performance"),
	"operations":  msg.Mark("Operations"),
	"leases":      msg.Mark("Leases and locks"),
}

// MainPath returns the stages of the main path.
func (c Course) MainPath() (groups []Group) {
	for _, l := range c {
		if l.About.Path == 0 {
			continue
		}
		if title, starts := stages[l.About.Path]; starts || groups == nil {
			groups = append(groups, Group{Title: title})
		}
		last := &groups[len(groups)-1]
		last.Lessons = append(last.Lessons, l)
	}
	return groups
}

// ByTopic returns the lessons that are off the main path, each under its first topic.
func (c Course) ByTopic() (groups []Group) {
	for _, topic := range lesson.Topics {
		g := Group{Topic: topic, Title: topicTitles[topic], Lessons: c.offPath(topic)}
		if g.Title != "" && len(g.Lessons) > 0 {
			groups = append(groups, g)
		}
	}
	return groups
}

// Drills returns the on-call drills.
func (c Course) Drills() Course { return c.offPath("drills") }

// Puzzles returns the lessons that set a goal instead of asking a question.
func (c Course) Puzzles() Course { return c.offPath("puzzles") }

func (c Course) offPath(topic string) Course {
	return slices.DeleteFunc(slices.Clone(c), func(l *Lesson) bool {
		return l.About.Path > 0 || slices.Index(l.About.Topics, topic) != 0
	})
}
