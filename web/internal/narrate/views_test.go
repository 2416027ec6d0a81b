package narrate_test

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture/picturetest"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
)

var viewRoom = picture.Room{Size: scene.Size{W: 1000, H: 600}, Scrolls: true}

// wordyDiagrams are those that say something about the run. The captions of the others are legends.
var wordyDiagrams = []string{"storage", "catchup", "limits", "identity"}

// readViews draws every view, the diagrams, and the settings that change a caption.
func (s *sitting) readViews() {
	for i := range registry.All {
		s.play.View = &registry.All[i]
		s.draw(viewRoom)
	}
	for i := range registry.Diagrams {
		if slices.Contains(wordyDiagrams, registry.Diagrams[i].ID) {
			s.play.View = &registry.Diagrams[i]
			s.draw(picture.Room{Size: scene.Size{W: 700}, Figure: &picture.Figure{}})
		}
	}
	s.play.View = nil
	s.readAdjusted("metrics", action.Adjust{}) // Only the dashboards sum up the alerts.

	// The settings come from the turn, so that they do not use up the random numbers that choose the looks.
	const compactionPreview = 2
	w := s.play.Run.World()
	member := 1 + int64(w.Turn())%int64(len(w.Members()))
	switch w.Turn() % 5 {
	case 0:
		s.readAdjusted("keys", action.Adjust{Setting: compactionPreview, Number: 2 + member})
	case 1:
		s.readAdjusted("disk", action.Adjust{Number: member})
	case 2:
		s.readAdjusted("logs", action.Adjust{Number: member})
	}
}

func (s *sitting) draw(room picture.Room) {
	s.shows("the view "+s.play.View.ID, picturetest.Layout(&s.play.Draw(room, nil).Picture))
}

// readAdjusted draws a view with a setting, which the player's own model of it does not keep.
func (s *sitting) readAdjusted(id string, setting action.Adjust) {
	model := registry.Find(id).New()
	model.(viewdef.Adjustable).Adjust(setting)
	model.Project(s.play.Run, view.Lens{})
	picture.Draw(model.Draw, s.play.Frame(&view.Lens{}), viewRoom, nil)
}
