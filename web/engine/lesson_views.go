package engine

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/present/steplesson"
	"github.com/etcdscope/etcdscope/web/view"
)

// CheckLessonViews returns an error if a lesson names a view that an engine with these panels cannot show.
func CheckLessonViews(f *lesson.File, panels []view.Panel) error {
	if f.Directed() {
		return steplesson.CheckViews(f)
	}

	id := firstPanel(f)
	isPanel := slices.ContainsFunc(panels, func(p view.Panel) bool { return p.ID == id })
	if !isPanel && registry.Find(id) == nil {
		return msg.Errorf("there is no view %q", clip(id))
	}
	return nil
}

// firstPanel returns the view or table that a lesson opens with. A directed lesson's steps choose their own.
func firstPanel(f *lesson.File) string {
	switch {
	case f.Directed():
		return logPanel
	case f.Drill != nil:
		return "logs"
	}
	return cmp.Or(f.Panel, logPanel)
}
