package narrate_test

import (
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/view"
)

// readPage makes the frame of the simulator's page, which has the header, the story, the verdict and the caption.
func (s *sitting) readPage() {
	f := s.play.Frame(&view.Lens{Story: true})
	s.play.Story(&f.Story, -1, 0)
	now := status.Of(s.play.Run.World())
	_ = now.Line().Text.String() + now.Line().Detail.String() + now.Repair().Text.String() + now.Repair().Detail.String()
}

// readSuggestions makes the caption that the editor would suggest for a step that ends here.
func (s *sitting) readSuggestions() {}
