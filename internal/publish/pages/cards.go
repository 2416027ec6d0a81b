package pages

import (
	"cmp"
	"path"

	"github.com/etcdscope/etcdscope/internal/publish/card"
	"github.com/etcdscope/etcdscope/internal/publish/course"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
)

// borrowedPictures names the lesson whose picture is on a page's preview image, by the page's address. The images of
// other pages show their description.
var borrowedPictures = map[string]string{"": "F12", "lessons/": "S4", "drills/": "O1", "gallery.html": "F2"}

// lessonOn returns the lesson or drill that a page is for, or nil.
func (s *Site) lessonOn(p *layout.Page) *course.Lesson { return s.course.Find(path.Base(p.Address())) }

// drawCard draws a page's preview image.
func (s *Site) drawCard(p *layout.Page) ([]byte, error) {
	c := card.Card{Kicker: "etcdscope", Title: p.Title, Description: p.Description}
	own := s.lessonOn(p)
	switch {
	case p.Address() == "":
		c.Title = "An interactive etcd simulator"
	case own != nil && own.File.Drill != nil:
		c.Kicker += " · On-call drill"
	case own != nil:
		c.Kicker += " · Lesson"
	}

	if pictured := cmp.Or(own, s.course.Find(borrowedPictures[p.Address()])); pictured != nil {
		picture, err := pictured.Picture()
		if err != nil {
			return nil, err
		}
		c.Picture = picture
	}
	return c.PNG()
}
