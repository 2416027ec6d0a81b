package pages

import (
	_ "embed"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/publish/course"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
)

//go:embed lists.html
var listTemplates string

// progressMessages are those of static/lessons/list.js.
var progressMessages = []string{"%s min", "Step %d of %d", "In progress", "Done", "Continue with lesson %d",
	"Continue with drill %d"}

// addLists adds /lessons/ and /drills/.
func (s *Site) addLists() {
	s.addList("lessons", s.course, layout.Page{Title: msg.Mark("Lessons"),
		Description: msg.Mark("Learn etcd by breaking it: short lessons in which you predict what a cluster will do.")})
	s.addList("drills", s.course.Drills(), layout.Page{Title: msg.Mark("On-call drills"),
		Description: msg.Mark("Practice for being on call: find out what is wrong with an etcd cluster, and fix it.")})
}

func (s *Site) addList(name string, lessons course.Course, p layout.Page) {
	p.Path = name + "/index.html"
	p.Section = name + "/"
	p.Messages = progressMessages
	p.Translations = lessons.Titles()
	p.Styles = []string{"course.css"}
	p.Scripts = []string{"course.js"}
	s.addPage(p, func() (string, any, error) {
		return listTemplates + `{{template "` + name + `" .}}`, lessons, nil
	})
}
