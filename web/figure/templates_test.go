package figure_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture/picturetest"
)

// eachTemplate runs a subtest for each of the editor's templates, which between them use most of the format.
func eachTemplate(t *testing.T, test func(t *testing.T, script string)) {
	files, _ := filepath.Glob("../../internal/publish/starters/templates/en/*.etcd")
	if len(files) == 0 {
		t.Fatal("there are no templates")
	}
	for _, file := range files {
		script, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		t.Run(strings.TrimSuffix(filepath.Base(file), ".etcd"), func(t *testing.T) { test(t, string(script)) })
	}
}

func TestWhatAReaderSees(t *testing.T) {
	eachTemplate(t, func(t *testing.T, script string) {
		f := start(t, figure.Spec{Script: script})
		golden.Record(t, golden.Markup(f.HTML("/")))
		for step := range f.Buttons() {
			if err := f.Press(step); err != nil {
				t.Fatal(err)
			}
			golden.Record(t, golden.Markup(f.HTML("/")))
		}
	})
}

func TestWhatAnExportShows(t *testing.T) {
	eachTemplate(t, func(t *testing.T, script string) {
		film, err := figure.Record(figure.Spec{Script: script}, figure.Wide, false, nil)
		if err != nil {
			t.Fatal(err)
		}
		for n := range film.Len() {
			frame, hold := film.Frame(n)
			p := &picture.Picture{Shapes: frame.Shapes, Size: frame.Size, Text: frame.Title}
			golden.Record(t, picturetest.Layout(p), hold, frame.Title)
		}
	})
}

func TestWhatTheEditorOffers(t *testing.T) {
	menus := strings.Fields("write crash partition wait more view cluster controls slider value n1 n3 c1")
	eachTemplate(t, func(t *testing.T, script string) {
		a := &author{t: t, script: script}
		steps := a.steps()
		for _, step := range steps {
			golden.Record(t, step)
		}

		golden.Record(t, "trials:", a.call(outlined, "outline").(object)["trials"])

		// The menus are long, so only one moment of each template is written out.
		a.step = len(steps) / 2
		for _, name := range menus {
			items := a.menu(name)
			var labels []string
			for _, item := range items {
				labels = append(labels, item["label"].(string))
			}
			golden.Record(t, golden.Digest(fmt.Sprint(items)), name+":", strings.Join(labels, " | "))
		}
	})
}
