package stage

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/scene"
)

// listenToMentions highlights a name or a value in both a lesson's text and its picture, while the user points at
// either. After a tap, the highlight stays until the next one.
func (s *Stage) listenToMentions() {
	s.env.On(s.env.Root, "pointerover", func(e dom.Event) {
		if target := e.Target(); s.picture == nil || s.picture.Mentions == nil {
			return
		} else if target.Matches(".named") {
			s.light(target.GetAttribute("data-id"))
		} else {
			s.pointAt(e)
		}
	})
	s.env.On(s.canvas, "pointermove", s.pointAt)
}

func (s *Stage) pointAt(e dom.Event) {
	if s.picture == nil || s.picture.Mentions == nil {
		return
	}
	at, id := s.inPicture(e.Point()), ""
	for i, m := range s.picture.Mentions {
		if slices.ContainsFunc(m.Boxes, scene.Rect{X: at.X, Y: at.Y, W: 1, H: 1}.Overlaps) {
			id = "mention " + strconv.Itoa(i)
		}
	}
	s.light(id)
}

func (s *Stage) light(id string) {
	if id == s.lit {
		return
	}
	s.lit = id
	for _, el := range s.env.Root.FindAll(".named, .mention, [data-lit]") {
		el.Toggle("data-lit", id != "" && el.GetAttribute("data-id") == id)
	}
}
