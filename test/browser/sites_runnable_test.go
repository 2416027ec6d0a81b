//go:build recipes

package browser

import (
	"fmt"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestRecipesRunTheirCodeBlocks follows a tutorial with line numbers in each generator, and then a link to another.
func TestRecipesRunTheirCodeBlocks(t *testing.T) {
	for tool, page := range map[string]string{"hugo": "tutorial/", "mkdocs": "tutorial/", "vitepress": "tutorial.html",
		"docusaurus": "tutorial/"} {
		t.Run(tool, func(t *testing.T) {
			p := tutorial{Page: openBuilt(t, tool), t: t}
			p.Go(drive.Eval[string](p.Page, "location.origin") + "/" + page)
			include := func() { drive.Eval[bool](p.Page, "(() => {"+tutorialHelpers+"; return true; })()") }
			include()
			p.Wait("two buttons", "slot(1) && !slot(2)")
			p.press(1, ".run")
			p.press(1, ".er-primary")
			p.prints(0, "OK")
			p.prints(1, "/config/image\nv2")
			p.holds("the output is as the page shows it", "[0, 1].every(n => !slot(n).querySelector('.er-warn'))")
			p.holds("the panel is beside the text", `[...document.querySelectorAll('etcd-run')].every(e =>
				box(e.previousElementSibling).right < box(panel().querySelector('.er-panel')).left)`)

			drive.Eval[bool](p.Page, "window.stayed = true")
			p.ClickText("p > a", "More keys")
			p.See("h1", "More keys")
			p.holds("only Hugo loads a new document", fmt.Sprint("!window.stayed === ", tool == "hugo"))
			include()
			p.Wait("the next page's button", "slot(0) && !slot(1) && !panel()")
			p.press(0, ".run")
			p.prints(0, "/config/replicas\n")
			p.holds("it has a new cluster", "!printed(0).includes('image')")
		})
	}
}
