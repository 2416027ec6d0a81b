package guide

import (
	"fmt"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// colorScheme makes a link such as [the leader](color:leader) give its text the color that figures use for it.
const colorScheme = "color:"

// colors are those that static/styles/guide/colors.css defines.
var colors = []string{"leader", "data", "history", "watch", "disk", "good", "slow", "bad"}

func checkColor(name string) error {
	if !slices.Contains(colors, name) {
		return fmt.Errorf("the colors are %s", strings.Join(colors, ", "))
	}
	return nil
}

// colorNames replaces the links to colors with emphasis.
func (d *document) colorNames() {
	for _, link := range all[*ast.Link](d.root) {
		name, is := strings.CutPrefix(d.destination(link), colorScheme)
		if !is {
			continue
		}
		colored := ast.NewEmphasis()
		setAttribute(colored, "class", "g-color g-"+name)
		for link.HasChildren() {
			colored.AppendChild(link.FirstChild())
		}
		link.Parent().ReplaceChild(link, colored)
	}
}
