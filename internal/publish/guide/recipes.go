package guide

import (
	"cmp"
	"fmt"
	"html"
	"path"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/ops/runbook/output"
)

// recipesFile is the page that lists the runbook's recipes.
const recipesFile = "recipes.md"

// outputOption marks a text block as the output of the commands above it.
const outputOption = "output"

func (w *referenceWriter) commands(names ...string) {
	w.paragraph("```sh %s%s\n```", blocksOption, strings.Join(names, ","))
}

// recipePage generates a recipe's page. Its source is called "recipes.md#ID", which is how other pages link to it.
func (g *Guide) recipePage(e *edition, r *runbook.Recipe) *Page {
	w := referenceWriter{edition: e}
	w.recipe(r)

	name := recipesFile + "#" + r.ID
	p := &Page{Source: path.Join(Dir, e.Code, name), Path: path.Join(e.dir(), r.URL()), name: name, kind: recipe,
		edition: e, document: parse(w.text.String()), rehearsal: newRehearsal(r)}
	p.Title = e.translate(r.Title)
	p.Short = p.Title
	firstSentence, _, _ := strings.Cut(e.translate(r.When), ". ")
	p.Description = strings.TrimSuffix(firstSentence, ".") + "."
	p.original = cmp.Or(g.in(english, p), p)
	return p
}

func (w *referenceWriter) recipe(r *runbook.Recipe) {
	w.paragraph("%s", w.translate(r.When))
	if r.Destructive {
		w.paragraph("> **%s** %s", w.Risks, w.Destructive)
	}
	w.paragraph("[%s](%s#%s) %s", w.translate(runbook.SetupFirst), recipesFile, runbook.Setup, w.HowToPaste)
	if slices.ContainsFunc(r.Steps, func(s runbook.Step) bool { return s.Block == "stop-kubernetes" }) {
		w.paragraph("%s", w.NoKubernetes)
	}
	if rehearsal := r.Rehearsal(); rehearsal != nil {
		w.paragraph("%s %s", w.Rehearse, w.translate(rehearsal.Situation))
	}

	for i, step := range r.Steps {
		w.step(fmt.Sprintf(w.Step, i+1), fmt.Sprint("step-", i+1), step)
	}
	if r.Undo != nil {
		w.step(w.translate(runbook.UndoTitle), "undo", *r.Undo)
	}
}

func (w *referenceWriter) step(heading, anchor string, step runbook.Step) {
	if step.Host != "" {
		heading += " *" + w.translate(step.Host) + "*"
	}
	w.paragraph("## %s {#%s}", heading, anchor)
	w.paragraph("%s", w.translate(step.Say))
	if step.See != nil {
		w.paragraph(w.SeeRecipe, w.recipeLink("", step.See), "")
	}
	if step.Block != "" {
		w.commands(step.Block)
	}
	if sample := output.Of(step.Block); sample != "" {
		w.paragraph("```text %s\n%s```", outputOption, sample)
	}
}

// recipeLink returns a link in Markdown. Up leads from the page's source to the directory of recipesFile.
func (w *referenceWriter) recipeLink(up string, r *runbook.Recipe) string {
	return "[" + w.translate(r.Title) + "](" + up + recipesFile + "#" + r.ID + ")"
}

// recipeAnchors returns the links to the recipes in the list of recipes, by the ID of each. They are the targets of
// URLs such as recipes.html#restore, and static/guide/guide.js follows them.
func (p *Page) recipeAnchors(d *document) map[string]*ast.Link {
	if p.kind != recipes {
		return nil
	}
	links := map[string]*ast.Link{}
	for _, link := range all[*ast.Link](d.root) {
		id := strings.TrimPrefix(d.destination(link), "#")
		if slices.ContainsFunc(runbook.Recipes, func(r *runbook.Recipe) bool { return r.ID == id }) {
			links[id] = link
		}
	}
	return links
}

// aroundOutput labels the HTML of a block's output.
func (e *edition) aroundOutput(code string) string {
	return `<figure class="g-output" data-etcd-skip><figcaption>` + e.Output + "</figcaption>" + code + "</figure>\n"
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
