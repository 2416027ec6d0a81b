package guide

import (
	"fmt"
	"html"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// recipesFile is the page to which the runbook's recipes are added.
const recipesFile = "recipes.md"

func (w *referenceWriter) commands(names ...string) {
	w.paragraph("```sh %s%s\n```", blocksOption, strings.Join(names, ","))
}

func (w *referenceWriter) recipes() {
	for _, r := range runbook.Recipes {
		w.paragraph("## %s {#%s}", w.translate(r.Title), r.ID)
		w.paragraph("%s [%s](#%s)", w.translate(r.When), w.translate(runbook.SetupFirst), runbook.Setup)
		for i, step := range r.Steps {
			if len(r.Steps) == 1 {
				w.paragraph("%s", w.translate(step.Say))
			} else {
				w.paragraph("**%d.** %s", i+1, w.translate(step.Say))
			}
			if step.Block != "" {
				w.commands(step.Block)
			}
		}
	}
}

// aroundCommands adds a button to the HTML of a block, and says which of its commands are untested.
func (e *edition) aroundCommands(code string, b *runbook.Block) string {
	code = fmt.Sprintf(`<div class="g-commands">%s<button type="button" class="g-button g-copy g-scripted" `+
		`data-done="%s">%s</button></div>`+"\n", code, e.Copied, e.Copy)
	if b.Follows == nil {
		return code
	}
	var links []string
	for _, m := range b.Follows {
		links = append(links, `<a href="`+html.EscapeString(m.URL)+`">`+html.EscapeString(m.Program)+"</a>")
	}
	return code + `<p class="g-untested">` + html.EscapeString(e.translate(runbook.Untested)) + " " +
		strings.Join(links, ", ") + "</p>\n"
}
