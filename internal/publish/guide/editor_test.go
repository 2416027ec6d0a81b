package guide

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/figure"
)

// roundTrip sends a script through a link, and rewrites and moves each of its steps as the editor's fields do.
func roundTrip(t *testing.T, script string) string {
	link, err := walkthrough.ParseLink(walkthrough.Link{Script: script}.Fragment())
	if err != nil {
		t.Fatal(err)
	}
	text := link.Script
	apply := func(verb string, step, index int, value string) {
		text, _, err = walkthrough.Apply(text, walkthrough.Edit{Verb: verb, Step: step, Index: index, Text: value})
		if err != nil {
			t.Fatal(err)
		}
	}
	for n, s := range walkthrough.Parse(text).Steps() {
		apply(walkthrough.RenameStep, n, 0, s.Heading.Value())
		apply("say", n, 0, s.Value(walkthrough.Say))
		for i, l := range s.Statements() {
			apply(walkthrough.Retype, n, i, l.Text)
		}
		apply(walkthrough.AddStep, n, 0, "Temporary")
		apply(walkthrough.MoveStep, n+1, 1, "")
		apply(walkthrough.DeleteStep, 1, 0, "")
	}
	return text
}

func withoutBlanks(script string) []string {
	return slices.DeleteFunc(strings.Split(script, "\n"), func(line string) bool { return line == "" })
}

func TestEveryFigureSurvivesTheEditor(t *testing.T) {
	const sampled = 12
	count := 0
	for _, p := range realGuide(t).Pages {
		for _, s := range p.figures {
			script := walkthrough.FromFigure(s.spec.Title, s.spec.View, s.spec.Controls, s.spec.Script)
			edited := roundTrip(t, script)
			if !slices.Equal(withoutBlanks(edited), withoutBlanks(script)) {
				t.Errorf("%s, figure %s has become:\n%s", p.Path, s.id, edited)
			}
			if s.spec.Catalog != "" {
				continue
			}
			count++
			if tier.Full() || count%sampled == 0 {
				t.Run(s.id, func(t *testing.T) { compareWithEditor(t, s.spec, edited) })
			}
		}
	}
	if count < sampled {
		t.Errorf("only %d figures", count)
	}
}

func compareWithEditor(t *testing.T, spec figure.Spec, edited string) {
	original, err := figure.New(spec)
	copied, copyErr := figure.New(figure.Spec{Script: edited})
	var editor figure.Sessions
	for step := 0; err == nil && copyErr == nil; step++ {
		fields := map[string]string{"script": edited, "step": strconv.Itoa(step), "width": "760"}
		frame := map[string]any{"busy": true}
		for frame["busy"] == true {
			frame = editor.Call(1, "preview", func(name string) string { return fields[name] })["value"].(map[string]any)
		}
		outline := fmt.Sprint(editor.Call(1, "outline", func(name string) string { return fields[name] }))
		if strings.Contains(outline, "mistake:map") {
			t.Errorf("the editor marks a step: %s", outline)
		}
		if frame["link"] != original.Link() {
			t.Errorf("step %d of the preview is %v, want %s", step, frame["link"], original.Link())
		}
		if original.HTML("") != copied.HTML("") {
			t.Errorf("step %d looks different", step)
		}
		if step == original.Buttons() {
			return
		}
		err = original.Press(step)
		copyErr = copied.Press(step)
	}
	t.Error(err, copyErr)
}
