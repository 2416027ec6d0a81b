package lessons

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/stepview"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// colored is paragraph for a text whose names and values have the colors that they have in the picture.
func (x *Index) colored(class, prose string) h.Node {
	p := h.El("p", h.Key(class), h.Class(class))
	for i, piece := range strings.Split(prose, "`") {
		switch n := x.mention(piece); {
		case i%2 == 0:
			p.With(x.names(piece))
		case n >= 0 && !strings.HasPrefix(piece, "-"):
			p.Add(x.chip("code", n))
		default:
			p.With(widget.Inline("`" + piece + "`"))
		}
	}
	return p
}

func (x *Index) mention(word string) int {
	return slices.IndexFunc(x.Mentions, func(m picture.Mention) bool { return m.Text == word })
}

// names colors the machines in plain text.
func (x *Index) names(text string) []h.Node {
	for n, m := range x.Mentions {
		if at := stepview.Index(text, m.Text); at >= 0 && stepview.IsMachine(m.Text) {
			return h.List(x.names(text[:at]), x.chip("span", n), x.names(text[at+len(m.Text):]))
		}
	}
	return widget.Inline(text)
}

func (x *Index) chip(tag string, n int) h.Node {
	m := &x.Mentions[n]
	fill := cmp.Or(m.Fill, picture.Soft)
	return h.El(tag, h.Class("named"), h.Attr("data-id", "mention "+strconv.Itoa(n)), m.Text,
		h.Attr("style", string("color:"+m.Ink+";background:"+fill+";border-color:"+cmp.Or(m.Edge, picture.Rule))))
}
