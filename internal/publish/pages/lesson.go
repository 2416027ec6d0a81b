package pages

import (
	"errors"
	"io/fs"
	"strings"

	"github.com/etcdscope/etcdscope/internal/publish/course"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
	"github.com/etcdscope/etcdscope/web/wire"
)

// addLesson adds the page of a lesson or a drill.
func (s *Site) addLesson(l *course.Lesson, markup []byte) {
	section, _, _ := strings.Cut(l.Address(), "/")
	page := layout.Page{
		Path:         l.Address() + "index.html",
		Section:      section + "/",
		Title:        l.Title(),
		Description:  l.SearchEntry("en").Text,
		Translations: course.Course{l}.Titles(),
	}
	s.addSimulatorPage(page, markup, l.File.ID)
}

// readLesson returns a lesson as the page asks the engine for it.
func (s *Site) readLesson(id, language string) (*wire.Lesson, error) {
	logic, logicErr := fs.ReadFile(s.module, "lessons/"+id+".txt")
	prose, proseErr := fs.ReadFile(s.module, "lessons/"+language+"/"+id+".txt")
	if errors.Is(proseErr, fs.ErrNotExist) && language != "en" {
		return s.readLesson(id, "en")
	}
	l := &wire.Lesson{ID: id, Logic: string(logic), Prose: string(prose), Chosen: -1, Seed: 1}
	return l, errors.Join(logicErr, proseErr)
}
