//go:build recipes

package browser

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestRecipesKeepAWalkthrough opens the Embed dialog's snippet after each tool has built it.
func TestRecipesKeepAWalkthrough(t *testing.T) {
	for tool, page := range map[string]string{"hugo": "walkthrough/", "mdbook": "walkthrough.html",
		"mkdocs": "walkthrough/", "vitepress": "walkthrough.html", "docusaurus": "walkthrough/"} {
		t.Run(tool, func(t *testing.T) {
			p := openBuilt(t, tool)
			p.Go(drive.Eval[string](p, "location.origin") + "/" + page)
			checkEmbeddedWalkthrough(t, p)
		})
	}
	t.Run("readme", func(t *testing.T) {
		p := openBuilt(t, "readme")
		p.Expect("/walkthrough.gif") // The author has not saved it.
		p.Go(drive.Eval[string](p, "location.origin") + "/walkthrough.html")
		for _, caption := range awkwardCaptions {
			if text := p.Text("body"); !strings.Contains(text, caption) {
				t.Errorf("the README lacks %q in\n%s", caption, text)
			}
		}
		p.Click("img")
		p.See("#play-title", "<b>dies</b>")
	})
}
