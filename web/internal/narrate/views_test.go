package narrate_test

import (
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
)

// readViews draws every view.
func (s *sitting) readViews() {
	for i := range registry.All {
		s.play.View = &registry.All[i]
		s.play.Draw(picture.Room{Size: scene.Size{W: 1000, H: 600}, Scrolls: true}, nil)
	}
	s.play.View = nil
}
