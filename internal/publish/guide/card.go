package guide

import (
	"fmt"

	"github.com/etcdscope/etcdscope/internal/publish/card"
	"github.com/etcdscope/etcdscope/web/figure"
)

// cardPath returns the path of the page's preview image. Translations share the English one.
func (p *Page) cardPath() string { return card.Path(p.original.Path) }

// drawCard draws the page's title above its first figure, or above its description if f is nil.
func (p *Page) drawCard(f *figure.Figure) ([]byte, error) {
	c := card.Card{Kicker: "etcdscope · " + english.GuideTitle, Title: p.Title, Description: p.Description}
	switch p.kind {
	case chapter:
		c.Kicker += fmt.Sprintf(" · Chapter %d", p.number)
	case manual:
		c.Kicker = "etcdscope · Manual"
	}
	if f != nil {
		c.Picture = f.Picture(card.PictureWidth)
	}
	return c.PNG()
}
